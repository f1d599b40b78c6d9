/** The settings of the etcd lock: leases, tokens and Raft. */
import type { Env, Millis, NodeId, Setting } from '#model/protocol.ts';
import { settingsOf } from '#protocols/shared/kit/node/settings.ts';
import { FORWARDING, forwards } from '#protocols/shared/locks/node/forwarding.ts';
import type { Protection } from '#protocols/shared/locks/node/settings.ts';
import { ruleOn } from './notes.ts';

export const ETCD_SETTINGS = [
  { key: 'ttl', kind: 'number', value: 1_000, min: 100, max: 600_000, unit: 'ms' },
  { key: 'checkpointEvery', kind: 'number', value: 0, min: 0, max: 600_000, unit: 'ms' },
  { key: 'headerTokens', kind: 'text', value: '' },
  FORWARDING,
  { key: 'confirmRevocations', kind: 'switch', value: true, later: { since: 3, before: false } },
  { key: 'dialKeepAlive', kind: 'switch', value: false, later: { since: 4, before: true } },
  {
    key: 'expiryCheckEvery',
    kind: 'number',
    value: 500,
    min: 0,
    max: 60_000,
    unit: 'ms',
    later: { since: 4, before: 0 },
  },
  { key: 'requireLeader', kind: 'switch', value: false, later: { since: 14, before: false } },
] as const satisfies readonly Setting[];

export const PROTECTIONS: readonly Protection[] = ['token', 'owner', 'version', 'transaction'];

const { numberSetting, booleanSetting } = settingsOf(ETCD_SETTINGS);

type Config = Pick<Env, 'config'>;

export const electionTimeout = ({ config }: Config) => config['electionTimeout'] as Millis;
export const diskLatency = ({ config }: Config) => config['diskLatency'] as Millis;

/** etcd never grants a lease shorter than one and a half election timeouts. */
export const SHORTEST_LEASE_TIMEOUTS = 1.5;

export const ttlOf = (env: Config): Millis =>
  Math.max(numberSetting(env, 'ttl'), Math.ceil(SHORTEST_LEASE_TIMEOUTS * electionTimeout(env)));

export const checkpointEvery = (env: Config): Millis => numberSetting(env, 'checkpointEvery');

/** The client detects a silent server by a timeout. Otherwise only a broken connection makes it move on. */
export const usesDialKeepAlive = (env: Config): boolean => booleanSetting(env, 'dialKeepAlive');

/** The client passes `WithRequireLeader` to `Lock`. Without forwarding, only the leader has watches anyway. */
export const requiresLeader = (env: Config): boolean => booleanSetting(env, 'requireLeader') && forwards(env);

/** How many election timeouts a server goes without a leader before it cancels such watches (`maxNoLeaderCnt`). */
export const LEADERLESS_TIMEOUTS = 3;

export const expiryCheckEvery = (env: Config): Millis => numberSetting(env, 'expiryCheckEvery');

/** This client's token is the store's revision when it got the lock, not its key's create revision. */
export const usesHeader = ({ config }: Config, client: NodeId) =>
  (config['headerTokens'] as string).split(/[\s,]+/).includes(client);

export const confirmsRevocations = (env: Env) =>
  booleanSetting(env, 'confirmRevocations') && ruleOn(env, 'revoke-only-as-leader');

/** The delay before the revocation of an expired lease is proposed again. etcd uses 3 s. */
export const REVOKE_AGAIN = 300;
