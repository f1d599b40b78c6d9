/** The settings of the database lock. Times are a tenth of those in the DynamoDB lock client's example. */
import type { Env, Setting } from '#model/protocol.ts';
import { settingsOf } from '#protocols/shared/kit/node/settings.ts';
import type { Protection } from '#protocols/shared/locks/node/settings.ts';

const EXPIRIES = ['unchanged', 'database-clock', 'connection', 'never'] as const;

export const ROW_SETTINGS = [
  { key: 'expiry', kind: 'choice', value: 'unchanged', options: EXPIRIES },
  { key: 'lease', kind: 'number', value: 1_000, min: 100, max: 600_000, unit: 'ms' },
  { key: 'renewEvery', kind: 'number', value: 300, min: 0, max: 600_000, unit: 'ms' },
  { key: 'renewDeadline', kind: 'number', value: 0, min: 0, max: 600_000, unit: 'ms' },
  { key: 'poll', kind: 'number', value: 200, min: 20, max: 60_000, unit: 'ms' },
  { key: 'synchronousCommit', kind: 'switch', value: true },
] as const satisfies readonly Setting[];

/** How long an asynchronous commit stays only in memory. This is the default of PostgreSQL's `wal_writer_delay`. */
export const FLUSH_DELAY_MS = 200;

export const PROTECTIONS: readonly Protection[] = ['token', 'owner', 'version', 'transaction'];

export const { numberSetting, booleanSetting } = settingsOf(ROW_SETTINGS);

export const expiryOf = ({ config }: Pick<Env, 'config'>) => config['expiry'] as (typeof EXPIRIES)[number];

export function hasLease(env: Pick<Env, 'config'>): boolean {
  return expiryOf(env) === 'unchanged' || expiryOf(env) === 'database-clock';
}
