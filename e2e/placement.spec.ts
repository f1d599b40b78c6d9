// Tests the placement tool by mouse, by keyboard and on a phone.
import type { Locator, Page } from '@playwright/test';
import { geometryOf } from '#ui/pages/placement/geometry.ts';
import { findings, findingsLightAndDark } from './axe.ts';
import { expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

const view = (page: Page): Locator => page.getByRole('main', { name: 'Key placement' });
const pane = (page: Page, name: string): Locator => view(page).getByRole('region', { name, exact: true });
const ring = (page: Page): Locator => pane(page, 'Consistent hashing');
const headline = (page: Page): Locator => pane(page, 'Conclusion').getByRole('status');
const servers = (page: Page): Locator => view(page).getByRole('listbox').getByRole('option');
const button = (page: Page, name: string): Locator => view(page).getByRole('button', { name, exact: true });

test('the page opens with its result on a laptop’s screen, and steps through changes', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await lab.openAt(10);
  await lab.press('p');
  await expect(headline(page)).toHaveText('Adding n6 moves 17.5% of the keys. Hash mod N moves 83.8%.');
  for (const part of [headline(page), ring(page), view(page).getByRole('img', { name: /n3: 5,877/ })])
    await expect(part).toBeInViewport({ ratio: 0.99 });
  await button(page, 'Add a server').click();
  await expect(headline(page)).toContainText('Adding n7');
  await button(page, 'Back').click();
  await button(page, 'Back').click();
  await expect(ring(page).getByRole('img')).toHaveAccessibleName(
    'Consistent hashing: a ring of 100 virtual nodes, 5 servers, 10,000 distinct keys',
  );
  await page.getByRole('button', { name: 'Back to the run' }).click();
  await expect(view(page)).toBeHidden();
});

test('the highlighted dots cover about the share of the keys that moved', async ({ lab, page }) => {
  await lab.prefer({ motion: 'reduced' });
  await lab.open('#placement');
  const share = 17.5;
  await expect(ring(page)).toContainText(`${share}%`);
  const canvas = ring(page).getByRole('img').first();
  const { width, height } = (await canvas.boundingBox())!;
  const { centre, radius, thickness } = geometryOf(width, height, { figure: { shape: 'scores' } });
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
      { ...centre, inner: radius * 0.55, outer: radius - thickness - 2 },
    );
  await expect.poll(async () => Math.abs((await highlighted()) - share)).toBeLessThan(3);
});

test('clicking a bar selects its server, which can be reweighted, failed, restored and removed', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  await lab.open('#placement');
  await view(page).getByTitle('n3: 5,877').click();
  const chosen = view(page).getByRole('group', { name: 'Server n3' });
  const rack = chosen.getByRole('textbox', { name: 'Rack' });
  await rack.fill('r9');
  await rack.press('Escape');
  await expect(rack).toHaveValue('');
  await rack.fill('r1');
  await rack.press('Enter');
  await rack.press('Escape');
  await expect(headline(page)).toContainText('Putting n3 in r1');
  await chosen.getByRole('button', { name: 'Increase weight' }).click();
  await expect(headline(page)).toContainText('Giving n3 weight 1.5');
  await chosen.getByRole('button', { name: 'Fail' }).click();
  await expect(chosen.getByRole('button', { name: 'Restore' })).toBeVisible();
  await expect(headline(page)).toContainText('Losing n3');
  await chosen.getByRole('button', { name: 'Restore' }).click();
  await chosen.getByRole('button', { name: 'Remove' }).click();
  await expect(servers(page)).toHaveText(['n1', 'n2', 'n4', 'n5', 'n6']);
  await lab.press('Escape');
  await expect(view(page).getByRole('list', { name: 'Changes' }).getByRole('listitem')).toHaveCount(7);
});

test('a key can be traced through every step to its replicas', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#placement');
  await button(page, 'Follow a key').click();
  const follow = view(page).getByRole('region', { name: 'Follow a key' });
  await follow.getByRole('textbox', { name: 'Key' }).fill('user:42');
  await expect(follow.getByRole('heading')).toHaveText(['Follow a key', 'Consistent hashing', 'Hash mod N']);
  await expect(follow.getByRole('listitem').first()).toContainText('xxh64 of “user:42” is');
  const copies = follow.getByText(/^Replicas: n\d, n\d, n\d$/);
  await expect(copies).toHaveCount(2);
  const owner = (await copies.first().textContent())!.slice('Replicas: '.length, 'Replicas: '.length + 2);
  await button(page, 'Fail a server').click();
  await servers(page).filter({ hasText: owner }).click();
  await button(page, 'Follow a key').click();
  await expect(copies.first()).not.toContainText(owner);
});

