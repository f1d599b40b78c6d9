/** The servers of a pasted nginx or HAProxy file. They stay out of the address bar, which browsers record and sync. */
import type { Scenario } from '#model/trace.ts';

const names = new Set<string>();

/** A pool is recognised by its servers' names, which in nginx are their addresses. Its other options may be edited. */
function namesIn({ serverOptions }: Scenario['config']): readonly string[] {
  return String(serverOptions).match(/\bname=[^\s,;]+/g) ?? [];
}

export function markPrivate(config: Scenario['config']): void {
  for (const name of namesIn(config)) names.add(name);
}

export const isPrivate = (config: Scenario['config']): boolean => namesIn(config).some((name) => names.has(name));

/** Whether the value has a private name that these settings no longer have. */
export function hasRemovedName(value: unknown, config: Scenario['config']): boolean {
  const removed = [...names].filter((name) => !namesIn(config).includes(name));
  return removed.some((name) => JSON.stringify(value).includes(name));
}
