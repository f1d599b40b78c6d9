/** The lines of Raft's story about elections and leaders. */
import { joinSentences } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';
import type { Line } from '#model/story/story.ts';
import type { Moment } from '#model/world.ts';
import { isQuorum, isVoter } from '#protocols/raft/node/configuration.ts';
import { lastIndex } from '#protocols/raft/node/log.ts';
import type { NoteParams } from '#protocols/raft/node/notes.ts';
import { numberSetting } from '#protocols/raft/node/settings.ts';
import type { ServerDurable } from '#protocols/raft/node/state.ts';
import type { RaftStoryStrings } from '#protocols/raft/strings/en-story.ts';
import { memoryOf, type RaftWorld } from '#protocols/raft/verify/records.ts';
import { LASTING_TIMEOUTS } from '#protocols/shared/kit/story/lasting.ts';
import { discardedWrites, isJoint, tallyOf, type RaftLines, type RaftScene } from './scene.ts';

/** A run concludes once this many leaders in a row were deposed. */
export const MOST_DEPOSED = { byRemoved: 2, byVoter: 3 };

/** The server whose term has just deposed a leader. A follower's response may only have passed on a candidate's term. */
export function deposerAt({ world, node, packet }: Moment): NodeId {
  const stateOf = (id: NodeId) => memoryOf((world as RaftWorld).nodes[id]);
  const candidates = Object.keys(world.nodes).filter(
    (id) => stateOf(id)?.votedFor === id && stateOf(id)!.currentTerm === stateOf(node!)?.currentTerm,
  );
  return candidates.length === 1 ? candidates[0]! : packet!.from;
}

/** Candidates that cannot reach a majority are narrated once, without their terms and their few votes. */
function isHopeless(candidate: NodeId, { world, scenario, state }: RaftScene): boolean {
  const contacts = contactsOf(world, candidate, serversIn(world, scenario));
  // A voter may not know the candidate's configuration yet.
  const { config } = world.nodes[candidate]!.state ?? state;
  return !isQuorum(state.env, config, (node) => contacts.includes(node));
}

/** The candidates of a term, if the votes cast so far leave no majority for any server. Otherwise it is empty. */
function splitAmong(term: number, { world, scenario, state }: RaftScene): readonly NodeId[] {
  if (scenario.off.some((rule) => rule !== 'noop-at-start')) return [];
  const diskOf = (id: NodeId): ServerDurable | null => world.nodes[id]!.durable as ServerDurable | null;
  const mayVoteFor = (candidate: NodeId, voter: NodeId): boolean => {
    const durable = diskOf(voter);
    if (durable === null || durable.currentTerm < term) return world.nodes[voter]!.status !== 'down';
    return durable.currentTerm > term || (durable.votedFor ?? candidate) === candidate;
  };
  const rivals = serversIn(world, scenario).filter((id) => {
    const durable = diskOf(id);
    return durable?.currentTerm === term && durable.votedFor === id;
  });
  const canWin = (id: NodeId): boolean => isQuorum(state.env, state.config, (voter) => mayVoteFor(id, voter));
  return rivals.length > 1 && !serversIn(world, scenario).some(canWin) ? rivals : [];
}

/** The part that all responses to a candidate share. */
const response = {
  weight: 'detail',
  skip: ({ candidate }: { readonly candidate: NodeId }, scene: RaftScene) => isHopeless(candidate, scene),
  same: ({ candidate, term }: { readonly candidate: NodeId; readonly term: number }) => [candidate, term],
} as const;

