/** All properties hold under random faults, and the runs make progress. */
import { canonical } from '#base/fingerprint.ts';
import {
  consecutiveSeeds,
  expectCompleteNotes,
  expectDeterministic,
  expectReached,
  expectSafe,
  sampleSeeds,
  testSpecialisedRuns,
} from '#testing/checkers/random-checks.ts';
import { parse } from '#model/text.ts';
import type { RuleId } from '#model/protocol.ts';
import type { Planned } from '#model/trace.ts';
import { errorsIn, runAndCheck } from '#testing/runs/run-and-check.ts';
import { expect, test } from 'vitest';
import zab from '#protocols/zab/index.ts';
import { ZAB_PROPERTIES } from './properties.ts';
import { memoryOf, type ZabRecord } from './records.ts';
import { randomZab, frequentElections, zabTests } from './random-tests.ts';

test('no property is violated, nothing throws, and most runs make progress', { tags: 'slow' }, async () => {
  const results = (await sampleSeeds(16)).map((seed) => expectSafe(zab, randomZab(seed), seed));
  expectReached(results, { Established: 0.9, Delivered: 0.7, Answered: 0.6 });
});

test('no property is violated during constant elections', { tags: 'slow' }, async () => {
  for (const seed of await sampleSeeds(16)) expectSafe(zab, frequentElections(seed), seed);
});

test(
  'after the faults end there is one leader, all servers serve the same state, and no client is waiting',
  { tags: 'slow' },
  async () => {
    for (const seed of await sampleSeeds(12)) {
      const { scenario: randomTest } = randomZab(seed);
      const { servers, clients } = randomTest;
      const calm = [
        'heal',
        'loss 0%',
        'duplication 0%',
        'latency 5-10ms',
        ...servers.flatMap((id) => [`resume ${id}`, `restart ${id}`, `clock ${id} rate 1`]),
        ...clients.map((id) => `request ${id} workload off`),
      ];
      const plan = [
        ...randomTest.plan.filter(([at]) => at < CALM),
        ...calm.map((line): Planned => [CALM, parse(line)]),
      ];
      const scenario = { ...randomTest, plan, config: { ...randomTest.config, ...PROMPT } };
      const { violated, world } = runAndCheck(zab, scenario, CALM + 4_000);
      expect([...violated, ...errorsIn(world)], `seed ${seed}`).toEqual([]);
      const states = servers.map((id) => memoryOf(world.nodes[id] as ZabRecord)!);
      const leader = states.find(({ role, phase }) => role === 'LEADING' && phase === 'BROADCAST')!;
      expect(leader, `seed ${seed}`).toBeDefined();
      // A server that has accepted a later epoch, which was never established, has to wait for the next one.
      const members = states.filter(({ acceptedEpoch }) => acceptedEpoch <= leader.currentEpoch);
      for (const { phase, lastCommitted, machine } of members) {
        expect([phase, lastCommitted, canonical(machine)], `seed ${seed}`).toEqual([
          'BROADCAST',
          leader.lastCommitted,
          canonical(leader.machine),
        ]);
      }
      for (const id of clients)
        expect(world.nodes[id]!.state, `seed ${seed}`).toMatchObject({ current: null, queue: [] });
    }
  },
);

const CALM = 2_500;
/** Settings that detect every failure within a second and allow a session for every client. */
const PROMPT = {
  tickTime: 50,
  initLimit: 10,
  syncLimit: 5,
  finalizeWait: 50,
  notificationMax: 200,
  counterLimit: 10_000,
  giveUpAfter: 1_000,
  sessionLimit: 16,
};

test('the same scenario leads to the same world', { tags: 'slow' }, async () => {
  expectDeterministic(
    zab,
    (await sampleSeeds(5)).map((seed) => randomZab(seed)),
    400,
  );
});

test('every note in a random test has a complete text', { tags: 'slow' }, () => {
  // With the last seed, a learner has to truncate its log, which is rare.
  const tests = [...consecutiveSeeds(15, 0), 25].map((seed) => randomZab(seed));
  const { all, names } = expectCompleteNotes(zab, tests, 2_500);
  expect(names.size).toBeGreaterThan(60);
  const kinds = all.filter(({ name }) => name === 'sync-chosen').map(({ params }) => params['kind']);
  expect(new Set(kinds)).toEqual(new Set(['DIFF', 'TRUNC', 'SNAP']));
});

test('every fifth random test resets server and client connections, unless a rule is off', () => {
  const resets = (seed: number, off: readonly RuleId[] = []) =>
    zabTests(seed, off).scenario.plan.flatMap(([, choice]) => (choice.type === 'reset' ? choice.links : []));
  const all = Array.from({ length: 40 }, (_, index) => 5 * (index + 1)).flatMap((seed) => resets(seed));
  expect(all.filter((link) => link.startsWith('c')).length).toBeGreaterThan(10);
  expect(all.filter((link) => !link.includes('c')).length).toBeGreaterThan(10);
  expect([...resets(41), ...resets(5, ['truncate'])]).toEqual([]);
});

test('property names are unique', () => {
  expect(new Set(ZAB_PROPERTIES.map(({ name }) => name)).size).toBe(ZAB_PROPERTIES.length);
});

testSpecialisedRuns(zab, zabTests, [
  ['finalize-wait', 'BestElected', 3],
  ['refuse-old-epoch', 'Epochs', 10],
  ['ack-epoch-once', 'Leadership2', 253],
  ['acks-end-with-connection', 'CommittedLogDurability', 25],
]);
