// Tests what the copy buttons say, and links that arrive damaged or through the clipboard.
import type { Page } from '@playwright/test';
import { encodeLink } from '#app/share/codec.ts';
import { traceUntil } from '#model/trace.ts';
import zab from '#protocols/zab/index.ts';
import { withPublicUrl } from '#setup/public-url.mjs';
import { wrap } from '#testing/generators/damaged-links.ts';
import { expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

async function linkAt(position: number): Promise<string> {
  const trace = traceUntil(zab.scenarios[0]!.scenario, [], 30);
  return `#${(await encodeLink(zab, { trace, position, checksum: null })).fragment}`;
}

const notice = (page: Page) => page.locator('[data-part=copy-notice]');
const copyLink = (page: Page) => page.getByRole('button', { name: 'Copy link' }).click();

/** Pastes into a temporary field, which needs no permission. */
async function readClipboard(page: Page): Promise<string> {
  await page.evaluate(() => document.body.appendChild(document.createElement('textarea')).focus());
  await page.keyboard.press('ControlOrMeta+v');
  return page.locator('body > textarea').evaluate((field: HTMLTextAreaElement) => (field.remove(), field.value));
}

test('a damaged address opens the right moment, and an unreadable part is named', async ({ lab, page }) => {
  await lab.open(`${wrap((await linkAt(20)).replace('&', '&amp;'), 70, ' ')}。`);
  await lab.rests(20);
  const go = (hash: string) => page.evaluate((to) => void (location.hash = to), hash);
  await go((await linkAt(12)).replace(/[=&]/g, encodeURIComponent));
  await lab.rests(12);
  await go('#/paxos/choosing-a-value.');
  await expect(lab.root).toHaveAttribute('data-protocol', 'paxos');
  await go('#/placement?example=racks).');
  await expect(page).toHaveURL(/placement\?p=/);
  await expect(page.getByRole('alert')).toHaveCount(0);
  await go(`${await linkAt(20)}x`);
  await expect(page.getByRole('alert')).toContainText('could not use “t=20x”');
  await go('#/raft?x=1&amp;lang=zh-Hans。');
  await expect(page.getByRole('alert')).toContainText('无法使用“x=1”');
});

test('a link from another host opens when it is pasted into the page or the search', async ({ lab, page, context }) => {
  skipUnlessSampled();
  const requests: string[] = [];
  await context.route(/other\.test/, (route) => (requests.push(route.request().url()), route.abort()));
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const paste = async (position: number): Promise<void> => {
    const mail = `> See ${wrap(`https://other.test/${await linkAt(position)}`, 70, '\n> ')}.`;
    await page.evaluate((text) => navigator.clipboard.writeText(text), mail);
    await page.keyboard.press('ControlOrMeta+v');
  };
  await lab.open('#/raft/election-and-write');
  await paste(20);
  await lab.rests(20);
  await page.keyboard.press('ControlOrMeta+k');
  await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused();
  await paste(12);
  await page.getByRole('option', { name: /Open this link/ }).click();
  await lab.rests(12);
  expect(requests).toEqual([]);
});

test('a long link on localhost is copied with both warnings, and the file is offered', async ({ lab, page }) => {
  await lab.open('#/examples/pbft');
  await expect(lab.root).toHaveAttribute('data-protocol', /^own-/);
  await copyLink(page);
  await expect(notice(page)).toContainText(/Link copied.*your own computer.*truncate links after 2,000/);
  const download = page.waitForEvent('download');
  await notice(page).getByRole('button', { name: 'Save as a web page' }).click();
  expect((await download).suggestedFilename()).toMatch(/\.html$/);
});

test('on plain HTTP, partitions and copying work, and links have the public address', async ({
  lab,
  page,
  context,
  baseURL,
}) => {
  // The test's own server answers for this name, which is not a secure origin.
  await context.route('http://lab.test/**', async (route) => {
    const { pathname } = new URL(route.request().url());
    const response = await route.fetch({ url: baseURL! + pathname.slice(1) });
    const body =
      pathname === '/' ? withPublicUrl(await response.text(), 'https://public.test/') : await response.body();
    await route.fulfill({ body, contentType: response.headers()['content-type']! });
  });
  await page.goto(`http://lab.test/${await linkAt(20)}&open=none`);
  await lab.rests(20);
  expect(await page.evaluate(() => isSecureContext)).toBe(false);
  await lab.lasso('n3');
  await lab.rests(21);
  await copyLink(page);
  await expect(page.getByRole('button', { name: 'Copied' })).toBeFocused();
  await expect(notice(page).getByRole('button', { name: 'Add a title and remarks…' })).toBeVisible();
  await expect(notice(page).getByRole('paragraph')).toHaveCount(0);
  expect(await readClipboard(page)).toMatch(/^https:\/\/public\.test\/#s=.*&t=21/);

  await page.evaluate(`lab.openDialog({ type: 'share' })`);
  await lab.unfoldShare();
  await page.getByRole('button', { name: 'Copy HTML to embed' }).click();
  await expect(page.getByRole('dialog').getByRole('button', { name: 'Copied' })).toBeVisible();
  await page.keyboard.press('Escape');
  expect(await readClipboard(page)).toContain('<iframe src="https://public.test/?embed=1#s=');
  expect(await readClipboard(page)).toContain('style="max-width:100%;border:0"');

  await page.evaluate(() => void (document.execCommand = () => false));
  await copyLink(page);
  await expect(notice(page)).toContainText('Link not copied');
  await page.keyboard.press('ControlOrMeta+c');
  expect(await readClipboard(page)).toMatch(/^https:\/\/public\.test\/#s=/);
  await context.unrouteAll({ behavior: 'ignoreErrors' });
});

test('the Share dialog says that a link to your own protocol holds its source', async ({ lab, page }) => {
  await lab.open('#/examples/broadcast');
  await expect(lab.root).toHaveAttribute('data-protocol', /^own-/);
  await lab.openShare();
  await expect(page.getByRole('dialog')).toContainText('your protocol’s whole source code, with its comments');
});
