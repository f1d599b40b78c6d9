/** Completes logs that begin after index 1. What precedes the earliest entry becomes a snapshot that all servers share. */
import type { Env, Plain } from '#model/protocol.ts';
import type { Assumed, Disks, Expanded } from '#model/start.ts';
import { isRecord } from '#protocols/shared/kit/text/disk.ts';
import { readTails } from '#protocols/shared/kit/text/disk-contents.ts';

const termOf = (item: Plain = null): number => Number(isRecord(item) ? item['term'] : item);
const indexOf = (item: Plain = null): number => Number(isRecord(item) ? (item['index'] ?? 1) : 1);

export function expandTails(disks: Disks, env: Env): Expanded {
  const servers = readTails(disks, env) ?? [];
  const tails = servers
    .filter(({ log }) => log.length > 0)
    .map(({ id, log }) => ({ id, log, first: indexOf(log[0]) }))
    .sort((one, other) => one.first - other.first);
  const isValid = tails.every(({ first, log }) =>
    [first, termOf(log[0])].every((one) => Number.isInteger(one) && one > 0),
  );
  if (!isValid || tails.every(({ first }) => first === 1)) return { disks, assumed: [] };
  const index = tails[0]!.first - 1;
  const logs = new Map<string, readonly Plain[]>();
  const assumed: Assumed[] = [];
  for (const { id, log, first } of tails) {
    const missing = first - 1 - index;
    // By Log Matching, a log with an entry of the same term agrees with this one up to that entry.
    const model = [...logs.values()].find((other) =>
      [missing - 1, missing].some((at) => termOf(other[at]) === termOf(log[0])),
    );
    if (missing > 0 && model === undefined) return { disks, assumed: [], unplaced: [id, `${first}`] };
    if (missing > 0) assumed.push(['extended', id, `${first}`]);
    logs.set(id, [...(model ?? []).slice(0, missing), ...log]);
  }
  const currentTerms = servers
    .map(({ given }) => Number(given['currentTerm'] ?? given['term']))
    .filter((one) => one > 0);
  const term = Math.min(...[...logs.values()].map(([item]) => termOf(item)), ...currentTerms);
  const prefix = index > 0 && { snapshot: { index, term } };
  const whole = servers.map(({ id, given }) => [id, { ...given, ...prefix, log: logs.get(id) ?? [] }] as const);
  return {
    disks: { ...disks, ...Object.fromEntries(whole) },
    assumed: prefix ? [['prefix', index, term], ...assumed] : assumed,
  };
}
