/** A server's card writes, reads and moves a key of one of its groups. */
import { nextNumber, type ActionOffer, type Actions } from '#model/actions.ts';
import { adminText, isAdmin } from '#protocols/sharded/node/commands.ts';
import { applyAdmin } from '#protocols/sharded/node/controller.ts';
import { isLeader } from '#protocols/sharded/node/group-log.ts';
import { CONTROLLER, dataGroups, liveShards, membersOf, ownerOf, shardOf } from '#protocols/sharded/node/layout.ts';
import type { AdminCommand, ControllerMachine, Durable, Message, State } from '#protocols/sharded/node/state.ts';
import { shardedCommands } from '#protocols/sharded/text/commands.ts';
import { envIn, leaderIn, newestConfig } from '#protocols/sharded/verify/records.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';

const LETTER_KEYS = 'abcdefghijklmnopqrstuvwxyz'.split('');

export const shardedActions: Actions<State, Message, Durable> = {
  offers(to, { world, used }) {
    const state = memoryOf(world.nodes[to]);
    if (state === null) return [];
    const replicas = Object.values(state.groups).toSorted((a, b) => Number(isLeader(b)) - Number(isLeader(a)));
    for (const { machine } of replicas) {
      if (machine.kind !== 'group') continue;
      const config = newestConfig(world) ?? machine.config;
      const stored = Object.values(machine.shards).flatMap(({ data }) => Object.keys(data));
      const key = [...stored, ...LETTER_KEYS].find((one) => ownerOf(config, one) === machine.group);
      if (key === undefined) continue;
      const value = nextNumber(used);
      const shard = shardOf(config, key);
      const controller = leaderIn(world, CONTROLLER) ?? membersOf(state.env, CONTROLLER)[0]!;
      const targets = Object.keys(config.groups).filter((group) => group !== machine.group);
      return [
        { kind: 'write', about: `${key} = ${value}`, request: { to, command: `put ${key} ${value}` } },
        { kind: 'read', about: key, request: { to, command: `get ${key}` } },
        ...targets.map((target): ActionOffer => ({
          kind: 'move',
          about: String(shard),
          target,
          request: { to: controller, command: `move ${shard} ${target}` },
        })),
      ];
    }
    return [];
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
