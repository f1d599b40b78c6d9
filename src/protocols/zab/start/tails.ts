/** Completes histories that begin within an epoch. What precedes the earliest zxid becomes a snapshot that all servers share. */
import type { Env, Plain } from '#model/protocol.ts';
import type { Assumed, Disks, Expanded } from '#model/start.ts';
import { isRecord } from '#protocols/shared/kit/text/disk.ts';
import { readTails } from '#protocols/shared/kit/text/disk-contents.ts';
import { MAX_REPLAYED } from '#protocols/zab/node/limits.ts';
import { COUNTERS } from '#protocols/zab/node/zxid.ts';
import { splitZxid } from '#protocols/zab/text/format.ts';

/** The zxids in this file are ZooKeeper's, which have room for higher counters than the lab's. */
export const ZOOKEEPER_COUNTERS = 2 ** 32;

const epochOf = (zxid: number): number => Math.floor(zxid / ZOOKEEPER_COUNTERS);
const counterOf = (zxid: number): number => zxid % ZOOKEEPER_COUNTERS;
const zxidText = (zxid: number): string => `${epochOf(zxid)}.${counterOf(zxid)}`;
const withHex = (zxid: number): string => `${zxidText(zxid)} (0x${zxid.toString(16)})`;

/** Returns 0 if the item has no zxid that fits. */
function zxidIn(item: Plain = null): number {
  const [epoch, counter] = splitZxid(isRecord(item) ? item['zxid'] : item) ?? [0, 0];
  const zxid = epoch * ZOOKEEPER_COUNTERS + counter;
  return counter < ZOOKEEPER_COUNTERS && Number.isSafeInteger(zxid) ? zxid : 0;
}

/** Whole thousands keep the last digits recognisable. No lowered counter may look like a typed one. */
function chooseOffset(earliest: number, items: readonly Plain[]): number {
  const zxids = items.map((item) => zxidIn(item)).filter((zxid) => epochOf(zxid) === epochOf(earliest));
  const highest = counterOf(zxids.reduce((one, other) => Math.max(one, other)));
  const offset = 1000 * Math.floor((counterOf(earliest) - 2) / 1000);
  return highest >= COUNTERS && highest <= 2 * offset ? offset : 0;
}

export function expandTails(disks: Disks, env: Env): Expanded {
  const servers = readTails(disks, env) ?? [];
  const tails = servers
    .filter(({ log }) => log.length > 0)
    .map(({ id, log }) => ({ id, log, first: zxidIn(log[0]) }))
    .sort((one, other) => one.first - other.first);
  const counters = tails.map(({ first }) => counterOf(first));
  if (counters.includes(0) || counters.every((counter) => counter === 1)) return { disks, assumed: [] };
  const earliest = tails[0]!.first;
  const base = counterOf(earliest) > 1 ? zxidText(earliest - 1) : null;
  const logs = new Map<string, readonly Plain[]>();
  const assumed: Assumed[] = base === null ? [] : [['history', withHex(earliest - 1)]];
  for (const { id, log, first } of tails) {
    // An epoch has no gaps, and histories that share a transaction agree on everything before it.
    const from = Math.max(earliest, first - counterOf(first) + 1);
    const model = [...logs.values()].find((other) => other.some((item) => zxidIn(item) === from));
    if (from > earliest && model === undefined) return { disks, assumed: [], unplaced: [id, zxidText(from)] };
    if (first - from >= COUNTERS) return { disks, assumed: [], unplaced: [id, zxidText(first)] };
    if (first > earliest) assumed.push(['extended', id, zxidText(first)]);
    const sameEpoch = Array.from({ length: first - from }, (_, at) => zxidText(from + at));
    logs.set(id, [...(model ?? []).filter((item) => zxidIn(item) < from), ...sameEpoch, ...log]);
  }
  const counterOffset = chooseOffset(earliest, [...logs.values()].flat());
  if (counterOffset > 0) assumed.push(['lowered', withHex(earliest), zxidText(earliest - counterOffset)]);
  const prefix = base !== null && { snapshot: base, base, ...(counterOffset > 0 && { counterOffset }) };
  const whole = servers.map(({ id, given }) => {
    const epoch = prefix && !logs.has(id) && { currentEpoch: epochOf(earliest) };
    return [id, { ...epoch, ...given, ...prefix, log: logs.get(id) ?? [] }] as const;
  });
  return { disks: { ...disks, ...Object.fromEntries(whole) }, assumed };
}

const KEPT_IN_LOG = 10;

/** Moves most of what all servers share into a snapshot, if a log is too long for a leader to commit in one step. */
export function compactLongHistories(start: Expanded, env: Env): Expanded {
  const servers = readTails(start.disks, env) ?? [];
  if (servers.every(({ log }) => log.length <= MAX_REPLAYED)) return start;
  const zxids = servers[0]!.log.map((item) => zxidIn(item));
  const differing = zxids.findIndex((zxid, at) => servers.some(({ log }) => zxidIn(log[at]) !== zxid));
  const last = zxids[(differing < 0 ? zxids.length : differing) - KEPT_IN_LOG - 1];
  if (!last) return start;
  const base = zxidText(last);
  const compacted = Object.fromEntries(servers.map(({ id, given }) => [id, { ...given, snapshot: base, base }]));
  return { ...start, disks: { ...start.disks, ...compacted }, assumed: [...start.assumed, ['history', base]] };
}
