/**
 * In a cluster without faults, a write and a read from each server's card succeed, or the protocol refuses them.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { cutAfter, extend, firstBranch, upcoming, type Branch } from '#app/run/branch.ts';
import { items } from '#base/sequence.ts';
import { apply } from '#kernel/kernel.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { serverActions } from './server-actions.ts';

const REQUESTS = ['write', 'read', 'propose', 'transact', 'lock', 'fetch', 'post', 'upload'];
const PATIENCE_MS = 20_000;

const worldOf = ({ moments }: Branch) => moments.at(-1)!.world;
const operationsOf = ({ histories }: Branch) => items(histories.at(-1)!.operations);

function choose(branch: Branch, choice: Choice, at = worldOf(branch).now) {
  extend(branch, apply(branch.plugin.protocol, branch.scenario, worldOf(branch), choice, at));
}

function playUntil(branch: Branch, until: number, isDone = () => false) {
  for (let next = upcoming(branch); next !== null && next[0] <= until && !isDone(); next = upcoming(branch))
    choose(branch, next[1], next[0]);
}

/** Keeps the cluster, its settings and its disks, and of the plan only the timers, which start the first election. */
function withoutFaults({ stopped: _, ...scenario }: Scenario): Scenario {
  const network = { ...scenario.network, loss: 0, duplicate: 0 };
  return { ...scenario, network, plan: scenario.plan.filter(([, { type }]) => type === 'fire').slice(0, 1) };
}

/** Tries each request on each card, before the first election and after it. Returns one line per click. */
function clickEverything(plugin: ProtocolPlugin, scenario: Scenario): string[] {
  const start = firstBranch(plugin, scenario);
  return [0, 1_500].flatMap((at) => {
    playUntil(start, at);
    const { seq } = worldOf(start);
    return [...scenario.servers, ...scenario.clients].flatMap((node) =>
      serverActions(start, seq, node)
        .filter(({ kind }) => REQUESTS.includes(kind))
        .map(({ kind, choices, refused }) => {
          const result = refused === null ? resultOf(cutAfter(start, seq), choices) : `disabled (${refused.kind})`;
          return `${at}ms ${kind} at ${node}: ${result}`;
        }),
    );
  });
}

function resultOf(branch: Branch, choices: readonly Choice[]): string {
  const requests = choices.filter(({ type }) => type === 'request').length;
  for (const choice of choices) choose(branch, choice);
  // The balancer's requests are in no history.
  const ended = () =>
    branch.moments
      .at(-1)!
      .effects.flatMap((one) =>
        one.type === 'note' && one.note === 'load-ends' ? [{ outcome: String(one.with['outcome']), result: null }] : [],
      );
  const last = () => operationsOf(branch)[requests - 1]?.returned ?? ended()[0] ?? null;
  playUntil(branch, worldOf(branch).now + PATIENCE_MS, () => last() !== null);
  const { outcome = 'pending', result = null } = last() ?? {};
  if (outcome !== 'fail') return outcome;
  if (result !== null) return `refused (${JSON.stringify(result)})`;
  const notes = branch.moments.flatMap(({ effects }) =>
    effects.flatMap((one) => (one.type === 'note' ? [one.note] : [])),
  );
  return notes.includes('read-waits-for-own-term') ? 'fail after read-waits-for-own-term' : 'fail';
}

const loaded = await Promise.all(plugins.filter(({ family }) => family !== undefined).map(({ load }) => load()));
// The cards of the other subjects offer no requests.
const cases = loaded
  .filter(({ actions }) => actions !== undefined)
  .flatMap((plugin) => {
    const subject = plugin.protocol.name;
    const presets = ['raft', 'multi-paxos'].includes(subject) ? plugin.scenarios : plugin.scenarios.slice(0, 1);
    return presets.map(({ id, scenario }) => ({ name: `${subject}/${id}`, subject, plugin, scenario }));
  });

const sampled = sample('healthy clicks', cases, {
  oneIn: 8,
  groups: ({ subject }) => [subject],
  always: ({ name }) => ['raft/replication', 'raft/leader-crash', 'raft/figure-8'].includes(name),
});

test.each(sampled)('$name serves every click', ({ subject, plugin, scenario }) => {
  const clicks = clickEverything(plugin, withoutFaults(scenario));
  const allowed = [
    /: ok$/,
    // A PostgreSQL standby is read-only.
    ...(subject === 'primary-backup' ? [/write at n[23]: refused \("read_only_sql_transaction"\)$/] : []),
    // Without the no-op, a leader may not read until a write commits in its term (Raft dissertation §6.4).
    ...(scenario.off.includes('noop-at-start') ? [/read at \w+: fail after read-waits-for-own-term$/] : []),
  ];
  expect(clicks.length).toBeGreaterThan(0);
  expect(clicks.filter((line) => !allowed.some((pattern) => pattern.test(line)))).toEqual([]);
});

test('the clicks catch a client that ignores redirects', () => {
  const { plugin, scenario } = cases.find(({ name }) => name === 'raft/replication')!;
  const clicks = clickEverything(plugin, {
    ...withoutFaults(scenario),
    uncorrected: ['registration-follows-redirects'],
  });
  expect(clicks).toContain('0ms write at n2: fail');
});
