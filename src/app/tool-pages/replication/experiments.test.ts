/** Pins each cell of the replication comparison, and checks it against the verdict that the cell's own run shows. */
import { describe, expect, test } from 'vitest';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import { runToEnd } from '#base/run-to-end.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { plugins } from '#protocols/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { sample } from '#testing/vitest/sample.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { EXPERIMENT_IDS, EXPERIMENTS, protocolOf, SYSTEMS, type ExperimentId } from './experiments.ts';
import { replicationSuite } from './suite.ts';

const loaded = await Promise.all(
  SYSTEMS.map((system) => plugins.find(({ name }) => name === protocolOf(system))!.load()),
);

const cellsOf = (id: ExperimentId) =>
  SYSTEMS.map((system, i) => runToEnd(replicationSuite.run(loaded[i]!, system, id)));

/** A write takes one round trip of 20 ms to the primary, another to a replica if it waits, and 5 ms per fsync in sequence. */
const HEALTHY = ['25 ms', '50 ms', '45 ms', '45 ms', '20 ms', '45 ms', '20 ms', '20 ms', '40 ms'];
const LOST = 'bad: write lost';
const KEPT = 'write kept';
const UNACKNOWLEDGED = 'warn: not acked';
const BOTH = 'bad: both succeed, one is lost';
const ONE = 'warn: only one succeeds';
const NO_WRITES = 'warn: no writes';
const STUCK = 'warn: cannot rejoin';

/** The severity and result of each cell, in the order of `SYSTEMS`. */
const EXPECTED: { readonly [id in ExperimentId]: readonly string[] } = {
  'no-fault': HEALTHY,
  'replica-crashes': HEALTHY,
  // A silent standby blocks FIRST 1 until wal_sender_timeout.
  'replica-hangs': HEALTHY.with(1, 'warn: 60 s'),
  'replicas-crash': [
    '25 ms',
    'warn: blocked',
    'warn: 10 s',
    'warn: 10 s',
    '20 ms',
    UNACKNOWLEDGED,
    '20 ms',
    '20 ms',
    UNACKNOWLEDGED,
  ],
  'no-operator': [
    NO_WRITES,
    NO_WRITES,
    NO_WRITES,
    NO_WRITES,
    'warn: 11 s',
    'warn: 11 s',
    NO_WRITES,
    '420 ms',
    '460 ms',
  ],
  'primary-crashes': [LOST, UNACKNOWLEDGED, UNACKNOWLEDGED, UNACKNOWLEDGED, LOST, UNACKNOWLEDGED, LOST, LOST, KEPT],
  // Only MongoDB rolls back by itself, and Redis takes a full copy.
  'primary-returns': [
    'bad: cannot rejoin, write lost',
    STUCK,
    'bad: rejoins, copies differ',
    STUCK,
    'bad: rejoins, write lost',
    'rejoins',
    'bad: rejoins, write lost',
    'rejoins',
    'rejoins',
  ],
  'primary-restarts': SYSTEMS.map((system) => (system === 'redis' ? LOST : KEPT)),
  // Semi-synchronous replication becomes asynchronous after its timeout.
  partition: [LOST, UNACKNOWLEDGED, LOST, LOST, LOST, UNACKNOWLEDGED, LOST, KEPT, UNACKNOWLEDGED],
  'partition-same-key': [BOTH, ONE, BOTH, BOTH, BOTH, ONE, BOTH, BOTH, ONE],
  'primary-pauses': [LOST, UNACKNOWLEDGED, LOST, LOST, 'warn: refused', 'warn: refused', LOST, KEPT, KEPT],
  'replica-read': SYSTEMS.map((system) => (system === 'raft' ? 'new value' : 'warn: stale value')),
  'mistaken-delete': SYSTEMS.map(() => 'bad: deleted there too'),
};

sweep(EXPERIMENT_IDS)('the results of %s are as expected', (id) => {
  const results = cellsOf(id).map((cell) => [cell.severity ?? [], cell.describe('en').result].flat().join(': '));
  expect(results).toEqual(EXPECTED[id]);
});

describe('the run of each cell', { tags: 'slow' }, () => {
  const sampled = sample('replication experiments', EXPERIMENT_IDS, { oneIn: 4 });

  test.each(sampled)('%s: follows its plan, violates nothing, and reports the loss that the cell shows', (id) => {
    for (const [i, { plugin, scenario, seq, severity }] of cellsOf(id).entries()) {
      const branch = playedBranch(plugin, plugin.scenarios[0]!.id, { ...scenario, until: EXPERIMENTS[id].until });
      const { state } = outcomeAt(branch, seq, 'en');
      const isLoss = severity === 'bad' && id !== 'mistaken-delete';
      expect(
        branch.moments.flatMap(({ refused }) => refused ?? []),
        SYSTEMS[i],
      ).toEqual([]);
      expect(isLoss ? ['failed-not-guaranteed'] : ['holds', 'failed-not-guaranteed'], SYSTEMS[i]).toContain(state);
    }
  });
});

test('catches a planted fault: a server that forgets its disk loses the write in a restart', () => {
  const plugin = loaded[SYSTEMS.indexOf('postgres-sync')]!;
  const boot: ProtocolPlugin['protocol']['boot'] = (env, _disk, clock) => plugin.protocol.boot(env, null, clock);
  const forgetful = { ...plugin, protocol: { ...plugin.protocol, boot } };
  expect(runToEnd(replicationSuite.run(forgetful, 'postgres-sync', 'primary-restarts')).severity).toBe('bad');
});

test('the table has every preset of primary-backup', () => {
  expect(SYSTEMS.filter((system) => protocolOf(system) === 'primary-backup')).toEqual(
    loaded[0]!.presets!.setting.options,
  );
});
