/** @module-tag slow */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { readingTime } from '#app/learn/guide/pace.ts';
import { handoutOf, runOnScreen, type Remark } from '#app/play/handout.ts';
import { stepsOf } from '#app/play/repeat/step-list.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { sharedRun } from '#app/site/address/address.ts';
import { leaderOf } from '#kernel/plan.ts';
import { parse } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import zab from '#protocols/zab/index.ts';
import { playFrames, stubFrames } from '#testing/app/frames.ts';
import { TWO_RUNS } from '#testing/app/handouts.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { openForm, remarksOf, settledHandout, stepTo } from '#testing/app/remarks.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { readView } from '#testing/walk/view.ts';
import { placeOnScreen, remarkOnScreen } from './on-screen.ts';
import { showHandout } from './open.ts';
import { backToRemarks, goBack, goOn, goToRun, onwardOf } from './reader.ts';
import { stepBefore, visibleRemarks } from './under-steps.ts';

beforeEach(stubFrames);
afterEach(() => void vi.unstubAllGlobals());

/** The run, the kind of round or place, and the remark. */
async function screenOf(lab: Lab): Promise<string> {
  const { kind, round } = await readView(lab);
  const place = kind === 'conclusion' ? kind : (round?.kind ?? 'start');
  return `${lab.store.getState().plugin.protocol.name} ${place} ${remarkOnScreen(lab)}`.trim();
}

async function readAll(lab: Lab): Promise<readonly string[]> {
  const screens = [await screenOf(lab)];
  while (onwardOf(lab) !== 'nothing' && screens.length < 20) {
    await goOn(lab);
    screens.push(await screenOf(lab));
  }
  return screens;
}

const TWO_RUNS_SCREENS = [
  'raft start Watch the leader.',
  'raft fault It dies.',
  'raft conclusion Another server took over.',
  'two-phase start Now a commit.',
  'two-phase conclusion',
];

/** Without the majority rule, both sides elect a leader. */
const UNSAFE = {
  protocol: 'raft',
  servers: 4,
  clients: 2,
  off: ['majority-quorum'],
  plan: ['0ms partition n1,n2,c1 | n3,n4,c2'],
};

test('Next remark visits every remark and each last conclusion, and PageUp goes back through the remarks', async () => {
  const lab = await openForm(TWO_RUNS);
  expect(await readAll(lab)).toEqual(TWO_RUNS_SCREENS);
  for (const screen of TWO_RUNS_SCREENS.toReversed().slice(1)) {
    await goBack(lab);
    expect(await screenOf(lab)).toBe(screen);
  }
});

test('opening a handout shows no later event, and does not simulate the run on screen', async () => {
  const lab = await openForm(TWO_RUNS);
  expect(lab.store.getState().length).toBeLessThan(10);
  const cursors: number[] = [];
  lab.store.subscribe(({ cursor }) => cursors.push(cursor));
  await goToRun(lab, 1);
  expect(Math.max(...cursors)).toBeLessThan(10);
  expect(controllerOf(lab).can.seeFuture).toBe(false);
});

test('a press waits for a run that is opening, and impatient presses skip no remark', async () => {
  const lab = await openForm({ ...TWO_RUNS, next: [{ protocol: 'raft', remarks: ['event 20: A.', 'end: B.'] }] });
  await Promise.all([goToRun(lab, 1), goOn(lab), goOn(lab), goOn(lab)]);
  expect(remarkOnScreen(lab)).toBe('A.');
});

test('under traffic, which never concludes, an end remark is at the last round within 5 s of the plan', async () => {
  const plan = ['1s request c1 traffic 200ms', '2s crash leader'];
  const lab = await openForm({ protocol: 'raft', plan, remarks: ['end: Done.'] });
  const [{ place }] = (await remarksOf(lab)) as [Remark];
  expect(place?.at).toBeGreaterThan(6_500);
  expect(place?.at).toBeLessThanOrEqual(7_000);
  await goOn(lab);
  expect(remarkOnScreen(lab)).toBe('Done.');
});

test('a press during the movement finishes it instead of skipping its remark', async () => {
  const lab = await openForm(TWO_RUNS);
  lab.setPreferences({ motion: 'full' });
  await goOn(lab);
  expect(lab.store.getState().status).toBe('playing');
  // Only the remark's own round moves, so the picture already has the leader that is about to die.
  const { branch, cursor } = lab.store.getState();
  expect(leaderOf(branch.plugin.protocol, branch.moments[cursor]!.world)).not.toBeNull();
  await goOn(lab);
  expect(await screenOf(lab)).toBe('raft fault It dies.');
});

test.each([
  ['before a later remark', ['start: Safe.', 'end: All is well.'], 'raft conclusion All is well.'],
  ['after the last remark', ['start: Safe.'], 'raft conclusion'],
])('Next remark stops at a violation %s', async (_, remarks, last) => {
  const screens = await readAll(await openForm({ ...UNSAFE, remarks }));
  expect(screens.slice(0, 2)).toEqual(['raft start Safe.', 'raft violation']);
  expect(screens.at(-1)).toBe(last);
});

