/** broadcast and g-set: a set that only grows, and that every server must have in the end. */
import { canonical } from '#base/fingerprint.ts';
import { EMPTY_MAP, lookUp, withEntry, type PersistentMap } from '#base/persistent-map.ts';
import { withKey, type Table } from '#base/table.ts';
import type { Millis, OpId, Plain } from '#model/protocol.ts';
import { addedBy } from '#protocols/attached/node/requests.ts';
import { linksOf, type Call, type Chain, type Report, type WorkloadChecker } from './calls.ts';

/** A value, and when it was first acknowledged. */
interface Acknowledged {
  readonly value: Plain;
  readonly op: OpId;
  readonly seq: number;
  readonly at: Millis;
}

/** `missing`: of what was acknowledged before it began, the oldest first. */
interface SetRead {
  readonly call: Call;
  readonly missing: readonly Acknowledged[];
}

export interface SetMemory {
  /** By its canonical text, each value that a client has sent: whether it is acknowledged. */
  readonly sent: PersistentMap<boolean>;
  readonly acknowledged: Chain<Acknowledged>;
  /** The moment of the latest addition's call or return. */
  readonly changed: number;
  /** By server. */
  readonly lastReads: Table<SetRead>;
  /** The reads of the workload in which something was missing. */
  readonly staleReads: Chain<SetRead>;
}

export const setChecker: WorkloadChecker<SetMemory> = {
  initial: { sent: EMPTY_MAP, acknowledged: null, changed: 0, lastReads: {}, staleReads: null },
  begin(set, { body, seq }) {
    if (body['type'] === 'read') return set;
    const key = canonical(addedBy(body));
    return { ...set, changed: seq, sent: withEntry(set.sent, key, lookUp(set.sent, key) ?? false) };
  },
  end(set, call, { outcome, result, seq, at }, report) {
    if (outcome !== 'ok') return set;
    if (call.body['type'] === 'read') return read(set, call, result as readonly Plain[], report);
    const value = addedBy(call.body);
    if (lookUp(set.sent, canonical(value)) === true) return set;
    const acknowledged = { latest: { value, op: call.op, seq, at }, before: set.acknowledged };
    return { ...set, changed: seq, sent: withEntry(set.sent, canonical(value), true), acknowledged };
  },
  isRead({ lastReads, changed }, server) {
    const last = lastReads[server];
    return last?.call.closing !== undefined && last.call.seq > changed && last.missing.length === 0;
  },
};

/** Reads are long and mostly of numbers, which need no text to be compared. */
const identityOf = (value: Plain) => (typeof value === 'number' ? value : canonical(value));

function read(set: SetMemory, call: Call, values: readonly Plain[], report: Report): SetMemory {
  const { op, server, closing } = call;
  const others = new Set(values.map(identityOf));
  const missing: Acknowledged[] = [];
  for (let link = set.acknowledged; link !== null; link = link.before)
    if (!others.delete(identityOf(link.latest.value)) && link.latest.seq < call.seq) missing.push(link.latest);
  const [oldest] = missing.reverse();
  const invented = [...others].find((identity) => lookUp(set.sent, String(identity)) === undefined);
  if (invented !== undefined)
    report('NothingInvented', { op, server, value: values.find((value) => identityOf(value) === invented)! });
  if (oldest !== undefined && closing === 'final')
    report('NothingLost', { op, server, value: oldest.value, by: oldest.op, more: missing.length - 1 });
  const latest = { call, missing };
  const isStale = oldest !== undefined && closing === undefined;
  return {
    ...set,
    lastReads: withKey(set.lastReads, server, latest),
    staleReads: isStale ? { latest, before: set.staleReads } : set.staleReads,
  };
}

/** For each value, from its acknowledgement to the beginning of the last read that lacked it: Jepsen's stable latency. */
export function stableLatencies({ acknowledged, staleReads }: SetMemory): readonly Millis[] {
  const lastMissed = new Map<Acknowledged, Millis>();
  for (const { call, missing } of linksOf(staleReads))
    for (const one of missing) lastMissed.set(one, Math.max(call.at, lastMissed.get(one) ?? 0));
  return [...linksOf(acknowledged)].map((one) => (lastMissed.get(one) ?? one.at) - one.at);
}
