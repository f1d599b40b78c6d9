/** The lines of the ring's story about reads, read repair and a coordinator's timeouts. */
import { joinSentences } from '#base/prose.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import type { Line } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/ring/node/notes.ts';
import { quorumOf } from '#protocols/ring/node/settings.ts';
import type { RingStoryStrings } from '#protocols/ring/strings/en-story.ts';
import { notesOf } from '#protocols/shared/kit/story/find-notes.ts';
import { askedBy, clientOf, requestOf, tallyOf, type RingLines, type RingScene } from './scene.ts';
import { writeOf } from './writes.ts';

/** The values in the response that this event sends to the client. */
function returnedValues({ moment }: RingScene, op: OpId): readonly string[] {
  return moment.effects.flatMap((effect) => {
    if (effect.type !== 'send' || effect.message.type !== 'ClientReply' || effect.message.status !== 'ok') return [];
    return `${effect.to}.${effect.message.seq}` === op ? ([effect.message.result ?? []].flat() as string[]) : [];
  });
}

export function readLines(strings: RingStoryStrings): RingLines {
  const { names } = strings;
  const heardOf = (op: OpId, scene: RingScene): readonly NodeId[] => Object.keys(requestOf(scene, op)!.heard);
  const done = (isEarly: boolean): Line<{ op: OpId; key: string; nodes: readonly NodeId[] }, RingScene> => ({
    name: names.readQuorum,
    weight: 'result',
    say({ op, key, nodes }, scene: RingScene) {
      const { node, state } = scene;
      const values = returnedValues(scene, op);
      const text = isEarly
        ? strings.returnsEarly(node, key, values)
        : strings.returns(node, key, values, nodes, quorumOf(state.env, 'get'));
      const repair = notesOf(scene, 'repairs').find((one) => one.op === op);
      return repair === undefined ? text : joinSentences([text, strings.repairs(node, key, repair.to)]);
    },
    why: ({ op }, scene) => (returnedValues(scene, op).length > 1 ? strings.whySiblings : undefined),
    quorum: ({ nodes }, scene) => tallyOf(nodes, 'get', scene),
  });
  return {
    'asks-for-reads': {
      name: names.read,
      weight: 'step',
      say: ({ op, key, to, needs }, scene) =>
        strings.reads(scene.node, clientOf(op), key, askedBy(scene, op, to), needs),
      why: () => strings.whyAnyReader,
      quorum: ({ op }, scene) => tallyOf(heardOf(op, scene), 'get', scene),
    },
    'answer-counted': {
      name: names.response,
      weight: 'detail',
      same: ({ op }, { node }) => [op, node],
      skip: ({ op, count }, { state }) =>
        state.requests[op]?.answered !== false || count !== Object.keys(state.requests[op].heard).length,
      say: ({ op, needs }, scene) =>
        strings.hasResponses(scene.node, requestOf(scene, op)!.key, heardOf(op, scene), needs),
      quorum: ({ op }, scene) => tallyOf(heardOf(op, scene), 'get', scene),
    },
    'read-done': done(false),
    'read-done-early': done(true),
    'read-failed': {
      name: names.noQuorum,
      weight: 'step',
      say: ({ key, nodes, needs }, { node }) => strings.readFails(node, key, nodes.length, needs),
      quorum: ({ nodes }, scene) => tallyOf(nodes, 'get', scene),
    },
    repairs: {
      name: names.readRepair,
      weight: 'step',
      say: ({ key, to }, { node }) => strings.repairs(node, key, to),
    },
    'leaves-stale': {
      name: names.noReadRepair,
      weight: 'step',
      say: ({ key, nodes }, { node }) => strings.leavesStale(node, key, nodes),
    },
  };
}

/** The notes that say more about a timeout than the timeout itself. */
const OUTCOMES: readonly (keyof NoteParams)[] = ['gives-up', 'read-failed', 'repairs', 'leaves-stale'];

export function timeoutLines(strings: RingStoryStrings): RingLines {
  return {
    'loses-patience'({ op, nodes, answered }, scene) {
      const { node, was } = scene;
      const before = was.nodes[node]!.state!.requests[op]!;
      const { kind, key, asked } = requestOf(scene, op)!;
      const fallbacks = Object.keys(asked).filter((other) => !(other in before.asked) && asked[other] !== null);
      const homes = notesOf(scene, 'keeps-hint').map(({ home }) => home);
      const isNews = fallbacks.length > 0 || homes.length > 0 || scene.also('suspects') !== undefined;
      if (nodes.length === 0 || OUTCOMES.some((note) => scene.also(note) !== undefined)) return null;
      if (!isNews && (answered || before.rounds > 0)) return null;
      return {
        name: fallbacks.length > 0 ? strings.names.sloppyQuorum : strings.names.timeout,
        weight: 'step',
        isEssential: kind === 'put' && fallbacks.length > 0,
        same: () => [op, node, before.rounds],
        say: () =>
          kind === 'put'
            ? strings.writeTimesOut(node, writeOf(scene, op, key), { silent: nodes, fallbacks, homes, answered })
            : strings.readTimesOut(node, key, { silent: nodes, fallbacks, homes, answered }),
        why: () => strings.whySuspicion,
      };
    },
    suspects: null,
    'trusts-again': null,
  };
}
