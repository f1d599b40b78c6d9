/** What a ring's clients can still do after a fault. It speaks of one key, because each key has its own replicas. */
import { toObject, valueAt } from '#base/key-table.ts';
import type { Language } from '#model/language.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import { mentionedAmong } from '#model/roster.ts';
import type { Prediction } from '#model/story/story.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { isAdmin, isRingCommand, isWrite } from '#protocols/ring/node/commands.ts';
import { operationOf } from '#protocols/ring/node/items.ts';
import { missingArcs } from '#protocols/ring/node/join-leave.ts';
import { memberInTransit, sameRing, statusOf } from '#protocols/ring/node/membership.ts';
import { positionOf, routesOf } from '#protocols/ring/node/routes.ts';
import { quorumOf } from '#protocols/ring/node/settings.ts';
import { ringStoryStrings, type RingStoryStrings } from '#protocols/ring/strings/en-story.ts';
import { idsOn } from '#protocols/ring/verify/causal-history.ts';
import { memoryOf, type RingWorld } from '#protocols/ring/verify/records.ts';
import { unreachedServers } from '#protocols/shared/client/story/outlook.ts';
import { fact, keepsRules } from '#protocols/shared/kit/story/conditions.ts';
import { situationOf, type Situation } from './situation.ts';
import { currentVersions } from './versions.ts';
import { cannotWrite, canWrite, downstreamOf, isHalted, needsFallbacks, votersOf } from './write-chances.ts';

type Nodes = readonly NodeId[];

export type RingExpectation =
  /** A new write of the key succeeds through each of these servers, or through none. Or none can complete a read. */
  | { readonly kind: 'writes' | 'no-writes' | 'no-reads'; readonly key: string; readonly nodes: Nodes }
  | { readonly kind: 'times-out'; readonly key: string; readonly client: NodeId }
  | { readonly kind: 'hands-off'; readonly key: string; readonly hints: readonly (readonly [NodeId, home: NodeId])[] };

type Predictions = readonly Prediction<RingExpectation>[];

/** `latestKey` is that of the run's latest read or write. */
export function ringOutlook(
  world: World,
  scenario: Scenario,
  language: Language,
  latestKey: string | null,
): Predictions {
  const strings = ringStoryStrings[language];
  const situation = keepsRules(scenario) ? situationOf(world as RingWorld, scenario, latestKey) : null;
  if (situation === null || situation.replicas.length === 0) return [];
  const { key, replicas, ring, disks, running, clients, pending } = situation;
  const warnings = [...unreachedServers(world, scenario, language), ...abandonedWrites(situation, strings)];
  const facts = [
    fact(strings.belongsOn(key, replicas, runningAmong(world, replicas).length === 0)),
    ...missingValues(situation, strings),
    ...warnings,
  ];
  const moving = memberInTransit(ring);
  if (moving !== null) {
    const halt = isHalted(situation) ? [failingWrites(situation, running, strings)] : [];
    return [...facts, fact(describeChange(moving, situation, strings)), ...halt];
  }
  if (pending.some(({ command }) => isRingCommand(command) && isAdmin(command))) return facts;
  const contacts = running.filter((node) => contactsOf(world, node, clients).length > 0);
  const isBehind = (node: NodeId): boolean => !sameRing(disks.get(node)!.ring, ring);
  // No request is passed on to a server that has never been on the ring, so its older ring affects only itself.
  const behind = running.filter((node) => node in ring && isBehind(node));
  const misled = contacts.filter((node) => downstreamOf(node, situation).some((other) => behind.includes(other)));
  const settled = contacts.filter((node) => !misled.includes(node) && !isBehind(node));
  return [
    ...facts,
    ...(isHalted(situation)
      ? [failingWrites(situation, running, strings)]
      : writePredictions(situation, settled, warnings.length > 0, strings)),
    ...(misled.length > 0 ? [fact(strings.haveOlderRing(mentionedAmong(situation.roster, behind)))] : []),
    ...(settled.length === contacts.length ? readPredictions(situation, contacts, strings) : []),
    ...(behind.length > 0 ? [] : hintPredictions(situation, strings)),
  ];
}

/** Says so if the key's current value is only on servers that are stopped, or out of a client's reach. */
function missingValues(situation: Situation, strings: RingStoryStrings): Predictions {
  const { world, disks, key, running, clients, pending } = situation;
  const current = currentVersions(situation);
  const values = current.filter(({ id, value }) => value !== null && !pending.some(({ op }) => op === operationOf(id)));
  const missingOn = (nodes: Nodes): string | null => {
    const held = nodes.flatMap((node) => idsOn(disks.get(node)!, key, true)).map(operationOf);
    const heldValues = current.filter(({ id }) => held.includes(operationOf(id))).map(({ value }) => value);
    return values.find(({ value }) => !heldValues.includes(value))?.value ?? null;
  };
  const lost = missingOn(running);
  if (lost !== null) return [fact(strings.noneHasValue(key, lost))];
  return clients.flatMap((client) => {
    const reached = contactsOf(world, client, running).flatMap((node) => contactsOf(world, node, running));
    const value = reached.length === 0 ? null : missingOn(reached);
    return value === null ? [] : [fact(strings.cannotReachValue(client, key, value))];
  });
}

