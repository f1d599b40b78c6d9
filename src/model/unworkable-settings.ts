/** Settings with which a cluster starts, but cannot serve. They get a warning, because a user may want to watch that. */
import type { Millis } from './protocol.ts';
import type { Scenario } from './trace.ts';

export type UnworkableSetting = { readonly setting: string } & (
  | { readonly kind: 'no-voters' }
  /** The setting asks for more acknowledgements than there are copies of a key, members or replicas. */
  | { readonly kind: 'copies' | 'members' | 'replicas'; readonly needed: number; readonly available: number }
  | { readonly kind: 'timeout'; readonly wait: Millis; readonly roundTrip: Millis }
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

/** Reports the setting if the longest `wait` that it allows is over before any server can have replied to another. */
export function checkTimeout(
  { servers, network }: Scenario,
  setting: string,
  wait: Millis,
): readonly UnworkableSetting[] {
  const roundTrip = 2 * network.latency[0];
  return servers.length > 1 && wait < roundTrip ? [{ kind: 'timeout', setting, wait, roundTrip }] : [];
}
