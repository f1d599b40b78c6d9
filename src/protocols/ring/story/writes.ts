/** The lines of the ring's story about coordinating a write. */
import { joinSentences } from '#base/prose.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import type { Line } from '#model/story/story.ts';
import { isWrite } from '#protocols/ring/node/commands.ts';
import { operationOf } from '#protocols/ring/node/items.ts';
import type { NoteParams } from '#protocols/ring/node/notes.ts';
import { positionOf } from '#protocols/ring/node/routes.ts';
import type { RingStoryStrings, Write } from '#protocols/ring/strings/en-story.ts';
import { idsOn } from '#protocols/ring/verify/causal-history.ts';
import { disksIn } from '#protocols/ring/verify/records.ts';
import { cellsOf } from '#protocols/shared/conflicts/node/items.ts';
import { notesOf } from '#protocols/shared/kit/story/find-notes.ts';
import { askedBy, clientOf, messageOf, requestOf, routesAt, tallyOf, type RingLines, type RingScene } from './scene.ts';

/** The value is left out if last-writer-wins has already discarded it. */
export function writeOf(scene: RingScene, op: OpId, key: string): Write {
  const message = messageOf(scene);
  const received = message?.type === 'Forward' ? message.request : message?.type === 'ClientRequest' ? message : null;
  const asked = received ?? scene.was.nodes[scene.node]!.state?.forwarded?.[op]?.request ?? null;
  const client = clientOf(op);
  if (asked !== null && isWrite(asked.command))
    return { client, key, value: asked.command.op === 'put' ? asked.command.value : null };
  const request = requestOf(scene, op);
  if (request?.item === null) return { client, key, value: null };
  return { client, key, value: cellsOf(request?.item ?? null).find(({ id }) => id === request?.version)?.value };
}

/** The sentence about the timeout of a forwarded write, if that is what this event is. */
function timeoutOf(strings: RingStoryStrings, scene: RingScene): readonly string[] {
  return notesOf(scene, 'forward-times-out').map(({ nodes }) => strings.noResponse(scene.node, nodes));
}

/** What the coordinator needs, or else what it does not know about a write that arrives late. */
function remark(
  strings: RingStoryStrings,
  { op, key, needs }: NoteParams['asks-for-copies'],
  scene: RingScene,
): string {
  const { was, node } = scene;
  const hasVersion = [...disksIn(was)].some(([, disk]) => idsOn(disk, key, true).some((id) => operationOf(id) === op));
  if (hasVersion && scene.also('writes-version') !== undefined) return strings.secondVersion;
  return scene.commandOf(op) === null ? strings.arrivesLate(node, clientOf(op)) : strings.needsCopies(needs);
}

function forwardLine(
  strings: RingStoryStrings,
  { op, key, to }: NoteParams['forwards'],
  scene: RingScene,
): Line<NoteParams['forwards'], RingScene> {
  const { node, state } = scene;
  const routes = routesAt(scene);
  const { natural, future } = routes.at(positionOf(key));
  const role = natural.includes(to) ? 'replica' : future.includes(to) ? 'future' : 'fallback';
  const write = writeOf(scene, op, key);
  const timeout = scene.also('forward-times-out');
  if (timeout !== undefined) {
    const earlier = state.forwarded![op]!.tried.slice(0, -1);
    return {
      name: strings.names.failover,
      weight: 'step',
      same: () => [op, node, to],
      say: () =>
        strings.forwardsAgain(
          node,
          write,
          timeout.nodes,
          to,
          earlier.includes(to) ? 'again' : state.suspects.includes(to) ? 'suspect' : role,
        ),
      why: () => strings.whyFailover,
    };
  }
  const isClockwise = natural.every((other, i) => routes.walk(positionOf(key))[i] === other);
  const before = role === 'replica' ? natural.slice(0, natural.indexOf(to)) : natural;
  const skipped = before.filter((other) => state.suspects.includes(other));
  return {
    name: strings.names.preferenceList,
    weight: 'step',
    say: () =>
      joinSentences([
        strings.replicas(key, natural, isClockwise),
        strings.forwards(node, write, to, role),
        ...(skipped.length === 0 ? [] : [strings.passesOver(node, skipped)]),
      ]),
    why: () => strings.whyForward,
  };
}

/** What the coordinator does with a write that it has just received. */
function beginning(strings: RingStoryStrings, { op, key, to }: NoteParams['asks-for-copies'], scene: RingScene) {
  const { node } = scene;
  const write = writeOf(scene, op, key);
  const others = askedBy(scene, op, to).filter((other) => other !== node);
  const standIns = new Map(notesOf(scene, 'stands-in').map((one) => [one.node, one.home]));
  return joinSentences([
    ...timeoutOf(strings, scene),
    scene.also('reuses-version') !== undefined
      ? strings.continues(node, write, others)
      : scene.also('stamp-too-small') === undefined
        ? strings.coordinates(node, write, others)
        : strings.stampTooSmall(node, write, others),
    ...(standIns.size === 0 ? [] : [strings.standIn([...standIns.keys()], [...standIns.values()])]),
  ]);
}

export function requestLines(strings: RingStoryStrings): RingLines {
  const { names } = strings;
  return {
    forwards: (params, scene) => forwardLine(strings, params, scene),
    'forward-times-out': null,
    'nobody-to-ask': {
      name: names.dropped,
      weight: 'step',
      say: ({ op, key }, scene) =>
        joinSentences([...timeoutOf(strings, scene), strings.drops(scene.node, writeOf(scene, op, key))]),
    },
    'asks-for-copies': {
      name: names.write,
      weight: 'step',
      isEssential: true,
      same: (params, { node }) => [params, node],
      say: (params, scene) => joinSentences([beginning(strings, params, scene), remark(strings, params, scene)]),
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
    'fallback-reassigned': {
      name: names.reassigned,
      weight: 'step',
      say: ({ node, previous, home }) => strings.reassigned(node, previous, home),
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