export function preVoteLines(strings: RaftStoryStrings): RaftLines {
  const { names } = strings;
  const reply = { ...response, name: names.preVoteReply };
  const isTold = (scene: RaftScene): boolean => scene.also('timeout-now-asks-first') !== undefined;
  return {
    'asks-for-pre-votes': {
      name: names.preVote,
      weight: 'step',
      retry: true,
      succeedsWith: 'election-won',
      // A server that is a majority by itself goes straight on to the election.
      skip: (_, scene) => scene.also('asks-for-votes') !== undefined,
      same: ({ term }, scene) => [isTold(scene), isHopeless(scene.node, scene) ? null : term],
      say: (_, group) =>
        strings.asksForPreVotes(group.nodes, isTold(group), isHopeless(group.node, group), isJoint(group)),
      why: () => strings.whyPreVote,
    },
    'pre-vote-granted': { ...reply, say: ({ candidate }, { nodes }) => strings.wouldVote(nodes, candidate) },
    'pre-vote-refused-leader-alive': {
      ...reply,
      say: ({ candidate }, { nodes }) => strings.wouldNotVote(nodes, candidate, 'leader-alive'),
    },
    'pre-vote-refused-old-term': {
      ...reply,
      same: ({ candidate, currentTerm }) => [candidate, currentTerm],
      say: ({ candidate, currentTerm }, { nodes }) => strings.isInLaterTerm(nodes, candidate, currentTerm),
    },
    'pre-vote-refused-standing': {
      ...reply,
      say: ({ candidate }, { nodes }) => strings.wouldNotVote(nodes, candidate, 'standing'),
    },
    'pre-vote-refused-last-leader': {
      ...reply,
      say: ({ candidate }, { nodes }) => strings.wouldNotVote(nodes, candidate, 'last-leader'),
    },
    'pre-vote-refused-log-behind': {
      ...reply,
      say: ({ candidate }, { nodes }) => strings.wouldNotVote(nodes, candidate, 'log-behind'),
    },
  };
}

export function voteLines(strings: RaftStoryStrings): RaftLines {
  const { names } = strings;
  const vote = { ...response, name: names.vote };
  const causeOf = (force: boolean, scene: RaftScene) =>
    scene.also('pre-vote-won') !== undefined ? 'pre-vote' : force ? 'transfer' : 'timeout';
  return {
    'asks-for-votes': {
      name: names.requestVote,
      weight: 'step',
      retry: true,
      succeedsWith: 'election-won',
      same: ({ term, force }, scene) => [causeOf(force, scene), isHopeless(scene.node, scene) ? null : term],
      say: ({ term, force }, group) =>
        group.all.some((other) => other.term !== term) && group.nodes.length > 1
          ? strings.asksInVain(group.nodes, isJoint(group))
          : strings.asksForVotes(
              group.nodes,
              term,
              causeOf(force, group),
              isHopeless(group.node, group),
              isJoint(group),
            ),
      quorum: (_, group) => (group.nodes.length === 1 ? tallyOf([group.node], group) : undefined),
    },
    'vote-granted': {
      ...vote,
      say: ({ candidate, term }, { nodes }) => strings.votes(nodes, candidate, term),
      why: (_, { scenario }) => (scenario.off.every((rule) => rule === 'noop-at-start') ? strings.whyVotes : undefined),
    },
    'vote-refused-already-voted': ({ term }, scene) => {
      const rivals = splitAmong(term, scene);
      if (rivals.length > 0)
        return {
          ...vote,
          name: names.splitVote,
          same: () => term,
          say: (_, { nodes }) => strings.splitVote(nodes, rivals, term),
        };
      return {
        ...vote,
        same: ({ candidate, votedFor }, { node }) => [candidate, term, votedFor === node ? null : votedFor],
        say: ({ candidate, votedFor }, { nodes, node }) =>
          strings.alreadyVoted(nodes, candidate, term, votedFor === node ? null : votedFor),
      };
    },
    'vote-refused-log-behind': {
      ...vote,
      say({ candidate, lastLogIndex }, { nodes, world }) {
        const log = world.nodes[candidate]!.state?.log;
        const hasChanged = log !== undefined && lastIndex(log) !== lastLogIndex;
        return strings[hasChanged ? 'logWasBehind' : 'logBehind'](nodes, candidate);
      },
      why: ({ candidate, lastLogIndex, lastLogTerm }) => strings.whyLogBehind(candidate, lastLogIndex, lastLogTerm),
    },
    'vote-ignored-leader-alive': {
      ...vote,
      say: ({ candidate }, { nodes }) => strings.ignoresCandidate(nodes, candidate),
    },
    'vote-counted': {
      name: names.counting,
      weight: 'detail',
      same: ({ term }, { node }) => [node, term],
      skip: ({ granted }, scene) => !granted || scene.state.role !== 'candidate' || isHopeless(scene.node, scene),
      say: ({ votes }, group) => strings.hasVotes(group.node, tallyOf([...new Set(votes)], group)),
      quorum: ({ votes }, group) => tallyOf(votes, group),
    },
  };
}

