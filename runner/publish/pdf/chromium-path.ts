/** The system's Chromium, under Debian's name or Fedora's. */
import { findProgram } from '../../../base/host-packages.ts';

export const chromiumPath = (): string =>
  process.env.CHROMIUM ?? findProgram('chromium') ?? findProgram('chromium-browser') ?? 'chromium';
