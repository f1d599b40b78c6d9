/** The English outlook and conclusion of the sharded store. */
import { capitalise, joinList, plural } from '#base/english.ts';
import { does, requestText, shortList, writesDo } from '#model/strings/en-phrases.ts';
import { defineStrings } from '#model/language.ts';
import { withCause } from '#model/wording.ts';
import { CONTROLLER } from '#protocols/sharded/node/layout.ts';
import type { GroupId, ShardId } from '#protocols/sharded/node/state.ts';

type Keys = readonly string[];
type Shards = readonly ShardId[];

/** A `healthy` group has an undisturbed majority, which every client reaches. */
export type Health = 'down' | 'no-majority' | 'unreachable' | 'uncertain' | 'healthy';

const keysText = (keys: Keys): string => `${plural(keys.length, 'key')} ${shortList(keys)}`;
const shardsText = (keys: Keys, shards: Shards): string =>
  `${plural(shards.length, 'shard')} ${joinList(shards)}${keys.length === 0 ? '' : ` (${keysText(keys)})`}`;
const shardsAre = (keys: Keys, shards: Shards): string =>
  `${capitalise(shardsText(keys, shards))} ${plural(shards.length, 'is', 'are')}`;

function health(group: GroupId, state: Health): string {
  const name = group === CONTROLLER ? 'the controller' : group;
  if (state === 'unreachable') return `no client can reach ${name}`;
  return `${name} has no ${state === 'down' ? 'running server' : 'majority'}`;
}

export const availabilityStrings = defineStrings('sharded-conclusion', {
  health,
  noOwner: 'no group has joined',
  moving: (from: GroupId, to: GroupId, obstacle: string | null) =>
    obstacle === null
      ? `the move from ${from} to ${to} has not finished`
      : `the move to ${to} is unfinished and ${obstacle}`,
  unavailable: (keys: Keys, shards: Shards, why: string) => `${shardsAre(keys, shards)} unavailable, because ${why}.`,
  locked: (keys: Keys, coordinator: GroupId, isHalted: boolean) =>
    `A transaction still locks ${keysText(keys)}, and its coordinator ${coordinator} ${isHalted ? 'has no majority' : 'is out of reach'}.`,
  available: (keys: Keys, shards: Shards) => `${shardsAre(keys, shards)} available.`,
  allAvailable: 'Every key is available, because each shard’s group has a majority.',
  controller: (state: Health) =>
    `${capitalise(health(CONTROLLER, state))}, so ${state === 'down' ? 'clients without a shard map cannot find any key' : 'no new move can begin'}.`,
  placement: (groups: readonly (readonly [GroupId, Keys])[]) =>
    `Every key is available: ${groups.map(([group, keys]) => `${group} serves ${shortList(keys)}`).join('; ')}.`,
  moved: (shards: Shards, keys: Keys, to: readonly GroupId[]) =>
    `The move is complete, and ${does(to, 'has received', 'have received')} ${shardsText(keys, shards)}.`,
  assigned: (shards: Shards, keys: Keys, to: readonly GroupId[]) =>
    `${does(to, 'is', 'are')} still waiting for ${shardsText(keys, shards)}.`,
  committed: (transaction: string) => `The transaction ${transaction} is committed in every group that it involves.`,
  harms: {
    ExactlyOnce: (client: string, command: string) => ({
      text: `${client}’s ${requestText(command)} was executed twice.`,
    }),
    OwnerExecutes: (client: string, command: string, group: GroupId, shard: ShardId) =>
      withCause(
        `${group} executed ${client}’s ${requestText(command)}`,
        `, although it was not serving shard ${shard}.`,
      ),
  },
  refused: (writes: Keys) => `${writesDo(writes, 'was', 'were')} refused`,
  notExecuted: (writes: Keys) => `${writesDo(writes, 'has', 'have')} not been executed`,
  neverExecuted: (writes: Keys) => `${writesDo(writes, 'was', 'were')} never executed`,
  inDoubt: (writes: Keys) => `${writesDo(writes, 'is', 'are')} in doubt: prepared, but not yet decided`,
  questions: { move: 'Which keys move with it?', crash: 'Which keys become unavailable?' },
});
