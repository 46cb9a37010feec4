import { defineConfig } from '@playwright/test';
import { findProgram } from '../base/host-packages.ts';
import { chromiumPath } from '../runner/publish/pdf/chromium-path.ts';
import { HEADLESS_SHELL } from './harness/packages.ts';

/** Real Chromium, from the system: nothing is downloaded. */
export default defineConfig({
  testDir: '.',
  testMatch: '*.spec.ts',
  outputDir: '../test-results/browser-files',
  // Each file starts a runner of its own; two at once on two cores are slower than one after the other.
  workers: 1,
  // The limits only end a test that hangs, so they leave room for a busy host.
  timeout: 240_000,
  expect: { timeout: 60_000 },
  forbidOnly: Boolean(process.env.CI),
  reporter: [['list']],
  use: {
    browserName: 'chromium',
    viewport: { width: 1360, height: 900 },
    locale: 'en-GB',
    screenshot: 'only-on-failure',
    trace: process.env.KFS_TRACE ? 'retain-on-failure' : 'off',
    launchOptions: {
      executablePath: process.env.CHROMIUM ?? findProgram(HEADLESS_SHELL.probe) ?? chromiumPath(),
      // An emulated graphics card costs more than drawing without one.
      args: ['--disable-gpu', ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])],
    },
  },
});
