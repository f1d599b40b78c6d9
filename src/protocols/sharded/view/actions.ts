/** A server's card offers what can be done with its group: using a key, moving its shard, and joining or leaving. */
import { toObject } from '#base/key-table.ts';
import { nextNumber, type ActionContext, type ActionOffer, type ActionRequest, type Actions } from '#model/actions.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf } from '#model/reach.ts';
import { adminText, isAdmin } from '#protocols/sharded/node/commands.ts';
import { applyAdmin } from '#protocols/sharded/node/controller.ts';
import { isLeader } from '#protocols/sharded/node/group-log.ts';
import { CONTROLLER, dataGroups, liveShards, membersOf, ownerOf, shardOf } from '#protocols/sharded/node/layout.ts';
import type { AdminCommand, Config, ControllerMachine, Durable, GroupMachine } from '#protocols/sharded/node/state.ts';
import type { Message, State } from '#protocols/sharded/node/state.ts';
import { shardedCommands } from '#protocols/sharded/text/commands.ts';
import { envIn, leaderIn, mostAdvancedReplica, newestConfig } from '#protocols/sharded/verify/records.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';

const LETTER_KEYS = 'abcdefghijklmnopqrstuvwxyz'.split('');

interface Card extends ActionContext<State, Message, Durable> {
  readonly to: NodeId;
  readonly controller: NodeId;
  readonly config: Config;
  /** The keys that any group stores, with the user's own first. */
  readonly stored: readonly { readonly key: string; readonly value: string; readonly group: string }[];
}

const entriesOf = ({ group, shards }: GroupMachine): Card['stored'] =>
  Object.values(shards).flatMap(({ data }) =>
    Object.entries(toObject(data)).map(([key, value]) => ({ key, value, group })),
  );

/**
 * A client sends a request to the group that its own map names. If an idle client's map names another group than the
 * card's, the request goes to a better informed client, or else to that other group, which will correct the client.
 */
function requestAbout({ to, world, config }: Card, group: string, key: string, command: string): ActionRequest {
  const clients = contactsOf(world, to, Object.keys(world.nodes)).flatMap((id) => {
    const { state } = world.nodes[id]!;
    return state?.kind === 'client' && state.current === null ? [{ id, owner: ownerOf(state.map ?? config, key) }] : [];
  });
  const informed = clients.filter(({ owner }) => owner === group).map(({ id }) => id);
  if (informed.length === clients.length) return { to, command };
  if (informed.length > 0) return { to, command, preferred: informed };
  const { id, owner } = clients[0]!;
  return { to: (owner && leaderIn(world, owner)) ?? to, command, preferred: [id] };
}

/** A key that is moving stays on the cards of both groups, so that it can be written during the move. */
function keyOffers(card: Card, { group }: GroupMachine): readonly ActionOffer[] {
  const { controller, config, stored, used, keys = [] } = card;
  const owned = [...keys, ...stored.map(({ key }) => key), ...LETTER_KEYS].find(
    (key) => ownerOf(config, key) === group,
  );
  const moving = stored.find((one) => {
    const owner = ownerOf(config, one.key);
    return owner !== one.group && (group === owner || group === one.group);
  });
  const key = moving?.key ?? owned;
  if (key === undefined) return [];
  const value = nextNumber(used);
  const moves = Object.keys(config.groups).flatMap((target): ActionOffer[] => {
    if (target === group || owned === undefined) return [];
    const about = String(shardOf(config, owned));
    return [{ kind: 'move', about, target, request: { to: controller, command: `move ${about} ${target}` } }];
  });
  return [
    { kind: 'write', about: `${key} = ${value}`, request: requestAbout(card, group, key, `put ${key} ${value}`) },
    { kind: 'read', about: key, request: requestAbout(card, group, key, `get ${key}`) },
    ...moves,
  ];
}

/** The transfer starts at this group's key, so this group coordinates it. */
function transferOffers(card: Card, { group }: GroupMachine): readonly ActionOffer[] {
  const { config, stored } = card;
  const accounts = stored.filter(({ value }) => /^\d+$/.test(value));
  const source = accounts.find(({ key, value }) => ownerOf(config, key) === group && Number(value) > 0);
  const target = accounts.find(({ key }) => ownerOf(config, key) !== group);
  if (source === undefined || target === undefined) return [];
  const request = requestAbout(card, group, source.key, `transfer ${source.key} ${target.key} 1`);
  return [{ kind: 'transact', about: source.key, target: target.key, request }];
}

function membershipOffers({ controller: to, config }: Card, { group }: GroupMachine): readonly ActionOffer[] {
  const joined = Object.keys(config.groups);
  if (!joined.includes(group)) return [{ kind: 'join', about: group, request: { to, command: `join ${group}` } }];
  return joined.length === 1 ? [] : [{ kind: 'remove', about: group, request: { to, command: `leave ${group}` } }];
}

export const shardedActions: Actions<State, Message, Durable> = {
  offers(to, context) {
    const { world } = context;
    const state = memoryOf(world.nodes[to]);
    if (state === null) return [];
    const replicas = Object.values(state.groups).toSorted((a, b) => Number(isLeader(b)) - Number(isLeader(a)));
    const machines = replicas.flatMap(({ machine }) => (machine.kind === 'group' ? [machine] : []));
    if (machines.length === 0) return [];
    const stored = dataGroups(state.env).flatMap((group) => {
      const machine = mostAdvancedReplica(world, group)?.[1].machine;
      return machine?.kind === 'group' ? entriesOf(machine) : [];
    });
    const ranks = new Map(context.keys?.map((key, index) => [key, index]));
    const card: Card = {
      ...context,
      to,
      controller: leaderIn(world, CONTROLLER) ?? membersOf(state.env, CONTROLLER)[0]!,
      config: newestConfig(world) ?? machines[0]!.config,
      stored: stored.toSorted((a, b) => (ranks.get(a.key) ?? ranks.size) - (ranks.get(b.key) ?? ranks.size)),
    };
    // Of a server's groups, the one with the user's key comes first, and then the one that it leads.
    const [latest] = context.keys ?? [];
    const owner = latest === undefined ? null : ownerOf(card.config, latest);
    const shown =
      machines.find(({ group }) => group === owner) ?? machines.find((machine) => keyOffers(card, machine).length > 0);
    return [
      ...(shown === undefined ? [] : [...keyOffers(card, shown), ...transferOffers(card, shown)]),
      ...machines.flatMap((machine) => membershipOffers(card, machine)),
    ];
  },
  adaptExample(example, { world }) {
    const command = shardedCommands.parse(example);
    // The first scenario leaves only 1 in a.
    if (!isAdmin(command)) return example === 'transfer a b 5' ? 'transfer a b 1' : example;
    const [env, config] = [envIn(world), newestConfig(world)];
    if (env === null || config === null) return null;
    const machine: ControllerMachine = { kind: 'controller', configs: [config], sessions: {} };
    const isAccepted = (one: AdminCommand): boolean =>
      applyAdmin(env, machine, { kind: 'admin', client: '', seq: 1, command: one })[0].configs.length > 1;
    const variants = liveShards(config).flatMap((shard) =>
      dataGroups(env).map((group) => ({ ...command, shard, group })),
    );
    const accepted = command.op === 'query' ? command : [command, ...variants].find(isAccepted);
    return accepted === undefined ? null : adminText(accepted);
  },
};
