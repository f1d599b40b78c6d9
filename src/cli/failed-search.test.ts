/**
 * A search in which the lab's own code throws is never reported as a pass.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { NO_BOUNDS } from '#checks/explore/search.ts';
import { explorerInPlace } from '#hosts/explore/in-place.ts';
import { Exploration } from '#hosts/explore/pool.ts';
import { openSubject } from '#hosts/explore/subject.ts';
import { exploreProtocol, setupOf } from '#library/explore.ts';
import { fuzzProtocol } from '#library/fuzz.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Property } from '#model/property.ts';
import paxos from '#protocols/paxos/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { withThrowingCheck } from '#testing/checkers/planted-bug.ts';
import { exploreDocument } from './commands/explore/explore-document.ts';

const throwing: Property = {
  ...paxos.properties[0]!,
  check({ choice }) {
    if (choice?.type === 'deliver') throw new Error('planted');
    return null;
  },
};
const throwsAtDelivery: ProtocolPlugin = { ...paxos, properties: paxos.properties.with(0, throwing) };
const throwsAtSeed4 = withThrowingCheck(paxos, (seed) => seed === 4);
const ERROR = 'seed 4 could not be tested, because a worker failed: planted';
const FUZZ = 'fuzz paxos --seeds 4 --workers 1';

const call = (line: string, files = {}) =>
  commandLine(line, { plugins: [{ name: 'paxos', load: async () => throwsAtSeed4 }], files });

function expectNoVerdict({ code, out }: { readonly code: number; readonly out: string }): void {
  const { outcome, properties } = JSON.parse(out);
  expect([code, outcome.state]).toEqual([3, 'not-checked']);
  expect(outcome.text).toContain('planted');
  expect(Object.values(properties)).not.toContain('holds');
}

test('fuzz names the seed and fails', async () => {
  const { code, out, err } = await call(FUZZ);
  expect([code, err]).toEqual([3, `consensus-lab fuzz: ${ERROR}`]);
  expect(out).toContain('no verdict');
  expectNoVerdict(await call(`${FUZZ} --json`));
  await expect(fuzzProtocol(throwsAtSeed4, { runs: 4 })).rejects.toThrow(ERROR);
});

test('a merge fails if a shard has', async () => {
  const a = (await call(`${FUZZ} --json --shard 1/2`)).out;
  const b = (await call(`${FUZZ} --json --shard 2/2`)).out;
  const merged = await call('fuzz --merge a b --json', { a, b });
  expectNoVerdict(merged);
  expect(merged.err).toContain(ERROR);
});

test('explore gives the error instead of a verdict', async () => {
  const subject = { type: 'plugin', setup: setupOf(paxos, {}), symmetric: true } as const;
  const result = await new Exploration(
    { subject, order: 'breadth', bounds: NO_BOUNDS, all: false, seed: 1, workers: 1 },
    () => {},
    () => explorerInPlace((wanted) => openSubject(wanted, async () => throwsAtDelivery)),
  ).result;
  const { answer, outcome, properties } = await exploreDocument('paxos', paxos, subject, result, undefined);
  expect(answer).toMatch(/^The search failed: .*planted/);
  expect([outcome.state, ...Object.values(properties)]).not.toContain('holds');
  await expect(exploreProtocol(throwsAtDelivery, {})).rejects.toThrow('planted');
});
