/** The lines of ZAB's story about clients' requests. */
import type { NodeId } from '#model/protocol.ts';
import { contactsOf } from '#model/reach.ts';
import type { Line } from '#model/story/story.ts';
import { isPartOfBacklog } from '#model/world.ts';
import type { ClientState } from '#protocols/shared/client/node/client.ts';
import { receiversOf } from '#protocols/shared/kit/story/events.ts';
import { explainedOnce } from '#protocols/shared/kit/story/notes.ts';
import { txnAt } from '#protocols/zab/node/history.ts';
import type { Txn } from '#protocols/zab/node/txn.ts';
import type { Zxid } from '#protocols/zab/node/zxid.ts';
import type { ZabStoryStrings } from '#protocols/zab/strings/en-story.ts';
import { notesIn, shortCount, tallyOf, type ZabLines, type ZabScene } from './scene.ts';

const logged = ({ state }: ZabScene, zxid: Zxid): Txn | null => txnAt(state.log, zxid);

/** Has each occurrence of a note narrated, although its parameters repeat. */
const everyTime = (_: unknown, { world }: ZabScene): number => world.seq;

/** A client that is turned away tries one server after another. Only the first refusal is narrated. */
function isFirstAttempt(client: NodeId, { world }: ZabScene): boolean {
  const { current } = (world.nodes[client]!.state as unknown as ClientState | null) ?? {};
  return current != null && current.attempts <= 1;
}

/** A client that is still connecting has not sent its request. */
const isConnecting = ({ moment }: ZabScene): boolean => moment.packet?.message.type === 'ConnectRequest';

function requestLines(strings: ZabStoryStrings): ZabLines {
  const { names } = strings;
  const nameRefusal = (scene: ZabScene): string => (isConnecting(scene) ? names.connectionRefused : names.turnedAway);
  return {
    'client-connects': {
      name: names.connecting,
      weight: 'step',
      retry: true,
      same: ({ to }, scene) => [scene.node, to, scene.commandOf(scene.node)],
      skip: ({ to }, { world, node }) => contactsOf(world, node, [to]).length > 0,
      say: ({ to }, { node }) => strings.triesUnreachable(node, to),
    },
    'not-serving': (_, refusal) => ({
      name: nameRefusal(refusal),
      weight: 'detail',
      same: ({ client }, scene) => [scene.node, client, scene.commandOf(client)],
      skip: ({ client }, scene) => !isFirstAttempt(client, scene),
      say: ({ client }, group) =>
        isConnecting(group)
          ? strings.refusesConnection(group.node, client)
          : strings.turnsAway(group.node, client, group.commandOf(client)),
    }),
    'behind-client': (_, scene) => explainedOnce(nameRefusal(scene)),
    'request-overtaken': explainedOnce(names.turnedAway),
    'request-throttled': explainedOnce(names.turnedAway),
    'request-refused-not-serving': explainedOnce(names.turnedAway),
    'request-forwarded': {
      name: names.request,
      weight: 'step',
      retry: true,
      same: everyTime,
      skip: (_, { moment }) => moment.packet?.message.type !== 'ClientRequest',
      say: ({ client, leader }, group) => strings.forwards(group.node, client, group.commandOf(client), leader),
      sayAll: ({ node, all }) =>
        strings.forwardsAll(
          node,
          all.map(({ client }) => client),
        ),
    },
  };
}

/** The proposals that waited for a follower arrive at the same time, and share one sentence. */
function loggedLine(
  strings: ZabStoryStrings,
  { moment, isAwaited }: ZabScene,
): Line<{ readonly zxid: Zxid }, ZabScene> {
  if (isAwaited || !isPartOfBacklog(moment))
    return {
      name: strings.names.ack,
      weight: 'detail',
      say: ({ zxid }, group) => strings.logs(group.nodes, logged(group, zxid), receiversOf(group, 'ACK').length > 0),
    };
  return {
    name: strings.names.catchUp,
    weight: 'step',
    isConsequence: true,
    isAlwaysTold: true,
    same: (_, { node, world }) => [node, world.now],
    say(_, { node, all, scenes }) {
      const txns = all.map(({ zxid }, place) => logged(scenes[place]!, zxid));
      return strings.logsAll(node, txns);
    },
  };
}

