/**
 * Uses the page while an imitation of the browser translates it. A test fails on stale text, and `lab` fails on any
 * console error, which includes every error from which an error boundary has recovered.
 */
import type { Locator } from '@playwright/test';
import { plugins } from '#protocols/index.ts';
import { findStaleTexts, TRANSLATORS } from '#testing/languages/page-translators.ts';
import { sample } from '#testing/vitest/sample.ts';
import { HISTORY, LOG } from '#testing/languages/translation-inputs.ts';
import { expect, linkTo, test, type Lab } from './lab.ts';

test.use({ viewport: { width: 1440, height: 900 }, contextOptions: { reducedMotion: 'reduce' } });

const MOST_CONTROLS = 8;
const CORE_SUBJECTS = ['raft', 'paxos', 'zab', 'two-phase', 'ring'];
const TOOLS = ['violations', 'safeguards', 'replication', 'locks', 'pipeline', 'command-line'];

/** Translates what is new, so that the next action meets a translated page, and looks for stale text. */
async function check({ page }: Lab): Promise<void> {
  await expect(page.locator('html[data-loading], #loading')).toHaveCount(0);
  await page.evaluate('translatePage()');
  expect(await page.locator('#root').evaluate(findStaleTexts)).toEqual([]);
}

async function click(lab: Lab, control: Locator): Promise<void> {
  await check(lab);
  await control.click();
  await check(lab);
}

/** Answers the question or does the task if there is one, and otherwise presses Next. */
async function step(lab: Lab, presses = 1): Promise<void> {
  await expect(lab.next).toBeVisible();
  const buttons = lab.page.locator(':is([data-asking=true], [data-task]) [data-actions] button, [data-next]');
  for (let press = 0; press < presses; press++) {
    await check(lab);
    // A task's button disappears by itself, so it is found and clicked in one step.
    await buttons.evaluateAll(([first]: HTMLElement[]) => {
      first!.click();
      return window.lab.screen.queue(async () => {});
    });
  }
  await check(lab);
}

async function stepToEnd(lab: Lab): Promise<void> {
  const end = lab.page.locator('[data-part=round][data-kind=ending], [data-step=result]');
  while ((await end.count()) === 0) await step(lab);
}

async function walkDrawers(lab: Lab): Promise<void> {
  await lab.settles();
  await step(lab, 2);
  const drawers = [
    () => lab.openTab('Timeline', 'as it opens'),
    () => lab.openTab('State'),
    () => lab.openTab('Clients'),
    () => lab.openTab('Checks'),
    () => lab.openRules(),
    () => lab.openRules('Settings'),
    () => lab.details.getByRole('tab', { name: 'Network' }).click(),
    () => lab.details.getByRole('tab', { name: 'Steps' }).click(),
    () => lab.drawerButton('Code').click(),
  ];
  for (const open of drawers) {
    await open();
    await step(lab, 2);
    await click(lab, lab.controls.getByRole('button', { name: 'Back', exact: true }));
  }
  await lab.openTab('Timeline');
  await lab.openTab('State');
  for (const key of ['2', 'c', 'Control+z', 'End', 'Home']) {
    await check(lab);
    await lab.press(key);
  }
  // The clock writes its own text, which React knows nothing about.
  await expect(lab.timeline.locator('output').first()).toContainText(/event 0 of/i);
}

/** Gets an error in the form, corrects it, and deletes the step that a later one needs. */
async function walkSteps(lab: Lab): Promise<void> {
  await lab.settles();
  const list = lab.page.locator('[data-part=steps]');
  const submit = list.locator('[type=submit]');
  await click(lab, list.locator('[data-edit="0"]'));
  for (const action of ['crash n9', 'crash n3']) {
    await list.locator('[name=action]').fill(action);
    await click(lab, submit);
  }
  await expect(submit).toHaveCount(0);
  await click(lab, list.locator('[data-edit="0"]'));
  await click(lab, list.locator('form button').last());
  await expect(list.getByRole('listitem')).toHaveCount(1);
}

/** Tries each ready layout of "Your own cluster", and then a mistake. */
async function walkCluster(lab: Lab): Promise<void> {
  await lab.settles();
  await lab.page.evaluate(() => window.lab.openDialog({ type: 'cluster' }));
  const dialog = lab.page.getByRole('dialog');
  await expect(dialog.locator('textarea')).toBeVisible();
  for (const layout of await dialog.locator('[aria-pressed]').all()) await click(lab, layout);
  await dialog.locator('textarea').fill('A: a1 a1');
  await check(lab);
}

