/** The lines of the ring's story about joining and leaving. */
import { valueAt } from '#base/key-table.ts';
import { joinSentences } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import { reaches } from '#model/reach.ts';
import type { Line, Reply } from '#model/story/story.ts';
import { statusOf, versionOf } from '#protocols/ring/node/membership.ts';
import type { RingStoryStrings } from '#protocols/ring/strings/en-story.ts';
import { countMoves } from '#protocols/ring/view/moves.ts';
import { routesAt, type RingLines, type RingScene } from './scene.ts';

/** The arcs of which a joining server will be a replica. */
function arcsGainedBy(node: NodeId, scene: RingScene) {
  return routesAt(scene).arcs.filter(({ natural, future }) => future.includes(node) && !natural.includes(node));
}

/** Tells the same step again only after the ring has changed. */
const oncePerRing = (_: unknown, { node, state }: RingScene) => [node, versionOf(state.disk.ring)];

/** The servers before and after a server that has a single token. */
function neighboursOf(node: NodeId, scene: RingScene): readonly NodeId[] {
  const owners = routesAt(scene).arcs.map(({ future }) => future[0]!);
  const at = owners.indexOf(node);
  if (at < 0 || at !== owners.lastIndexOf(node) || owners.length < 3) return [];
  return [owners.at(at - 1)!, owners[(at + 1) % owners.length]!];
}

export function joinLines(strings: RingStoryStrings): RingLines {
  const { names } = strings;
  return {
    'begins-to-join'({ sources }, scene) {
      const { node } = scene;
      const line = { name: names.join, weight: 'step' } as const;
      if (scene.also('ring-changed')?.from !== null)
        return {
          ...line,
          retry: true,
          isTentative: true,
          same: () => [node, sources],
          say: () => strings.fetchesAgain(node, sources),
        };
      const arcs = arcsGainedBy(node, scene);
      const own = arcs.filter(({ future }) => future[0] === node).length;
      return {
        ...line,
        same: oncePerRing,
        say: () => strings.joins(node, neighboursOf(node, scene), own, arcs.length - own, sources),
        why: () => strings.whyJoining,
      };
    },
    streams: {
      name: names.handOver,
      weight: 'step',
      same: (params, scene) =>
        params.keys === 0 ? [params.to, versionOf(scene.state.disk.ring)] : [params, oncePerRing(params, scene)],
      say({ to, arcs, keys }, scene) {
        const [arc, ...more] = arcsGainedBy(to, scene);
        const isAll = more.length === 0 && arc?.natural.join() === scene.node && arc.future.join() === to;
        if (isAll && reaches(scene.world, scene.node, to)) return strings.takesOver(to, scene.node, keys);
        return keys === 0 ? strings.streamsNothing(scene.nodes, to) : strings.streams(scene.node, to, arcs, keys);
      },
    },
    serves: {
      name: names.joined,
      weight: 'result',
      same: oncePerRing,
      say(_, { node, state, was, world }) {
        const { reassigned, keys } = countMoves(state.env, node, was, world);
        const copies = keys.filter(({ gainedBy, moves }) => gainedBy.includes(node) && !moves.ring);
        const lacking = keys.filter(
          ({ key, gainedBy }) => gainedBy.includes(node) && valueAt(state.disk.store, key) === undefined,
        );
        const text = strings.serves(node, reassigned.length, keys.length, copies.length);
        return lacking.length === 0 ? text : joinSentences([text, strings.lacksKeys(lacking.map(({ key }) => key))]);
      },
    },
    'serves-unready': {
      name: names.joined,
      weight: 'result',
      same: oncePerRing,
      say: (_, { node }) => strings.servesUnready(node),
    },
    'change-refused': {
      name: names.refused,
      weight: 'step',
      say: ({ node: other, why }, { node, state }) =>
        why === 'not-on-the-ring'
          ? strings.refusesToRemove(node, other, statusOf(state.disk.ring, other))
          : strings.refuses(node, other, why),
    },
    'ring-changed': null,
    'ring-went-back': { name: names.gossip, weight: 'step', say: ({ from }, { node }) => strings.goesBack(node, from) },
  };
}

export function leaveLines(strings: RingStoryStrings): RingLines {
  const { names } = strings;
  const step = { name: names.leave, weight: 'step', same: oncePerRing } as const;
  return {
    'begins-to-leave': {
      ...step,
      say: (_, scene) =>
        strings.leaves(scene.node, scene.also('hands-over')?.keys ?? [], scene.also('hands-over')?.to ?? []),
    },
    'hands-over': {
      name: names.handOver,
      weight: 'step',
      retry: true,
      same: (params, scene) => [params, oncePerRing(params, scene)],
      say: ({ keys, to, why }, { node }) =>
        why === 'leaving' ? strings.handsOver(node, keys, to) : strings.passesOn(node, keys, to),
      why: ({ why }) => (why === 'leaving' ? undefined : strings.whyPassOn),
    },
    'handed-over': {
      name: names.cleanUp,
      weight: 'result',
      // A server that is leaving keeps its keys until it has left.
      skip: ({ key }, { state }) => valueAt(state.disk.store, key) !== undefined,
      same: oncePerRing,
      say: (_, { node, all }) => strings.deletesCopies(node, [...new Set(all.map(({ key }) => key))]),
    },
    'transfers-hints': {
      ...step,
      name: names.handOver,
      retry: true,
      same: (params, scene) => [params, oncePerRing(params, scene)],
      say: ({ keys, to }, { node }) => strings.transfersHints(node, keys, to),
    },
    stays: { ...step, name: names.refused, weight: 'result', say: (_, { node }) => strings.stays(node) },
    'has-left': {
      ...step,
      name: names.left,
      weight: 'result',
      say: (_, scene) => strings.hasLeft(scene.node, scene.also('begins-to-leave') !== undefined),
    },
    removes: { ...step, name: names.remove, say: ({ node: other }, { node }) => strings.removes(node, other) },
    'learns-removed': {
      ...step,
      name: names.remove,
      skip: (_, scene) => scene.also('drops-unasked') !== undefined,
      say: (_, scene) => strings.learnsRemoved(scene.node, scene.also('hands-over')?.keys ?? []),
    },
    'drops-unasked': { ...step, name: names.cleanUp, say: ({ keys }, { node }) => strings.dropsUnasked(node, keys) },
  };
}

/** The response to a join or a leave says only that the change has begun. */
export function adminReply(strings: RingStoryStrings, { command, outcome }: Reply): Line<Reply, RingScene> | undefined {
  const [op, server = ''] = command.split(' ');
  if (outcome !== 'ok' || (op !== 'join' && op !== 'leave' && op !== 'remove')) return undefined;
  return {
    name: strings.names.reply,
    weight: 'result',
    isAside: true,
    say: (_, { node }) => strings.accepted(node, op, server),
  };
}