/** A server that is not the leader usually learns of a term from a request, and its response tells that. */
function laterTermLine(strings: RaftStoryStrings): Line<NoteParams['newer-term'], RaftScene> {
  return {
    name: strings.names.newTerm,
    weight: 'step',
    same: ({ term }, { node }) => [node, term],
    skip: (_, scene) => !('granted' in scene.moment.packet!.message) || isHopeless(scene.node, scene),
    say({ term, from }, { node, was, scenario }) {
      const { leaderId, heardAt } = was.nodes[node]!.state!;
      const forgets = scenario.off.includes('stickiness-across-terms') && heardAt !== null && leaderId !== null;
      return joinSentences([
        strings.learnsTerm(node, term, from),
        ...(forgets ? [strings.forgetsLeader(leaderId)] : []),
      ]);
    },
  };
}

export function leaderLines(strings: RaftStoryStrings): RaftLines {
  const { names } = strings;
  const stepDown = {
    name: names.stepDown,
    weight: 'step',
    same: (_: unknown, { node, state }: RaftScene) => [node, state.currentTerm],
  } as const;
  return {
    'election-won': {
      name: names.elected,
      weight: 'result',
      skip: (_, scene) => scene.also('forces-new-cluster') !== undefined,
      say: ({ votes, term }, group) =>
        strings.wins(group.node, tallyOf([...new Set(votes)], group), term, group.also('proposed') !== undefined),
      why: (_, group) => (group.also('proposed') === undefined ? undefined : strings.whyNoOp),
      quorum: ({ votes }, group) => tallyOf(votes, group),
    },
    'election-lost': {
      name: names.lost,
      weight: 'step',
      same: ({ term }, { node }) => [node, term],
      say: ({ term, refused }, { node }) => strings.loses(node, term, refused),
    },
    'steps-down-for-leader'({ leader }, { was, node, state }) {
      const { votedFor, currentTerm } = was.nodes[node]!.state!;
      const forgets = votedFor !== null && state.votedFor === null && state.currentTerm === currentTerm;
      return forgets ? { ...stepDown, say: () => strings.forgetsVote(node, leader, votedFor) } : null;
    },
    'newer-term': ({ role, from }, { state, moment }) =>
      role !== 'leader'
        ? laterTermLine(strings)
        : {
            ...stepDown,
            endsAfter: MOST_DEPOSED[isVoter(state.config, deposerAt(moment)) ? 'byVoter' : 'byRemoved'],
            lastingMs: LASTING_TIMEOUTS * numberSetting(state.env, 'electionTimeout'),
            say({ term }, group) {
              if (group.moment.packet!.message.type === 'RequestVote' && !isVoter(state.config, from))
                return strings.isDisrupted(group.node, term, from);
              const cut = group.also('log-truncated');
              return cut === undefined
                ? strings.hearsOfTerm(group.node, term, from)
                : strings.dropsEntries(
                    group.node,
                    term,
                    cut.index,
                    cut.index + cut.removed - 1,
                    discardedWrites(group),
                  );
            },
          },
    'steps-down-no-quorum': { ...stepDown, say: (_, group) => strings.lacksQuorum(group.node, isJoint(group)) },
    'steps-down-removed': { ...stepDown, say: (_, { node }) => strings.wasRemoved(node) },
    stopped: ({ leader, waited }, { node }) =>
      waited && leader !== null && leader !== node
        ? { ...stepDown, say: () => strings.stopsAfterTransfer(node, leader) }
        : null,
    'seeks-successor': { name: names.transfer, weight: 'step', say: (_, { node }) => strings.seeksSuccessor(node) },
    'transfer-began': {
      name: names.transfer,
      weight: 'step',
      say: ({ to }, group) =>
        group.also('proposed') === undefined
          ? strings.beginsTransfer(group.node, to)
          : strings.logsTransfer(group.node, to),
    },
  };
}

export function forcingLines(strings: RaftStoryStrings): RaftLines {
  const { names } = strings;
  return {
    'forces-new-cluster': {
      name: names.force,
      weight: 'result',
      say: ({ term }, { node }) => strings.forces(node, term),
    },
    'ignores-old-cluster': {
      name: names.force,
      weight: 'step',
      same: (_, { node }) => node,
      say: (_, { nodes }) => strings.ignoresOldCluster(nodes),
    },
  };
}
