// Tests the hash ring on the stage: where its servers and keys are, the walk of a write, and adding a server.
import type { Locator } from '@playwright/test';
import { findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';
import { expectClearStage, expectTorn, partition } from './stage-checks.ts';

const listed = (lab: Lab, name: string): Locator => lab.cluster.getByRole('list', { name }).getByRole('listitem');
const addButton = (lab: Lab): Locator => lab.faults.getByRole('button', { name: /^Add/ });

// A small ring has no room for every key's label.
test.use({ viewport: { width: 1440, height: 900 } });

/** Without guides, a scenario starts playing when it opens. */
async function openStory(lab: Lab, id: string, guides = true): Promise<void> {
  await lab.prefer({ motion: 'reduced', guides });
  await lab.open(`#/ring/${id}`);
  await lab.settles();
  await lab.closeDrawers();
}

async function nextRoundUntil(lab: Lab, what: Locator): Promise<void> {
  for (let patience = 12; (await what.count()) === 0; patience--) {
    expect(patience, `${what.toString()} within twelve rounds`).toBeGreaterThan(0);
    await lab.goOn();
  }
}

/** The colour of the ring in the middle of each degree, clockwise from the top. */
function coloursByDegree(lab: Lab): Promise<readonly string[]> {
  return listed(lab, 'Ranges').evaluateAll((paths) => {
    const arcs = paths as SVGPathElement[];
    const { x, y, width } = (arcs[0]!.parentNode as SVGGElement).getBBox();
    const radius = width / 2;
    const colours = Array.from({ length: 360 }, () => '');
    for (const arc of arcs) {
      const [from, to] = [0, arc.getTotalLength()].map((length) => {
        const point = arc.getPointAtLength(length);
        return (Math.round((Math.atan2(point.x - x - radius, y + radius - point.y) * 180) / Math.PI) + 360) % 360;
      });
      for (let degree = from!; degree !== to; degree = (degree + 1) % 360)
        colours[degree] = getComputedStyle(arc).stroke;
    }
    return colours;
  });
}

test('the ring shows twenty keys, and adding a server recolours exactly one arc', async ({ lab }) => {
  await openStory(lab, 'add-a-server');
  await expect(listed(lab, 'Keys').locator('text')).toHaveCount(20);
  const before = await coloursByDegree(lab);
  expect(new Set(before).size).toBe(5);

  await addButton(lab).click();
  await nextRoundUntil(lab, lab.cluster.getByText('4 of 20'));
  await expect(lab.cluster.getByText('keys change owner', { exact: true })).toBeVisible();
  const after = await coloursByDegree(lab);
  const recoloured = after.flatMap((colour, degree) => (colour === before[degree] ? [] : [degree]));
  // n2 has its token at 78°, and n6 at 133°.
  expect(recoloured).toEqual(Array.from({ length: 133 - 78 }, (_, i) => 78 + i));
  expect(new Set(after).size).toBe(6);
  await expect(listed(lab, 'Keys').and(lab.page.locator('[data-moving]')).locator('text')).toHaveText([
    'elk',
    'hen',
    'hog',
    'pup',
  ]);
  await expect(lab.picture).toContainText('mod N 17 of 20');
  await lab.picture.getByRole('cell', { name: 'elk: moved here' }).hover();
  await expect(lab.cluster.locator('[data-pointed]')).toHaveText('elk');
  await listed(lab, 'Keys').getByText('cat', { exact: true }).hover();
  await expect(lab.picture.locator('[data-pointed=cat]')).toBeVisible();
  await expect(addButton(lab)).toHaveAttribute('aria-disabled', 'true');
  expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
});

test('switching the number of copies at the conclusion shows the new conclusion', async ({ lab, page }) => {
  skipUnlessSampled();
  await openStory(lab, 'add-a-server');
  await nextRoundUntil(lab, lab.next.and(page.locator('[aria-disabled=true]')));
  await page.getByRole('group', { name: 'Copies' }).getByRole('button', { name: '3' }).click();
  await expect(lab.narration).toContainText('11 of 60 copies moved');
});

test('a write walks to its numbered replicas, and the arc of a crashed server is dashed', async ({ lab }) => {
  skipUnlessSampled();
  await openStory(lab, 'clockwise-write');
  const stops = lab.cluster.locator('[data-stop]');
  await nextRoundUntil(lab, stops);
  await expect(stops).toHaveText(['1', '2', '3']);
  expect(await stops.evaluateAll((all) => all.map((stop) => stop.dataset['stop']))).toEqual(['n3', 'n4', 'n5']);
  await expect(lab.picture).toContainText('x belongs on n3, n4 and n5.');

  const arc = lab.cluster.locator('[data-owner=n4]');
  await expect(arc).toHaveCSS('stroke-dasharray', 'none');
  await lab.node('n4').click();
  await lab.selected.getByRole('button', { name: /^Crash/ }).click();
  await expect(arc).not.toHaveCSS('stroke-dasharray', 'none');
});

test('if every server is a member, one can leave from its card and be added again', async ({ lab }) => {
  skipUnlessSampled();
  await openStory(lab, 'put-and-get', false);
  await expect(addButton(lab)).toHaveAttribute('title', /^Every server is already a member/);
  await lab.node('n1').click();
  await lab.selected.getByRole('button', { name: 'Remove from the cluster' }).click();
  await nextRoundUntil(lab, addButton(lab).and(lab.page.getByTitle('Ask n1 to join the cluster')));
  await expect(addButton(lab)).toHaveAttribute('aria-disabled', 'false');
});

test('a subject with fixed members does not offer to add a server', async ({ lab }) => {
  await lab.open('#/zab/surviving-proposal');
  await lab.settles();
  await expect(lab.faults).toBeVisible();
  await expect(addButton(lab)).toHaveCount(0);
});

test('the digit keys and the search leave out the spares that are not drawn', async ({ lab, page }) => {
  skipUnlessSampled();
  await openStory(lab, 'clockwise-write');
  await page.keyboard.press('6');
  await page.keyboard.press('8');
  await page.keyboard.press('c');
  await expect(lab.sentence).toContainText('n6 crashes');
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Search' }).fill('n7 crash');
  await expect(page.getByRole('option', { name: /n7: Crash/ }).first()).toBeVisible();
  await page.getByRole('combobox', { name: 'Search' }).fill('n8 crash');
  await expect(page.getByRole('option').first()).not.toContainText('n7');
  await expect(page.getByRole('option', { name: /n8: / })).toHaveCount(0);
});

test('Now counts only the members of the ring', async ({ lab }) => {
  skipUnlessSampled();
  await openStory(lab, 'clockwise-write');
  await lab.faults.getByRole('button', { name: 'Traffic', pressed: false }).click();
  await expect(lab.sentence).toHaveText('Servers running: 5 of 5.');
});

test('a partition marks each side on the stage and in the grid, whose cells match their headers', async ({
  lab,
  page,
}) => {
  await openStory(lab, 'add-a-server');
  await partition(page, [
    ['n1', 'n3'],
    ['n2', 'n4', 'n5', 'n6'],
  ]);
  await expect(lab.cluster.locator('[data-tears]')).toHaveAccessibleName('Partition 2 | 3');
  await expect(lab.cluster.locator('[data-side-of=n1], [data-side-of=n3]')).toHaveText(['A', 'A']);
  await expect(lab.cluster.locator('[data-sides]')).toContainText('c1 reaches both sides');
  await expect(lab.cluster.locator('[data-island]')).toHaveCount(0);
  await expect(listed(lab, 'Keys').locator('text')).toHaveCount(20);
  await expect(lab.picture.getByRole('rowheader', { name: 'side 1' }).getByRole('button')).toHaveText(['n1', 'n3']);
  await expect(lab.picture.getByRole('row').filter({ has: page.locator('[data-tear]') })).toContainText('n2');

  const [headers, ...rows] = await lab.picture
    .getByRole('row')
    .evaluateAll((all) =>
      all.map((row) =>
        [...row.querySelectorAll<HTMLElement>(':scope > [role]')].map(({ title }) => title.split(':')[0]),
      ),
    );
  expect(rows.flat().filter(Boolean)).toHaveLength(20);
  for (const row of rows) {
    expect(row.length).toBeGreaterThan(20);
    expect(row.filter((key, column) => key !== '' && key !== headers![column])).toEqual([]);
  }
});

test('a straight tear separates the sides and counts the messages that are lost at it', async ({ lab, page }) => {
  await openStory(lab, 'partition-siblings');
  await page.evaluate(() => window.lab.screen.act(window.lab.run, () => window.lab.run.reach(515), 'stuck'));
  await expect(lab.cluster.locator('[data-loss=n2]')).toHaveText('2 messages lost');
  await expectTorn(
    page,
    [
      ['n1', 'n2', 'c1'],
      ['n3', 'n4', 'c2'],
    ],
    'during the writes',
  );
  await expectClearStage(lab, 'during the writes');
});

test('changing the tokens per server replaces the scenario’s positions', async ({ lab, page }) => {
  await openStory(lab, 'hinted-handoff');
  await lab.openRules('Settings');
  const tokens = page.getByRole('textbox', { name: 'Tokens per server' });
  await tokens.fill('3');
  await tokens.press('Enter');
  await expect(lab.cluster.locator('[data-tick]')).toHaveCount(8);
});

test('the column of values names a key that has no column of its own', async ({ lab, page }) => {
  await openStory(lab, 'smart-client');
  await lab.goOn();
  await page.evaluate(() => window.lab.choose({ type: 'request', node: 'c2', command: 'get fig' }));
  const heading = lab.picture.getByRole('columnheader', { name: 'fig' });
  await nextRoundUntil(lab, heading);
  expect((await heading.boundingBox())!.width).toBeGreaterThan(20);
});

test('on a phone, an isolated server is the only one marked, and its selection surrounds its torn edge', async ({
  lab,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openStory(lab, 'clockwise-write');
  await page.evaluate(async () => {
    await window.lab.choose({ type: 'partition', groups: [['n4'], ['n1', 'n2', 'n3', 'n5', 'n6', 'n7', 'n8', 'c1']] });
    window.lab.select({ type: 'node', node: 'n4' });
  });
  const edge = (await lab.cluster.locator('[data-moat=n4]').boundingBox())!;
  await expect(lab.cluster.locator('[data-sides] > *')).toHaveCount(0);
  const radius = Number(await lab.node('n4').locator('circle').nth(1).getAttribute('r'));
  expect(2 * radius).toBeGreaterThan(edge.width + 2);
});
