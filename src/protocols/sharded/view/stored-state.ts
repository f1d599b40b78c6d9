/**
 * What the groups' servers hold now. This differs from what the observer remembers only after a disk has been replaced,
 * because the observer never forgets a committed entry.
 */
import type { Env } from '#model/protocol.ts';
import { storedEntries } from '#protocols/raft/verify/group.ts';
import { statusOf } from '#protocols/sharded/node/group-log.ts';
import { membersOf } from '#protocols/sharded/node/layout.ts';
import { applied, emptyMachine } from '#protocols/sharded/node/machine.ts';
import type { Config, GroupId, Machine } from '#protocols/sharded/node/state.ts';
import { committedConfig, groupMachines, type ShardedObserved } from '#protocols/sharded/verify/observer.ts';
import { leadingOf, type ShardedWorld } from '#protocols/sharded/verify/records.ts';
import { envOf } from '#protocols/shared/kit/verify/premises.ts';
import { writtenOf } from '#protocols/shared/kit/verify/records.ts';

/** Replaces each group's state machine with the one that its servers hold. */
export function withStoredState(world: ShardedWorld, observed: ShardedObserved): ShardedObserved {
  const env = envOf(world);
  if (env === null) return observed;
  const groups = Object.entries(observed.groups).map(([group, known]) => [
    group,
    { ...known, machine: storedMachine(world, env, group, known.applied) },
  ]);
  return { ...observed, groups: Object.fromEntries(groups) };
}

/** Without an established leader, this is the state that the next one will rebuild from the committed entries. */
function storedMachine(world: ShardedWorld, env: Env, group: GroupId, committed: number): Machine {
  const members = membersOf(env, group);
  const disks = members.flatMap((node) => writtenOf(world.nodes[node])?.groups[group] ?? []);
  const leader = leadingOf(world, group)?.[1];
  if (leader !== undefined) {
    const { ready, epoch } = statusOf(leader);
    const isDeposed = disks.filter(({ currentTerm }) => currentTerm > epoch).length * 2 > members.length;
    if (ready && !isDeposed) return leader.machine;
  }
  return storedEntries(disks, committed).reduce(
    (machine, { index, command }) => (command === null ? machine : applied(env, machine, command, index)[0]),
    emptyMachine(env, group),
  );
}

/** A group is ahead of the controller if the controller has lost its disks. */
export function newestKnownConfig(stored: ShardedObserved): Config | null {
  const configs = [committedConfig(stored) ?? [], [...groupMachines(stored)].map(([, { config }]) => config)].flat();
  return configs.toSorted((a, b) => b.num - a.num)[0] ?? null;
}
