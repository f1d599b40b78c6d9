import type { Env } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { checkTimeout, type UnworkableSetting, type ValueInForce } from '#model/unworkable-settings.ts';
import { leaseOf } from '#protocols/primary-backup/node/failover.ts';
import { LEAST_FAILOVER_MS } from '#protocols/primary-backup/node/replica.ts';
import { productOf, valuesOf } from '#protocols/primary-backup/node/settings.ts';

/** This also sees settings with which no server starts, so it cannot use `policyOf`, which throws for those. */
export function unworkableSettings(scenario: Scenario): readonly UnworkableSetting[] {
  const values = valuesOf(scenario.config);
  const { failover, fencing } = values;
  if (failover === 'operator') return [];
  if (failover === 'monitor') {
    const failoverTimeout = Number(values.failoverTimeout);
    const wait = fencing === 'lease' ? leaseOf({ failoverTimeout }) : Math.max(failoverTimeout, LEAST_FAILOVER_MS);
    return checkTimeout(scenario, 'failoverTimeout', wait);
  }
  // An elected primary that has heard from no majority steps down at a heartbeat, up to a quarter of a timeout late.
  const setting = productOf(scenario.config) === 'mongodb' ? 'electionTimeoutMillis' : 'failoverTimeout';
  return checkTimeout(scenario, setting, Math.floor(1.25 * Number(values[setting])));
}

/** MongoDB's elections have a timeout of their own. */
export function valuesInForce({ config }: Env): readonly ValueInForce[] {
  const { failover, failoverTimeout, electionTimeoutMillis } = valuesOf(config);
  if (failover !== 'election' || productOf(config) !== 'mongodb' || failoverTimeout === valuesOf({}).failoverTimeout)
    return [];
  const needs = ['electionTimeoutMillis', Number(failoverTimeout)] as const;
  return [{ key: 'failoverTimeout', value: Number(electionTimeoutMillis), needs }];
}
