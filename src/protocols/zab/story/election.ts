/** The lines of ZAB's story about elections, and about the reasons for starting one. */
import type { NodeId } from '#model/protocol.ts';
import { reaches } from '#model/reach.ts';
import type { Group } from '#model/story/story.ts';
import { isBetter, isMoreRecent } from '#protocols/zab/node/election.ts';
import { lastLogged } from '#protocols/zab/node/history.ts';
import { ruleOn } from '#protocols/zab/node/rules.ts';
import { isObserver, isQuorum, numberSetting } from '#protocols/zab/node/settings.ts';
import type { Merit, ZabStoryStrings } from '#protocols/zab/strings/en-story.ts';
import { notesIn, reachesQuorum, tallyOf, type ZabLines, type ZabScene } from './scene.ts';

type Voted = { readonly leader: NodeId; readonly zxid: number; readonly peerEpoch: number; readonly round: number };

const observes = ({ node, state }: ZabScene): boolean => isObserver(state.env, node);

/** A vote is not worth telling if the node is about to hear of a better one. */
function isPassing({ world, node, state: { env, vote } }: ZabScene): boolean {
  // The last vote of a server that has crashed can still be in flight.
  const isComing = world.packets.some(
    ({ from, to, message }) =>
      to === node &&
      world.nodes[from]!.status === 'down' &&
      message.type === 'Notification' &&
      isBetter(env, message, vote),
  );
  if (isComing) return true;
  return env.servers.some((id) => {
    const { status, state: other } = world.nodes[id]!;
    return status === 'up' && other?.role === 'LOOKING' && reaches(world, id, node) && isBetter(env, other.vote, vote);
  });
}

function meritOf(candidate: Voted, { scenes, world, state: { env } }: Group<Voted, ZabScene>): Merit {
  if (!ruleOn(env, 'vote-compares-epoch')) return 'zxid-only';
  // With a rule off, a vote leaves out the end of the log, and so says nothing about the histories.
  const compared = [...scenes.map(({ state }) => state), world.nodes[candidate.leader]!.state];
  if (compared.some((state) => state?.role === 'LOOKING' && state.lastProcessed < lastLogged(state)))
    return 'applied-only';
  const newer = scenes.filter(({ state }) =>
    isMoreRecent(env, candidate, { peerEpoch: state.currentEpoch, zxid: state.lastProcessed }),
  );
  return newer.length === scenes.length ? 'newer' : newer.length === 0 ? 'equal' : 'mixed';
}

/** Whether a quorum has reported the same leader and epoch, which is enough to join unless that rule is off. */
function hearsOfQuorum({ leader, peerEpoch }: Voted, { state: { env, electing } }: ZabScene): boolean {
  const reports = Object.entries(electing?.outofelection ?? {});
  return isQuorum(
    env,
    reports.flatMap(([node, vote]) => (vote.leader === leader && vote.peerEpoch === peerEpoch ? [node] : [])),
  );
}

