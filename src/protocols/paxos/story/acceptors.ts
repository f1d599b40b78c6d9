/** The lines of Paxos's story about acceptors and learners. */
import { reaches } from '#model/reach.ts';
import type { Line } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/paxos/node/notes.ts';
import type { Proposal } from '#protocols/paxos/node/state.ts';
import type { PaxosStoryStrings } from '#protocols/paxos/strings/en-story.ts';
import { keepsRules } from '#protocols/shared/kit/story/conditions.ts';
import { hasQuorum, recordOf, tallyOf, usesMajorities, votersFor, type PaxosLines, type PaxosScene } from './scene.ts';

/** A proposer's own acceptor responds within the proposer's step, which tells it. */
const isOwn = ({ from }: { readonly from: string }, { node }: PaxosScene): boolean => from === node;

const response = {
  weight: 'detail',
  isSeparateRole: true,
  skip: isOwn,
  same: ({ ballot }: { readonly ballot: number }) => ballot,
} as const;

export function promiseLines(strings: PaxosStoryStrings): PaxosLines {
  const { names } = strings;
  const promise: Line<NoteParams['promise-repeated'], PaxosScene> = {
    ...response,
    name: names.promise,
    say({ ballot }, group) {
      const votes = group.all.flatMap(({ by, vBal, vVal }) =>
        vVal === null ? [] : [{ by, ballot: vBal, value: vVal }],
      );
      const tell = group.also('promise-repeated') === undefined ? strings.promises : strings.repeatsPromise;
      return tell(group.nodes, ballot, votes);
    },
    why: () => strings.whyPromises,
    quorum({ ballot }, group) {
      const bound = group.state.roles.acceptors.filter((node) => recordOf(group.world, node).promised === ballot);
      return tallyOf([...bound, ...group.nodes], 1, group);
    },
  };
  return {
    promised: ({ vVal }) => (vVal === null ? promise : { ...promise, isReport: true, isEssential: true }),
    'promise-repeated': promise,
    'prepare-refused': {
      ...response,
      name: names.rejected,
      say: ({ ballot, nack }, { nodes, all }) => strings.refusesPrepare(nodes, ballot, commonPromise(all), nack),
    },
  };
}

/** Null if the acceptors have promised different ballots. */
function commonPromise(refusals: readonly { readonly promised: number }[]): number | null {
  const { promised } = refusals[0]!;
  return refusals.every((other) => other.promised === promised) ? promised : null;
}

export function voteLines(strings: PaxosStoryStrings): PaxosLines {
  const { names } = strings;
  const vote = {
    ...response,
    name: names.accepted,
    same: ({ ballot, value }: Proposal) => [ballot, value],
    quorum: (proposal: Proposal, scene: PaxosScene) =>
      tallyOf(votersFor(scene.world, scene.state.roles, proposal), 2, scene),
  } as const;
  return {
    accepted: {
      ...vote,
      isEssential: true,
      say: (proposal, { nodes, world, scenes, state: { roles } }) =>
        hasQuorum(scenes[0]!.was, roles, proposal)
          ? strings.acceptsLate(nodes, proposal)
          : strings.accepts(nodes, proposal, hasQuorum(world, roles, proposal), usesMajorities(roles)),
      why: (_, { state }) => strings.whyAccepts(usesMajorities(state.roles)),
    },
    'accepted-again': { ...vote, say: (proposal, { nodes }) => strings.acceptsAgain(nodes, proposal) },
    'accepted-below-promise': {
      ...vote,
      weight: 'step',
      say: (proposal, { nodes, all }) => strings.breaksPromise(nodes, proposal, commonPromise(all)),
    },
    'accept-refused': {
      name: names.rejected,
      weight: 'step',
      skip: isOwn,
      same: vote.same,
      say: (proposal, { nodes, all }) => strings.refusesAccept(nodes, proposal, commonPromise(all)),
    },
  };
}

export function learnerLines(strings: PaxosStoryStrings): PaxosLines {
  const { names } = strings;
  return {
    learned: ({ how }) => ({
      name: how === 'told' ? names.learn : names.chosen,
      weight: 'result',
      same: ({ value, from }) => [value, how, how === 'told' ? from : null],
      say({ value, from, accepts }, { nodes, node, state, scenario }) {
        if (how === 'mixed') return strings.mixesBallots(nodes, value);
        const isSound = keepsRules(scenario, 'back-off');
        if (how === 'told') return strings.hearsOfChoice(nodes, from, value, isSound);
        return nodes.length === 1
          ? strings.counts(node, accepts, value, isSound)
          : strings.eachCounts(nodes, value, usesMajorities(state.roles), isSound);
      },
      quorum: ({ accepts }, group) =>
        how === 'told' || group.nodes.length > 1 ? undefined : tallyOf(accepts, 2, group),
    }),
    'answers-query': {
      name: names.query,
      weight: 'detail',
      same: ({ ballot, value }) => [ballot, value],
      // Learners ask all the time. It matters only if the votes that they will hear are enough.
      skip: (report, { world, state, node }) =>
        report.chosen || !reaches(world, node, report.from) || !hasQuorum(world, state.roles, report),
      say: (report, { nodes }) => strings.repeatsVote(nodes, report),
    },
  };
}
