/** Settings with which a cluster starts, but cannot serve. They get a warning, because a user may want to watch that. */
import type { Millis } from './protocol.ts';
import type { Scenario } from './trace.ts';
import { endsOf } from './world.ts';

export type UnworkableSetting = { readonly setting: string } & (
  | { readonly kind: 'no-voters' }
  /** The setting asks for more acknowledgements than there are copies of a key, members or replicas. */
  | { readonly kind: 'copies' | 'members' | 'replicas'; readonly needed: number; readonly available: number }
  | { readonly kind: 'timeout'; readonly wait: Millis; readonly roundTrip: Millis }
  /** These two sites are too far apart for the `wait`. */
  | { readonly kind: 'distance'; readonly wait: Millis; readonly roundTrip: Millis; readonly sites: readonly string[] }
  | {
      readonly kind: 'election-advice';
      readonly wait: Millis;
      readonly advised: Millis;
      readonly sites: readonly string[];
    }
);

/** By a setting's key, whether it has an effect together with the other settings, and with the servers if they are known. */
export type SettingConditions = {
  readonly [key: string]: (config: Scenario['config'], servers?: Scenario['servers']) => boolean;
};

/** The value that the servers use for a setting. It may differ from the one that was asked for. */
export interface ValueInForce {
  readonly key: string;
  readonly value: number;
  /** The value of another setting with which they would use the one that was asked for, or null if there are too few servers. */
  readonly needs: readonly [key: string, value: number] | null;
}

/** etcd's tuning guide (https://etcd.io/docs/v3.6/tuning/) asks for an election timeout of this many round trips. */
const ADVISED_ROUND_TRIPS = 10;

/** The two sites with servers that are furthest apart. The round trip is 0 if there are no two. */
function longestRoundTrip({ servers, sites }: Scenario): {
  readonly sites: readonly string[];
  readonly roundTrip: Millis;
} {
  const [pair, roundTrip = 0] =
    Object.entries(sites?.roundTrips ?? {})
      .filter(([both]) => endsOf(both).every((site) => servers.some((id) => sites!.of[id] === site)))
      .toSorted(([, a], [, b]) => b - a)[0] ?? [];
  return { sites: pair === undefined ? [] : endsOf(pair), roundTrip };
}

export function advisedElectionTimeout(scenario: Scenario): Millis {
  return ADVISED_ROUND_TRIPS * longestRoundTrip(scenario).roundTrip;
}

/**
 * Reports the setting if the longest `wait` that it allows is over before any server can have replied to another, or before
 * a reply from the furthest site. An election timeout is also reported if it is shorter than etcd advises.
 */
export function checkTimeout(scenario: Scenario, setting: string, wait: Millis): readonly UnworkableSetting[] {
  const { servers, network, config } = scenario;
  const roundTrip = 2 * network.latency[0];
  if (servers.length > 1 && wait < roundTrip) return [{ kind: 'timeout', setting, wait, roundTrip }];
  const longest = longestRoundTrip(scenario);
  if (wait < longest.roundTrip) return [{ kind: 'distance', setting, wait, ...longest }];
  const timeout = Number(config[setting]);
  const advised = setting === 'electionTimeout' ? advisedElectionTimeout(scenario) : 0;
  return timeout < advised ? [{ kind: 'election-advice', setting, wait: timeout, advised, sites: longest.sites }] : [];
}
