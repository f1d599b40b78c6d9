/**
 * Who decides a slot. A reconfiguration that is decided in slot s takes effect from slot s + WINDOW on (PMMC, replica:
 * WINDOW), so a server that knows all slots up to s - WINDOW knows the members of slot s.
 */
import { ruleOn, type Env, type NodeId } from '#model/protocol.ts';
import { settingErrors } from '#protocols/kit/node/setting-error.ts';
import { splitList } from '#protocols/kit/node/settings.ts';
import { numberSetting } from './settings.ts';
import type { Configuration, ServerState, Value } from './state.ts';

/** Possible errors in the settings; their texts stand in `strings/`. */
export interface SettingProblems {
  noSuchMember(odd: string, servers: readonly NodeId[]): string;
  memberTwice(text: string): string;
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

/** The members of the next slot that this server does not know. */
export function membersNow({ configs, commitUpTo }: ServerState): readonly NodeId[] {
  return membersAt(configs, commitUpTo + 1);
}

/**
 * Current and future members, and those before the last change: they may be the only ones that know of the change, and
 * the new members do not know yet that they are members. A leader that is no member informs them and leaves.
 */
export function mayCampaign({ configs, commitUpTo, env }: ServerState): boolean {
  const now = configs.findLastIndex(({ from }, at) => at === 0 || from <= commitUpTo + 1);
  return configs.slice(Math.max(0, now - 1)).some(({ members }) => members.includes(env.self));
}

/** True for more than half of the members. Any two such groups share a server. */
export function isQuorum(env: Env, members: readonly NodeId[], agree: readonly NodeId[]): boolean {
  const half = Math.floor(members.length / 2);
  const needed = ruleOn(env, 'majority-quorum') ? half + 1 : Math.max(1, half);
  return members.filter((id) => agree.includes(id)).length >= needed;
}

/** The slot from which a configuration that is decided in `slot` is in force. */
export function inForceFrom(env: Env, slot: number): number {
  return ruleOn(env, 'reconfigure-at-window') ? slot + numberSetting(env, 'window') : slot + 1;
}

/** The list with the configuration of that slot, if it holds one. */
export function withConfig(env: Env, configs: readonly Configuration[], slot: number, value: Value) {
  if (value.kind !== 'config') return configs;
  return [...configs, { from: inForceFrom(env, slot), members: value.members }];
}
