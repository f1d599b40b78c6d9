/** What a ring can still do after a fault. It speaks of one key, because each key has its own replicas. */
import { getOwn } from '#base/own.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import type { Prediction } from '#model/story.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { isAdmin, isRingCommand, keyOf } from '#protocols/ring/node/commands.ts';
import { memberInTransit, sameRing, statusOf } from '#protocols/ring/node/membership.ts';
import { positionOf, routesOf } from '#protocols/ring/node/routes.ts';
import { booleanSetting, numberSetting, quorumOf } from '#protocols/ring/node/settings.ts';
import type { RingClientState, ServerState } from '#protocols/ring/node/state.ts';
import { ringStoryStrings, type RingStoryStrings } from '#protocols/ring/strings/en-story.ts';
import { disksIn, type RingWorld } from '#protocols/ring/verify/records.ts';
import { fact, isTimely, keepsRules } from '#protocols/shared/kit/story/conditions.ts';

type Nodes = readonly NodeId[];

export type RingExpectation =
  /** Each of these servers can acknowledge a new write of the key, or none of them can. Or none can complete a read. */
  | { readonly kind: 'writes' | 'no-writes' | 'no-reads'; readonly key: string; readonly nodes: Nodes }
  | { readonly kind: 'hands-off'; readonly key: string; readonly hints: readonly (readonly [NodeId, home: NodeId])[] };

type Forecasts = readonly Prediction<RingExpectation>[];

interface Situation {
  readonly world: World;
  readonly key: string;
  readonly env: ServerState['env'];
  readonly replicas: Nodes;
  /** The running servers that are on the ring. */
  readonly members: Nodes;
  /** Whether responses arrive before a coordinator's timeout. Without that, nothing can be promised. */
  readonly isPrompt: boolean;
}

export function ringOutlook(world: World, scenario: Scenario, language: Language): Forecasts {
  const strings = ringStoryStrings[language];
  const running = runningAmong(world, scenario.servers);
  if (running.length === 0 || !keepsRules(scenario)) return [];
  const { env, disk } = world.nodes[running[0]!]!.state as ServerState;
  const disks = [...disksIn(world as RingWorld)].map(([, one]) => one);
  const commands = scenario.clients.flatMap((id) => {
    const current = (world.nodes[id]!.state as RingClientState | null)?.current;
    return current == null || !isRingCommand(current.command) ? [] : [current.command];
  });
  const isSettled = memberInTransit(disk.ring) === null && disks.every(({ ring }) => sameRing(ring, disk.ring));
  if (!isSettled || commands.some(isAdmin)) return [];
  const members = running.filter((node) => statusOf(disk.ring, node) === 'normal');
  const replicasOf = (key: string): Nodes => routesOf(env, disk.ring).at(positionOf(key)).natural;
  const isAffected = (key: string): boolean =>
    replicasOf(key).some((node) => !members.includes(node) || contactsOf(world, node, members).length < members.length);
  // The most topical key comes first: one that is in use, then one with a hint, then any stored key.
  const keys = [
    ...commands.flatMap((command) => keyOf(command) ?? []),
    ...disks.flatMap(({ hints }) => Object.values(hints).flatMap(Object.keys)),
    ...disks.flatMap(({ store }) => Object.keys(store)),
  ];
  const key = keys.find(isAffected) ?? keys[0] ?? 'x';
  const replicas = replicasOf(key);
  if (replicas.length === 0) return [];
  const isPrompt = isTimely(world, scenario) && numberSetting(env, 'replyTimeout') > 2 * world.network.latency[1];
  const situation = { world, key, env, replicas, members, isPrompt };
  return [
    fact(strings.belongsOn(key, replicas, runningAmong(world, replicas).length === 0)),
    ...writeForecasts(situation, strings),
    ...readForecasts(situation, running, strings),
    ...hintForecasts(situation, running, strings),
  ];
}

/** The servers whose responses can count towards a quorum that `node` collects. */
function votersOf(node: NodeId, { world, env, replicas, members }: Situation): Nodes {
  return contactsOf(world, node, booleanSetting(env, 'sloppy') ? members : runningAmong(world, replicas));
}

function writeForecasts(situation: Situation, strings: RingStoryStrings): Forecasts {
  const { world, key, env, replicas, isPrompt } = situation;
  const need = quorumOf(env, 'put');
  const live = runningAmong(world, replicas);
  const able = live.filter((node) => Math.min(votersOf(node, situation).length, replicas.length) >= need);
  const unable = live.filter((node) => !able.includes(node));
  const needsFallbacks = able.some((node) => contactsOf(world, node, live).length < need);
  const isSplit = able.some((a) =>
    able.some((b) => !votersOf(a, situation).some((node) => votersOf(b, situation).includes(node))),
  );
  const forecasts: Prediction<RingExpectation>[] = [];
  if (able.length > 0 && isPrompt)
    forecasts.push({
      text: strings.canWrite(able.length > 1 && able.length === replicas.length ? null : able, need, needsFallbacks),
      expects: { kind: 'writes', key, nodes: able },
    });
  if (unable.length > 0)
    forecasts.push({ text: strings.cannotWrite(unable, need), expects: { kind: 'no-writes', key, nodes: unable } });
  return isSplit && isPrompt ? [...forecasts, fact(strings.mayConflict)] : forecasts;
}

function readForecasts(situation: Situation, running: Nodes, strings: RingStoryStrings): Forecasts {
  const { key, env } = situation;
  const need = quorumOf(env, 'get');
  if (running.some((node) => votersOf(node, situation).length >= need)) return [];
  return [{ text: strings.cannotRead(key, need), expects: { kind: 'no-reads', key, nodes: running } }];
}

function hintForecasts({ world, key, isPrompt }: Situation, running: Nodes, strings: RingStoryStrings): Forecasts {
  const hints = running.flatMap((node) => {
    const { disk } = world.nodes[node]!.state as ServerState;
    const homes = contactsOf(world, node, running).filter((home) => getOwn(disk.hints[home], key) !== undefined);
    return homes.map((home) => [node, home] as const);
  });
  if (hints.length === 0 || !isPrompt) return [];
  const text = strings.willHandOff(
    hints.map(([node]) => node),
    hints.map(([, home]) => home),
  );
  return [{ text, expects: { kind: 'hands-off', key, hints } }];
}
