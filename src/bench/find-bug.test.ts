/**
 * A few cheap finds of the deep search. Unlike the benchmark, they pin settings and use the seeds of one style. Any change
 * to a protocol changes its searches, so each bug gets several seeds.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { STYLES } from '#checks/fuzz/deep/styles.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Protocol } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import { findBug } from './find-bug.ts';
import { KNOWN_BUGS } from './known-bugs.ts';

const pluginOf = (bug: string): Promise<ProtocolPlugin> => plugins.find(({ name }) => name === KNOWN_BUGS[bug])!.load();

const FINDS: readonly (readonly [bug: string, firstSeed: number, settings?: Scenario['config']])[] = [
  ['late-take-ignored', 1, { expiry: 'never' }],
  ['hand-over-everything', 2],
  ['acceptors-remember', 3, { paxosCommit: true }],
];

test.for(FINDS)('the deep search finds the bug behind %s', async ([bug, firstSeed, settings]) => {
  const seeds = Array.from({ length: 8 }, (_, turn) => firstSeed + turn * STYLES.length);
  const options = { isDeep: true, ...(settings && { shape: { settings } }) };
  const { found } = await findBug(await pluginOf(bug), bug, seeds, options);
  expect(found?.trace.scenario.uncorrected).toEqual([bug]);
});

test('a failure that also occurs with the correction does not count', async () => {
  const ring = await pluginOf('transfer-replies');
  const protocol: Protocol = {
    ...ring.protocol,
    boot: (env, disk, clock) => ring.protocol.boot({ ...env, off: ['write-quorum'] }, disk, clock),
  };
  const options = { isDeep: true, shape: { settings: { copies: 3, writeQuorum: 2 } } };
  const result = await findBug({ ...ring, protocol }, 'transfer-replies', [1], options);
  expect(result).toMatchObject({ found: null, otherFailures: [1] });
});

test('every known bug names a correction of its subject', async () => {
  for (const bug of Object.keys(KNOWN_BUGS)) expect((await pluginOf(bug)).protocol.corrections).toHaveProperty([bug]);
});
