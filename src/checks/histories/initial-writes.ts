/** A history starts empty, so the values on a run's starting disks become writes at its beginning. */
import type { Plain } from '#model/protocol.ts';
import type { Spec } from '#model/spec.ts';
import type { Scenario } from '#model/trace.ts';
import type { HistoryEvent } from './event.ts';

/** Adds nothing if the disks do not determine the values. A history of transactions gets one transaction. */
export function withInitialWrites(
  events: readonly HistoryEvent[],
  spec: Spec | null,
  { disks }: Scenario,
): readonly HistoryEvent[] {
  const entries = Object.entries((spec?.given?.(disks) ?? {}) as { readonly [key: string]: Plain });
  if (entries.length === 0) return events;
  const writes = events.some(({ f }) => f === 'txn')
    ? [{ f: 'txn', value: entries.map(([key, value]) => ['w', key, value]) }]
    : entries.map(([key, value]) => ({ f: 'put', key, value }));
  const start = writes.flatMap((write) =>
    (['invoke', 'ok'] as const).map((type) => ({ index: 0, time: 0, process: 0, type, ...write })),
  );
  return [...start, ...events].map((event, index) => ({ ...event, index }));
}