export function electionLines(strings: ZabStoryStrings): ZabLines {
  const { names } = strings;
  const switches = {
    name: names.notification,
    weight: 'step',
    retry: true,
    same: ({ leader, round }: Voted) => [leader, round],
    skip: ({ leader }: Voted, scene: ZabScene) =>
      leader === scene.node ||
      leader !== scene.state.vote.leader ||
      scene.also('elected') !== undefined ||
      observes(scene) ||
      isPassing(scene),
    say: (vote: Voted, group: Group<Voted, ZabScene>) =>
      strings.switchesVote(group.nodes, vote.leader, meritOf(vote, group)),
    why: (_: Voted, { state }: ZabScene) => (ruleOn(state.env, 'vote-compares-epoch') ? strings.whyVotes : undefined),
  } as const;
  return {
    'better-vote': switches,
    'newer-round': switches,
    'notifies-again': {
      name: names.notification,
      weight: 'step',
      retry: true,
      isTentative: true,
      same: (_, scene) => (observes(scene) ? 'observer' : reachesQuorum(scene)),
      // One quiet period can be part of a normal election.
      skip: ({ next }, scene) => reachesQuorum(scene) && next <= 2 * numberSetting(scene.state.env, 'finalizeWait'),
      say: (_, group) =>
        observes(group) ? strings.asksWhoLeads(group.nodes) : strings.resendsVote(group.nodes, reachesQuorum(group)),
    },
    elected: {
      name: names.elected,
      weight: 'step',
      retry: true,
      succeedsWith: 'broadcast-begins',
      same: ({ leader, round }) => [leader, round],
      say({ leader }, { nodes, world }) {
        const followers = nodes.filter((node) => node !== leader);
        if (nodes.includes(leader)) return strings.wins(leader, followers);
        const isReachable = followers.some((node) => reaches(world, node, leader));
        return strings.follows(followers, leader, isReachable);
      },
      why: ({ leader }, { nodes }) => (nodes.includes(leader) ? strings.whyWins : undefined),
      quorum: (last, group) => tallyOf((group.all.find(({ by }) => by === last.leader) ?? last).supporters, group),
    },
    'established-vote-recorded': {
      name: names.joins,
      weight: 'step',
      same: ({ leader, peerEpoch }, { node }) => [node, leader, peerEpoch],
      skip: (vote, scene) =>
        ruleOn(scene.state.env, 'compare-leader-and-epoch-only') || !vote.leading || !hearsOfQuorum(vote, scene),
      say: ({ leader }, { node }) => strings.cannotJoin(node, leader),
    },
    'joins-ensemble': {
      name: names.joins,
      weight: 'step',
      retry: true,
      same: ({ leader, peerEpoch }, { node }) => [leader, peerEpoch, node === leader],
      say: ({ leader }, { nodes }) => strings.joins(nodes, leader),
      quorum: ({ supporters }, group) => tallyOf(supporters, group),
    },
  };
}

/** A timeout's real length differs from its setting if the node's clock is fast or slow. */
function shortestWait(scenes: readonly ZabScene[], timer: 'read' | 'init'): number {
  const timers = scenes.map(({ was, node }) => was.nodes[node]!.timers[timer]!);
  return Math.min(...timers.map(({ set, due }) => due - set));
}

export function givingUpLines(strings: ZabStoryStrings): ZabLines {
  const { names } = strings;
  const leaderLost = {
    name: names.leaderLost,
    weight: 'step',
    retry: true,
    same: ({ leader }: { readonly leader: NodeId }, { state }: ZabScene) => [leader, state.round],
  } as const;
  const stepDown = {
    name: names.stepDown,
    weight: 'step',
    same: (_: unknown, { node, state }: ZabScene) => [node, state.round],
  } as const;
  return {
    'gives-up-leader-gone': {
      ...leaderLost,
      say: ({ leader }, { nodes, scenes }) => strings.losesConnection(nodes, leader, scenes.some(observes)),
    },
    'gives-up-leader-silent': {
      ...leaderLost,
      say: ({ leader }, group) =>
        strings.hearsNothing(group.nodes, leader, shortestWait(group.scenes, 'read'), group.scenes.some(observes)),
    },
    'gives-up-connecting': {
      ...leaderLost,
      say: ({ leader }, { nodes, scenes }) => strings.cannotConnect(nodes, leader, scenes.some(observes)),
    },
    'gives-up-not-in-time': {
      name: names.timeout,
      weight: 'step',
      retry: true,
      same: (_, { state }) => state.round,
      say: (_, group) =>
        strings.takesTooLong(group.nodes, shortestWait(group.scenes, 'init'), group.scenes.some(observes)),
    },
    'commit-unknown': { name: names.commit, weight: 'step' },
    'learner-silent': (_params, event) => ({
      awaits: notesIn(event, 'learner-silent').map(({ learner }) => learner),
      name: names.followerLost,
      weight: 'step',
      retry: true,
      same: ({ learner }, { node, state }) => [node, learner, state.acceptedEpoch],
      skip: (_, scene) => scene.also('gives-up-no-quorum') !== undefined,
      say: (_, group) =>
        strings.dropsLearners(
          group.node,
          notesIn(group, 'learner-silent').map(({ learner }) => learner),
        ),
    }),
    'gives-up-no-quorum': {
      ...stepDown,
      say: (_, { node }) => strings.lacksQuorum(node),
      quorum: ({ synced }, group) => tallyOf(synced, group),
    },
    'gives-up-counter-full': { ...stepDown, say: (_, { node }) => strings.counterFull(node) },
    abdicates: { ...stepDown, say: ({ learner }, { node }) => strings.abdicates(node, learner) },
  };
}
