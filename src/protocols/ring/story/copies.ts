/** The lines of the ring's story about storing copies, hinted handoff and anti-entropy. */
import { toObject, valueAt } from '#base/key-table.ts';
import { joinSentences } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import { reaches } from '#model/reach.ts';
import type { Line } from '#model/story/story.ts';
import { digestOf, operationOf } from '#protocols/ring/node/items.ts';
import type { NoteParams } from '#protocols/ring/node/notes.ts';
import { conflicts } from '#protocols/ring/node/settings.ts';
import { ruleOn } from '#protocols/ring/node/rules.ts';
import type { RingStoryStrings } from '#protocols/ring/strings/en-story.ts';
import { contents } from '#protocols/ring/verify/records.ts';
import { cellsOf, isAtMost, type Cell } from '#protocols/shared/conflicts/node/items.ts';
import { clientOf, messageOf, valuesOf, type RingLines, type RingScene } from './scene.ts';

/** How many discarded versions one exchange of keys names. */
const MOST_DISCARDS = 2;

/** The node's one version of a key, if timestamps decide between versions. */
function winnerIn(world: RingScene['world'], key: string, { node, state: { env } }: RingScene): Cell | undefined {
  if (conflicts(env) !== 'last-writer-wins' || !ruleOn(env, 'greatest-timestamp')) return undefined;
  return cellsOf(valueAt(contents(world.nodes[node])?.store, key)?.item ?? null)[0];
}

/**
 * Under last-writer-wins, the line for a version that loses on timestamps. A write that overwrites a completed one is
 * routine, and gets no such line.
 */
function discardLine(
  strings: RingStoryStrings,
  key: string,
  scene: RingScene,
): Line<NoteParams['knew-already'], RingScene> | null {
  const message = messageOf(scene)!;
  const own = winnerIn(scene.was, key, scene);
  const [received] = cellsOf('item' in message ? message.item : null);
  if (own === undefined || received === undefined || own.value === received.value) return null;
  const [lost, kept] = isAtMost(own, received) ? [own, received] : [received, own];
  if (lost === own && message.type === 'Put' && scene.commandOf(operationOf(own.id)) === null) return null;
  return {
    name: strings.names.discarded,
    isConsequence: true,
    weight: 'step',
    isEssential: true,
    same: () => [lost.id, kept.id],
    say: (_, { nodes }) => strings.discards(nodes, key, lost, kept),
  };
}

/** The line for a copy that arrives with a write, a read repair or a hint. `isNew` is false if it changes nothing. */
function arrivalLine(
  strings: RingStoryStrings,
  { key, from }: NoteParams['knew-already'],
  scene: RingScene,
  isNew: boolean,
): Line<NoteParams['knew-already'], RingScene> | null {
  const { names } = strings;
  const message = messageOf(scene);
  // A ring that comes with a message can also turn hints into copies.
  if (message === undefined || !('key' in message) || message.key !== key) return null;
  const item = valueAt(scene.state.disk.store, key)?.item ?? null;
  const same = () => [message.type, key, digestOf(item), isNew];
  const discard = discardLine(strings, key, scene);
  if (discard !== null) return discard;
  if (message.type === 'Handoff' && message.why === 'hint')
    return {
      name: names.delivered,
      weight: 'detail',
      same: () => [...same(), scene.node, from],
      say: () => strings.receivesHint(scene.node, key, valuesOf(item), from, isNew),
    };
  if (!isNew) return null;
  if (message.type === 'Repair')
    return {
      name: names.repaired,
      weight: 'result',
      same,
      say: (_, { nodes }) => strings.stores(nodes, key, valuesOf(item)),
    };
  if (message.type !== 'Put') return null;
  const cell = cellsOf(item).find(({ id }) => operationOf(id) === message.op);
  if (cell === undefined) return null;
  const write = { client: clientOf(message.op), key, value: cell.value };
  return {
    name: names.replicate,
    weight: 'detail',
    isEssential: cellsOf(item).length > 1,
    same: () => cell.id,
    say(_, { nodes, world }) {
      const hasSiblings = (node: NodeId) =>
        cellsOf(valueAt(contents(world.nodes[node])?.store, key)?.item ?? null).length > 1;
      return strings.replicates(nodes, write, nodes.filter(hasSiblings));
    },
  };
}

