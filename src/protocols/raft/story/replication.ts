/** The lines of Raft's story about the log and about reads. */
import { joinSentences } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import { reaches } from '#model/reach.ts';
import type { Line } from '#model/story/story.ts';
import { isPartOfBacklog } from '#model/world.ts';
import { entryAt, entryText, lastIndex, termAt } from '#protocols/raft/node/log.ts';
import type { NoteParams } from '#protocols/raft/node/notes.ts';
import { numberSetting } from '#protocols/raft/node/settings.ts';
import type { ServerState } from '#protocols/raft/node/state.ts';
import type { Described, RaftStoryStrings, Recipients } from '#protocols/raft/strings/en-story.ts';
import { isPlaceholder } from '#protocols/raft/view/placeholder.ts';
import { awaitedIndex, readTally } from '#protocols/raft/view/tally.ts';
import { everyTime, explainedOnce } from '#protocols/shared/kit/story/notes.ts';
import { commitTally, discardedWrites, isJoint, receiversOf, type RaftLines, type RaftScene } from './scene.ts';
import { isStuck } from './stuck-followers.ts';

const NO_RECIPIENTS: Recipients = { sent: [], awaited: [] };

/** Null if the entry is already part of a snapshot. */
function describe({ log }: ServerState, index: number): Described | null {
  const entry = entryAt(log, index);
  return entry === null
    ? null
    : { entry, command: entry.kind === 'command' && !isPlaceholder(entry) ? entryText(entry) : null };
}

/** Entries that the follower already has are narrated only if the user is waiting for their message. */
function repeatedLine(
  strings: RaftStoryStrings,
  { isAwaited, moment, state }: RaftScene,
): Line<unknown, RaftScene> | null {
  const { message, from: leader } = moment.packet!;
  if (!isAwaited || message.type !== 'AppendEntries') return null;
  const { index, term } = message.entries.at(-1)!;
  // With a rule off, the follower may have kept a different entry at that index.
  if (termAt(state.log, index) !== term) return null;
  return {
    name: strings.names.appendReply,
    weight: 'detail',
    same: (_, { world }) => world.seq,
    say: (_, { node }) =>
      strings.alreadyHas(node, leader, message.prevLogIndex + 1, index, describe(state, index), lastIndex(state.log)),
  };
}

/** Resending is routine, unless it makes up for a message that the user dropped or held. */
function resendLine(strings: RaftStoryStrings, { moment, missed }: RaftScene): Line<unknown, RaftScene> | null {
  const followers = moment.effects
    .flatMap((one) => (one.type === 'note' && one.note === 'sends-again' ? [one.with['follower'] as NodeId] : []))
    .filter((follower) => missed.some(({ from, to }) => from === follower || to === follower));
  if (followers.length === 0) return null;
  return {
    name: strings.names.retry,
    weight: 'step',
    retry: true,
    isAlwaysTold: true,
    awaits: followers,
    say: (_, { node }) => strings.resends(node, followers),
  };
}

/** A leader that is probing resends without a note, so that retry can only be told when entry `index` arrives. */
function isResent(index: number, { missed, moment: { packet } }: RaftScene): boolean {
  return missed.some(
    ({ from, seq, message }) =>
      from === packet!.from &&
      seq < packet!.seq &&
      message !== packet!.message &&
      message.type === 'AppendEntries' &&
      message.entries.some((entry) => entry.index === index),
  );
}

const lastIndexBefore = ({ was, node }: RaftScene): number => lastIndex(was.nodes[node]!.state!.log);

/** The messages that waited for a follower arrive at the same time, and share one sentence. */
function backlogLine(strings: RaftStoryStrings, leader: NodeId): Line<unknown, RaftScene> {
  return {
    name: strings.names.catchUp,
    weight: 'step',
    isConsequence: true,
    isAlwaysTold: true,
    same: (_, { node, world }) => [node, leader, world.now],
    say(_, { nodes, scenes, state }) {
      const last = lastIndex(state.log);
      return strings.stores(nodes, leader, lastIndexBefore(scenes[0]!) + 1, last, describe(state, last));
    },
  };
}

function acceptedLine(
  strings: RaftStoryStrings,
  { from: leader, entries }: NoteParams['append-accepted'],
  scene: RaftScene,
): Line<unknown, RaftScene> | null {
  const { names } = strings;
  const { state } = scene;
  const [before, last] = [lastIndexBefore(scene), lastIndex(state.log)];
  if (scene.also('log-truncated') !== undefined) return null;
  if (last === before) return repeatedLine(strings, scene);
  const same = () => [leader, state.currentTerm, before, last];
  if (last < before)
    return {
      name: names.appendReply,
      weight: 'step',
      isConsequence: true,
      same,
      say: (_, { nodes }) => strings.cutsAfterMessage(nodes, leader, last + 1, before, discardedWrites(scene)),
    };
  if (isResent(before + 1, scene))
    return {
      name: names.retry,
      weight: 'step',
      isConsequence: true,
      same: () => [...same(), 'resent'],
      say: (_, { nodes }) => strings.storesResent(nodes, leader, before + 1, last, describe(state, last)),
    };
  if (isPartOfBacklog(scene.moment) && !scene.isAwaited) return backlogLine(strings, leader);
  const { message } = scene.moment.packet!;
  return {
    name: entries > 1 ? names.catchUp : names.appendReply,
    weight: entries > 1 ? 'step' : 'detail',
    // The others have committed the first of these entries without this follower.
    isConsequence: message.type === 'AppendEntries' && message.leaderCommit > before,
    same,
    say: (_, { nodes }) => strings.stores(nodes, leader, before + 1, last, describe(state, last)),
  };
}

