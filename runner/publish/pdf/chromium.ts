/** The browser that prints the book: the system's Chromium, driven by Playwright, which downloads none of its own. */
import { type Browser, chromium } from 'playwright-core';
import { KfsError } from '../../../base/errors.ts';
import { ensurePackages } from '../../../base/host-packages.ts';
import { chromiumPath } from './chromium-path.ts';

export const PRINTER_PACKAGES = [
  { package: 'chromium', why: 'it lays out and prints the pages', probe: chromiumPath() },
  { package: 'poppler-utils', why: 'it tells on which page a chapter begins', probe: 'pdfinfo' },
];

/** Installs what printing needs, or names it; before anything that takes long. */
export const ensurePrinter = (say?: (text: string) => void): Promise<void> =>
  ensurePackages(PRINTER_PACKAGES, say);

/** It closes when the signal comes, and whatever it was doing fails. */
export async function openChromium(signal: AbortSignal): Promise<Browser> {
  signal.throwIfAborted();
  const executablePath = chromiumPath();
  const handlers = { handleSIGINT: false, handleSIGTERM: false, handleSIGHUP: false };
  const browser = await chromium.launch({ executablePath, ...handlers }).catch(error => {
    throw new KfsError('host-unsupported', `Chromium doesn't start\n${(error as Error).message}`, {
      next: `Run ${executablePath} --version to see what it lacks.`,
      cause: error,
    });
  });
  signal.addEventListener('abort', () => void browser.close());
  if (signal.aborted) await browser.close();
  return browser;
}