export function replicaLines(strings: RingStoryStrings): RingLines {
  const { names } = strings;
  return {
    'keeps-copy': (params, scene) => arrivalLine(strings, params, scene, true),
    'knew-already': (params, scene) => arrivalLine(strings, params, scene, false),
    'forgets-copy': {
      name: names.replicate,
      weight: 'detail',
      same: ({ key }, { moment }) => [key, moment.packet!.seq],
      say: ({ key }, { nodes }) => strings.forgets(nodes, key),
    },
  };
}

export function hintLines(strings: RingStoryStrings): RingLines {
  const { names } = strings;
  const hintAt = ({ state }: RingScene, home: string, key: string) =>
    valueAt(state.disk.hints[home], key)?.item ?? null;
  return {
    'keeps-for': {
      name: names.hint,
      weight: 'step',
      same: ({ key, home }, scene) => [scene.node, key, home, digestOf(hintAt(scene, home, key))],
      say: ({ key, home }, scene) => strings.keepsFor(scene.node, key, valuesOf(hintAt(scene, home, key)), home),
    },
    'delivers-hints': {
      name: names.handoff,
      weight: 'step',
      // A server keeps sending its hints while their owner is away.
      skip: ({ home }, scene) =>
        !reaches(scene.world, scene.node, home) || scene.also('hint-dropped-early') !== undefined,
      same: ({ home, keys }, scene) => [scene.node, home, keys.map((key) => digestOf(hintAt(scene, home, key)))],
      say: ({ home, keys }, { node }) => strings.deliversHints(node, keys, home),
    },
    'hint-dropped-early': {
      name: names.handoff,
      weight: 'step',
      same: (_, { world }) => world.seq,
      say: ({ key, home }, { node }) => strings.dropsHintEarly(node, key, home),
    },
    'hint-delivered': {
      name: names.hintDeleted,
      weight: 'detail',
      same: (_, { world }) => world.seq,
      say: ({ key, home }, { node }) => strings.deletesHint(node, key, home),
    },
  };
}

/** The keys of which this server and its peer store different versions. */
function keysThatDiffer(peer: NodeId, { world, state }: RingScene): readonly string[] {
  const theirs = contents(world.nodes[peer])?.store;
  return Object.entries(toObject(state.disk.store)).flatMap(([key, { item }]) => {
    const other = valueAt(theirs, key);
    return other !== undefined && digestOf(other.item) !== digestOf(item) ? [key] : [];
  });
}

/** Only the first and the last level of a comparison are narrated, and comparisons that find nothing are routine. */
export function antiEntropyLines(strings: RingStoryStrings): RingLines {
  const { names } = strings;
  const comparison = {
    weight: 'step',
    same: ({ peer }: { peer: string }, scene: RingScene) => [scene.node, peer, JSON.stringify(messageOf(scene))],
  } as const;
  return {
    'trees-differ': {
      ...comparison,
      name: names.antiEntropy,
      skip: ({ depth }) => depth > 0,
      say: ({ peer, compared, differ }, { node }) => strings.rootsDiffer(node, peer, differ, compared),
      why: () => strings.whyTrees,
    },
    'trees-equal': {
      name: names.antiEntropy,
      weight: 'step',
      once: true,
      same: ({ peer }, { node }) => [node, peer].toSorted(),
      skip: ({ peer }, scene) => ruleOn(scene.state.env, 'hash-versions') || keysThatDiffer(peer, scene).length === 0,
      say: ({ peer }, scene) => strings.missesDifference(scene.node, peer, keysThatDiffer(peer, scene)),
    },
    exchanges: {
      ...comparison,
      name: names.exchange,
      say: ({ peer, leaves, keys }, { node }) => strings.exchanges(node, peer, leaves, keys),
    },
    exchanged: {
      name: names.repaired,
      weight: 'result',
      skip: ({ keys }) => keys.length === 0,
      same: (_, { world }) => world.seq,
      say: ({ peer, keys }, scene) => {
        const discards = keys.flatMap((key) => {
          const [lost, kept] = [winnerIn(scene.was, key, scene), winnerIn(scene.world, key, scene)];
          return lost === undefined || kept === undefined || lost.value === kept.value
            ? []
            : [strings.discards([scene.node], key, lost, kept)];
        });
        const more = discards.length > MOST_DISCARDS ? [strings.moreDiscards(discards.length - MOST_DISCARDS)] : [];
        return joinSentences([strings.exchanged(scene.node, peer, keys), ...discards.slice(0, MOST_DISCARDS), ...more]);
      },
    },
  };
}
