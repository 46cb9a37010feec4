/** A step's text on the page: whole, the same bytes however it's taken, with its notes between the lines. */
import type { Locator } from '@playwright/test';
import { compileBook } from '../runner/book/compile.ts';
import { expect, expectAccessible, test } from './support/test.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

const PAGE = '/basics/files/';
const box = async (element: Locator) => (await element.boundingBox())!;

test('notes stand between the lines, but in nothing that is copied or selected', async ({ page, runner }) => {
  const { steps } = await compileBook(`${import.meta.dirname}/fixtures/small`);
  const text = steps.find(({ id }) => id === 'who')!.text.trimEnd();
  await page.goto(runner.at(PAGE));
  const listing = page.locator('[data-step="who"] .kfs-listing');
  const [above, note, below] = await Promise.all([
    box(listing.locator('.ec-line').first()),
    box(listing.getByText('This line is too long')),
    box(listing.locator('.ec-line').last()),
  ]);
  expect(note.y).toBeGreaterThan(above.y);
  expect(note.y).toBeLessThan(below.y);
  await expect(listing.getByRole('link', { name: 'Machines' })).toHaveAttribute('href', '/cluster/machines/');

  await listing.locator('.ec-line').first().hover();
  await listing.locator('.copy button').click();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(text);
  const selected = await listing.locator('pre').evaluate(pre => {
    getSelection()?.selectAllChildren(pre);
    return getSelection()?.toString();
  });
  expect(selected?.trimEnd()).toBe(text);
  await expect(listing.locator('.feedback')).toHaveCount(0);
  await expectAccessible(page);
});

for (const width of [1440, 360])
  test(`at ${width} pixels, no edge and no button hides code`, async ({ page, runner }) => {
    await page.setViewportSize({ width, height: 900 });
    await page.goto(runner.at(PAGE));
    const hidden = await page.locator('kfs-step').evaluateAll(steps =>
      steps.flatMap(step => {
        const edge = step.getBoundingClientRect().right;
        const button = step.querySelector('.copy button')!.getBoundingClientRect();
        const words = [...step.querySelector('pre')!.querySelectorAll('.code span')];
        const isHidden = ({ right, top }: DOMRect) =>
          right > edge || (right > button.left && top < button.bottom);
        return words
          .filter(word => word.textContent.trim() && [...word.getClientRects()].some(isHidden))
          .map(word => word.textContent);
      }),
    );
    expect(hidden).toEqual([]);
  });
