/** A step's terminal: what it shows at any width, and what it sends to the program. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { expect, outputOf, prove, rowOf, runButton, test } from './support/test.ts';

const OUTPUT = '/basics/output/';

/**
 * Everything that can ask: each final letter of a control sequence with each mark, and the strings with a number.
 * Each from the screen's first corner: from the last one, xterm 6.0.0 fails at `CSI 1 J`.
 */
function everySequence(): string {
  const all: string[] = [];
  for (const prefix of ['', '?', '>', '=', '<'])
    for (const marks of ['', ' ', '!', '"', '$', "'", '*', '+'])
      for (let final = 0x40; final < 0x7f; final++)
        for (const numbers of ['', '0', '1', '5', '6', '14', '16', '18', '1004'])
          all.push(`\x1b[H\x1b[${prefix}${numbers}${marks}${String.fromCharCode(final)}`);
  for (let number = 0; number < 120; number++)
    for (const text of ['?', '0;?', '1;?;?']) all.push(`\x1b]${number};${text}\x07`);
  for (const text of ['m', 'r', '"p', '"q', ' q']) all.push(`\x1bP$q${text}\x1b\\`, `\x1bP+q${text}\x1b\\`);
  for (let letter = 0x30; letter < 0x7f; letter++)
    if (!'PX]^_[c'.includes(String.fromCharCode(letter))) all.push(`\x1b${String.fromCharCode(letter)}`);
  // The full reset stands last: the screen is as new, whatever was switched on.
  return `${all.join('')}\x05\x1b\\\x1bc`;
}

async function goToPrompt(page: Page): Promise<void> {
  await page.locator('.kfs-going a').click();
  await expect(page.getByRole('textbox', { name: 'Output of queries' })).toBeFocused();
  await expect(outputOf(page, 'queries')).toContainText('all sent');
}

test('an answer that is typed after Run reaches the program, and Enter stops nothing', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at('/basics/trouble/'));
  await runButton(page, 'asks').click();
  await expect(outputOf(page, 'asks')).toContainText('your name:');
  // Tab must pass by from the very moment at which the terminal gives the keyboard back.
  const panel = page.locator('kfs-step[data-step="asks"] .kfs-live');
  await panel.evaluate(element =>
    element.addEventListener('focus', () => {
      element.dataset.tab ??= String(element.querySelector('textarea')?.tabIndex);
    }),
  );
  await page.keyboard.type('Ada Lovelace\n');
  await expect(panel).toHaveAttribute('data-tab', '-1');
  await expect(outputOf(page, 'asks')).toContainText('welcome, Ada Lovelace');
  await expect(rowOf(page, 'asks')).toContainText('proven');
  // It has ended: one Enter too many presses nothing, and the keyboard is free to go on.
  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  await expect(page.locator('kfs-step[data-step="asks"] .xterm-helper-textarea')).not.toBeFocused();
  await expect(rowOf(page, 'asks')).toContainText('proven');
});

test('whatever an old output asked the terminal, a page that looks at it types nothing', async ({
  page,
  context,
  runner,
}) => {
  const folder = join(runner.state, 'work', 'output');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'sequences'), everySequence());
  await page.goto(runner.at(OUTPUT));
  // Run without a page that shows it, as from the whole chapter's button in another tab.
  await expect(runButton(page, 'queries')).toBeEnabled();
  await page.evaluate(() => {
    const step = document.querySelector('kfs-step[data-step="queries"]');
    step?.querySelector<HTMLElement>('.kfs-rows button')?.click();
  });
  await page.close();
  const other = await context.newPage();
  await other.goto(`${runner.origin}${OUTPUT}`);
  await goToPrompt(other);
  await other.reload();
  await goToPrompt(other);
  await other.keyboard.type('me\n');
  await expect(outputOf(other, 'queries')).toContainText('typed: me');
});

test('a program that asks its terminal as it runs is answered, by one page', async ({
  page,
  context,
  runner,
}) => {
  const folder = join(runner.state, 'work', 'output');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'sequences'), '\x1b[c');
  await page.goto(runner.at(OUTPUT));
  await runButton(page, 'queries').click();
  await expect(outputOf(page, 'queries')).toContainText('all sent');
  const other = await context.newPage();
  await other.goto(`${runner.origin}${OUTPUT}`);
  await goToPrompt(other);
  await other.keyboard.type('\n');
  await expect(outputOf(other, 'queries')).toContainText(String.raw`typed: $'\E[?1;2c'`);
});

test('output keeps the end of its long lines when the window gets narrow and wide again', async ({
  page,
  runner,
}) => {
  await page.clock.install();
  await page.goto(runner.at(OUTPUT));
  await prove(page, 'wide');
  const text = async () => (await outputOf(page, 'wide').innerText()).replace(/\s/g, '');
  const whole = /^begin1,2,.*,59,60endlast1,2,.*,59,60end$/;
  await expect.poll(text).toMatch(whole);
  for (const widths of [[420], [1360], [700, 420], [1360, 420, 900]]) {
    // xterm works in timers. On a busy computer, the next width comes before them.
    await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 10_000);
    for (const width of widths) {
      await page.setViewportSize({ width, height: 900 });
      await page.evaluate(() => new Promise(seen => new ResizeObserver(seen).observe(document.body)));
    }
    await page.clock.runFor(1000);
    await page.clock.resume();
    await expect.poll(text, { message: `${widths} wide` }).toMatch(whole);
  }
});

test('a tab of the page with output in it is closed and opened, and nothing breaks', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at(OUTPUT));
  await prove(page, 'tabbed');
  await expect(outputOf(page, 'tabbed')).toContainText('behind a tab');
  await page.getByRole('tab', { name: 'Other' }).click();
  await expect(page.getByText('Nothing runs here.')).toBeVisible();
  await page.setViewportSize({ width: 900, height: 900 });
  await page.getByRole('tab', { name: 'Shown' }).click();
  await expect(outputOf(page, 'tabbed')).toContainText('behind a tab');
});
