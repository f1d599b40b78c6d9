/**
 * In every scenario of every protocol, the outcome is never `holds` once the run has shown a failure. Failures are detected here
 * from the histories, ledgers and notes, without the code that decides the states. The conclusion must show the harm too.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import type { Branch } from '#app/run/branch.ts';
import { loadConclusions, type Concluded } from '#app/narration/rounds/conclusion/conclude.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import { lostWrites } from '#checks/lost-writes.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { PropertyState } from '#model/property.ts';
import { plugins } from '#protocols/index.ts';
import type { LockObserved } from '#protocols/shared/locks/verify/observed.ts';
import { hiddenHarms } from '#testing/narration/hidden-harms.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { sample } from '#testing/vitest/sample.ts';
import { RunRecord } from './record.ts';

const FAILED: readonly PropertyState[] = ['violated', 'failed-not-guaranteed'];
const BAD_SIGHTINGS = ['Stale', 'NewThenOld', 'AcknowledgedLost', 'Blocked', 'StaleBelief', 'TwoHolders'];

/** Each detector says whether an event shows its kind of failure. */
const DETECTORS: { readonly [failure: string]: (branch: Branch, seq: number) => boolean } = {
  'two lock holders'({ checkStates }, seq) {
    const held = (locksAt(checkStates[seq]!.observed)?.ledger.grants ?? []).filter(({ end }) => end === null);
    return held.some((a) => a.mode !== 'shared' && held.some((b) => b.lock === a.lock && b.client !== a.client));
  },
  'two clients that rely on one lock': ({ checkStates }, seq) =>
    (locksAt(checkStates[seq]!.observed)?.counts.overlaps ?? 0) > 0,
  'a result that is not linearizable': ({ monitors }, seq) => monitors[seq]?.wrong != null,
  'a lost write': ({ writes, scenario, moments }, seq) =>
    lostWrites(writes[seq]!, scenario.servers, moments[seq]!.world).length > 0,
  'a bad sighting': ({ checkStates }, seq) =>
    checkStates[seq]!.sighted.some(({ property }) => BAD_SIGHTINGS.includes(property)),
  'two decisions for one slot'({ moments, scenario, plugin }, seq) {
    // Each group of the sharded store numbers its own slots.
    if (scenario.protocol === 'sharded' || decisionsIn(moments.slice(seq, seq + 1)).length === 0) return false;
    const shardOf = ({ node }: Branch['moments'][number]) => node && plugin.protocol.shardOf?.(node);
    const inShard = moments.slice(0, seq + 1).filter((moment) => shardOf(moment) === shardOf(moments[seq]!));
    const all = decisionsIn(inShard);
    return (
      new Set(all.map(({ slot, value }) => JSON.stringify([slot, value]))).size >
      new Set(all.map(({ slot }) => slot)).size
    );
  },
  'an exception in a node': ({ moments }, seq) =>
    Object.values(moments[seq]!.world.nodes).some(({ error }) => error !== null),
};

function locksAt(observed: unknown): LockObserved | null {
  return typeof observed === 'object' && observed !== null && 'ledger' in observed ? (observed as LockObserved) : null;
}

function decisionsIn(moments: Branch['moments']) {
  return moments
    .flatMap(({ effects }) => effects)
    .flatMap((effect) => (effect.type === 'fact' && effect.fact.type === 'decides' ? [effect.fact] : []));
}

/** The failures that the status bar does not report, in the event in which each first appears or at the end of the run. */
function unreported(branch: Branch): readonly string[] {
  const last = branch.moments.length - 1;
  return Object.entries(DETECTORS).flatMap(([failure, isShown]) => {
    const first = branch.moments.findIndex((_, seq) => isShown(branch, seq));
    const events = [first, last].filter((seq) => first >= 0 && isShown(branch, seq));
    return events.every((seq) => FAILED.includes(outcomeAt(branch, seq, 'en').state)) ? [] : [failure];
  });
}

async function conclusionOf(branch: Branch): Promise<Concluded> {
  const conclusions = await loadConclusions(await loadVoice(branch.plugin, branch.scenario, 'en'));
  return conclusions.at(branch, branch.moments.length - 1, { name: '', text: '' });
}

const all = await Promise.all(plugins.map(async ({ name, load }) => [name, await load()] as const));

describe.each(all.filter(([, { scenarios }]) => scenarios.length > 0))('%s', (subject, plugin) => {
  const presets = sample(`verdicts of ${subject}`, plugin.scenarios, {
    oneIn: 5,
    groups: ({ violates }) => [violates === null ? 'holds' : 'violated'],
  });

  test.each(presets.map(({ id }) => id))('%s', async (id) => {
    const branch = playedBranch(plugin, id);
    expect(unreported(branch)).toEqual([]);
    expect(hiddenHarms(branch, await conclusionOf(branch))).toEqual([]);

    const record = new RunRecord(plugin, branch.scenario);
    for (const moment of branch.moments) record.add(moment);
    const { states, violated } = record.verdicts();
    const page = outcomeAt(branch, branch.moments.length - 1, 'en');
    const failed = page.results.filter(({ state }) => FAILED.includes(state));
    expect(states.properties).toMatchObject(Object.fromEntries(failed.map(({ name, state }) => [name, state])));
    for (const [name, state] of Object.entries(states.properties))
      expect(
        violated.some(({ property }) => property === name),
        name,
      ).toBe(state === 'violated');
    expect(JSON.stringify([states.outcome, states.propertyDetails])).not.toMatch(/undefined|NaN|\[object/);
  });
});

test.each([
  ['redis-lock', 'failover-hole', 'two lock holders'],
  ['two-phase', 'coordinator-crash', 'a bad sighting'],
])('catches a planted fault: %s hides its failure in %s', (protocol, id, failure) => {
  const [, plugin] = all.find(([name]) => name === protocol)!;
  const hiding: ProtocolPlugin = {
    ...plugin,
    properties: plugin.properties.map((property) => ({
      ...property,
      failureOf: () => null,
      ...(property.exemption && { check: () => null }),
    })),
  };
  expect(unreported(playedBranch(hiding, id))).toContain(failure);
});

test.each([
  ['chubby', 'old-packet', 'a violation'],
  ['primary-backup', 'replication-lag', 'an excused loss'],
  ['redis-lock', 'paused-holder', 'two lock holders'],
  ['zab', 'zk-1732', 'a lasting blockage'],
  ['paxos', 'mixed-ballots', 'a lasting blockage'],
  ['ring', 'write-quorum-off', 'a lasting blockage'],
  ['row-lock', 'no-expiry', 'a lasting blockage'],
])('the conclusion of %s/%s shows %s, and is caught if that moves out of sight', async (protocol, id, harm) => {
  const branch = playedBranch(all.find(([name]) => name === protocol)![1], id);
  const concluded = await conclusionOf(branch);
  expect(hiddenHarms(branch, concluded)).toEqual([]);
  const { conclusion, topics } = concluded;
  const calm = { rank: 'state', text: 'n1 is running.' } as const;
  const facts = [calm, calm, conclusion, ...conclusion.facts];
  const hiding = { ...concluded, conclusion: { ...conclusion, ...calm, facts }, topics: [[], [], [], ...topics] };
  expect(hiddenHarms(branch, hiding)).toContain(harm);
});
