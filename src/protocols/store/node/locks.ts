/**
 * Locks for read-modify-write requests. A lock is a lease in the shard of its key, measured on the leader's clock. The
 * write releases it, and with fencing is rejected unless it has the lock's current token.
 */
import { lookUp, withEntry, withoutEntry } from '#base/persistent-map.ts';
import type { Draft, Env } from '#model/protocol.ts';
import { nextVersion, type Batch, type Machine } from './machine-state.ts';
import { storeConfig } from './settings.ts';
import type { Lock, Outcome, Put } from './wire.ts';

/** Also reads the key. A request that asks again keeps its token. */
export function acquire(machine: Draft<Machine>, { key, holder }: Lock, batch: Batch, env: Env): Outcome {
  let lease = lookUp(machine.leases, key);
  if (lease === undefined || lease.until <= batch.now) {
    lease = { holder, token: nextVersion(machine, batch), until: batch.now + storeConfig(env).lease };
    machine.leases = withEntry(machine.leases, key, lease);
  }
  if (lease.holder !== holder) return { status: 'locked' };
  return { status: 'granted', item: lookUp(machine.items, key) ?? null, token: lease.token };
}

/** Returns false if the write is made under a lock that it no longer holds. */
export function release(machine: Draft<Machine>, { key, lock }: Put): boolean {
  if (lock === undefined) return true;
  const isHolder = lookUp(machine.leases, key)?.token === lock.token;
  if (isHolder) machine.leases = withoutEntry(machine.leases, key);
  return isHolder;
}
