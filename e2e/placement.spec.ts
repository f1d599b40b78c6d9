// Tests the placement tool by mouse, by keyboard and on a phone.
import type { Locator, Page } from '@playwright/test';
import { geometryOf, RING_WIDTH } from '#ui/pages/placement/geometry.ts';
import { findings, findingsLightAndDark } from './axe.ts';
import { expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

const view = (page: Page): Locator => page.getByRole('main', { name: 'Key placement' });
const pane = (page: Page, name: string): Locator => view(page).getByRole('region', { name, exact: true });
const ring = (page: Page): Locator => pane(page, 'Consistent hashing');
const modulo = (page: Page): Locator => pane(page, 'Hash mod N');
const nodes = (page: Page): Locator =>
  view(page)
    .getByRole('listbox', { name: /^Nodes/ })
    .getByRole('option');
const moved = async (where: Locator): Promise<number> =>
  Number.parseFloat((await where.getByRole('group', { name: 'Moved' }).getByRole('status').first().textContent())!);
const add = (page: Page): Promise<void> => view(page).getByRole('button', { name: 'Add a node', exact: true }).click();

test('adding a node moves only its share of keys on the ring, but nearly all keys with mod N', async ({
  lab,
  page,
}) => {
  await lab.openAt(10);
  await lab.press('p');
  await expect(ring(page).getByRole('img').first()).toHaveAccessibleName(
    'Consistent hashing: a ring of 100 virtual nodes, 5 nodes, 10,000 distinct keys',
  );
  await add(page);
  await expect(ring(page)).toContainText('No keys moved between unchanged nodes.');
  await expect(modulo(page)).toContainText('of them moved between unchanged nodes.');
  // The minimum is 1/6 of the keys, and with 20 virtual nodes the ring is near it. Mod N moves 5/6.
  expect(Math.abs((await moved(ring(page))) - 100 / 6)).toBeLessThan(8);
  expect(Math.abs((await moved(modulo(page))) - (100 * 5) / 6)).toBeLessThan(2);
  await expect(nodes(page)).toHaveCount(6);
  await view(page).getByRole('button', { name: 'Previous change' }).click();
  await expect(ring(page)).toContainText('Add, remove or change a node to see how many keys move.');
  await page.getByRole('button', { name: 'Back to the run' }).click();
  await expect(view(page)).toBeHidden();
});

test('the highlighted dots cover about the share of the keys that moved', async ({ lab, page }) => {
  await lab.prefer({ motion: 'reduced' });
  await lab.open('#placement');
  await add(page);
  await expect(ring(page)).toContainText('No keys moved between unchanged nodes.');
  const share = await moved(ring(page));
  const canvas = ring(page).getByRole('img').first();
  const { width, height } = (await canvas.boundingBox())!;
  const { centre, radius } = geometryOf(width, height, { figure: { shape: 'scores' }, members: [] });
  /** The percentage of opaque pixels among those that are painted, between the arcs and the text in the middle. */
  const highlighted = (): Promise<number> =>
    canvas.evaluate(
      (element: HTMLCanvasElement, { x, y, inner, outer }) => {
        const { data } = element.getContext('2d')!.getImageData(0, 0, element.width, element.height);
        const alphas = data.filter((alpha, byte) => {
          const pixel = (byte - 3) / 4;
          const distance = Math.hypot((pixel % element.width) - x, Math.floor(pixel / element.width) - y);
          return byte % 4 === 3 && alpha > 0 && distance > inner && distance < outer;
        });
        return (100 * alphas.filter((alpha) => alpha === 255).length) / alphas.length;
      },
      { ...centre, inner: radius * 0.55, outer: radius - RING_WIDTH - 2 },
    );
  await expect.poll(async () => Math.abs((await highlighted()) - share)).toBeLessThan(3);
});

test('clicking a bar selects its node, which can be reweighted, failed, restored and removed', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  await lab.open('#placement');
  const canvas = ring(page).getByRole('img').first();
  await expect(canvas).toHaveAccessibleName(/5 nodes/);
  const box = (await canvas.boundingBox())!;
  await canvas.click({ position: { x: box.width / 2, y: box.height - 24 } });
  const chosen = view(page).getByRole('group', { name: 'Node n3' });
  const rack = chosen.getByRole('textbox', { name: 'Rack' });
  await rack.fill('r9');
  await rack.press('Escape');
  await expect(rack).toHaveValue('');
  await rack.fill('r1');
  await rack.press('Enter');
  await rack.press('Escape');
  await expect(view(page).getByRole('listitem').filter({ hasText: 'n3 to r1' })).toHaveCount(1);
  await chosen.getByRole('button', { name: 'Increase weight' }).click();
  await expect(view(page).getByRole('listitem').filter({ hasText: 'n3 weight 1.5' })).toBeVisible();
  await chosen.getByRole('button', { name: 'Fail' }).click();
  await expect(chosen.getByRole('button', { name: 'Restore' })).toBeVisible();
  await expect(ring(page)).toContainText('No keys moved between unchanged nodes.');
  await chosen.getByRole('button', { name: 'Restore' }).click();
  await chosen.getByRole('button', { name: 'Remove' }).click();
  await expect(nodes(page)).toHaveText(['n1', 'n2', 'n4', 'n5']);
});

