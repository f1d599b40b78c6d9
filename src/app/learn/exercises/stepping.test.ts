/**
 * Solves the challenges with the page's own controls and Next round.
 * @module-tag slow
 */
import { afterEach, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { openExercise } from '#app/learn/open/exercise.ts';
import { nodeFaults, packetFaults, repairsOf, type Fault, type FaultId } from '#app/play/faults/faults.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { momentOf } from '#app/state.ts';
import { reachedAt } from '#checks/goals/evaluate.ts';
import { parse, parsePlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { playFrames, stubFrames } from '#testing/app/frames.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { CHALLENGES, type ChallengeId } from './challenges.ts';
import { challengeNamed, encodeExercise } from './link.ts';
import { waitBriefly } from '#app/play/stepping/wait.ts';

const MOST_PRESSES = 40;

afterEach(() => void vi.unstubAllGlobals());

async function open(address: string): Promise<Lab> {
  const lab = await idleLab(raft, raft.scenarios[0]!.scenario);
  await openExercise(lab, plugins, `#${address}`);
  return lab;
}

const standingOf = (lab: Lab) => controllerOf(lab).exercise!.store.getState();

/** Returns false if Next round does not get there. */
async function pressUntil(lab: Lab, isThere = () => standingOf(lab).reached !== null): Promise<boolean> {
  const controller = controllerOf(lab);
  for (let presses = 0; presses < MOST_PRESSES && controller.canAdvance && !isThere(); presses++) {
    await controller.next();
    await playFrames(lab, 5_000);
  }
  return isThere();
}

type Step = (lab: Lab) => Promise<unknown>;

function click(lab: Lab, faults: readonly Fault[], id: FaultId): Promise<void> {
  const { does } = faults.find((fault) => fault.id === id && fault.refused === null)!;
  return controllerOf(lab).act('action' in does ? does.action.choices : 'choice' in does ? [does.choice] : []);
}

const onNode =
  (node: string, id: FaultId): Step =>
  (lab) =>
    click(lab, nodeFaults(lab.store.getState(), node), id);
/** What a dialog or the Network drawer does. */
const choose =
  (line: string): Step =>
  async (lab) =>
    expect(await lab.choose(parse(line))).toBe(true);

const until =
  (goal: string): Step =>
  async (lab) => {
    const { cursor } = lab.store.getState();
    expect(await pressUntil(lab, () => reachedAt(goal, lab.store.getState().branch, cursor) !== null), goal).toBe(true);
  };

const dropReply: Step = async (lab) => {
  const findReply = () => momentOf(lab.store.getState()).world.packets.find(({ to }) => to === 'c1');
  await pressUntil(lab, () => findReply() !== undefined);
  await click(lab, packetFaults(lab.store.getState(), findReply()!), 'drop');
};

const heal: Step = (lab) => controllerOf(lab).act(repairsOf(momentOf(lab.store.getState()).world));
const next: Step = (lab) => controllerOf(lab).next();

/** What each hint tells the user to do. Every action happens where a press of Next round ends. */
const HINTS: Record<Exclude<ChallengeId, 'break-raft'>, readonly Step[]> = {
  'first-leader': [onNode('n3', 'fire')],
  'hand-over': [choose('request c1 transfer n3')],
  'two-leaders': [onNode('n1', 'isolate')],
  'two-leaders-one-term': [choose('partition n1,n2 | n3,n4')],
  'no-leader': [choose('loss 100%')],
  'crashes-only': [next, waitBriefly, waitBriefly, onNode('n1', 'crash')],
  'disruptive-server': [onNode('n5', 'isolate'), next, heal],
  'unknown-outcome': [dropReply],
  'coordinator-crashes': [
    until('note decides-commit n1'),
    onNode('n1', 'crash'),
    until('note votes-yes after 700'),
    onNode('n1', 'crash'),
  ],
  'truncated-entry': [
    onNode('n1', 'isolate'),
    onNode('n1', 'write'),
    until('leads n2 or leads n3 or leads n4 or leads n5'),
    heal,
  ],
  'chosen-unknown': [until('seen Chosen'), onNode('n1', 'crash')],
  'three-siblings': [
    ...['c1 put x 1', 'c2 put x 2', 'c3 put x 3'].map((line) => choose(`request ${line}`)),
    until('c1.1 = ok and c2.1 = ok and c3.1 = ok'),
    onNode('n1', 'read'),
  ],
  'last-writer-loses': [choose('clock n3 jump 1s'), onNode('n3', 'write'), until('any = ok'), onNode('n2', 'write')],
  'stale-read': [onNode('n1', 'isolate'), onNode('n3', 'write'), until('any = ok'), onNode('n1', 'read')],
  'slow-network': [until('note votes-yes'), choose('latency 400ms')],
  'expired-lease': [choose('clock n1 rate 0.1'), onNode('n1', 'isolate'), until('leaders 2'), onNode('n1', 'read')],
  'lost-write': [
    onNode('n3', 'isolate'),
    onNode('n1', 'write'),
    until('any = ok'),
    onNode('n2', 'powerFailure'),
    heal,
    onNode('n3', 'fire'),
  ],
  'figure-8': [
    onNode('n5', 'isolate'),
    onNode('n1', 'fire'),
    until('broken Electable'),
    onNode('n1', 'crash'),
    onNode('n5', 'rejoin'),
    onNode('n5', 'fire'),
    onNode('n5', 'fire'),
  ],
  'bug-of-2015': [
    choose('partition n1,n5 | n2,n3,n4'),
    choose('request c1>n1 add n5'),
    onNode('n2', 'fire'),
    until('leads n2'),
    onNode('n4', 'isolate'),
    choose('request c2>n2 remove n1'),
  ],
};

test.each(CHALLENGES.filter(({ solution }) => solution))(
  'Next round credits the solution of $id',
  async ({ id, solution }) => {
    const lab = await open(`challenge=${id}`);
    for (const [at, choice] of parsePlan(solution!.join('\n'))) await lab.choose(choice, at);
    expect(await pressUntil(lab)).toBe(true);
    expect(standingOf(lab).actions).toBe(solution!.length);
  },
);

test.each(Object.entries(HINTS))('the hint of %s can be followed on screen', async (id, steps) => {
  const lab = await open(`challenge=${id}`);
  for (const step of steps) await step(lab);
  expect(await pressUntil(lab)).toBe(true);
});

test.each([
  ['leaders 0 for 2s', 'full'],
  ['leaders 0 for 15s', 'reduced'],
  ['leaders 0 after 12s', 'reduced'],
] as const)('Next round stops at a teacher’s goal “%s”, with %s motion', async (goal, motion) => {
  stubFrames();
  const { start } = await challengeNamed(plugins, 'no-leader', 'en');
  const lab = await open(
    await encodeExercise({ title: '', question: '', options: [], task: '', hint: '', goal }, start, null),
  );
  lab.setPreferences({ motion });
  for (const node of ['n1', 'n2', 'n3']) await onNode(node, 'isolate')(lab);
  await pressUntil(lab);
  expect(standingOf(lab).reached).toBe(lab.store.getState().cursor);
  await pressUntil(lab, () => false);
  expect(controllerOf(lab).isConcluded).toBe(true);
});

test('a run that waiting does not solve concludes at once, and can still be solved', async () => {
  const lab = await open('challenge=no-leader');
  expect(await pressUntil(lab)).toBe(false);
  await waitBriefly(lab);
  expect(controllerOf(lab).isConcluded).toBe(true);
  expect(lab.store.getState().branch.moments.at(-1)!.world.now).toBeLessThan(300);
  await choose('loss 100%')(lab);
  expect(await pressUntil(lab)).toBe(true);
});
