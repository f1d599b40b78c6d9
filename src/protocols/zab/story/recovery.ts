/** The lines of ZAB's story about discovery and synchronisation, the phases between an election and the broadcast. */
import { joinSentences } from '#base/prose.ts';
import { items } from '#base/sequence.ts';
import type { NodeId } from '#model/protocol.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { txnAt } from '#protocols/zab/node/history.ts';
import { ruleOn } from '#protocols/zab/node/rules.ts';
import { isObserver, isQuorum } from '#protocols/zab/node/settings.ts';
import type { ServerState } from '#protocols/zab/node/state.ts';
import type { Txn } from '#protocols/zab/node/txn.ts';
import { epochOf } from '#protocols/zab/node/zxid.ts';
import type { Transfer, ZabStoryStrings } from '#protocols/zab/strings/en-story.ts';
import type { ZabObserved } from '#protocols/zab/verify/observer.ts';
import { shortCount, tallyOf, type ZabLines, type ZabScene } from './scene.ts';

type Acked = { readonly acks: readonly NodeId[] };

export function discoveryLines(strings: ZabStoryStrings): ZabLines {
  const { names } = strings;
  return {
    'connects-again': {
      name: names.followerInfo,
      weight: 'step',
      retry: true,
      same: ({ leader }, { state }) => [leader, state.round],
      say({ leader }, { nodes, scenes, world }) {
        const wasRefused = scenes.every((scene) => scene.also('connection-refused') !== undefined);
        const isElected = memoryOf(world.nodes[leader])?.role === 'LEADING';
        return wasRefused && isElected ? strings.tooEarly(nodes, leader) : strings.refused(nodes, leader, wasRefused);
      },
    },
    'learner-connected': shortCount(strings, names.followerInfo, ({ connected }) => connected),
    'proposes-epoch': {
      name: names.leaderInfo,
      weight: 'step',
      retry: true,
      succeedsWith: 'broadcast-begins',
      say({ connected, epoch }, group) {
        const { node, state } = group;
        const others = connected.filter((other) => other !== node);
        const observers = isQuorum(state.env, connected) ? [] : others.filter((other) => isObserver(state.env, other));
        return joinSentences([
          strings.proposesEpoch(node, others, epoch),
          ...(observers.length > 0 ? [strings.countsObservers(observers)] : []),
          ...(group.also('epoch-established')?.quorum === false ? [strings.establishesAlone] : []),
        ]);
      },
      why: () => strings.whyEpoch,
      quorum: ({ connected }, group) => tallyOf(connected, group),
    },
    'epoch-accepted': {
      name: names.ackEpoch,
      weight: 'detail',
      same: ({ leader, epoch }) => [leader, epoch],
      say: ({ leader, epoch }, { nodes }) => strings.acceptsEpoch(nodes, leader, epoch),
      why: (_, { state: { env } }) =>
        ruleOn(env, 'refuse-old-epoch') && ruleOn(env, 'persist-accepted-epoch') ? strings.whyAccepts : undefined,
    },
    'epoch-refused': {
      name: names.leaderInfo,
      weight: 'step',
      retry: true,
      say: ({ leader, epoch, acceptedEpoch }, { node }) => strings.refusesEpoch(node, leader, epoch, acceptedEpoch),
      same: ({ leader, epoch }, { node }) => [node, leader, epoch],
    },
    'epoch-acknowledged': shortCount(strings, names.ackEpoch, ({ acks }: Acked) => acks),
    'stays-behind-learner': { name: names.ackEpoch, weight: 'step' },
    'epoch-established': {
      name: names.ackEpoch,
      weight: 'step',
      skip: (_, scene) => scene.also('sync-chosen') !== undefined,
      say: ({ epoch }, { node }) => strings.establishes(node, epoch),
      quorum: ({ acks }, group) => tallyOf(acks, group),
    },
  };
}

function transfersIn({ moment }: ZabScene): readonly Transfer[] {
  return moment.effects.flatMap((effect) => {
    if (effect.type !== 'send') return [];
    const { message, to: learner } = effect;
    const isTransfer = message.type === 'DIFF' || message.type === 'TRUNC' || message.type === 'SNAP';
    return isTransfer ? [{ learner, kind: message.type, txns: message.txns }] : [];
  });
}

/** The transactions that a learner had logged, and that are neither in the leader's snapshot nor in the log after it. */
function lostToSnapshot({ was, node, state: { log, currentEpoch }, observed }: ZabScene): readonly Txn[] {
  const before = was.nodes[node]!.state!;
  if (before.following?.sync?.kind !== 'SNAP') return [];
  const { initial, committed, given } = observed as ZabObserved;
  const inherited = initial[currentEpoch]?.log;
  const delivered = new Set(items(committed).map(({ zxid }) => zxid));
  return before.log.txns.filter(({ zxid }) => {
    if (zxid > log.base) return txnAt(log, zxid) === null;
    if (epochOf(zxid) === currentEpoch || inherited === undefined) return false;
    // What the leader had purged from its log was committed. The contents of an initial snapshot are not known.
    return zxid > inherited.base ? txnAt(inherited, zxid) === null : zxid > given && !delivered.has(zxid);
  });
}

