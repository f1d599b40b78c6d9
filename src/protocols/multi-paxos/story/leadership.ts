/** The lines of Multi-Paxos's story about phase 1 and leaders. */
import { numberSetting } from '#protocols/multi-paxos/node/settings.ts';
import type { MultiPaxosStoryStrings } from '#protocols/multi-paxos/strings/en-story.ts';
import { LASTING_TIMEOUTS } from '#protocols/shared/kit/story/lasting.ts';
import { explained, explainedOnce } from '#protocols/shared/kit/story/notes.ts';
import { adoptsHighest, notesOf, tallyOf, type LogLines } from './scene.ts';
import { withUncounted } from './uncounted.ts';

/** A run concludes once this many leaders in a row were preempted. */
export const MOST_PREEMPTED = 3;

const byBallot = ({ ballot }: { readonly ballot: number }): number => ballot;

export function phase1Lines(strings: MultiPaxosStoryStrings): LogLines {
  const { names } = strings;
  const refusal = { name: names.rejected, weight: 'detail', same: byBallot } as const;
  return {
    prepares: {
      name: names.prepare,
      weight: 'step',
      retry: true,
      isTentative: true,
      // A server that is a majority by itself goes straight on to phase 2.
      skip: ({ asked }) => asked.length === 0,
      say: ({ ballot, fromSlot, toSlot }, { node }) =>
        toSlot === null ? strings.preparesAll(node, ballot, fromSlot) : strings.preparesOne(node, ballot, toSlot),
      why: () => strings.whyBallot,
    },
    promised: {
      name: names.promise,
      weight: 'detail',
      same: ({ ballot, toSlot }) => [ballot, toSlot],
      say: ({ ballot, toSlot }, { nodes, all }) =>
        strings.promises(
          nodes,
          ballot,
          toSlot,
          all.filter(({ votes }) => votes.length > 0).map(({ by }) => by),
        ),
    },
    'prepare-refused': { ...refusal, say: ({ ballot }, { nodes }) => strings.refusesPrepare(nodes, ballot) },
    'prepare-refused-lease': { ...refusal, say: ({ ballot }, { nodes }) => strings.honoursLease(nodes, ballot) },
    'campaign-waits': {
      name: names.lease,
      weight: 'step',
      retry: true,
      same: () => null,
      say: (_, { nodes }) => strings.waitsForLease(nodes),
    },
    leads: {
      name: names.elected,
      weight: 'result',
      say({ ballot, fromSlot, promises }, group) {
        const text = strings.leads(group.node, promises, notesOf(group, 'proposes'), adoptsHighest(group));
        return withUncounted(strings, group, { ballot, fromSlot, toSlot: null }, promises, text);
      },
      why: () => strings.whyLeads,
      quorum: ({ promises, fromSlot }, group) => tallyOf(promises, fromSlot, group),
    },
    'claims-lead': {
      name: names.takeover,
      weight: 'step',
      retry: true,
      say: ({ ballot }, { node }) => strings.claimsLead(node, ballot),
    },
  };
}

export function preemptionLines(strings: MultiPaxosStoryStrings): LogLines {
  const { names } = strings;
  return {
    preempted: ({ role }, { state }) => ({
      name: names.preempted,
      weight: 'step',
      same: byBallot,
      ...(role === 'leading' && {
        endsAfter: MOST_PREEMPTED,
        lastingMs: LASTING_TIMEOUTS * numberSetting(state.env, 'electionTimeout'),
      }),
      say: ({ by }, { node }) => strings.yields(node, by, role === 'leading'),
    }),
    abandons: {
      name: names.preempted,
      weight: 'step',
      retry: true,
      say: ({ slot, by, pause }, { node }) => strings.abandons(node, slot, by, pause > 0),
    },
    'steps-down-removed': { name: names.stepDown, weight: 'step', say: (_, { node }) => strings.wasRemoved(node) },
    'steps-down-overruled': explained(names.stepDown),
    'configuration-in-force': {
      name: names.members,
      weight: 'detail',
      say: ({ members, slot }, { nodes }) => strings.changesMembers(nodes, members, slot),
    },
    'reconfiguration-refused': explained(names.refused),
    'reconfiguration-outdated': explainedOnce(names.refused),
    'too-busy': explainedOnce(names.refused),
    redirected: {
      name: names.redirect,
      weight: 'detail',
      same: ({ client, leader }, { node }) => [node, client, leader],
      say: ({ client, leader }, { node }) => strings.redirects(node, client, leader),
    },
  };
}
