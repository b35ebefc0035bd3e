import { findProgram } from '@wherry/daemon';
import { type Browser, chromium } from 'playwright-core';

const NAMES = ['chromium', 'chromium-browser', 'google-chrome'];

/** Starts the browser that $WHERRY_TEST_CHROMIUM names, or else the one on PATH. */
export function launchChromium(): Promise<Browser> {
  const chosen = process.env['WHERRY_TEST_CHROMIUM'];
  const names = chosen ? [chosen] : NAMES;
  const executablePath = names.map((name) => findProgram(name)).find((path) => path !== undefined);
  if (executablePath === undefined) {
    throw new Error(`Cannot find ${names.join(' or ')}: install Chromium, or name it in WHERRY_TEST_CHROMIUM`);
  }
  return chromium.launch({ executablePath, args: ['--disable-gpu'] });
}
