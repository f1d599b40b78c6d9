/**
 * The membership of each slot. A reconfiguration that is decided in slot s takes effect at slot s + WINDOW (PMMC,
 * replica: WINDOW), so a server that knows all slots up to s - WINDOW knows the members of slot s.
 */
import type { Env, NodeId } from '#model/protocol.ts';
import type { SettingNames } from '#model/setting-names.ts';
import { settingErrors } from '#protocols/shared/kit/node/setting-error.ts';
import { splitList } from '#protocols/shared/kit/node/settings.ts';
import { lacks } from './corrections.ts';
import { ruleOn } from './rules.ts';
import { numberSetting } from './settings.ts';
import type { Configuration, ServerState } from './state.ts';

/** The possible problems with a setting. Their messages are in `strings/en-errors.ts`. */
export interface SettingProblems {
  noSuchMember(odd: string, servers: readonly NodeId[], names: SettingNames): string;
  memberTwice(text: string, names: SettingNames): string;
}

const problem = settingErrors<SettingProblems>();

/** The scenario's `members` (default: all servers). Throws a TextError if they are not valid. */
export function initialMembers(env: Env): readonly NodeId[] {
  const text = String(env.config['members'] ?? '');
  const names = splitList(text);
  const odd = names.find((name) => !env.servers.includes(name));
  if (odd !== undefined) throw problem('noSuchMember', odd, env.servers);
  // A server that is named twice would have two votes.
  if (new Set(names).size < names.length) throw problem('memberTwice', text);
  return names.length > 0 ? names : env.servers;
}

/** The members of a slot, as far as `configs` knows. */
export function membersAt(configs: readonly Configuration[], slot: number): readonly NodeId[] {
  for (let at = configs.length - 1; at > 0; at -= 1) if (configs[at]!.from <= slot) return configs[at]!.members;
  return configs[0]!.members;
}

/** Returns the members of the first slot whose decision this server does not know. */
export function membersNow({ configs, commitUpTo }: ServerState): readonly NodeId[] {
  return membersAt(configs, commitUpTo + 1);
}

/** Current and future members may start an election. */
export function mayCampaign(state: ServerState): boolean {
  const { env, configs, commitUpTo } = state;
  if (lacks(env, 'former-members-only-inform')) return watchesLeader(state);
  const future = configs.filter(({ from }) => from > commitUpTo + 1).flatMap(({ members }) => members);
  return membersNow(state).includes(env.self) || future.includes(env.self);
}

/** Former members have an election timer too, because they may be the only ones that know about the changes. */
export function watchesLeader(state: ServerState): boolean {
  return relevantConfigs(state).some(({ members }) => members.includes(state.env.self));
}

/** What a snapshot keeps: the previous, current and future configurations, and each former member's last one. */
export function relevantConfigs({ configs, commitUpTo, env }: ServerState): readonly Configuration[] {
  const now = configs.findLastIndex(({ from }) => from <= commitUpTo + 1);
  if (lacks(env, 'former-members-campaign')) return configs.slice(Math.max(0, now - 1));
  if (now < 2) return configs;
  const lastOfEach = env.servers.map((id) => configs.findLastIndex(({ members }) => members.includes(id)));
  return configs.filter((_, at) => at >= now - 1 || lastOfEach.includes(at));
}

/** More than half of the members. Any two such groups share a server. */
export function quorumSize(env: Env, members: readonly NodeId[]): number {
  const half = Math.floor(members.length / 2);
  return ruleOn(env, 'majority-quorum') ? half + 1 : Math.max(1, half);
}

export function isQuorum(env: Env, members: readonly NodeId[], agree: readonly NodeId[]): boolean {
  return members.filter((id) => agree.includes(id)).length >= quorumSize(env, members);
}

/** Returns the slot at which a configuration decided in `slot` takes effect. */
export function inForceFrom(env: Env, slot: number): number {
  return ruleOn(env, 'reconfigure-at-window') ? slot + numberSetting(env, 'window') : slot + 1;
}

/** True if other members take over in a slot after `first`, up to and including `last`. */
export function changesBetween(configs: readonly Configuration[], first: number, last: number): boolean {
  return configs.some(({ from }) => from > first && from <= last);
}

/**
 * True if a proposer that starts at `fromSlot` needs this server's snapshot. It would otherwise have to decide old slots
 * again with former members, which may have been switched off.
 */
export function hasMissedMembers({ env, snapshot }: ServerState, fromSlot: number): boolean {
  return !lacks(env, 'share-new-members') && changesBetween(snapshot.configs, fromSlot, snapshot.upTo + 1);
}
