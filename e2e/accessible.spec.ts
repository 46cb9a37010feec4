/** axe on each kind of page, in both color schemes. */
import { expect, expectAccessible, outputOf, prove, showOutput, test } from './support/test.ts';

const FILES = '/basics/files/';

for (const scheme of ['light', 'dark'] as const) {
  test.describe(`in ${scheme}`, () => {
    test.use({ colorScheme: scheme });
    for (const path of ['/', FILES, '/basics/trouble/', '/progress/', '/plan/', '/certificates/']) {
      test(`axe finds nothing on ${path}`, async ({ page, runner }) => {
        await page.goto(runner.at(path));
        await expect(page.locator('kfs-link').first()).toHaveAttribute('data-state', 'on');
        if (path === FILES) {
          await prove(page, 'greet');
          await showOutput(page, 'greet');
          await expect(outputOf(page, 'greet')).toContainText('hello');
        }
        await page.waitForLoadState('networkidle');
        await expectAccessible(page);
      });
    }
  });
}
