import { describe, expect, test } from 'vitest';
import { setupFor } from '#checks/explore/plugin/find.ts';
import { MODEL_SIZES } from '#checks/explore/models/models.ts';
import { NO_BOUNDS } from '#checks/explore/search.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { plugins } from '#protocols/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { explorerInPlace } from './in-place.ts';
import { Exploration } from './pool.ts';
import { openSubject } from './subject.ts';
import type { ExploreOptions, Subject } from './wire.ts';

const all = await Promise.all(plugins.map(({ load }) => load()));
const pluginOf = (name: string): ProtocolPlugin => all.find(({ protocol }) => protocol.name === name)!;

function without(protocol: string, ...off: string[]): Subject {
  return { type: 'plugin', setup: setupFor(pluginOf(protocol), off), symmetric: true };
}

/** Runs a search in which the other workers join as early as possible. */
async function search(subject: Subject, workers: number, options: Partial<ExploreOptions> = {}) {
  let spawned = 0;
  const spawn = () => {
    spawned++;
    return explorerInPlace((wanted) => openSubject(wanted, async (name) => pluginOf(name)));
  };
  const usual = { subject, order: 'breadth', bounds: NO_BOUNDS, all: false, seed: 1, workers, opening: 2 } as const;
  const result = await new Exploration({ ...usual, ...options }, () => {}, spawn, 0).result;
  expect([result.error, spawned]).toEqual([null, workers]);
  return result;
}

/**
 * Returns the properties that one worker finds violated, after checking that two and three workers report identical
 * traces.
 */
async function violatedAlike(subject: Subject, options: Partial<ExploreOptions> = {}): Promise<readonly string[]> {
  const { violations, end } = await search(subject, 1, options);
  for (const { stages, length } of violations) expect(stages).toHaveLength(length);
  for (const workers of [2, 3]) {
    const shared = await search(subject, workers, options);
    expect(shared.violations).toEqual(violations);
    expect(shared.end).toBe(end);
  }
  return violations.map(({ property }) => property);
}

describe('workers that partition the states report the same traces as one worker', () => {
  const RULES = [
    ['raft', 'count-own-term-votes', 'ElectionSafety'],
    ['raft', 'removed-leader-not-counted', 'CommittedOnQuorum'],
    ['paxos', 'separate-ballot-variables', 'MsgInv'],
    ['multi-paxos', 'majority-quorum', 'PromisedByQuorum'],
    ['zab', 'persist-accepted-epoch', 'MessageOnDisk'],
    ['two-phase', 'presume-rightly', 'ForgetSafe'],
    ['three-phase', 'unanimous', 'AC2'],
    ['ring', 'read-quorum', 'Fresh'],
    ['sharded', 'install-before-serve', 'ServedByOne'],
  ] as const;

  test.each(sample('partitioned searches', RULES, { oneIn: 4, name: (row) => row.join(' ') }))(
    '%s without %s',
    { tags: 'slow' },
    async (protocol, rule, property) => {
      expect(await violatedAlike(without(protocol, rule))).toEqual([property]);
    },
  );

  test('when they join later', { tags: 'slow' }, async () => {
    expect(await violatedAlike(without('two-phase', 'force-prepared-record'), { opening: 40 })).toEqual(['WAL']);
  });

  test('for a reference model, whose states are checked instead of its steps', async () => {
    const size = { ...MODEL_SIZES['single-copy'], servers: 2 };
    expect(await violatedAlike({ type: 'model', name: 'single-copy', size })).toEqual(['linearizable']);
  });

  test('in the same order, when the search continues after a violation', { tags: 'slow' }, async () => {
    const subject = without('raft', 'vote-once', 'persist-vote', 'fsync-before-ack');
    const properties = await violatedAlike(subject, { all: true, bounds: { ...NO_BOUNDS, depth: 6 } });
    expect(properties.length).toBeGreaterThan(2);
  });
});

test('the worker that ends a search at a violation does not finish the level', { tags: 'slow' }, async () => {
  const subject = without('raft', 'count-own-term-votes');
  const { generated, violations } = await search(subject, 2);
  const whole = await search(subject, 2, { all: true, bounds: { ...NO_BOUNDS, depth: violations[0]!.length } });
  expect(generated).toBeLessThan(whole.generated);
});
