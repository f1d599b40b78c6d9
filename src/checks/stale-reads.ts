/**
 * Proves from the clients' history that a read is stale: before it began, a client had written or read a value that is
 * newer than every write which could have produced its result. Writes that overlap have no known order, and prove nothing.
 */
import { cachedPerObject } from '#base/maps.ts';
import { items } from '#base/sequence.ts';
import type { Access, AccessesOf } from '#model/story/accesses.ts';
import type { OpId, Plain } from '#model/protocol.ts';
import type { History, Operation } from './history.ts';

export interface StaleRead {
  /** The latest operation that had written or read a newer value. */
  readonly newer: Operation;
  readonly kind: 'write' | 'read';
}

/** An access between two events. One that has not succeeded may take effect at any later time. */
interface Span {
  readonly operation: Operation;
  readonly access: Access;
  readonly start: number;
  readonly end: number;
}

function mayLeave({ access }: Span, value: Plain): boolean {
  if (access.kind === 'tombstone') return value === null;
  if (access.kind === 'append') return typeof value === 'string' && value.endsWith(access.value as string);
  return access.kind === 'update' || (access.kind === 'write' && access.value === value);
}

const valuesRead = ({ access }: Span): readonly Plain[] => (access.kind === 'read' ? access.values : []);

/** Whether an access replaces what a read has returned, given that it is later than the writes of those values. */
function replaces({ access, operation, start }: Span, read: Span, onKey: readonly Span[]): boolean {
  if (access.kind !== 'tombstone') return access.kind !== 'read';
  const seen = onKey.findLast(
    (span) => span.access.kind === 'read' && span.operation.client === operation.client && span.end <= start,
  );
  const isDeleted = (value: Plain): boolean =>
    seen !== undefined &&
    valuesRead(seen).includes(value) &&
    onKey.every((span) => !mayLeave(span, value) || span.end <= seen.start);
  return valuesRead(read).every(isDeleted);
}

/** Finds the stale reads of one run. */
export class StaleReads {
  private readonly accessesOf: AccessesOf;
  private readonly startsEmpty: boolean;
  private readonly spans = new WeakMap<Operation, readonly Span[]>();
  private readonly updatesIn = cachedPerObject((chunk: readonly Operation[]) =>
    chunk.flatMap((operation) => this.spansOf(operation)).filter(({ access }) => access.kind !== 'read'),
  );

  /** Unless the store starts empty, any value may be a key's first. */
  constructor(accessesOf: AccessesOf, startsEmpty: boolean) {
    this.accessesOf = accessesOf;
    this.startsEmpty = startsEmpty;
  }

  /** The history must end with the return of `op`. Returns null unless it proves that `op` has read a stale value. */
  find(history: History, op: OpId): StaleRead | null {
    const isOwn = (operation: Operation): boolean => operation.op === op;
    const own = history.operations.chunks.findLast((chunk) => chunk.some(isOwn))?.find(isOwn);
    for (const read of own === undefined ? [] : this.spansOf(own)) {
      if (valuesRead(read).length === 0 || this.isLatest(history, read)) continue;
      const onKey: Span[] = [];
      for (const operation of items(history.operations))
        for (const span of this.spansOf(operation))
          if (span.access.key === read.access.key || span.access.key === null) onKey.push(span);
      const stale = this.findNewer(read, onKey);
      if (stale !== null) return stale;
    }
    return null;
  }

  /** Most reads return what the last update of their key has left, which needs no look at the rest of the history. */
  private isLatest({ operations: { chunks } }: History, read: Span): boolean {
    const isOnKey = ({ access }: Span): boolean => access.key === read.access.key || access.key === null;
    for (let index = chunks.length - 1; index >= 0; index--) {
      const last = this.updatesIn(chunks[index]!).findLast(isOnKey);
      if (last !== undefined) return valuesRead(read).some((value) => mayLeave(last, value));
    }
    return true;
  }

  private spansOf(operation: Operation): readonly Span[] {
    const known = this.spans.get(operation);
    if (known !== undefined) return known;
    const { op, command, invoked, returned } = operation;
    const success = returned?.outcome === 'ok' ? returned : undefined;
    const accesses = returned?.outcome === 'fail' ? [] : this.accessesOf(command, success?.result, op);
    const spans = accesses.map((access) => ({ operation, access, start: invoked.seq, end: success?.seq ?? Infinity }));
    this.spans.set(operation, spans);
    return spans;
  }

  private findNewer(read: Span, onKey: readonly Span[]): StaleRead | null {
    const written = Math.max(...valuesRead(read).map((value) => this.writtenBy(value, onKey)));
    // A client's next operation begins in the event in which the previous one returns.
    const between = onKey.filter(({ end }) => end > written && end <= read.start);
    const write = between.findLast((span) => span.start >= written && replaces(span, read, onKey));
    if (write !== undefined) return { newer: write.operation, kind: 'write' };
    const isNewer = (value: Plain): boolean => {
      const sources = onKey.filter((span) => mayLeave(span, value));
      return !this.mayBeFirst(value) && sources.length > 0 && sources.every(({ start }) => start >= written);
    };
    const others = [...new Set(between.flatMap(valuesRead))].filter((value) => !valuesRead(read).includes(value));
    const newer = others.findLast(isNewer);
    if (newer === undefined) return null;
    return { newer: between.findLast((span) => valuesRead(span).includes(newer))!.operation, kind: 'read' };
  }

  /** The event by which every write that could have left this value had taken effect, or Infinity if that is not known. */
  private writtenBy(value: Plain, onKey: readonly Span[]): number {
    const sources = onKey.filter((span) => mayLeave(span, value));
    const acknowledged = sources.reduce((latest, { end }) => Math.max(latest, end), 0);
    if (this.mayBeFirst(value)) return acknowledged;
    if (sources.length !== 1) return sources.length === 0 ? Infinity : acknowledged;
    return onKey.reduce(
      (first, span) => (valuesRead(span).includes(value) ? Math.min(first, span.end) : first),
      acknowledged,
    );
  }

  private mayBeFirst(value: Plain): boolean {
    return value === null || !this.startsEmpty;
  }
}
