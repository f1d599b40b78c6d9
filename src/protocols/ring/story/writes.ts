/** The lines of the ring's story about coordinating a write. */
import { joinSentences } from '#base/prose.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import type { Line } from '#model/story.ts';
import { isWrite } from '#protocols/ring/node/commands.ts';
import type { NoteParams } from '#protocols/ring/node/notes.ts';
import { positionOf } from '#protocols/ring/node/routes.ts';
import type { RingStoryStrings, Write } from '#protocols/ring/strings/en-story.ts';
import { cellsOf } from '#protocols/shared/conflicts/node/items.ts';
import { notesOf } from '#protocols/shared/kit/story/notes.ts';
import { clientOf, messageOf, requestOf, routesAt, tallyOf, type RingLines, type RingScene } from './scene.ts';

/** The value is left out if last-writer-wins has already discarded it. */
export function writeOf(scene: RingScene, op: OpId, key: string): Write {
  const message = messageOf(scene);
  const asked = message?.type === 'Forward' ? message.request : message?.type === 'ClientRequest' ? message : null;
  const client = clientOf(op);
  if (asked !== null && isWrite(asked.command))
    return { client, key, value: asked.command.op === 'put' ? asked.command.value : null };
  const request = requestOf(scene, op);
  if (request?.item === null) return { client, key, value: null };
  return { client, key, value: cellsOf(request?.item ?? null).find(({ id }) => id === request?.version)?.value };
}

/** What the coordinator does with a write that it has just received. */
function beginning(strings: RingStoryStrings, { op, key, to }: NoteParams['asks-for-copies'], scene: RingScene) {
  const { node } = scene;
  const write = writeOf(scene, op, key);
  const others = to.filter((other) => other !== node);
  const standIns = new Map(notesOf(scene, 'stands-in').map((one) => [one.node, one.home]));
  return joinSentences([
    scene.also('stamp-too-small') === undefined
      ? strings.coordinates(node, write, others)
      : strings.stampTooSmall(node, write, others),
    ...(standIns.size === 0 ? [] : [strings.standIn([...standIns.keys()], [...standIns.values()])]),
  ]);
}

export function requestLines(strings: RingStoryStrings): RingLines {
  const { names } = strings;
  return {
    forwards: {
      name: names.preferenceList,
      weight: 'step',
      say({ op, key, to }, scene) {
        const routes = routesAt(scene);
        const { natural, future } = routes.at(positionOf(key));
        const isClockwise = natural.every((node, i) => routes.walk(positionOf(key))[i] === node);
        const role = natural.includes(to) ? 'replica' : future.includes(to) ? 'future' : 'fallback';
        const write = writeOf(scene, op, key);
        return joinSentences([
          strings.replicas(key, natural, isClockwise),
          strings.forwards(scene.node, write, to, role),
        ]);
      },
      why: () => strings.whyForward,
    },
    'nobody-to-ask': {
      name: names.dropped,
      weight: 'step',
      say: ({ op, key }, scene) => strings.drops(scene.node, writeOf(scene, op, key)),
    },
    'asks-for-copies': {
      name: names.write,
      weight: 'step',
      say: (params, scene) => joinSentences([beginning(strings, params, scene), strings.needsCopies(params.needs)]),
      why: (_, scene) => ((scene.also('writes-version')?.beside.length ?? 0) > 0 ? strings.whySiblings : undefined),
      quorum: (_, scene) => tallyOf([scene.node], 'put', scene),
    },
    'stamp-too-small': null,
    'stands-in': null,
    'keeps-hint': null,
  };
}

export function writeQuorumLines(strings: RingStoryStrings): RingLines {
  const { names } = strings;
  const heardOf = (op: OpId, scene: RingScene): readonly NodeId[] => Object.keys(requestOf(scene, op)!.heard);
  const done = (isEarly: boolean): Line<NoteParams['write-done'], RingScene> => ({
    name: names.writeQuorum,
    weight: 'result',
    say({ op, key, nodes, needs }, scene) {
      const { node, moment } = scene;
      const asks = scene.also('asks-for-copies');
      if (asks !== undefined)
        return joinSentences([beginning(strings, asks, scene), strings.acknowledgesAtOnce(node, isEarly)]);
      const write = writeOf(scene, op, key);
      // No response arrives with a timeout, so only the coordinator's own hints can have completed the quorum.
      return moment.choice!.type === 'fire'
        ? strings.countsHints(node, write)
        : strings.acknowledges(node, write, nodes, needs);
    },
    why: ({ op, nodes }, scene) =>
      nodes.some((node) => requestOf(scene, op)?.asked[node] != null) ? strings.whySloppy : undefined,
    quorum: ({ nodes }, scene) => tallyOf(nodes, 'put', scene),
  });
  return {
    'ack-counted': {
      name: names.confirmation,
      weight: 'detail',
      same: ({ op }) => op,
      // While the ring changes, W confirmations may not be enough, because the future replicas need W too.
      skip: ({ op, count, needs }, { state }) => state.requests[op]?.answered !== false || count >= needs,
      say: ({ op, needs }, scene) =>
        strings.hasCopies(scene.node, writeOf(scene, op, requestOf(scene, op)!.key), heardOf(op, scene), needs),
      quorum: ({ op }, scene) => tallyOf(heardOf(op, scene), 'put', scene),
    },
    'write-done': done(false),
    'write-done-early': done(true),
    'gives-up': {
      name: names.noQuorum,
      weight: 'step',
      say: ({ op, nodes }, scene) => strings.givesUp(scene.node, writeOf(scene, op, requestOf(scene, op)!.key), nodes),
      why: () => strings.whyNotUndone,
      quorum: ({ nodes }, scene) => tallyOf(nodes, 'put', scene),
    },
  };
}