test('a run that never concludes still shows its violation, and then leads to the next run', async () => {
  const plan = [...UNSAFE.plan, '0ms request c1 traffic 120ms'];
  const screens = await readAll(await openForm({ ...UNSAFE, plan, remarks: ['start: Safe.'], next: TWO_RUNS.next }));
  expect(screens[1]).toBe('raft violation');
  expect(screens).not.toContain('raft conclusion');
  expect(screens.at(-1)).toBe('two-phase conclusion');
});

test('Next remark stops at a violation of sequential consistency, which has no round of its own', async () => {
  // n1 has applied a transaction twice, so no order explains the read.
  const { scenario } = presetOf(zab, 'fuzzy-snapshot-broken');
  const plan: Scenario['plan'] = [...scenario.plan, [1_900, parse('request c1>n1 get z')], [3_000, parse('crash n2')]];
  const lab = await idleLab(zab, { ...scenario, plan });
  const runs = [{ plugin: zab, shared: sharedRun(lab), remarks: [{ where: 'end', text: 'All is well.' }] }];
  await showHandout(lab, { title: '', runs }, { shown: 0, keepsPlace: false });
  while (lab.store.getState().time < 1_900) await goOn(lab);
  const { branch, cursor, time } = lab.store.getState();
  expect(branch.promises[cursor]).toBeGreaterThan(0);
  expect(time).toBeLessThan(2_000);
});

test('a remark cannot make the lab conclude early', async () => {
  const lab = await openForm({ ...UNSAFE, remarks: ['conclusion 8: It ends well.'] });
  const screens = await readAll(lab);
  expect(screens[1]).toBe('raft violation');
  expect(screens.at(-1)).toBe('raft conclusion It ends well.');
});

test('a remark whose moment the run lacks is unplaced, and comes last', async () => {
  const remarks = ['event 999999999: Far.', '500s: Late.', 'No moment.', 'start: Here.'];
  const lab = await openForm({ ...TWO_RUNS, remarks });
  expect((await remarksOf(lab)).map(({ text, place }) => [text, place?.kind ?? place])).toEqual([
    ['Here.', 'start'],
    ['Far.', null],
    ['Late.', null],
    ['No moment.', null],
  ]);
});

test('Next round stops at a remark inside a round, shows both of two, and ends with Next run', async () => {
  const lab = await openForm({ ...TWO_RUNS, remarks: ['event 7: One.', 'event 7: Two.'] });
  const controller = controllerOf(lab);
  while (lab.store.getState().cursor < 7) await controller.next();
  expect([lab.store.getState().cursor, remarkOnScreen(lab)]).toEqual([7, 'One.\nTwo.']);
  await stepTo(lab, 'Conclusion');
  await controller.next();
  expect(await screenOf(lab)).toBe('two-phase start Now a commit.');
});

test('Play rests on a remark for as long as it takes to read', async () => {
  const text = 'The leader is gone, and the others will notice that only when a timer runs out. '.repeat(3);
  const lab = await openForm({ ...TWO_RUNS, remarks: [`600ms: ${text}`] });
  controllerOf(lab).togglePlay();
  await playFrames(lab, 200_000, () => remarkOnScreen(lab) !== '');
  expect(remarkOnScreen(lab)).toBe(text);
  expect(await playFrames(lab, 200_000, () => remarkOnScreen(lab) === '')).toBeGreaterThan(readingTime(text));
});

test.each([
  ['a partition', (lab: Lab) => lab.choose({ type: 'partition', groups: [['n1'], ['n2', 'n3']] })],
  ['stopping the script', (lab: Lab) => lab.dropPlan()],
])('%s is a detour that leaves the run as it was', async (_, act) => {
  const lab = await openForm({ ...TWO_RUNS, remarks: ['event 20: Here.', 'end: There.'] });
  await goOn(lab);
  await controllerOf(lab).next();
  const before = structuredClone(handoutOf(lab).getState()!.runs[0]!.shared!.trace);
  await act(lab);
  expect([runOnScreen(lab), remarkOnScreen(lab), onwardOf(lab)]).toEqual([null, '', 'back']);
  await stepTo(lab, 'Conclusion');
  await backToRemarks(lab);
  expect([placeOnScreen(lab).to, remarkOnScreen(lab)]).toEqual([20, 'Here.']);
  expect((await settledHandout(lab)).runs[0]!.shared!.trace).toEqual(before);
});

test('the list of steps has the remarks that the reader has reached, each under its step', async () => {
  const lab = await openForm(TWO_RUNS);
  const listed = () =>
    visibleRemarks(lab).map(({ place, text }) => [stepBefore(stepsOf(lab.store.getState().branch), place!), text]);
  expect(listed()).toEqual([[-1, 'Watch the leader.']]);
  await goOn(lab);
  expect(listed()).toEqual([
    [-1, 'Watch the leader.'],
    [0, 'It dies.'],
  ]);
});