function mismatchLine(
  strings: RaftStoryStrings,
  how: 'lacks' | 'differs',
  { from: leader, prevLogIndex }: { readonly from: NodeId; readonly prevLogIndex: number },
  { world, node, state }: RaftScene,
): Line<unknown, RaftScene> {
  const name = strings.names.check;
  if (isStuck(world, node, leader))
    return {
      name,
      weight: 'step',
      same: () => [leader, state.currentTerm, 'stuck'],
      say: (_, { nodes }) => strings.isStuck(nodes, leader),
    };
  return {
    name,
    weight: 'detail',
    same: () => [leader, prevLogIndex],
    say: (_, { nodes }) => strings[how](nodes, leader, prevLogIndex),
  };
}

/** The followers that get a new entry at once, and those that must first respond to an earlier message. */
function recipientsOf(scene: RaftScene): Recipients {
  const sent = [...new Set(receiversOf(scene, 'AppendEntries'))];
  const peers = Object.entries(scene.state.leading?.peers ?? {});
  const awaited = peers.filter(([id, { awaits }]) => !sent.includes(id) && awaits !== 'nothing').map(([id]) => id);
  // The stage already shows why a follower that is down or cut off gets nothing.
  return { sent, awaited: awaited.filter((id) => reaches(scene.world, scene.node, id)) };
}

function requestLines(strings: RaftStoryStrings): RaftLines {
  const { names } = strings;
  return {
    redirected: {
      name: names.redirect,
      weight: 'detail',
      same: ({ client, leader }, { node }) => [node, client, leader],
      say: ({ client, leader }, { node }) => strings.redirects(node, [client], leader),
      sayAll({ node, all }) {
        const clients = all.map(({ client }) => client);
        const { leader } = all[0]!;
        return all.every((one) => one.leader === leader) ? strings.redirects(node, clients, leader) : undefined;
      },
    },
    'duplicate-answered': {
      name: names.retry,
      weight: 'step',
      same: everyTime,
      skip: (_, scene) => receiversOf(scene, 'ClientReply').length === 0,
      say: ({ client }, { node }) => strings.recognisesDuplicate(node, client),
    },
    proposed: {
      name: names.append,
      weight: 'step',
      say: ({ index }, group) => strings.appends(group.node, describe(group.state, index)!, recipientsOf(group)),
      sayAll({ node, all, scenes }) {
        if (all.at(-1)!.index - all[0]!.index !== all.length - 1) return undefined;
        const entries = all.map(({ index }, place) => describe(scenes[place]!.state, index)!);
        const recipients = scenes.map(recipientsOf);
        const areSame = new Set(recipients.map(({ sent }) => sent.join())).size === 1;
        return strings.appendsAll(node, entries, areSame ? recipients[0]! : NO_RECIPIENTS);
      },
    },
  };
}

export function appendLines(strings: RaftStoryStrings): RaftLines {
  const { names } = strings;
  return {
    ...requestLines(strings),
    'append-accepted': (params, scene) => acceptedLine(strings, params, scene),
    'sends-again': (_, scene) => resendLine(strings, scene),
    'answered-before-sync': {
      name: names.appendReply,
      weight: 'step',
      say: ({ index }, { nodes }) => strings.confirmsUnsynced(nodes, index),
    },
    'append-refused-too-short': (params, scene) => mismatchLine(strings, 'lacks', params, scene),
    'append-refused-conflict': (params, scene) => mismatchLine(strings, 'differs', params, scene),
    'log-truncated': {
      name: names.repair,
      weight: 'step',
      isConsequence: true,
      same: (params, scene) => [params, discardedWrites(scene)],
      say: ({ from, index, removed }, group) =>
        strings.replaces(
          group.nodes,
          from,
          index,
          index + removed - 1,
          discardedWrites(group),
          describe(group.state, index),
        ),
      why: ({ ownTerm, term }) => strings.whyReplaces(ownTerm, term),
    },
  };
}

