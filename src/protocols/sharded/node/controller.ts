/**
 * The controller's state machine (MIT 6.5840, lab 5A). Each Join, Leave and Move derives a new configuration from the
 * latest one.
 */
import type { Env } from '#model/protocol.ts';
import { adminText } from './commands.ts';
import { ownersText } from './log-text.ts';
import { dataGroups, rebalancedOwners, firstConfig, liveShards, membersOf } from './layout.ts';
import { ruleOn } from './rules.ts';
import type { AdminCommand, Answer, Config, ControllerMachine, Event, LogCommand } from './state.ts';

export function controllerMachine(env: Env): ControllerMachine {
  return { kind: 'controller', configs: [firstConfig(env)], sessions: {} };
}

export function latestConfig({ configs }: ControllerMachine): Config {
  return configs.at(-1)!;
}

/** Executes an administrator's command once. */
export function applyAdmin(
  env: Env,
  machine: ControllerMachine,
  { client, seq, command }: Extract<LogCommand, { kind: 'admin' }>,
): readonly [ControllerMachine, readonly Event[]] {
  const answered = (reply: Answer): Event => ({ event: 'answered', client, seq, reply });
  const done = machine.sessions[client];
  if (done !== undefined && seq <= done.seq) return [machine, seq === done.seq ? [answered(done.answer)] : []];
  const was = latestConfig(machine);
  const made = command.op === 'query' ? was : next(env, was, command);
  const answer: Answer = typeof made === 'string' ? { status: 'refused', why: made } : { status: 'ok', result: null };
  const after = { ...machine, sessions: { ...machine.sessions, [client]: { seq, answer } } };
  if (typeof made === 'string') return [after, [answered(answer)]];
  if (made === was)
    return [after, [{ event: 'config-told', client, config: was.num, owners: ownersText(was) }, answered(answer)]];
  const moved = liveShards(made).filter(
    (shard) => shard < was.owners.length && was.owners[shard] !== made.owners[shard],
  );
  return [
    { ...after, configs: [...machine.configs, made] },
    [{ event: 'config-made', config: made.num, by: made.by, moved }, answered(answer)],
  ];
}

type Change = Exclude<AdminCommand, { op: 'query' }>;
type ChangeOf<K extends Change['op']> = Extract<Change, { readonly op: K }>;

export type AdminRefusal =
  | 'no-such-group'
  | 'already-there'
  | 'not-there'
  | 'last-group'
  | 'no-such-shard'
  | 'no-ranges'
  | 'not-in-range'
  | 'not-one-group'
  | 'too-many-shards';

/** Returns the next configuration, or the id of the reason for refusing the command. */
function next(env: Env, was: Config, command: Change): Config | AdminRefusal {
  const made: Config = { ...was, num: was.num + 1, by: adminText(command), change: null };
  return CHANGES[command.op](env, made, command as never);
}

/** `made` is a copy of the previous configuration with the next number. */
const CHANGES: {
  readonly [K in Change['op']]: (env: Env, made: Config, command: ChangeOf<K>) => Config | AdminRefusal;
} = {
  join(env, made, { group }) {
    if (!dataGroups(env).includes(group)) return 'no-such-group';
    if (made.groups[group] !== undefined) return 'already-there';
    return withGroups(env, made, { ...made.groups, [group]: membersOf(env, group) });
  },

  leave(env, made, { group }) {
    if (made.groups[group] === undefined) return 'not-there';
    const { [group]: _, ...groups } = made.groups;
    // The last group cannot leave, because no group could take over its shards.
    return Object.keys(groups).length === 0 ? 'last-group' : withGroups(env, made, groups);
  },

  move(_env, made, { shard, group }) {
    if (!liveShards(made).includes(shard)) return 'no-such-shard';
    if (made.groups[group] === undefined) return 'not-there';
    return made.owners[shard] === group ? 'already-there' : { ...made, owners: made.owners.with(shard, group) };
  },

  /** The upper half gets the next unused shard number and stays in the same group. */
  split(_env, made, { shard, at }) {
    const { ranges, owners } = made;
    if (ranges === null) return 'no-ranges';
    const place = ranges.findIndex((range) => range.shard === shard);
    if (place < 0) return 'no-such-shard';
    if (owners.length >= MOST_SHARDS) return 'too-many-shards';
    if (at <= ranges[place]!.from || (place + 1 < ranges.length && at >= ranges[place + 1]!.from))
      return 'not-in-range';
    const other = owners.length;
    return {
      ...made,
      ranges: ranges.toSpliced(place + 1, 0, { shard: other, from: at }),
      owners: [...owners, owners[shard]!],
      change: { type: 'split', shard, other },
    };
  },

  /** Both ranges must belong to one group, so that no data has to move. */
  merge(_env, made, { shard }) {
    const { ranges, owners } = made;
    if (ranges === null) return 'no-ranges';
    const place = ranges.findIndex((range) => range.shard === shard);
    const other = ranges[place + 1]?.shard;
    if (place < 0 || other === undefined) return 'no-such-shard';
    if (owners[shard] !== owners[other]) return 'not-one-group';
    return {
      ...made,
      ranges: ranges.toSpliced(place + 1, 1),
      owners: owners.with(other, null),
      change: { type: 'merge', shard, other },
    };
  },
};

const MOST_SHARDS = 64;

/**
 * Rebalances so that groups differ by at most one shard, with the fewest moves. With the rule off, all shards are
 * reassigned.
 */
function withGroups(env: Env, made: Config, groups: Config['groups']): Config {
  const names = Object.keys(groups);
  if (ruleOn(env, 'balance-minimal')) return { ...made, groups, owners: rebalancedOwners(env, made, names) };
  const live = liveShards(made);
  // A shard that was merged into another has no owner.
  return { ...made, groups, owners: made.owners.map((_, shard) => names[live.indexOf(shard) % names.length] ?? null) };
}
