/** Which keys are unavailable, and why. */
import { toObject } from '#base/key-table.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import type { Prediction } from '#model/story/story.ts';
import type { Scenario } from '#model/trace.ts';
import { isClientCommand } from '#protocols/sharded/node/commands.ts';
import { CONTROLLER, liveShards, membersOf, shardOf } from '#protocols/sharded/node/layout.ts';
import { keysIn } from '#protocols/sharded/node/machine.ts';
import { numberSetting } from '#protocols/sharded/node/settings.ts';
import type { Config, GroupId, ShardId } from '#protocols/sharded/node/state.ts';
import { availabilityStrings, type Health } from '#protocols/sharded/strings/en-conclusion.ts';
import { committedConfig, groupMachines, holdersOf, type ShardedObserved } from '#protocols/sharded/verify/observer.ts';
import { envIn, type ShardedWorld } from '#protocols/sharded/verify/records.ts';
import { isKeyValue } from '#protocols/shared/client/node/key-value.ts';
import type { WriteExpectation } from '#protocols/shared/client/story/writable.ts';
import { fact, isClosed, isTimely, keepsRules } from '#protocols/shared/kit/story/conditions.ts';

type Predictions = readonly Prediction<WriteExpectation>[];
type Strings = (typeof availabilityStrings)['en'];

interface Situation {
  readonly observed: ShardedObserved;
  readonly config: Config;
  readonly health: (group: GroupId) => Health;
  readonly strings: Strings;
}

/** The id of the prediction that every shard is served. */
export const ALL_AVAILABLE = 'all-available';

const isHalted = (health: Health): boolean => health === 'down' || health === 'no-majority';

const pendingCommands = ({ nodes }: ShardedWorld) =>
  Object.values(nodes).flatMap(({ state }) =>
    state?.kind === 'client' && state.current ? [state.current.command] : [],
  );

/** The keys that are stored, or that a client is asking for. */
export function keysInUse(world: ShardedWorld, observed: ShardedObserved): readonly string[] {
  const stored = [...groupMachines(observed)].flatMap(([, { shards }]) =>
    Object.values(shards).flatMap(({ data }) => Object.keys(toObject(data))),
  );
  return [...new Set([...stored, ...pendingCommands(world).filter(isClientCommand).flatMap(keysIn)])].toSorted();
}

export function shardedOutlook(
  world: ShardedWorld,
  scenario: Scenario,
  observed: ShardedObserved,
  language: Language,
  keys = keysInUse(world, observed),
): Predictions {
  const strings = availabilityStrings[language];
  const config = committedConfig(observed);
  if (config === null || !keepsRules(scenario)) return [];
  const health = (group: GroupId): Health => healthOf(world, scenario, group);
  const situation = { observed, config, health, strings };
  const keysOf = (shards: readonly ShardId[]) => keys.filter((key) => shards.includes(shardOf(config, key)));
  const obstacles = liveShards(config)
    .flatMap((shard) => obstacleTo(situation, shard) ?? [])
    .toSorted((a, b) => Number(b.isMoving) - Number(a.isMoving) || keysOf([b.shard]).length - keysOf([a.shard]).length);
  // A group that the present clients cannot reach could still serve others.
  const isHalt =
    obstacles.filter(({ kind }) => kind === 'unwritable').length === liveShards(config).length &&
    [...groupMachines(observed)].every(([group]) => health(group) !== 'unreachable');
  const unavailable = [...new Set(obstacles.map(({ why }) => why))].map((why) => {
    const same = obstacles.filter((one) => one.why === why);
    const { kind } = same[0]!;
    const shards = same.map(({ shard }) => shard).toSorted((a, b) => a - b);
    return {
      text: strings.unavailable(keysOf(shards), shards, why),
      isHalt,
      expects: kind && { kind, keys: keysOf(shards) },
    };
  });
  const machines = [...groupMachines(observed)].map(([, machine]) => machine);
  const locked = machines.flatMap(({ group, prepared }) =>
    Object.values(prepared).flatMap(({ coordinator, keys: held }): Predictions => {
      const state = health(coordinator);
      if (isHalted(health(group)) || (!isHalted(state) && areLinked(world, group, coordinator))) return [];
      return [{ text: strings.locked(held, coordinator, isHalted(state)), expects: { kind: 'stalled', keys: held } }];
    }),
  );
  const free = machines.filter(({ group, locks }) => health(group) === 'healthy' && Object.keys(locks).length === 0);
  const served = liveShards(config).filter((shard) =>
    free.some(({ group, shards }) => config.owners[shard] === group && shards[shard]?.state === 'serving'),
  );
  const servesAll = served.length === liveShards(config).length;
  const available: Predictions[number] = {
    ...(servesAll && { id: ALL_AVAILABLE }),
    text: servesAll ? strings.allAvailable : strings.available(keysOf(served), served),
    isProgress: true,
    expects: { kind: 'writable', keys: keysOf(served) },
  };
  const controller = health(CONTROLLER);
  return [
    ...unavailable,
    ...locked,
    ...(controller === 'healthy' && served.length > 0 && !mayGetStuck(world, scenario) ? [available] : []),
    ...(controller === 'healthy' || controller === 'uncertain' ? [] : [fact(strings.controller(controller))]),
  ];
}

