import { beforeAll, expect, test, vi } from 'vitest';
import { runToEnd } from '#base/run-to-end.ts';
import type { RunQuestion } from '#hosts/run-checker/run-checker.ts';
import type { RunCheckResult } from '#checks/whole-run.ts';
import { apply } from '#kernel/kernel.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Moment } from '#model/world.ts';
import raft from '#protocols/raft/index.ts';
import { cutAfter, extend, firstBranch, violatedAt, type Branch } from '#app/run/branch.ts';
import { assemble } from '#app/share/scenario.ts';
import { verdictAt } from '#app/narration/verdicts/verdict.ts';
import { orderAt } from '#app/narration/verdicts/verdict-details.ts';
import { eventually } from '#testing/vitest/eventually.ts';
import { WholeRunChecker } from './whole-run-checker.ts';

/**
 * A correct run on which the incremental checker gives up, because a fifth of all messages are lost and clients time
 * out quickly.
 */
let run: Branch;

beforeAll(() => {
  const { scenario } = assemble(raft, {
    servers: 3,
    clients: 5,
    seed: 3,
    network: { loss: '20%' },
    settings: { giveUpAfter: 200 },
    plan: ['c1', 'c2', 'c3', 'c4', 'c5'].map((client) => `300ms request ${client} workload 100`),
  });
  run = firstBranch(raft, scenario);
  while (run.moments.length <= 1_000) extend(run, next(run));
});

function next({ moments, scenario }: Branch): Moment {
  const { world } = moments.at(-1)!;
  const [at, choice] = clockScheduler(scenario)(world)!;
  return apply(raft.protocol, scenario, world, choice, at);
}

/** Returns a checker that responds immediately, and a record of its calls. */
function makeChecker() {
  const asked: RunQuestion[] = [];
  const signals: AbortSignal[] = [];
  const check = (question: RunQuestion, here: () => Generator<unknown, RunCheckResult>, signal: AbortSignal) => {
    asked.push(question);
    signals.push(signal);
    return Promise.resolve(runToEnd(here()));
  };
  return { asked, signals, check };
}

test('when the incremental checker gives up, the whole run is checked and gets a normal verdict', async () => {
  const branch = cutAfter(run, 900);
  const { lost } = branch.monitors.at(-1)!;
  expect([verdictAt(branch, lost! - 1).state, verdictAt(branch, 900).state]).toEqual(['holds', 'asking']);
  const told = vi.fn();
  const whole = new WholeRunChecker(told, makeChecker().check);
  whole.follow(branch);
  await eventually(() => expect(told).toHaveBeenCalledOnce());
  whole.stop();
  expect(verdictAt(branch, 900)).toMatchObject({ state: 'holds', hasResults: true, violated: null });
  const answered = branch.moments.flatMap(({ effects }) =>
    effects.flatMap((effect) => (effect.type === 'reply' && effect.outcome === 'ok' ? [effect.op] : [])),
  );
  // The order includes every completed operation except workloads, and earlier orders exclude operations called later.
  expect(orderAt(branch, 900)).toEqual(expect.arrayContaining(answered.filter((op) => !op.endsWith('.0'))));
  const early = orderAt(branch, lost! + 1);
  expect(orderAt(branch, 900).slice(0, early.length)).toEqual(early);
  expect(early.length).toBeLessThan(orderAt(branch, 900).length);
});

test('a growing run is checked again after a client gets another response', async () => {
  const branch = cutAfter(run, 900);
  const { asked, check } = makeChecker();
  const told = vi.fn();
  const whole = new WholeRunChecker(told, check);
  whole.follow(branch);
  await eventually(() => expect(told).toHaveBeenCalledTimes(1));
  for (const moment of run.moments.slice(901)) extend(branch, moment);
  expect(verdictAt(branch, 1_000).state).toBe('asking');
  whole.follow(branch);
  await eventually(() => expect(told).toHaveBeenCalledTimes(2));
  whole.stop();
  expect(verdictAt(branch, 1_000).state).toBe('holds');
  expect(asked[1]!.events.length).toBeGreaterThan(asked[0]!.events.length);
});

test('a later wrong result is detected, and the violation is recorded at its event', async () => {
  const branch = cutAfter(run, 400);
  let wrong = 0;
  for (const moment of run.moments.slice(401)) {
    const isRead = ({ op }: { readonly op: string }) =>
      run.histories
        .at(-1)!
        .operations.chunks.flat()
        .some((one) => one.op === op && JSON.stringify(one.command).includes('get'));
    const effects = moment.effects.map((effect) =>
      wrong === 0 && effect.type === 'reply' && effect.outcome === 'ok' && isRead(effect)
        ? { ...effect, result: 'never written' }
        : effect,
    );
    if (wrong === 0 && effects.some((effect, at) => effect !== moment.effects[at])) wrong = moment.world.seq;
    extend(branch, { ...moment, effects });
  }
  expect(wrong).toBeGreaterThan(400);
  const whole = new WholeRunChecker(() => {}, makeChecker().check);
  whole.follow(branch);
  await eventually(() => expect(verdictAt(branch, 1_000).state).toBe('wrong'));
  whole.stop();
  expect(verdictAt(branch, 1_000)).toMatchObject({ violated: wrong, wrong: { seq: wrong, result: 'never written' } });
  expect([wrong - 1, wrong].map((seq) => violatedAt(branch, seq))).toEqual([false, true]);
});

test('opening another run or stopping aborts the check', () => {
  const { signals, check } = makeChecker();
  const whole = new WholeRunChecker(() => {}, check);
  whole.follow(cutAfter(run, 900));
  whole.follow(cutAfter(run, 950));
  expect(signals.map(({ aborted }) => aborted)).toEqual([true, false]);
  whole.stop();
  expect(signals[1]!.aborted).toBe(true);
});