test('the address holds the whole state, and a damaged address is reported without losing it', async ({
  lab,
  page,
}) => {
  await lab.open('#placement');
  await button(page, 'Hash ring versus hash mod N').click();
  await page.getByRole('menuitemradio', { name: 'Redis Cluster: 16,384 slots' }).click();
  await button(page, 'Follow a key').click();
  await expect(pane(page, 'Redis Cluster').getByRole('img').first()).toHaveAccessibleName(/16,384 slots, 4 servers/);
  await view(page).getByRole('textbox', { name: 'Key' }).fill('foo{bar}');
  await expect(page).toHaveURL(/#\/placement\?p=1\.[\w-]+&key=foo%7Bbar%7D&at=1$/);
  const address = page.url();
  await lab.open('#placement');
  await page.evaluate((url) => {
    location.href = url;
  }, address);
  await expect(pane(page, 'Redis Cluster').getByRole('img').first()).toHaveAccessibleName(/16,384 slots, 4 servers/);
  await expect(view(page).getByRole('textbox', { name: 'Key' })).toHaveValue('foo{bar}');
  await page.evaluate(() => {
    location.hash = '#placement?p=1.damaged';
  });
  await expect(view(page).getByRole('alert')).toHaveText(
    /^The link could not be opened: .+\. Nothing on screen has changed\. Ask the sender for the link again\.$/,
  );
  await expect(pane(page, 'Redis Cluster')).toBeVisible();
  await button(page, 'Add a server').click();
  await expect(view(page).getByRole('alert')).toHaveCount(0);
});

test('every scheme can be chosen, and a ring whose code fails shows an error', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#placement');
  const scheme = view(page).getByRole('combobox', { name: 'Scheme' });
  await view(page).getByRole('combobox', { name: 'Compare with' }).selectOption('Nothing');
  for (const name of await scheme.getByRole('option').allTextContents()) {
    await scheme.selectOption(name);
    await expect(pane(page, name).getByRole('img')).toBeVisible();
  }
  await scheme.selectOption({ value: 'seed-ring' });
  await button(page, 'All settings').click();
  await view(page).getByRole('combobox', { name: 'Interpretation' }).selectOption('written');
  await expect(view(page).getByRole('alert')).toBeVisible();
});

test('a Cassandra server can be failed by keyboard alone, and its keys lose a copy', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#/placement?example=cassandra');
  await expect(headline(page)).toContainText('Cassandra');
  await button(page, 'Fail a server').press('Enter');
  await expect(view(page).getByRole('listbox', { name: 'Choose the server to fail.' })).toBeFocused();
  await lab.press('ArrowDown', 'ArrowDown');
  await expect(servers(page).nth(1)).toBeFocused();
  await lab.press('Enter');
  await expect(headline(page)).toHaveText(/^With n2 down, [\d,]+ of 10,000 keys have lost a copy\.$/);
  await expect(pane(page, 'Conclusion')).toContainText('Assumes text keys');
  await expect(button(page, 'Fail a server')).toBeFocused();
});

test('the placement tool is accessible in light and dark', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#placement');
  await expect(headline(page)).toContainText('Adding n6');
  expect(await findings(lab, 'main', ['wcag2a', 'wcag2aa', 'wcag22aa', 'best-practice'])).toEqual([]);
  await button(page, 'Follow a key').click();
  await view(page).getByRole('textbox', { name: 'Key' }).fill('user:42');
  await expect(view(page).getByText(/^Replicas: /)).toHaveCount(2);
  await button(page, 'Servers').click();
  await servers(page).nth(1).click();
  expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('the pictures and the result come first, and nothing is wider than the screen', async ({ lab, page }) => {
    skipUnlessSampled();
    await lab.open('#placement');
    for (const scheme of [ring(page), pane(page, 'Hash mod N')])
      await expect(scheme.getByRole('img')).toBeInViewport({ ratio: 0.99 });
    await button(page, 'Add a server').click();
    await expect(headline(page)).toContainText('Adding n7');
    await expect(headline(page)).toBeInViewport({ ratio: 0.99 });
    expect(await page.evaluate(() => document.scrollingElement!.scrollWidth)).toBeLessThanOrEqual(390);
    expect(await findings(lab, 'main')).toEqual([]);
    await view(page).getByTitle('n3: ').first().tap();
    await expect(button(page, 'Increase weight')).toBeInViewport();
  });

  test('a server joins under the typed name, and no chart covers the table of own keys', async ({ lab, page }) => {
    await lab.open('#placement');
    await button(page, 'Settings').click();
    await view(page).getByRole('combobox', { name: 'Keys', exact: true }).selectOption({ label: 'Your own keys' });
    await view(page).getByRole('textbox', { name: 'Keys, one per line' }).fill('abcdefghijkl'.split('').join('\n'));
    await button(page, 'Details').click();
    await button(page, 'Servers').click();
    const name = view(page).getByRole('textbox', { name: 'Name of the new server' });
    await name.fill('redis-prod-eu-04, n1');
    await expect(view(page).getByRole('alert')).toHaveText('There is already a server named n1.');
    await name.fill('redis-prod-eu-04:2, redis-prod-eu-05');
    await button(page, 'Add a server').click();
    await expect(headline(page)).toContainText('Adding redis-prod-eu-05');
    await expect(name).toHaveValue('');
    await button(page, 'Details').click();
    const table = (await pane(page, 'Owner of each key, moved keys first').boundingBox())!;
    const chart = (await view(page).getByText('Keys that change owner').boundingBox())!;
    expect(chart.y).toBeGreaterThanOrEqual(table.y + table.height);
  });
});

