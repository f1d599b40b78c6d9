/**
 * Pairs events into operations, as knossos.history does. A failed operation did not happen. One that ends with `info`
 * or not at all may take effect at any later time, or never. Each process has one operation at a time.
 */
import { canonical } from '#base/fingerprint.ts';
import { guardMemory } from '#base/memory-guard.ts';
import { NEMESIS, type HistoryEvent } from '#checks/histories/event.ts';
import type { Plain } from '#model/protocol.ts';
import { sameValue, type Model } from './model.ts';
import type { Operation } from './operation.ts';
import { pairingError, quote } from './strings/strings.ts';

export type { Operation };

/** A process's pending or indeterminate operation. */
interface Open {
  readonly invocation: HistoryEvent;
  readonly lost: boolean;
}

/**
 * Returns the operations in the order of their calls, including failed ones, which each model interprets itself. Throws
 * a TextError that names the event if a process invokes a second operation or completes one that it did not invoke.
 */
export function operationsOf(events: readonly HistoryEvent[]): readonly Operation[] {
  const open = new Map<number | string, Open>();
  const found: Operation[] = [];
  for (const event of events) {
    guardMemory();
    const { process, index } = event;
    if (process === NEMESIS) continue;
    const before = open.get(process);
    if (event.type === 'invoke') {
      if (before !== undefined) {
        const since = before.invocation.index;
        throw pairingError((strings) =>
          strings[before.lost ? 'afterUnknown' : 'alreadyOpen'](index, String(process), since),
        );
      }
      open.set(process, { invocation: event, lost: false });
    } else if (event.type === 'info') {
      if (before !== undefined) open.set(process, { ...before, lost: true });
    } else {
      if (before === undefined || before.lost)
        throw pairingError((strings) => strings.neverAsked(index, String(process)));
      if (before.invocation.f !== event.f)
        throw pairingError((strings) => strings.otherQuestion(index, String(process), event.f, before.invocation.f));
      const [asked, answered] = [before.invocation.key, event.key];
      if (asked !== undefined && answered !== undefined && !sameValue(asked, answered))
        throw pairingError((strings) => strings.otherKey(index, String(process), quote(answered), quote(asked)));
      open.delete(process);
      found.push(operation(before.invocation, event));
    }
  }
  for (const { invocation } of open.values()) found.push(operation(invocation, null));
  return expandDrains(found).sort((a, b) => a.call - b.call);
}

/** The operations that the model has to explain. Failed ones did not happen, unless the model says what they observed. */
export function operationsFor(model: Model, events: readonly HistoryEvent[]): readonly Operation[] {
  return operationsOf(events).filter((operation) => !isDropped(model, operation));
}

export function isDropped(model: Model, { outcome, refused }: Operation): boolean {
  return outcome === 'fail' && (model.failed === 'dropped' || refused === true);
}

/**
 * A drain dequeues until the queue is empty. It becomes one dequeue per element, followed by the drain itself, which needs an
 * empty queue. A drain of unknown outcome may have taken every element that no other operation returned.
 */
function expandDrains(all: Operation[]): Operation[] {
  if (!all.some(({ f }) => f === 'drain')) return all;
  const dequeued = new Map<string, number>();
  const enqueued = all.filter(({ f, outcome }) => f === 'enqueue' && outcome !== 'fail');
  for (const { f, answered, key } of all)
    for (const item of f === 'drain' ? itemsOf(answered) : f === 'dequeue' ? [answered] : []) {
      const name = canonical([key ?? null, item]);
      dequeued.set(name, (dequeued.get(name) ?? 0) + 1);
    }
  const left = new Map<string, number>();
  for (const { key, asked } of enqueued) {
    const name = canonical([key ?? null, asked]);
    const count = dequeued.get(name) ?? 0;
    if (count > 0) dequeued.set(name, count - 1);
    else left.set(canonical(key), (left.get(canonical(key)) ?? 0) + 1);
  }
  return all.flatMap((one) => {
    if (one.f !== 'drain' || one.outcome === 'fail') return [one];
    const dequeue = { ...one, f: 'dequeue', asked: null };
    if (one.outcome === 'ok') return [...itemsOf(one.answered).map((answered) => ({ ...dequeue, answered })), one];
    return Array.from({ length: left.get(canonical(one.key)) ?? 1 }, () => dequeue);
  });
}

function itemsOf(value: Plain): readonly Plain[] {
  return Array.isArray(value) ? (value as readonly Plain[]) : [];
}

/** The operations whose value is an argument. As in Knossos, it may appear in the completion only. */
export const UPDATES: ReadonlySet<string> = new Set(['write', 'put', 'append', 'cas', 'add', 'enqueue', 'transfer']);

/** The errors with which systems report that a compare-and-set found another value. */
const MISMATCH = /mismatch|precondition|compare|cas.fail|does.not.exist|not.found/i;

function operation(invocation: HistoryEvent, completion: HistoryEvent | null): Operation {
  const key = invocation.key ?? completion?.key;
  const answered = completion?.type === 'ok' ? completion.value : null;
  const error = completion?.type === 'fail' ? (completion.error ?? null) : null;
  return {
    process: invocation.process,
    f: invocation.f,
    asked: invocation.value ?? (UPDATES.has(invocation.f) && answered !== true && answered !== false ? answered : null),
    answered,
    outcome: completion === null ? 'unknown' : completion.type === 'ok' ? 'ok' : 'fail',
    ...(key === undefined ? {} : { key }),
    call: invocation.index,
    return: completion?.index ?? null,
    ...((invocation.final ?? completion?.final) ? { final: true } : {}),
    ...(error === null || MISMATCH.test(JSON.stringify(error)) ? {} : { refused: true }),
  };
}
