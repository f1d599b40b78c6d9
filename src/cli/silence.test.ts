/** Tests that deadlines expire in a cluster in which nothing happens, wherever a run is checked. */
import { expect, test } from 'vitest';
import { resultsAt } from '#app/narration/verdicts/outcome-at.ts';
import { Run } from '#checks/fuzz/run.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { playRun } from '#library/run.ts';
import type { RunOptions } from '#library/types.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';

const twoPhase: ProtocolPlugin = await plugins.find(({ name }) => name === 'two-phase')!.load();

/** Without inquiries, the participants never learn the outcome, and no timer is left. */
const plan = '100ms request c1 put x 1; put y 1\n165ms crash n1\n1s restart n1';
const run = (options: RunOptions) => playRun(twoPhase, { off: ['inquire'], plan, ...options });
const scenario = run({}).trace.scenario as unknown as Scenario;
const DEADLINE_MS = 8_200;

test('a deadline expires if the next event comes after it, and adds no event', () => {
  const runWithCrash = (at: number) => run({ plan: `${plan}\n${at}ms crash n1`, until: 5_000 });
  const [early, late] = [runWithCrash(DEADLINE_MS), runWithCrash(DEADLINE_MS + 1)];
  expect([early.ok, early.properties['AC5']]).toEqual([true, 'not-checked']);
  expect([late.ok, late.properties['AC5']]).toEqual([false, 'violated']);
  expect(late.propertyDetails['AC5']!.failure).toMatch(/^Nothing else happens before the deadline passes at 8,201 ms/);
  expect(late.trace.length).toBe(early.trace.length);
});

test('the property holds once the participants have decided', () => {
  expect(run({ off: [], until: 60_000 }).properties['AC5']).toBe('holds');
});

test('a fault after the deadline does not hide it, but one before it does suspend it', () => {
  expect(run({ plan: `${plan}\n50s crash n1`, until: 60_000 }).properties['AC5']).toBe('violated');
  expect(run({ plan: `${plan}\n5s crash n1`, until: 60_000 }).properties['AC5']).toBe('not-checked');
});

test('run exits with 1, and so does the replay of its link', { tags: 'slow' }, async () => {
  const line = `run two-phase --off inquire --until 60s --plan "${plan.replaceAll('\n', '; ')}" --json`;
  const { code, out } = await commandLine(line, { plugins });
  const replayed = await commandLine(['replay', (JSON.parse(out) as { link: string }).link], { plugins });
  expect([code, replayed.code]).toEqual([1, 1]);
  expect(replayed.out).toMatch(/VIOLATED +AC5: .*Nothing else happens/);
});

test('run says why a premise is not met', { tags: 'slow' }, async () => {
  const { code, out } = await commandLine('run zab --servers 3 --latency 600ms --until 2s', { plugins });
  expect(code).toBe(0);
  expect(out).toMatch(/^not checked .*LeaderInTime.*: It cannot be checked while the network is this slow\.$/m);
});

test('the page reports it at the last event', () => {
  const branch = playedBranch(twoPhase, twoPhase.scenarios[0]!.id, { ...scenario, until: 60_000 });
  const stateAt = (seq: number) => resultsAt(branch, seq).find(({ name }) => name === 'AC5')!.state;
  expect([stateAt(branch.moments.length - 2), stateAt(branch.moments.length - 1)]).toEqual(['not-checked', 'violated']);
});

test('a random test reports it if it lasts long enough', () => {
  const violationBy = (until: number) =>
    new Run(twoPhase, { scenario, until }, clockScheduler(scenario)).advance(1_000)!.violation?.property;
  expect([violationBy(DEADLINE_MS), violationBy(60_000)]).toEqual([undefined, 'AC5']);
});