export function broadcastLines(strings: ZabStoryStrings): ZabLines {
  const { names } = strings;
  const ackCount = shortCount(strings, names.ack, ({ acks }: { readonly acks: readonly NodeId[] }) => acks);
  return {
    ...requestLines(strings),
    proposed: {
      name: names.proposal,
      weight: 'step',
      say: ({ zxid, to }, group) => strings.proposes(group.node, logged(group, zxid), zxid, to),
      sayAll({ node, all, scenes }) {
        const txns = all.map(({ zxid }, place) => logged(scenes[place]!, zxid));
        return strings.proposesAll(node, txns, all[0]!.to);
      },
      why: ({ zxid }) => strings.whyZxid(zxid),
    },
    'proposal-logged': (_, scene) => loggedLine(strings, scene),
    'ack-counted': {
      ...ackCount,
      same: ({ zxid }) => zxid,
      // The sentence counts the leader, whose own disk may be slower.
      skip: (params, scene) => !params.acks.includes(scene.node) || ackCount.skip(params, scene),
    },
    committed: {
      name: names.commit,
      weight: 'result',
      say({ zxid, acks }, group) {
        const further = notesIn(group, 'committed').length - 1;
        return strings.commits(group.node, acks, logged(group, zxid), further, receiversOf(group, 'ClientReply'));
      },
      sayAll({ node, scenes }) {
        const txns = scenes.flatMap((scene) => notesIn(scene, 'committed').map(({ zxid }) => logged(scene, zxid)));
        const clients = scenes.flatMap((scene) => receiversOf(scene, 'ClientReply'));
        return strings.commitsAll(node, txns, clients);
      },
      quorum: ({ acks }, group) => tallyOf(acks, group),
    },
    'commit-learned': {
      name: names.delivery,
      weight: 'detail',
      say: ({ zxid }, group) => strings.delivers(group.nodes, logged(group, zxid)),
    },
    informed: {
      name: names.inform,
      weight: 'detail',
      say: ({ leader, zxid }, group) => strings.informs(leader, group.nodes, logged(group, zxid)),
    },
    'duplicate-answered': {
      name: names.duplicate,
      weight: 'step',
      say: ({ client }, { node }) => strings.repeatsResponse(node, client),
    },
  };
}

/** What happens in a broadcast only while a rule is off. */
export function brokenBroadcastLines(strings: ZabStoryStrings): ZabLines {
  const { names } = strings;
  const proposal = { name: names.proposal, weight: 'step' } as const;
  return {
    'committed-out-of-order': {
      name: names.commit,
      weight: 'result',
      say: ({ zxid, earlier }, group) =>
        strings.commitsOutOfOrder(group.node, logged(group, zxid), logged(group, earlier)),
    },
    'duplicate-proposed': {
      ...proposal,
      say: ({ client, zxid }, group) => strings.proposesAgain(group.node, client, logged(group, zxid)),
    },
    'counter-rolled-over': { ...proposal, say: ({ was, zxid }, { node }) => strings.overflows(node, was, zxid) },
    'proposal-gap': { ...proposal, say: ({ zxid, lastZxid }, { nodes }) => strings.findsGap(nodes, zxid, lastZxid) },
  };
}

export function readLines(strings: ZabStoryStrings): ZabLines {
  const read = { name: strings.names.read, weight: 'step', same: everyTime } as const;
  const sync = { ...read, name: strings.names.sync } as const;
  return {
    'read-local': { ...read, say: ({ client }, { node }) => strings.readsLocally(node, client) },
    'sync-skipped': { ...read, say: ({ client }, { node }) => strings.skipsSync(node, client) },
    'sync-asked': { ...sync, say: ({ client, leader }, { node }) => strings.asksSync(node, client, leader) },
    'sync-waits': { ...sync, say: ({ client }, { node }) => strings.syncWaits(node, client) },
    'read-after-sync': { ...read, say: ({ client }, { node }) => strings.readsAfterSync(node, client) },
  };
}
