// Tests holding, releasing, dropping, duplicating and delaying a message, by mouse, by key and from menus.
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

/** Steps until the leader has sent something, and returns the name of the first message. */
async function sent(lab: Lab): Promise<string> {
  await lab.openAt(150);
  await lab.stepUntil(lab.message('AppendEntries from'));
  const name = await lab.message('AppendEntries from').first().getAttribute('aria-label');
  return /AppendEntries from .*/.exec(name!)![0];
}

/** The message whose name ends in exactly this. */
const named = (lab: Lab, name: string) => lab.message(`${name}$`);

test('by mouse: a held message stays in flight, and arrives when it is released', async ({ lab }) => {
  skipUnlessSampled();
  const name = await sent(lab);
  await named(lab, name).locator('circle').first().click();
  const actions = lab.selected.getByRole('group', { name: /^Message / });
  await actions.getByRole('button', { name: 'Hold' }).click();
  const held = named(lab, `${name}, held`);
  await expect(held).toBeVisible();
  await expect(lab.selected).toHaveCount(0);
  const seq = await lab.seq();
  for (let i = 1; i <= 40; i++) {
    await lab.press('.');
    await lab.rests(seq + i);
  }
  await expect(held).toBeVisible();
  await lab.openTab('Checks');
  await expect(lab.strip).toContainText('1 message held');
  await held.click();
  await actions.getByRole('button', { name: 'Release' }).click();
  await expect(held).toHaveCount(0);
  const [, from, to] = /from (\w+) to (\w+)$/.exec(name)!;
  await lab.stepUntil(lab.why.getByText(`${to} received AppendEntries from ${from}`));
});

test('by key: Enter opens the card of a message without delivering it, and R delivers it', async ({ lab }) => {
  const name = await sent(lab);
  const seq = await lab.seq();
  await named(lab, name).press('Enter');
  await expect(lab.selected.getByRole('button', { name: 'Deliver now' })).toBeVisible();
  expect(await lab.seq()).toBe(seq);
  await named(lab, name).press('r');
  await lab.rests(seq + 1);
  await expect(named(lab, name)).toHaveCount(0);
});

test('by key: H holds and releases a message, and Delete drops it', async ({ lab }) => {
  const name = await sent(lab);
  await named(lab, name).press('h');
  const held = named(lab, `${name}, held`);
  await expect(held).toBeFocused();
  await held.press('h');
  await expect(named(lab, name)).toBeFocused();
  const seq = await lab.seq();
  await named(lab, name).press('Delete');
  await lab.rests(seq + 1);
  await expect(named(lab, name)).toHaveCount(0);
  await expect(lab.why).toContainText('was dropped');
  await expect(lab.why).toContainText('manual action');
});

test('a right click and Shift+F10 open the same menu', async ({ lab, page }) => {
  skipUnlessSampled();
  const name = await sent(lab);
  const items = page.getByRole('menu').getByRole('menuitem');
  await lab.rightClick(named(lab, name));
  await expect(items.first()).toBeVisible();
  const byMouse = await items.allTextContents();
  await lab.press('Escape');
  await expect(items).toHaveCount(0);
  await named(lab, name).focus();
  await lab.press('Shift+F10');
  await expect(items.first()).toBeVisible();
  expect(await items.allTextContents()).toEqual(byMouse);
  await expect(items).toContainText([/^Deliver now/, /^Hold/, /^Deliver later/, /^Duplicate/, /^Drop/]);
  const seq = await lab.seq();
  await items.filter({ hasText: 'Duplicate' }).click();
  await lab.rests(seq + 1);
  await expect(named(lab, name)).toHaveCount(2);
});

