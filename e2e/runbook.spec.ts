/** The live pages of a book that isn't about the cluster. */
import { expect, prove, test } from './support/test.ts';

test.use({ book: 'runbook' });

test('a runbook’s pages run its steps, and neither offer nor request anything of a cluster', async ({
  page,
  runner,
}) => {
  const refused: string[] = [];
  page.on('response', response => response.status() >= 400 && refused.push(response.url()));
  page.on('websocket', socket =>
    socket.on(
      'framereceived',
      ({ payload }) => payload.includes('bad-message') && refused.push(String(payload)),
    ),
  );
  await page.goto(runner.at('/sweep/'));
  await prove(page, 'sweep');
  const pages = page.locator('.kfs-pages a');
  await expect(pages).toHaveText(['Progress']);
  await pages.click();
  await expect(page.locator('kfs-overview')).toContainText('1 of 1 proven');
  await expect(page.locator('body')).not.toContainText(/cluster|Kubernetes|\blab\b|\bplan\b/i, {
    useInnerText: true,
  });
  expect(refused).toEqual([]);
});