/** The transactions of earlier epochs that a synchronised learner still has, although its leader never had them. */
function straysOf({ state: { log, currentEpoch }, observed }: ZabScene, leader: ServerState | null): readonly Txn[] {
  const inherited =
    leader?.currentEpoch === currentEpoch ? leader.log : (observed as ZabObserved).initial[currentEpoch]?.log;
  if (inherited === undefined) return [];
  return log.txns.filter(
    ({ zxid }) => epochOf(zxid) < currentEpoch && zxid > inherited.base && txnAt(inherited, zxid) === null,
  );
}

/** How a learner acknowledges NEWLEADER while a rule about its disk is off. */
export function unsafeAckLines(strings: ZabStoryStrings): ZabLines {
  const ack = { name: strings.names.ackNewLeader, weight: 'step' } as const;
  return {
    'acked-before-disk': { ...ack, say: ({ leader }, { nodes }) => strings.acksUnsynced(nodes, leader) },
    'epoch-before-history': {
      ...ack,
      say: ({ leader, epoch }, { nodes }) => strings.writesEpochFirst(nodes, leader, epoch),
    },
    'snapshot-not-persisted': { ...ack, say: ({ leader }, { nodes }) => strings.keepsSnapshotInMemory(nodes, leader) },
  };
}

/** The last transaction of a new leader's history, unless the leader had already delivered it. */
function lastInherited({ state, was, node }: ZabScene): Txn | null {
  return state.lastCommitted > was.nodes[node]!.state!.lastCommitted ? txnAt(state.log, state.lastCommitted) : null;
}

export function synchronisationLines(strings: ZabStoryStrings): ZabLines {
  const { names } = strings;
  return {
    'sync-chosen': (_, scene) => ({
      name: names.newLeader,
      weight: 'step',
      isConsequence: transfersIn(scene).some(({ kind, txns }) => kind === 'SNAP' || txns.length > 0),
      // The learners that a leader begins its epoch with share a sentence.
      same: ({ learner }, { node, state }) => [node, state.currentEpoch, state.phase === 'BROADCAST' ? learner : null],
      say: (_, { node, scenes }) => strings.synchronises(node, scenes.flatMap(transfersIn)),
      why(_, { scenes }) {
        const established = scenes[0]!.also('epoch-established');
        return established && strings.whySynchronises(established.epoch, established.acks);
      },
    }),
    truncated: {
      name: names.trunc,
      weight: 'step',
      isConsequence: true,
      same: ({ removed }, { node }) => [node, ...removed],
      skip: ({ removed }) => removed.length === 0,
      say({ leader, removed }, { node, was }) {
        const { log, acceptedEpoch } = was.nodes[node]!.state!;
        const areLeadersOwn = removed.every((zxid) => epochOf(zxid) === acceptedEpoch);
        const txns = removed.map((zxid) => txnAt(log, zxid));
        return (areLeadersOwn ? strings.truncatesUncommitted : strings.truncates)(node, leader, txns);
      },
    },
    // The leader's sentence has told of the snapshot, and the learner's acknowledgement follows.
    'snap-received': null,
    'new-leader-accepted'({ leader, epoch }, scene) {
      const { node, world } = scene;
      const strays = straysOf(scene, world.nodes[leader]!.state);
      if (strays.length > 0)
        return {
          name: names.ackNewLeader,
          weight: 'step',
          isConsequence: true,
          same: () => [node, epoch],
          say: () => strings.keepsStrays(node, leader, strays),
        };
      const lost = lostToSnapshot(scene);
      return {
        name: names.ackNewLeader,
        weight: lost.length === 0 ? 'detail' : 'step',
        isConsequence: lost.length > 0,
        same: () => [leader, epoch, ...lost.map(({ zxid }) => zxid)],
        say: (_, { nodes }) =>
          lost.length === 0
            ? strings.adoptsHistory(nodes, leader, epoch)
            : strings.losesToSnapshot(nodes, leader, lost),
      };
    },
    'new-leader-acked': shortCount(strings, names.ackNewLeader, ({ acks }: Acked) => acks),
    'broadcast-begins': {
      name: names.upToDate,
      weight: 'result',
      say: ({ epoch }, group) => strings.beginsBroadcast(group.node, epoch, lastInherited(group)),
      why: (_, group) => (lastInherited(group) === null ? undefined : strings.whyInherits),
      quorum: ({ acks }, group) => tallyOf(acks, group),
    },
    'learner-up-to-date': {
      name: names.upToDate,
      weight: 'detail',
      same: ({ learner, epoch }) => [learner, epoch],
      say: ({ learner }, { node }) => strings.upToDate(node, learner),
    },
  };
}
