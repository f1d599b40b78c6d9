/** The expected cost of a transaction, the measured one, and why the two differ. */
import type { Env, NodeId } from '#model/protocol.ts';
import { acceptorsIn, presumption, booleanSetting } from '#protocols/two-phase/node/settings.ts';
import type { Presumption } from '#protocols/two-phase/node/settings.ts';
import type { Decision, Vote } from '#protocols/two-phase/node/state.ts';
import type { KnownTransaction } from '#protocols/two-phase/verify/observer.ts';
import type { Timeline } from '#protocols/two-phase/verify/timeline.ts';
import { mustConfirm } from '#protocols/two-phase/node/settings.ts';

/** The number of log writes and how many of them are forced, as in the table in R*. */
export interface BookWrites {
  readonly all: number;
  readonly forced: number;
}

export const COORDINATOR: { readonly [P in Presumption]: { readonly [D in Decision]: BookWrites } } = {
  nothing: { commit: { all: 2, forced: 1 }, abort: { all: 2, forced: 1 } },
  abort: { commit: { all: 2, forced: 1 }, abort: { all: 0, forced: 0 } },
  commit: { commit: { all: 2, forced: 2 }, abort: { all: 2, forced: 1 } },
};

export const PARTICIPANT: { readonly [P in Presumption]: { readonly [D in Decision]: BookWrites } } = {
  nothing: { commit: { all: 2, forced: 2 }, abort: { all: 2, forced: 2 } },
  abort: { commit: { all: 2, forced: 2 }, abort: { all: 2, forced: 1 } },
  commit: { commit: { all: 2, forced: 1 }, abort: { all: 2, forced: 2 } },
};

export interface Cost {
  readonly messages: number;
  readonly coordinator: BookWrites;
  readonly participants: BookWrites;
}

/** With N participants: a PREPARE, a vote and a decision for each, and an ACK where the variant has one. */
export function expectedCost(env: Env, decision: Decision, participants: number): Cost {
  if (booleanSetting(env, 'paxosCommit')) return paxosTheory(env, participants);
  const variant = presumption(env);
  const each = PARTICIPANT[variant][decision];
  return {
    messages: (mustConfirm(env, decision) ? 4 : 3) * participants,
    coordinator: COORDINATOR[variant][decision],
    participants: { all: each.all * participants, forced: each.forced * participants },
  };
}

/**
 * The cost of Paxos Commit if no server has two roles. Every participant sends its vote to all acceptors, and each
 * acceptor sends one message to the coordinator. Each acceptor forces one write, and the coordinator logs the
 * participants.
 */
function paxosTheory(env: Env, participants: number): Cost {
  const acceptors = acceptorsIn(env);
  return {
    messages: participants + participants * acceptors.length + acceptors.length + participants,
    coordinator: { all: 2, forced: 1 },
    participants: { all: 2 * participants + acceptors.length, forced: participants + acceptors.length },
  };
}

export function measuredCost({ counts }: Timeline): Cost {
  const forced = counts.participantForced + counts.acceptorForced;
  return {
    messages: counts.prepare + counts.vote + counts.decision + counts.ack + counts.acceptors,
    coordinator: { all: counts.coordinatorForced + counts.coordinatorUnforced, forced: counts.coordinatorForced },
    participants: { all: forced + counts.participantUnforced, forced },
  };
}

/** Why a figure differs from the expected one: the nodes that cause it, or a number of messages. */
export interface CostReason {
  readonly why: keyof ReturnType<typeof reasonsOf>;
  readonly nodes: readonly NodeId[];
  readonly count: number;
}

export function costReasons(env: Env, known: KnownTransaction, timeline: Timeline): readonly CostReason[] {
  const found = Object.entries(reasonsOf(env, known, timeline)).map(([why, because]): CostReason => {
    const nodes = typeof because === 'number' ? [] : because;
    return { why: why as CostReason['why'], nodes, count: typeof because === 'number' ? because : because.length };
  });
  return found.filter(({ count }) => count > 0);
}

function reasonsOf(
  env: Env,
  { coordinator, participants, votes }: KnownTransaction,
  { counts, over, lanes }: Timeline,
) {
  const voted = (vote?: Vote) => participants.filter((node) => votes[node]?.vote === vote);
  const paxos = booleanSetting(env, 'paxosCommit');
  const acceptors = paxos ? acceptorsIn(env) : [];
  const others = paxos ? acceptors : [coordinator];
  const forcesNo = (node: NodeId) =>
    lanes[node]?.marks.some(({ kind, what }) => kind === 'forced' && what === 'abort') === true;
  const beyond = (count: number) => Math.max(0, count - participants.length);
  return {
    running: over === null ? 1 : 0,
    votedNo: voted('no'),
    // The other variants force the abort record anyway.
    forcedNo: presumption(env) === 'abort' && !paxos ? voted('no').filter(forcesNo) : [],
    votedReadOnly: voted('readOnly'),
    notAsked: over === null ? [] : voted(),
    sameNode: others.filter((node) => participants.includes(node)),
    asked: counts.asking,
    repeated: beyond(counts.decision) + beyond(counts.ack) + (paxos ? 0 : beyond(counts.vote)),
    tookOver: counts.acceptors - acceptors.length,
  };
}