export function catchUpLines(strings: RaftStoryStrings): RaftLines {
  const { names } = strings;
  return {
    'snapshot-sent': {
      name: names.snapshot,
      weight: 'step',
      retry: true,
      same: ({ to }) => to,
      skip: ({ to }, { world, node }) => !reaches(world, node, to),
      say: ({ to, index }, { node }) => strings.sendsSnapshot(node, to, index),
    },
    'snapshot-installed': {
      name: names.snapshot,
      weight: 'result',
      isConsequence: true,
      same: ({ from, index }, scene) => [from, index, discardedWrites(scene)],
      say: ({ from, index }, group) => strings.installsSnapshot(group.nodes, from, index, discardedWrites(group)),
    },
    'catch-up-round': {
      name: names.catchUp,
      weight: 'step',
      skip: ({ round }, scene) => round > 1 || scene.also('config-in-force') !== undefined,
      say: ({ nodes }, { node }) => strings.beginsCatchUp(node, nodes),
    },
    // The entry that changes the membership is narrated when it is appended and when it is committed.
    'config-in-force': null,
  };
}

/** Adds what else the leader does in the event of a commit, in the order in which it happens. */
function aroundCommit(strings: RaftStoryStrings, commit: string, { moment, node, state }: RaftScene): string {
  const sentences = moment.effects.flatMap((effect) => {
    if (effect.type !== 'note') return [];
    const index = effect.with['index'] as number;
    if (effect.note === 'committed') return [commit];
    if (effect.note === 'steps-down-removed') return [strings.wasRemoved(node)];
    if (effect.note === 'snapshot-taken') return [strings.takesSnapshot(node, index)];
    const appended = effect.note === 'proposed' ? describe(state, index) : null;
    return appended?.entry.kind === 'config' ? [strings.appends(node, appended, NO_RECIPIENTS)] : [];
  });
  return joinSentences([...new Set(sentences)]);
}

export function commitLines(strings: RaftStoryStrings): RaftLines {
  const { names } = strings;
  return {
    committed: {
      name: names.commit,
      weight: 'result',
      say({ holders, from, index }, group) {
        const clients = receiversOf(group, 'ClientReply');
        const commit = strings.commits(
          group.node,
          commitTally(holders, group),
          from,
          index,
          describe(group.state, index),
          clients,
        );
        return aroundCommit(strings, commit, group);
      },
      sayAll({ node, all, scenes, state }) {
        // Snapshots and changes of membership keep their own sentences.
        if (scenes.some((scene) => isJoint(scene) || aroundCommit(strings, '', scene) !== '')) return undefined;
        const [from, to] = [all[0]!.from, all.at(-1)!.index];
        const entries = Array.from({ length: to - from + 1 }, (_, place) => describe(state, from + place));
        const writes = entries.flatMap((entry) => entry?.command ?? []);
        const clients = scenes.flatMap((scene) => receiversOf(scene, 'ClientReply'));
        return strings.commitsAll(node, from, to, writes, clients);
      },
      quorum: ({ holders }, group) => commitTally(holders, group),
    },
    'commit-waits-for-own-term': {
      name: names.commitRule,
      weight: 'step',
      say: ({ index, entryTerm }, { node, state }) =>
        strings.waitsForOwnTerm(node, index, describe(state, index), entryTerm),
      why: () => strings.whyWaits,
    },
    'committed-old-term': {
      name: names.commit,
      weight: 'result',
      say: ({ index, entryTerm }, { node }) => strings.commitsOldTerm(node, index, entryTerm),
      quorum: ({ holders }, group) => commitTally(holders, group),
    },
    'duplicate-executed': {
      name: names.apply,
      weight: 'step',
      say: ({ client, index }, { nodes }) => strings.executesAgain(nodes, client, index),
    },
    'commit-learned': {
      name: names.apply,
      weight: 'detail',
      same: ({ leader, from, index }) => [leader, from, index],
      skip: ({ index }, scene) =>
        scene.also('append-accepted') !== undefined || describe(scene.state, index)?.command == null,
      say: ({ from, index }, { nodes }) => strings.applies(nodes, from, index),
    },
  };
}

export function readLines(strings: RaftStoryStrings): RaftLines {
  const read = { name: strings.names.read, weight: 'step' } as const;
  return {
    'read-round-began': {
      ...read,
      say: ({ round }, group) =>
        group.also('read-confirmed')?.round === round
          ? strings.readsAlone(group.node)
          : strings.checksLeadership(group.node),
    },
    'read-confirmed': {
      name: strings.names.readConfirmed,
      weight: 'step',
      say: (_, group) => strings.leadershipConfirmed(group.node, isJoint(group)),
      isReport: true,
      // While a write is pending, the leader's counter is that write's, and the read must not fill it.
      quorum: ({ round }, { state }) => (awaitedIndex(state) === null && readTally(state, round)) || undefined,
    },
    'read-waits-for-own-term': explainedOnce(read.name),
    'read-by-lease': {
      ...read,
      say: (_, { node, state }) =>
        numberSetting(state.env, 'answerAfter') > 0 ? strings.trustsLease(node) : strings.readsByLease(node),
    },
    'read-local': {
      ...read,
      same: (_, { world }) => world.seq,
      say: ({ client }, { node }) => strings.readsLocally(node, client),
    },
  };
}