test('a scheme’s setting accepts a fraction, and keeps its value while the typed one is invalid', async ({
  lab,
  page,
}) => {
  await lab.openAt(10);
  await lab.press('p');
  await view(page).getByRole('combobox').filter({ hasText: 'Bounded loads' }).first().selectOption('Bounded loads');
  await button(page, 'All settings').click();
  const slack = view(page).getByRole('spinbutton', { name: 'Slack ε' });
  await slack.fill('0.5');
  await slack.fill('0');
  await expect(slack).toHaveAttribute('aria-invalid', 'true');
  await page.getByRole('button', { name: 'Back to the run' }).click();
  await lab.press('p');
  await expect(slack).toHaveValue('0.5');
});

test('a ring exercise is typed in, and a server joins at its position', async ({ lab, page }) => {
  await lab.open('#/placement?example=exercise');
  const field = (name: string): Locator => view(page).getByRole('textbox', { name });
  await field('Server positions').fill('N8, N21, N32, N64');
  await expect(view(page).getByRole('alert')).toContainText("64 of 'N64' is not on the ring");
  await field('Server positions').fill('N8, N21, N32');
  await field('Key positions').fill('K24, K54');
  await expect(headline(page)).toHaveText('Key K24 belongs to N32 and K54 to N8.');
  await button(page, 'Add a server').click();
  await field('Position, such as').fill('E=21');
  await page.keyboard.press('Enter');
  await expect(view(page).getByRole('alert')).toContainText('are both at 21');
  await field('Position, such as').fill('N26');
  await page.keyboard.press('Enter');
  await expect(headline(page)).toHaveText('Adding N26 moves key K24 from N32 to N26.');
  await expect(view(page).getByRole('row', { name: 'Owner' }).getByRole('cell')).toHaveText(['N26', 'N8']);
  await expect(button(page, 'Add a server')).toBeFocused();
});

test('there is no answer while a field is refused, and its text survives a drawer and a reload', async ({
  lab,
  page,
}) => {
  await lab.open('#/placement?example=exercise');
  const field = (name: string): Locator => view(page).getByRole('textbox', { name });
  const refusal = pane(page, 'No answer yet');
  await field('Ring size').fill('360');
  await field('Key positions').fill('20');
  await field('Server positions').fill('A=120, B=240, C=36');
  await page.keyboard.type('0');
  await expect(refusal).toContainText('360');
  await expect(view(page).getByRole('table')).toBeHidden();
  await expect(button(page, 'Fail a server')).toBeDisabled();
  await button(page, 'Servers').click();
  await page.keyboard.press('Escape');
  await expect(field('Server positions')).toHaveValue('A=120, B=240, C=360');
  await expect(page).toHaveURL(/C%3D360/);
  await page.reload();
  await expect(refusal).toContainText('360');
  await field('Server positions').fill('A1=120, A2=200, B1=240');
  await expect(headline(page)).toHaveText('Key 20 belongs to A1.');
  await expect(pane(page, 'Conclusion')).toContainText('repeat a name');

  const copies = view(page).getByRole('spinbutton');
  await copies.fill('3');
  await page.keyboard.type('00');
  await expect(refusal).toContainText('Enter a whole number from 1 to');
  await button(page, 'Servers').click();
  await page.keyboard.press('Escape');
  await expect(copies).toHaveValue('1');
});

test('own keys survive other keys and a reload, but stay out of the address', async ({ lab, page }) => {
  await lab.open('#placement');
  const choose = async (label: string) =>
    view(page).getByRole('combobox', { name: 'Keys', exact: true }).selectOption({ label });
  const box = view(page).getByRole('textbox', { name: 'Keys, one per line' });
  await choose('Your own keys');
  await box.fill('alice\nbob');
  await choose('1,000 random keys');
  await choose('Your own keys');
  await expect(box).toHaveValue('alice\nbob');
  await page.waitForFunction(() => location.hash.includes('keys=own') && history.state.ownKeys.keys.length === 2);
  await page.reload();
  await expect(box).toHaveValue('alice\nbob');
  const other = await page.context().newPage();
  await other.goto(page.url());
  await expect(view(other)).toContainText('This address does not hold its author’s own keys');
});