/** Plays so slowly that the messages stay where they are, and returns an empty spot this far from the nearest one. */
async function playAndFindSpot(lab: Lab, least: number, most: number): Promise<{ x: number; y: number; name: string }> {
  await lab.page.evaluate(() => {
    window.lab.screen.store.setState({ speed: 1e-6 });
    window.lab.play();
  });
  await lab.plays();
  return lab.cluster.locator('svg[role=toolbar]').evaluate(
    (svg, [least, most]) => {
      const marks = [...svg.querySelectorAll('[data-key^="packet "]')];
      const stage = svg.getBoundingClientRect();
      // The browser moves a tap to a control nearby, so the surroundings must be empty too.
      const isEmpty = (x: number, y: number): boolean =>
        [-12, 12].every((dx) => [-12, 12].every((dy) => document.elementFromPoint(x + dx, y + dy) === svg));
      for (let y = stage.top; y < stage.bottom; y += 4)
        for (let x = stage.left; x < stage.right; x += 4) {
          const gaps = marks.map((mark) => {
            const { left, right, top, bottom } = mark.getBoundingClientRect();
            return Math.hypot(Math.max(0, left - x, x - right), Math.max(0, top - y, y - bottom));
          });
          const gap = Math.min(...gaps);
          const name = marks[gaps.indexOf(gap)]!.ariaLabel!;
          if (gap >= least! && gap <= most! && name.includes('AppendEntries from') && isEmpty(x, y))
            return { x, y, name };
        }
      throw new Error('The stage has no such spot.');
    },
    [least, most],
  );
}

for (const hasTouch of [false, true])
  test.describe(hasTouch ? 'with touch' : 'with a mouse', () => {
    test.use({ hasTouch });

    test('a press near a moving message shows its fields, and one on a server still selects that', async ({
      lab,
      page,
    }) => {
      const press = ({ x, y }: { x: number; y: number }) =>
        hasTouch ? page.touchscreen.tap(x, y) : page.mouse.click(x, y);
      await lab.openRun({ length: 150, open: 'none' });
      await page.evaluate(() => {
        const { moments } = window.lab.store.getState().branch;
        window.lab.seek(
          moments.findLastIndex(({ effects }) => effects.filter(({ type }) => type === 'send').length === 4),
        );
      });
      await expect(lab.message('AppendEntries from').first()).toBeVisible();
      await press(await playAndFindSpot(lab, 50, 70));
      await expect(lab.selected).toHaveCount(0);
      const spot = await playAndFindSpot(lab, 36, 42);
      await press(spot);
      await expect(lab.selected).toContainText(/AppendEntries from n4 to n\d/.exec(spot.name)![0]);
      await expect(lab.selected.getByRole('term')).toHaveText([
        'term',
        'prevLogIndex',
        'prevLogTerm',
        'entries',
        'leaderCommit',
      ]);
      await lab.press('Escape');
      await playAndFindSpot(lab, 0, Infinity);
      // The messages have just left n4, so they are all within reach of this press.
      const { x, y, width, height } = (await lab.node('n4').boundingBox())!;
      await press({ x: x + width / 2, y: y + height / 2 });
      await expect(lab.selected).toContainText('Node n4');
    });
  });

test('a message can be delayed', async ({ lab, page }) => {
  skipUnlessSampled();
  const name = await sent(lab);
  await lab.rightClick(named(lab, name));
  await page.getByRole('menuitem', { name: /^Deliver later/ }).click();
  await page.getByRole('dialog').getByLabel('By (ms)').fill('5000');
  const seq = await lab.seq();
  await lab.press('Enter');
  await lab.rests(seq + 1);
  await expect(lab.why).toContainText('5000 ms later');
});

test('the menus of a node, a link and the cluster apply faults', async ({ lab, page }) => {
  await lab.openAt(150);
  const menu = page.getByRole('menu');
  await lab.rightClick(lab.node('n3'));
  await menu.getByRole('menuitem', { name: /^Pause/ }).click();
  await expect(lab.node('n3')).toHaveAccessibleName(/^n3, term \d+, follower, paused$/);
  await lab.link('n1', 'n2').focus();
  await lab.press('Shift+F10');
  await menu.getByRole('menuitem', { name: /both ways/ }).click();
  await expect(lab.link('n1', 'n2')).toHaveAccessibleName(/, cut$/);
  await page
    .getByRole('region', { name: 'Cluster' })
    .locator('svg')
    .first()
    .click({ button: 'right', position: { x: 12, y: 60 } });
  await menu.getByRole('menuitem', { name: /^Heal/ }).click();
  await expect(lab.link('n1', 'n2')).not.toHaveAccessibleName(/cut/);
});

test('a link’s menu resets its connections without cutting it', async ({ lab, page }) => {
  await sent(lab);
  const seq = await lab.seq();
  await lab.link('n1', 'n2').focus();
  await lab.press('Shift+F10');
  await page.getByRole('menuitem', { name: /^Reset its connections/ }).click();
  await lab.rests(seq + 1);
  await expect(lab.why).toContainText('Reset: n1 – n2');
  await expect(lab.link('n1', 'n2')).not.toHaveAccessibleName(/cut/);
});
