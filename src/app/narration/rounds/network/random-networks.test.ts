/**
 * The first story of each core subject, on random bad networks.
 * @module-tag slow
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { shownSentences } from '#app/narration/rounds/beat-text.ts';
import { beatsOfRounds } from '#app/narration/rounds/narrator.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, Network } from '#model/world.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { checkNetworkClaims } from '#testing/narration/network-claims.ts';
import { tell, type Told } from '#testing/narration/story.ts';

const UNTIL_MS = 3_000;
const numRuns = 20;

function storyOn(plugin: ProtocolPlugin, network: Partial<Network>, plan = '', seed?: number): Scenario {
  const { scenario } = plugin.scenarios.find(({ isStory }) => isStory)!;
  return {
    ...scenario,
    seed: seed ?? scenario.seed,
    network: { ...scenario.network, ...network },
    plan: [...parsePlan(plan), ...scenario.plan],
  };
}

/** The same note can also be part of another step, as when a proposer accepts its own proposal. */
const stepName = (note: string, { packet }: Moment): string =>
  `${note} on ${(packet?.message as { readonly type: string } | undefined)?.type ?? 'a timer'}`;

const seeds = fc.nat(10_000);
const latencies = fc
  .tuple(fc.integer({ min: 1, max: 300 }), fc.nat(400))
  .map(([min, more]) => [min, min + more] as const);
const clocks = fc
  .tuple(fc.constantFrom('n1', 'n2', 'n3'), fc.constantFrom(0.1, 0.5, 1, 3, 10))
  .map(([node, rate]) => `0ms clock ${node} rate ${rate}`);
const networks = fc.record({
  latency: fc.oneof(fc.constant([8, 20] as const), latencies),
  loss: fc.constantFrom(0, 0.15, 0.4),
  duplicate: fc.constantFrom(0, 0.5),
});

describe.each(Object.entries({ raft, paxos, zab, 'two-phase': twoPhase, ring }))('%s', (_, plugin) => {
  test('every step of the healthy story is shown if it happens, whatever the latencies and clock rates', async () => {
    async function notesShown(scenario: Scenario, { rounds }: Told): Promise<readonly string[]> {
      const voice = await loadVoice(plugin, scenario, 'en');
      const sentences = rounds.flatMap((round) => shownSentences(voice, beatsOfRounds.get(round)!));
      return sentences.flatMap(({ beats }) => beats.map(({ note, scene }) => stepName(note, scene.moment)));
    }
    const healthy = storyOn(plugin, {});
    const main = new Set(await notesShown(healthy, await tell(plugin, healthy, UNTIL_MS)));
    // The round tables narrate only some cases of these, on any network.
    for (const note of ['commit-learned on AppendEntries', 'better-vote on Notification']) main.delete(note);
    expect(main.size).toBeGreaterThan(5);
    await fc.assert(
      fc.property(latencies, clocks, seeds, async (latency, clock, seed) => {
        const scenario = storyOn(plugin, { latency }, clock, seed);
        const told = await tell(plugin, scenario, UNTIL_MS);
        const shown = await notesShown(scenario, told);
        const notes = told.moments.flatMap((moment) =>
          moment.effects.flatMap((one) => (one.type === 'note' ? stepName(one.note, moment) : [])),
        );
        expect([...main].filter((note) => notes.includes(note) && !shown.includes(note))).toEqual([]);
      }),
      { numRuns, endOnFailure: true },
    );
  });

  test('every loss, delay, copy and clock that a round names is in the trace', async () => {
    const faults = fc.oneof(clocks, fc.constantFrom('0ms slow n1-n3 700ms', '0ms hold n1-n3', '0ms lossy n1-n2 60%'));
    const kinds = new Set<string>();
    await fc.assert(
      fc.property(networks, faults, seeds, async (network, fault, seed) => {
        const claims = checkNetworkClaims(plugin, await tell(plugin, storyOn(plugin, network, fault, seed), UNTIL_MS));
        for (const { kind } of claims) kinds.add(kind);
        expect(claims.filter(({ isTrue }) => !isTrue)).toEqual([]);
      }),
      { numRuns, endOnFailure: true },
    );
    expect([...kinds]).toEqual(
      expect.arrayContaining(['delay', 'in flight', ...(plugin === zab ? [] : ['loss', 'copy'])]),
    );
  });

  test('the healthy story says nothing about the network', async () => {
    expect(checkNetworkClaims(plugin, await tell(plugin, storyOn(plugin, {}), UNTIL_MS))).toEqual([]);
  });
});

test.each([
  'The WORKED just sent from n3 to n1 is lost.',
  '2 WORKED messages from n2 to n1 were lost.',
  'The VOTE from n2 to n1 was lost.',
  'The WORKED from n2 to n1 never arrived (lost in round 1).',
  'The WORKED from n2 to n1 is still in flight.',
  'The WORKED from n3 to n1 is still held.',
  'Another WORKED from n2 to n1 is still in flight.',
  'The WORK from n1 took 900 ms to reach n2.',
  'n2 is handling a second copy of n1’s WORK.',
  'n1’s clock runs at 10× speed, so its timer fires after only 60 ms.',
])('the check catches the planted claim “%s”', async (planted) => {
  const { rounds, moments } = await tell(twoPhase, storyOn(twoPhase, { loss: 0.3 }), 125);
  const round = rounds[1]!;
  const network = `${round.network} ${planted}`;
  expect(checkNetworkClaims(twoPhase, { moments, rounds: rounds.with(1, { ...round, network }) })).toMatchObject([
    { sentence: 'The WORKED just sent from n2 to n1 is lost.', isTrue: true },
    { sentence: planted, kind: expect.not.stringMatching('unknown'), isTrue: false },
  ]);
});