test('a key can be traced through every step to its replicas', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#placement');
  const follow = view(page).getByRole('region', { name: 'Follow a key' });
  await follow.getByRole('textbox', { name: 'Key' }).fill('user:42');
  await expect(follow.getByRole('heading')).toHaveText(['Follow a key', 'Consistent hashing', 'Hash mod N']);
  await expect(follow.getByRole('listitem').first()).toContainText('xxh64 of “user:42” is');
  const copies = follow.getByText(/^Replicas: n\d, n\d, n\d$/);
  await expect(copies).toHaveCount(2);
  const owner = (await copies.first().textContent())!.slice('Replicas: '.length, 'Replicas: '.length + 2);
  await nodes(page).filter({ hasText: owner }).click();
  await view(page).getByRole('button', { name: 'Fail' }).click();
  await expect(copies.first()).not.toContainText(owner);
});

test('the address holds the whole state, and a damaged address is reported without losing it', async ({
  lab,
  page,
}) => {
  await lab.open('#placement');
  await view(page).getByRole('combobox', { name: 'Open an example' }).selectOption('Redis Cluster: 16,384 slots');
  await expect(pane(page, 'Redis Cluster').getByRole('img').first()).toHaveAccessibleName(/16,384 slots, 4 nodes/);
  await view(page).getByRole('textbox', { name: 'Key' }).fill('foo{bar}');
  await expect(page).toHaveURL(/#\/placement\?p=1\.[\w-]+&key=foo%7Bbar%7D&at=1$/);
  const address = page.url();
  await lab.open('#placement');
  await page.evaluate((url) => {
    location.href = url;
  }, address);
  await expect(pane(page, 'Redis Cluster').getByRole('img').first()).toHaveAccessibleName(/16,384 slots, 4 nodes/);
  await expect(view(page).getByRole('textbox', { name: 'Key' })).toHaveValue('foo{bar}');
  await page.evaluate(() => {
    location.hash = '#placement?p=1.damaged';
  });
  await expect(view(page).getByRole('alert')).toHaveText(
    /^The link could not be opened: .+\. Nothing on screen has changed\. Ask the sender for the link again\.$/,
  );
  await expect(pane(page, 'Redis Cluster')).toBeVisible();
  await add(page);
  await expect(view(page).getByRole('alert')).toHaveCount(0);
});

test('every scheme can be chosen, and a ring whose code fails shows an error', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#placement');
  const scheme = view(page).getByRole('combobox', { name: 'Scheme' });
  await view(page).getByRole('combobox', { name: 'Compare with' }).selectOption('Nothing');
  for (const name of await scheme.getByRole('option').allTextContents()) {
    await scheme.selectOption(name);
    await expect(pane(page, name)).toContainText('Lookup cost');
  }
  await scheme.selectOption({ value: 'seed-ring' });
  await view(page).getByRole('combobox', { name: 'Interpretation' }).selectOption('written');
  await expect(view(page).getByRole('alert')).toBeVisible();
});

test('a node can be selected and failed by keyboard alone', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#placement');
  await nodes(page).first().focus();
  await lab.press('ArrowDown', 'ArrowDown');
  const chosen = nodes(page).and(page.locator('[aria-selected=true]'));
  await expect(chosen).toHaveText('n3');
  await expect(chosen).toBeFocused();
  await view(page).getByRole('group', { name: 'Node n3' }).getByRole('button', { name: 'Fail' }).press('Enter');
  await expect(view(page).getByRole('listitem').filter({ hasText: 'n3 fails' })).toBeVisible();
});

test('the placement tool is accessible in light and dark', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#placement');
  await add(page);
  await nodes(page).nth(1).click();
  await view(page).getByRole('textbox', { name: 'Key' }).fill('user:42');
  await expect(view(page).getByText(/^Replicas: /)).toHaveCount(2);
  expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the picture comes first, and nothing is wider than the screen', async ({ lab, page }) => {
    skipUnlessSampled();
    await lab.open('#placement');
    await expect(ring(page).getByRole('img').first()).toBeInViewport();
    await add(page);
    await expect(ring(page)).toContainText('of 10,000 keys');
    expect(await page.evaluate(() => document.scrollingElement!.scrollWidth)).toBeLessThanOrEqual(390);
    expect(await findings(lab, 'main')).toEqual([]);
  });
});

test('a scheme’s setting accepts a fraction, and keeps its value while the typed one is invalid', async ({
  lab,
  page,
}) => {
  await lab.openAt(10);
  await lab.press('p');
  await view(page).getByRole('combobox').filter({ hasText: 'Bounded loads' }).first().selectOption('Bounded loads');
  const slack = view(page).getByRole('spinbutton', { name: 'Slack ε' });
  await slack.fill('0.5');
  await slack.fill('0');
  await expect(slack).toHaveAttribute('aria-invalid', 'true');
  await page.getByRole('button', { name: 'Back to the run' }).click();
  await lab.press('p');
  await expect(slack).toHaveValue('0.5');
});
