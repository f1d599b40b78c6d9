/**
 * An old recording goes on with the current code when the user acts, if that code has the same events so far.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { changeRun } from '#app/play/compare/change-run.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { openFileText } from '#app/site/address/open-file.ts';
import { scenarioToWatch } from '#app/tool-pages/rule-lab/rule-scenario.ts';
import { VIOLATIONS } from '#app/tool-pages/rule-lab/violations.ts';
import { watchViolation } from '#app/tool-pages/rule-lab/watch.ts';
import { items } from '#base/sequence.ts';
import { parse } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import { goTo, settled } from '#testing/app/idle-lab.ts';
import { describePosition } from './guide-position.ts';
import { labInFakePage, SOURCES } from './page.ts';
import { textOf } from './saved.ts';

/** In format 7, a request that reaches a follower first fails. */
const AT_FOLLOWER = 'request c1>n2 put x 1';
const RECORDING = {
  consensusLab: 7,
  protocol: 'raft',
  servers: 3,
  settings: { giveUpAfter: 500 },
  plan: ['0s fire n1 election'],
  length: 30,
};

async function openFile(change: object = {}): Promise<Lab> {
  const lab = await labInFakePage();
  await openFileText(lab, SOURCES, JSON.stringify({ ...RECORDING, ...change }), 'old.json');
  return lab;
}

async function openLink(link: string): Promise<Lab> {
  const lab = await labInFakePage();
  expect(await openFragment(lab, SOURCES, link)).toBe(true);
  expect(lab.store.getState().problem).toBeNull();
  return lab;
}

const reload = async (lab: Lab) => openLink(`#${(await linkTo(lab)).fragment}`);
const hasOldCode = (lab: Lab) => lab.trace().scenario.uncorrected !== undefined;
const outcomesOf = (lab: Lab) =>
  items(lab.store.getState().branch.histories.at(-1)!.operations).map(({ returned }) => returned?.outcome);

async function act(lab: Lab, line: string): Promise<void> {
  expect(await lab.choose(parse(line))).toBe(true);
}

test('a write that the old code would lose succeeds, also after a reload', async () => {
  const lab = await openFile();
  expect(hasOldCode(lab)).toBe(true);
  await act(lab, AT_FOLLOWER);
  await goTo(lab, 1_000);
  expect([outcomesOf(lab), lab.store.getState().branches.length]).toEqual([['ok'], 1]);
  const reloaded = await reload(lab);
  expect([outcomesOf(reloaded), reloaded.trace()]).toEqual([['ok'], lab.trace()]);
});

test('Undo returns to the recording, and Redo to the current code', async () => {
  const lab = await openFile();
  const recording = await linkTo(lab);
  await act(lab, AT_FOLLOWER);
  const continued = await linkTo(lab);
  lab.undo();
  await settled(lab);
  expect(await linkTo(lab)).toEqual(recording);
  lab.redo();
  await settled(lab);
  expect(await linkTo(lab)).toEqual(continued);
});

test('after the first changed event the old code stays, and before it a new branch has the current one', async () => {
  const lab = await openFile({ plan: [...RECORDING.plan, `100ms ${AT_FOLLOWER}`], length: 120 });
  await act(lab, 'crash n3');
  expect([hasOldCode(lab), outcomesOf(lab)]).toEqual([true, ['fail']]);
  const recording = lab.trace();
  await goTo(lab, 90);
  await act(lab, 'pause n3');
  await goTo(lab, 1_000);
  expect([hasOldCode(lab), outcomesOf(lab)]).toEqual([false, ['ok']]);
  lab.openBranch(1);
  await settled(lab);
  expect(lab.trace()).toEqual(recording);
});

test('a run of format 1 also gets the later rules, and keeps its settings', async () => {
  const lab = await openFile({ consensusLab: 1 });
  const { off, config } = lab.trace().scenario;
  expect(off).toContain('stickiness-across-terms');
  await act(lab, 'crash n3');
  expect(lab.trace().scenario).toMatchObject({ off: [], config });
});

test('changing a setting is an action too', async () => {
  const lab = await openFile();
  await changeRun(lab, ({ config }) => ({ config: { ...config, heartbeat: 40 } }));
  expect([hasOldCode(lab), lab.trace().scenario.config['heartbeat']]).toEqual([false, 40]);
});

test.each(['stickiness-across-terms', 'vote-once'])(
  'switching %s in a run of format 1 does what the switch shows, and adds the later rules',
  async (rule) => {
    const lab = await openFile({ consensusLab: 1 });
    const wasOff = lab.trace().scenario.off.includes(rule);
    await changeRun(lab, ({ off }) => ({ off: off.includes(rule) ? off.filter((id) => id !== rule) : [...off, rule] }));
    expect([hasOldCode(lab), lab.trace().scenario.off]).toEqual([false, wasOff ? [] : [rule]]);
  },
);

test('switching all rules on in a run of format 1 takes effect', async () => {
  const lab = await openFile({ consensusLab: 1 });
  await changeRun(lab, { off: [] });
  expect(lab.trace().scenario.off).toEqual([]);
});

test.each([
  ['a correction', { consensusLab: 12, uncorrected: ['count-voters-once'] }],
  ['a message that is still to come', { plan: [...RECORDING.plan, '9s drop n1>n2#40'] }],
  ['the newest correction, in a scenario', { consensusLab: 12, uncorrected: ['bounded-buffers'], length: 0 }],
])('a file that names %s keeps its code, also after a reload', async (_, change) => {
  const lab = await reload(await openFile(change));
  await act(lab, 'cut n2-n3');
  expect(hasOldCode(lab)).toBe(true);
});

test('a run of the Rules page keeps its code, also after a reload and with the rule switched on', async () => {
  const violation = VIOLATIONS.find(
    ({ protocol, rule, fragment }) =>
      protocol === 'raft' && fragment.startsWith('s=5.') && !scenarioToWatch(raft, rule),
  )!;
  const watched = await labInFakePage();
  await watchViolation(watched, SOURCES, raft, violation);
  const lab = await reload(watched);
  lab.seek(0);
  await act(lab, 'cut n1-n2');
  await changeRun(lab, { off: [] });
  lab.seek(0);
  await act(lab, 'cut n1-n2');
  await act(watched, 'cut n1-n2');
  expect([lab, watched].map(hasOldCode)).toEqual([true, true]);
});

const CASES = JSON.parse(textOf('opened.json')) as readonly { name: string; source: string }[];

test.each(['an exercise', 'a submitted exercise', 'a submitted exercise in format 9'])(
  '%s keeps its code',
  async (name) => {
    const lab = await openLink(CASES.find((one) => one.name === name)!.source);
    await act(lab, 'cut n1-n2');
    expect([controllerOf(lab).activity.kind, hasOldCode(lab)]).toEqual(['exercise', true]);
  },
);

test('a guide’s task is solved with the current code, and its link opens there', async () => {
  const line = textOf('guide-links.txt')
    .split('\n')
    .find((one) => /"scenario":"first-election".*"part":"open task".*#s=8\./.test(one))!;
  const lab = await openLink(line.split(' ').at(-1)!);
  const guide = controllerOf(lab).guide!;
  await settled(lab);
  await guide.showHow();
  await guide.ready();
  expect(describePosition(lab)).toMatchObject({ part: 'solved task' });
  expect([hasOldCode(lab), controllerOf(lab).guide === guide]).toEqual([false, true]);
  const reloaded = await reload(lab);
  await controllerOf(reloaded).guide!.ready();
  expect(describePosition(reloaded)).toEqual({ ...describePosition(lab), done: [] });
});
