/** The servers of a pasted nginx or HAProxy file. They stay out of the address bar, which browsers record and sync. */
import type { Scenario } from '#model/trace.ts';

const pools = new Set<unknown>();

/** A pool is recognised by the setting that holds its servers' names, which in nginx are their addresses. */
export function markPrivate({ serverOptions }: Scenario['config']): void {
  if (String(serverOptions).includes('name=')) pools.add(serverOptions);
}

export const isPrivate = ({ serverOptions }: Scenario['config']): boolean => pools.has(serverOptions);