/** A pending transaction or move can still block keys if its groups cannot reach each other. */
function mayGetStuck(world: ShardedWorld, { servers }: Scenario): boolean {
  return !isClosed(world, servers, servers) && !pendingCommands(world).every(isKeyValue);
}

function areLinked(world: ShardedWorld, one: GroupId, other: GroupId): boolean {
  const env = envIn(world)!;
  return membersOf(env, one).some(
    (node) => contactsOf(world, node, runningAmong(world, membersOf(env, other))).length > 0,
  );
}

function healthOf(world: ShardedWorld, scenario: Scenario, group: GroupId): Health {
  const env = envIn(world);
  const members = env === null ? [] : membersOf(env, group);
  const running = runningAmong(world, members);
  if (env === null || running.length === 0) return 'down';
  const contacts = (node: NodeId) => contactsOf(world, node, running);
  const able = running.filter((node) => contacts(node).length * 2 > members.length);
  if (able.length === 0) return 'no-majority';
  const reached = runningAmong(world, scenario.clients).map((client) => contactsOf(world, client, able).length);
  if (reached.length > 0 && reached.every((count) => count === 0)) return 'unreachable';
  const isPatient =
    isTimely(world, scenario) &&
    numberSetting(env, 'electionTimeout') > numberSetting(env, 'heartbeat') + 2 * world.network.latency[1];
  return isPatient && isClosed(world, able, running) && reached.every((count) => count === able.length)
    ? 'healthy'
    : 'uncertain';
}

/** A shard that is in transit is only `stalled`, because its data may already be on its way. */
function obstacleTo({ observed, config, health, strings }: Situation, shard: ShardId) {
  const because = (kind: WriteExpectation['kind'] | null, why: string, isMoving = false) => ({
    shard,
    kind,
    why,
    isMoving,
  });
  const owner = config.owners[shard] ?? null;
  const holders = holdersOf(observed, shard);
  if (owner === null) return because('stalled', strings.noOwner);
  const [from = owner, held] =
    holders.find(([, { state }]) => state === 'serving') ?? holders.find(([, { state }]) => state === 'leaving') ?? [];
  const to = held?.state === 'leaving' ? held.other! : owner;
  const blame = (group: GroupId): string => strings.health(group, health(group));
  const isOut = (group: GroupId): boolean => isHalted(health(group)) || health(group) === 'unreachable';
  if (from === to) return isOut(from) ? because('unwritable', blame(from)) : null;
  if (held?.state === 'serving')
    return isOut(from)
      ? because(isHalted(health(from)) ? 'unwritable' : 'stalled', strings.moving(from, to, blame(from)), true)
      : null;
  const culprit = [to, from, CONTROLLER].find(isOut);
  if (culprit === undefined) return because(null, strings.moving(from, to, null), true);
  return because(culprit === to ? 'unwritable' : 'stalled', strings.moving(from, to, blame(culprit)), true);
}
