/** The lines of two-phase commit's story that occur only with Paxos Commit. */
import { NO_BALLOT } from '#protocols/shared/ballots/node/ballot.ts';
import { byTransaction, nameOf } from '#protocols/shared/transactions/story/lines.ts';
import { lookup } from '#protocols/two-phase/node/recent.ts';
import { acceptorQuorum, acceptorsIn } from '#protocols/two-phase/node/settings.ts';
import type { TwoPhaseStoryStrings } from '#protocols/two-phase/strings/en-story.ts';
import type { CommitLines, CommitScene } from './scene.ts';

const byBallot = ({ tid, ballot }: { readonly tid: string; readonly ballot: number }) => [tid, ballot];

const hasPromised = (tid: string, { state }: CommitScene): boolean =>
  (lookup(state.acceptor, tid)?.promised ?? NO_BALLOT) > NO_BALLOT;

export function paxosCommitLines({ names, paxos: strings }: TwoPhaseStoryStrings): CommitLines {
  return {
    'acceptor-takes-vote': (vote, scene) =>
      hasPromised(vote.tid, scene)
        ? {
            name: names.paxos.accepted,
            weight: 'step',
            same: ({ tid, from }) => [tid, from],
            say: ({ from }, { nodes }) => strings.breaksPromise(nodes, from),
          }
        : {
            name: names.paxos.accepted,
            weight: 'detail',
            same: byTransaction,
            skip: ({ count, of }) => count < of,
            say: ({ tid }, group) => strings.acceptsVotes(group.nodes, nameOf(tid, group)),
          },
    'acceptor-refuses-vote': {
      name: names.paxos.rejected,
      weight: 'step',
      same: ({ tid, from }) => [tid, from],
      say: ({ from }, { nodes }) => strings.refusesVote(nodes, from),
    },
    'inquires-acceptor': {
      name: names.inquiry,
      weight: 'step',
      retry: true,
      isTentative: true,
      same: ({ tid, acceptor }) => [tid, acceptor],
      skip: (_, scene) => scene.also('takes-over') !== undefined,
      say: ({ tid, acceptor }, group) => strings.inquires(group.nodes, nameOf(tid, group), acceptor),
    },
  };
}

export function takeoverLines({ names, paxos: strings }: TwoPhaseStoryStrings): CommitLines {
  const response = {
    weight: 'detail',
    same: byBallot,
    skip: ({ from }: { readonly from: string }, { node }: { readonly node: string }) => from === node,
  } as const;
  const accept = { name: names.paxos.accept, weight: 'step', retry: true, same: byBallot } as const;
  return {
    'takes-over': {
      name: names.paxos.takeover,
      weight: 'step',
      retry: true,
      succeedsWith: 'takeover-decides',
      say: ({ tid, ballot }, group) => strings.takesOver(group.node, nameOf(tid, group), ballot),
    },
    'acceptor-promises': {
      ...response,
      name: names.paxos.promise,
      say: ({ ballot }, { nodes }) => strings.promises(nodes, ballot),
    },
    'acceptor-refuses': {
      ...response,
      name: names.paxos.rejected,
      say: ({ ballot }, { nodes }) => strings.refuses(nodes, ballot),
    },
    'chooses-votes': {
      ...accept,
      say: ({ free }, { node }) => strings.proposesVotes(node, free),
      quorum: ({ from }, { state: { env } }) => ({
        nodes: from,
        need: acceptorQuorum(env),
        of: acceptorsIn(env).length,
      }),
    },
    'chooses-blindly': { ...accept, say: (_, { node }) => strings.proposesBlindly(node) },
    'acceptor-accepts': {
      ...response,
      name: names.paxos.accepted,
      say: ({ ballot }, { nodes }) => strings.accepts(nodes, ballot),
    },
    'takeover-decides': ({ decision }) => ({
      name: names.decision[decision],
      weight: 'result',
      same: (_, { node, world }) => [node, world.seq],
      say: ({ tid, no }, group) => strings.concludes(group.node, nameOf(tid, group), no),
      quorum: ({ tid }, { was, moment, node, state: { env } }) => ({
        nodes: [...(was.nodes[node]!.state?.takeovers[tid]?.accepted ?? []), moment.packet?.from ?? node],
        need: acceptorQuorum(env),
        of: acceptorsIn(env).length,
      }),
    }),
  };
}
