/**
 * Tries every set of cuts that deposes n5, the first leader, and leaves three of the other four fully connected.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import zab from '#protocols/zab/index.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { sample } from '#testing/vitest/sample.ts';
import { nodesIn, tell } from '#testing/narration/story.ts';

interface Topology {
  /** The links that are cut. */
  readonly name: string;
  /** The server whose vote reaches every quorum, although it reaches none itself. This is the documented limit. */
  readonly unreachable: string | null;
}

const OTHERS = ['n1', 'n2', 'n3', 'n4'];
const LINKS = OTHERS.flatMap((from, index) => OTHERS.slice(index + 1).map((to) => `${from}-${to}`));
const CUTS = Array.from({ length: 2 ** LINKS.length }, (_, mask) => LINKS.filter((_link, bit) => (mask >> bit) & 1));

const isQuorumWithout = (node: string, cuts: readonly string[]): boolean => cuts.every((link) => link.includes(node));

/** `relay` is the only server that n5 still reaches. Without one, n4 has the best vote. */
function topologyOf(relay: string | null, cuts: readonly string[]): Topology {
  const name = [...OTHERS.filter((node) => node !== relay).map((node) => `n5-${node}`), ...cuts].join();
  if (relay !== null) return { name, unreachable: isQuorumWithout(relay, cuts) ? null : 'n5' };
  return { name, unreachable: cuts.filter((link) => link.includes('n4')).length === 2 ? 'n4' : null };
}

const TOPOLOGIES = CUTS.filter((cuts) => OTHERS.some((node) => isQuorumWithout(node, cuts))).flatMap((cuts) =>
  [null, ...OTHERS].map((relay) => topologyOf(relay, cuts)),
);
const ELECTING = TOPOLOGIES.filter(({ unreachable }) => unreachable === null);
const STALLING = TOPOLOGIES.filter(({ unreachable }) => unreachable !== null);

function writeAfter(faults: string, parts: ScenarioParts = {}) {
  const { record } = planOutcome(zab, `${faults}; 8s request c1 put x 1`, { servers: 5, ...parts });
  expect(record.verdicts().violated).toEqual([]);
  return record.report().operations[0]!.outcome;
}

async function headlineAfter(plan: string, until = 20_000): Promise<string> {
  const { scenario } = assemble(zab, { servers: 5, seed: 1, plan: plan.split('; ') });
  return (await tell(zab, scenario, until)).ending.text;
}

test('there are 115 topologies, of which 63 are within the documented limit', () => {
  expect([TOPOLOGIES.length, STALLING.length]).toEqual([115, 63]);
});

test.each(['0s', '1s'])('a write succeeds if the relay is cut off from one follower at %s', (time) => {
  const faults = `${time} cut n5-n1,n5-n2,n5-n3,n4-n1`;
  expect(writeAfter(faults)).toBe('ok');
  expect(writeAfter(faults, { uncorrected: ['hold-vote-after-one-follower'] })).not.toBe('ok');
});

test.each(sample('electing topologies', ELECTING, { oneIn: 8 }))('a leader serves despite $name', async ({ name }) => {
  expect(writeAfter(`1s cut ${name}`)).toBe('ok');
  expect(await headlineAfter(`1s cut ${name}`, 8_000)).toMatch(/^n[1-4] leads/);
});

test.each(sample('stalling topologies', STALLING, { oneIn: 12, groups: ({ unreachable }) => [unreachable!] }))(
  'the conclusion names $unreachable after $name',
  async ({ name, unreachable }) => {
    const [claim, cause] = (await headlineAfter(`1s cut ${name}`)).split(', because');
    expect(claim).toBe(`${unreachable} keeps being elected but cannot lead`);
    const ends = name.split(',').flatMap((link) => (link.includes(unreachable!) ? link.split('-') : []));
    expect(nodesIn(cause!)).toEqual(ends.filter((node) => node !== unreachable).toSorted());
  },
);

const STALL = '1s crash n3; 1s cut n5-n1,n5-n2';

test('the conclusion does not count a crashed server as cut off', async () => {
  expect(await headlineAfter(STALL)).toBe(
    'n5 keeps being elected but cannot lead, because it is cut off from n1 and n2.',
  );
});

test.each(['heal', 'crash n5', 'crash n1', 'cut n4-n5'])('the conclusion forgets the stall after %s', async (line) => {
  expect(await headlineAfter(`${STALL}; 9s ${line}`, 9_050)).not.toContain('keeps being elected');
});

test('the conclusion reports no stall if the others can elect a leader without the relay', async () => {
  const plan = '100ms cut n1-n5,n2-n5,n4-n5,n2-n3';
  expect(await headlineAfter(plan, 4_500)).not.toContain('keeps being elected');
  expect(await headlineAfter(plan, 8_000)).toMatch(/^n4 leads/);
});

test('the conclusion reports the stall that remains if cuts reset connections', async () => {
  const parts = { servers: 5, seed: 1, settings: { cuts: 'reset' }, plan: ['1s cut n1-n5,n2-n5,n4-n5'] };
  expect((await tell(zab, assemble(zab, parts).scenario, 8_000)).ending.text).toMatch(/^n5 keeps being elected/);
});

test('the conclusion reports the stall of a run without the correction', async () => {
  const plan = ['1s cut n5-n1,n5-n2,n5-n3,n4-n1'];
  const { scenario } = assemble(zab, { servers: 5, seed: 1, uncorrected: ['hold-vote-after-one-follower'], plan });
  expect((await tell(zab, scenario, 12_000)).ending.text).toMatch(/^n5 keeps being elected/);
});
