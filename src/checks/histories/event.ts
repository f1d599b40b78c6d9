/**
 * A history in Jepsen's form: a sequence of events that say which process invoked what and how it ended. Every format
 * is read into this form and written from it, and all checkers take it as input.
 */
import type { Plain } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';

/**
 * `ok`: the operation took effect. `fail`: it did not and never will. `info`: its outcome is unknown, and the process
 * is not used again.
 */
export type EventType = 'invoke' | 'ok' | 'fail' | 'info';

export interface HistoryEvent {
  /**
   * The event's own index if all events have one. Otherwise its position in the file from 0, counting nemesis events.
   */
  readonly index: number;
  /** The process `nemesis` injects faults instead of performing operations. */
  readonly process: number | string;
  readonly type: EventType;
  /** `read`, `write`, `cas`, `acquire`, `txn`, … */
  readonly f: string;
  readonly value: Plain;
  /** The independent object that the operation uses, or undefined if there is only one. */
  readonly key?: Plain;
  /** Nanoseconds since the beginning. */
  readonly time?: number;
  readonly error?: Plain;
  /** Jepsen's `:final?`: a read that was issued after the system had time to converge. */
  readonly final?: true;
  /** The event's other fields, which no model uses. */
  readonly extra?: Fields;
}

export type Fields = { readonly [field: string]: Plain };

export function isMap(value: Plain): value is Fields {
  return value !== null && typeof value === 'object' && !Array.isArray(value);
}

/** Normalises a field's name, which programs may write as `ClientId`, `client_id` or `client-id`. */
export function fieldName(written: string): string {
  return written.toLowerCase().replaceAll(/[_-]/g, '');
}

/** True for what a Go program writes into a field that it does not use. */
export function isZero(value: Plain): boolean {
  return value !== null && typeof value === 'object' ? Object.values(value).every(isZero) : !value;
}

export const NEMESIS = 'nemesis';

/** The operations that are invoked without an argument and return a value. */
export const READS: ReadonlySet<string> = new Set(['read', 'get', 'dequeue', 'drain']);

/** What Porcupine's own check found, according to its page. */
export interface PageResult {
  readonly partitions: number;
  /** The number of partitions without a complete order. */
  readonly incomplete: number;
  /** The operations up to whose return Porcupine found a valid order, by the index of their invocation. */
  readonly explained: ReadonlySet<number>;
  readonly initial?: Plain | undefined;
}

/** What a reader found in a file. */
export interface ReadEvents {
  readonly events: readonly HistoryEvent[];
  /** The line, from 1, in which each event begins. Absent if that is not known. */
  readonly lines?: readonly number[];
  /** What the reader assumed. */
  readonly notes?: readonly Sentence[];
  /** The field `time` may contradict the order of the lines, but the events cannot be sorted by it. */
  readonly hasUnusableTimes?: boolean;
  /** The field that holds the results, if it is not called `value`. */
  readonly resultField?: string;
  /** The fields that the outputs of all kinds of operation have, including those from which the reader took them. */
  readonly sharedFields?: readonly string[];
  readonly pageResult?: PageResult;
  /** How the history is meant to be checked, if the file shows that. */
  readonly defaults?: { readonly model?: string; readonly consistency?: string };
  /** Present if puts have a version. Its `field` is either part of their value (`areRead`) or an extra field. */
  readonly versions?: {
    readonly field: string;
    readonly areRead: boolean;
    readonly readOtherwise: () => ReadEvents;
  };
}