/** Writes a remark, reads it, and leaves it. */
async function walkRemarks(lab: Lab): Promise<void> {
  const { page } = lab;
  await lab.press('Shift+E');
  await page.locator('[data-part=remarks] textarea').fill('Watch the election.');
  await step(lab, 2);
  await click(lab, page.locator('[data-part=remarks] button').first());
  await click(lab, page.locator('[role=dialog] form > :last-child button').nth(1));
  await click(lab, page.locator('[data-part=remarks][data-author=false] > button'));
}

/** Starts the tool if it has a button for that, and then tries its switches, tabs and sections. */
async function walkTool(lab: Lab): Promise<void> {
  const main = lab.page.locator('[data-page]');
  await expect(main.getByRole('heading').first()).toBeAttached();
  await check(lab);
  for (const name of [/^(Start|Run|Add a server)$/, /^All settings$/]) {
    const button = main.getByRole('button', { name, disabled: false }).first();
    if (await button.isVisible()) await click(lab, button);
  }
  const controls = main.locator(
    '[aria-pressed], [role=tab], [role=switch], summary, [aria-expanded]:not([aria-haspopup])',
  );
  for (let index = 0; index < MOST_CONTROLS; index++) {
    // Results may replace a control at any time, so it is found and clicked in one step.
    await controls.evaluateAll((all, at) => all[at]?.dispatchEvent(new MouseEvent('click', { bubbles: true })), index);
    await check(lab);
  }
}

interface Walk {
  readonly kind: string;
  readonly name: string;
  readonly address: string;
  readonly walk: (lab: Lab) => Promise<void>;
}

const at = (kind: string, address: string, walk: Walk['walk'], name = address): Walk => ({ kind, name, address, walk });

const walkFile = (text: string) => async (lab: Lab) => {
  await check(lab);
  await lab.drop('example.log', text);
  await walkTool(lab);
};

const core = await Promise.all(plugins.filter(({ name }) => CORE_SUBJECTS.includes(name)).map(({ load }) => load()));
const stories = core.map(({ protocol, scenarios }) =>
  scenarios.filter(({ isStory }) => isStory).map(({ id }) => `#/${protocol.name}/${id}`),
);
const runA = await linkTo({ length: 6, plan: '300ms request c1 put x 1' });
const runB = await linkTo({ length: 6, plan: '250ms crash n2\n300ms request c1 put x 1' });
const comparison = `${runA}${runB.replace('#s=', '&b=').replace('&t=', '&bt=')}&open=table`;

const WALKS = [
  ...stories.flat().map((address) => at('story', address, stepToEnd)),
  ...stories.map(([first]) => at('drawers', first!, walkDrawers)),
  at(
    'steps',
    await linkTo({ length: 150, plan: '100ms crash n2\n200ms restart n2', open: 'steps' }),
    walkSteps,
    'list',
  ),
  at('cluster', '#/raft/new-leader', walkCluster),
  at('remarks', '#/raft/election-and-write', walkRemarks),
  at('mode', '?opening', stepToEnd),
  at('mode', '#lesson=figure-8', stepToEnd),
  at('mode', comparison, (lab) => step(lab, 8), 'comparison'),
  ...['placement', 'store', 'load', ...TOOLS.map((tool) => `tools/${tool}`)].map((path) =>
    at('tool', `#/${path}`, walkTool),
  ),
  at('tool', '#/tools/history', walkFile(HISTORY)),
  at('tool', '#/tools/trace', walkFile(LOG)),
];

const CASES = TRANSLATORS.flatMap(({ browser, translate }) =>
  WALKS.map((walk) => ({ ...walk, browser, translate, name: `${browser}, ${walk.kind}: ${walk.name}` })),
);

const sampled = sample('translated page', CASES, {
  oneIn: 40,
  // A walk through the drawers is the longest, and one of them always runs.
  groups: ({ kind, browser }) => (kind === 'drawers' ? [] : [kind, browser]),
  always: ({ name }) => /^Chrome, (drawers: #\/raft|tool: #\/placement)/.test(name),
});

for (const { name, translate, address, walk } of sampled)
  test(`the page stays current when translated by ${name}`, async ({ lab, page }) => {
    // The timer also catches parts while they load.
    await page.addInitScript(`window.translatePage = ${String(translate)};
      addEventListener('DOMContentLoaded', () => setInterval(translatePage, 300));`);
    await lab.open(address);
    await walk(lab);
    await check(lab);
  });
