/** The settings of three-phase commit, and the quorum sizes for the quorum-based variants. */
import type { Env, Millis, Setting } from '#model/protocol.ts';
import { settingErrors } from '#protocols/shared/kit/node/setting-error.ts';
import { settingsOf } from '#protocols/shared/kit/node/settings.ts';
import { TRANSACTION_TIMEOUTS } from '#protocols/shared/transactions/node/service.ts';
import { ruleOn } from './rules.ts';

export const VARIANTS = ['termination', 'naive', 'quorum', 'e3pc'] as const;
export type Variant = (typeof VARIANTS)[number];

const SUSPICION = { timer: 'wait', note: 'takes-coordinator-for-crashed' };

export const THREE_PHASE_SETTINGS = [
  { key: 'variant', kind: 'choice', value: 'termination', options: VARIANTS },
  {
    key: 'timeout',
    kind: 'number',
    value: 100,
    min: 2,
    max: 60_000,
    unit: 'ms',
    expiry: [
      { timer: 'wait', note: 'votes-missing' },
      { timer: 'wait', note: 'decides-by-timeout', with: { outcome: 'abort' } },
      { note: 'tr3-abort', after: SUSPICION },
      { note: 'pre-aborts', after: SUSPICION },
    ],
  },
  {
    key: 'lockWait',
    kind: 'number',
    value: 200,
    min: 1,
    max: 60_000,
    unit: 'ms',
    expiry: { timer: 'wait', note: 'gives-up-locks' },
  },
  { key: 'Vc', kind: 'number', value: 0, min: 0, max: 9, unit: 'votes' },
  { key: 'Va', kind: 'number', value: 0, min: 0, max: 9, unit: 'votes' },
  { key: 'strictRecovery', kind: 'switch', value: true, later: { since: 7, before: false } },
  ...TRANSACTION_TIMEOUTS,
] as const satisfies readonly Setting[];

export type ThreePhaseSetting = (typeof THREE_PHASE_SETTINGS)[number]['key'];

export const { numberSetting } = settingsOf(THREE_PHASE_SETTINGS);

export function variantOf(env: Pick<Env, 'config'>): Variant {
  return env.config['variant'] as Variant;
}

/**
 * True if decisions need a quorum. Otherwise all running sites decide together, and the protocol assumes that it knows
 * which sites are running.
 */
export function countsVotes(env: Pick<Env, 'config'>): boolean {
  const variant = variantOf(env);
  return variant === 'quorum' || variant === 'e3pc';
}

/** True if each site decides based on its own state after a timeout, without asking the others. */
export function decidesAlone(env: Env): boolean {
  return variantOf(env) === 'naive' || !ruleOn(env, 'terminate-by-protocol');
}

/**
 * T: how long a site waits for a reply before it assumes a crash. It must exceed two message delays, or a timeout
 * proves nothing.
 */
export function timeoutOf(env: Env): Millis {
  return numberSetting(env, 'timeout');
}

/** Possible errors in the settings. Their messages are defined in `strings/`. */
export interface SettingProblems {
  tooFewVotes(commit: number, abort: number, sites: number): string;
}

const problem = settingErrors<SettingProblems>();

/**
 * Returns Vc and Va for a transaction with `votes` sites, each of which has one vote (Skeen, "A Quorum-Based Commit
 * Protocol"). Their sum must exceed the number of votes, so that commit and abort quorums overlap. Throws a TextError
 * if it does not. By default Vc is a majority and Va is the smallest value that fits. A value above the number of sites
 * means all sites.
 */
export function quorumsOf(env: Env, votes: number) {
  const [Vc, Va] = [numberSetting(env, 'Vc'), numberSetting(env, 'Va')];
  const all = env.servers.length;
  if (Vc > 0 && Va > 0 && Vc + Va <= all) throw problem('tooFewVotes', Vc, Va, all);
  const commit = Math.min(votes, Vc > 0 ? Vc : Va > 0 ? Math.max(1, all + 1 - Va) : Math.floor(votes / 2) + 1);
  return { votes, commit, abort: Math.min(votes, Va > 0 ? Va : Math.max(1, votes + 1 - commit)) };
}

/** The coordinator owns no keys, unless it is the only site. */
export function ownersIn({ servers }: Env): Env['servers'] {
  return servers.length > 1 ? servers.slice(1) : servers;
}