/** A client sends a write only once, so it waits in vain if no message and no server is concerned with it any more. */
function abandonedWrites({ world, pending }: Situation, strings: RingStoryStrings): Predictions {
  const isInFlight = (client: NodeId): boolean =>
    world.packets.some(({ from, to, message }) => {
      const isOwn =
        from === client ||
        to === client ||
        (message.type === 'Forward' && message.request.client === client) ||
        (message.type === 'ClientReply' && message.client === client);
      return isOwn && world.nodes[to]!.status !== 'down';
    });
  const isOpen = (op: OpId): boolean =>
    Object.values(world.nodes).some((record) => {
      const state = memoryOf(record);
      return state?.requests[op]?.answered === false || state?.forwarded?.[op] !== undefined;
    });
  return pending.flatMap(({ client, op, command }): Predictions => {
    if (!isWrite(command) || isInFlight(client) || isOpen(op)) return [];
    return [{ text: strings.willTimeOut(client), expects: { kind: 'times-out', key: command.key, client } }];
  });
}

export function describeChange(
  node: NodeId,
  { world, env, ring, running }: Situation,
  strings: RingStoryStrings,
): string {
  const isJoining = statusOf(ring, node) === 'joining';
  if (!running.includes(node)) return strings.changeStopped(node, isJoining);
  const state = memoryOf(world.nodes[node])!;
  const routes = routesOf(env, ring);
  const awaited = isJoining
    ? missingArcs({ routes, self: node, state }).map(([from]) => from)
    : Object.entries(toObject(state.handed)).flatMap(([key, { acks }]) => {
        const { natural, future } = routes.at(positionOf(key));
        const successors = future.filter((id) => !natural.includes(id));
        return (successors.length > 0 ? successors : future).filter((id) => !acks.includes(id));
      });
  const response = isJoining ? 'Stream' : 'HandoffOk';
  const hasResponded = (id: NodeId): boolean =>
    world.packets.some(({ from, to, message }) => from === id && to === node && message.type === response);
  const contacts = contactsOf(world, node, running);
  const unreached = [...new Set(awaited)].filter((id) => !contacts.includes(id) && !hasResponded(id));
  if (unreached.length === 0) return strings.isChanging(node, isJoining);
  return isJoining ? strings.needsKeysFrom(node, unreached) : strings.owesKeysTo(node, unreached);
}

/** After a warning about a particular request, the servers that do accept writes are always named. */
function writePredictions(
  situation: Situation,
  contacts: Nodes,
  hasWarned: boolean,
  strings: RingStoryStrings,
): Predictions {
  const { key, env, roster } = situation;
  const need = quorumOf(env, 'put');
  const named = mentionedAmong(roster, contacts);
  const able = named.filter((node) => canWrite(node, situation));
  const unable = named.filter((node) => cannotWrite(node, situation));
  const predictions: Prediction<RingExpectation>[] = [];
  if (able.length > 0)
    predictions.push({
      text: hasWarned
        ? strings.canWriteThrough(key, able)
        : strings.canWrite(
            key,
            unlessAll(able, situation),
            need,
            able.some((node) => needsFallbacks(node, situation)),
          ),
      isProgress: true,
      expects: { kind: 'writes', key, nodes: able },
    });
  if (able.some((a) => able.some((b) => !downstreamOf(a, situation).includes(b))))
    predictions.push(fact(strings.mayConflict));
  if (unable.length > 0) predictions.push(failingWrites(situation, unable, strings));
  return predictions;
}

function failingWrites(situation: Situation, nodes: Nodes, strings: RingStoryStrings): Prediction<RingExpectation> {
  const isHalt = isHalted(situation);
  return {
    text: strings.cannotWrite(
      isHalt ? null : situation.key,
      unlessAll(nodes, situation),
      quorumOf(situation.env, 'put'),
    ),
    isHalt,
    expects: { kind: 'no-writes', key: situation.key, nodes },
  };
}

/** Null if the nodes include all running members, which a sentence need not list. */
function unlessAll(nodes: Nodes, { members }: Situation): Nodes | null {
  return members.every((node) => nodes.includes(node)) ? null : nodes;
}

/** A client retries a read at other servers, so reads fail for certain only if they fail everywhere. */
function readPredictions(situation: Situation, contacts: Nodes, strings: RingStoryStrings): Predictions {
  const { key, env } = situation;
  const need = quorumOf(env, 'get');
  if (contacts.length === 0 || contacts.some((node) => votersOf(node, situation).length >= need)) return [];
  return [{ text: strings.cannotRead(key, need), expects: { kind: 'no-reads', key, nodes: contacts } }];
}

function hintPredictions(
  { world, disks, key, running, members, isPrompt }: Situation,
  strings: RingStoryStrings,
): Predictions {
  const hints = running.flatMap((node) =>
    contactsOf(world, node, members)
      .filter((home) => valueAt(disks.get(node)!.hints[home], key) !== undefined)
      .map((home) => [node, home] as const),
  );
  if (hints.length === 0 || !isPrompt) return [];
  const text = strings.willHandOff(
    hints.map(([node]) => node),
    hints.map(([, home]) => home),
  );
  return [{ text, expects: { kind: 'hands-off', key, hints } }];
}
