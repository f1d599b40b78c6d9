import { expect, test } from 'vitest';
import type { Protocol } from '#model/protocol.ts';
import type { RandomTests } from '#model/random-test.ts';
import { parsePlan } from '#model/text.ts';
import ring from '#protocols/ring/index.ts';
import sharded from '#protocols/sharded/index.ts';
import { withThrowingCheck } from '#testing/checkers/planted-bug.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { listStages, soakSubject } from './soak.ts';

const { scenario } = presetOf(ring, 'clockwise-write');
const plan = parsePlan('10ms request c1>n3 put x 1');
const oneWrite: RandomTests = (seed) => ({ scenario: { ...scenario, seed, plan }, until: 100, tears: 0 });

/** Soaks the seeds 7 and 8. */
async function soak(tests: RandomTests, protocol: Protocol = ring.protocol, isDeep = false) {
  const lines: string[] = [];
  let runs = 0;
  const plugin = { ...ring, protocol, randomTests: async () => tests };
  const failures = await soakSubject(
    plugin,
    7,
    () => ++runs < 2,
    (line) => lines.push(line),
    { isDeep },
  );
  return { failures, lines };
}

test('a correct protocol gets only a summary', async () => {
  expect(await soak(oneWrite)).toEqual({
    failures: 0,
    lines: [expect.stringMatching(/^ring: 2 runs from seed 7, [1-9]\d+ events, 0 failed$/)],
  });
});

const hasty: Protocol = {
  ...ring.protocol,
  boot: (env, disk, clock) => ring.protocol.boot({ ...env, off: ['write-quorum'] }, disk, clock),
};

test('the deep stage continues after a failure, and its commands include --deep', { tags: 'slow' }, async () => {
  expect((await soak(await ring.randomTests(), hasty, true)).lines).toEqual([
    'ring: WriteQuorum\n  npm run lab -- fuzz ring --deep --from 7 --seeds 1',
    'ring: WriteQuorum\n  npm run lab -- fuzz ring --deep --from 8 --seeds 1',
    expect.stringMatching(/^ring: 2 deep searches from seed 7, \d+ events, 2 failed$/),
  ]);
});

test('a planted fault is reported with a command for every seed that finds it', async () => {
  expect(await soak(oneWrite, hasty)).toEqual({
    failures: 2,
    lines: [
      'ring: WriteQuorum\n  npm run lab -- fuzz ring --from 7 --seeds 1',
      'ring: WriteQuorum\n  npm run lab -- fuzz ring --from 8 --seeds 1',
      expect.stringMatching(/2 failed$/),
    ],
  });
});

test('a scenario that the protocol rejects is a failure', async () => {
  const rejected = { ...oneWrite(8, []), scenario: { ...scenario, config: { members: 'n9' }, disks: { n1: {} } } };
  const { failures, lines } = await soak((seed) => (seed === 8 ? rejected : oneWrite(seed, [])));
  expect(failures).toBe(1);
  expect(lines[0]).toMatch(/n9.*\n {2}npm run lab -- fuzz ring --from 8 --seeds 1$/);
});

test('a generator that throws is a failure', async () => {
  const { failures, lines } = await soak(() => {
    throw new Error('no cluster');
  });
  expect(failures).toBe(2);
  expect(lines[0]).toContain('no cluster');
});

test('a checker that throws is a failure of its seed', async () => {
  const lines: string[] = [];
  const plugin = withThrowingCheck(ring, () => true);
  expect(
    await soakSubject(
      plugin,
      7,
      () => false,
      (line) => lines.push(line),
    ),
  ).toBe(1);
  expect(lines[0]).toBe('ring: Error: planted\n  npm run lab -- fuzz ring --from 7 --seeds 1');
});

test('a fault that needs groups with their own servers is found by the stages that pin that setting', async () => {
  const boot: Protocol['boot'] = (env, disk, clock) => {
    if (env.config['ownServers'] === true && env.self === 'n1') throw new Error('planted');
    return sharded.protocol.boot(env, disk, clock);
  };
  const plugin = { ...sharded, protocol: { ...sharded.protocol, boot } };
  const stages = await listStages(plugin);
  expect(stages.map(({ isDeep }) => isDeep)).toEqual([false, true, false, true]);
  const lines: string[] = [];
  const print = (line: string) => lines.push(line);
  for (const stage of stages.slice(2)) expect(await soakSubject(plugin, 7, () => false, print, stage)).toBe(1);
  expect(lines[0]).toMatch(/npm run lab -- fuzz sharded --set ownServers=true --from 7 --seeds 1$/);
  expect(lines[2]).toMatch(/npm run lab -- fuzz sharded --deep --set ownServers=true --from 7 --seeds 1$/);
});
