/** Generates histories from a seed, for tests and benchmarks. Processes call a sequential object at random times. */
import { Rng } from '#base/rng.ts';
import type { HistoryEvent } from '#checks/histories/event.ts';
import type { Plain } from '#model/protocol.ts';

export interface RequestedOperation {
  readonly f: string;
  readonly asked: Plain;
  readonly key?: Plain;
}

/** Executes a request atomically and returns its result, or undefined if it failed without effect. */
export type Respond = (request: RequestedOperation) => Plain | undefined;

export interface Simulation {
  readonly seed: number;
  readonly processes: number;
  readonly operations: number;
  /** One in this many operations has an unknown outcome, and its process continues under a new number. 0 means none. */
  readonly lost: number;
  readonly request: (rng: Rng, operation: number, process: number) => RequestedOperation;
  readonly object: Respond;
}

interface Asking {
  process: number;
  request: RequestedOperation | null;
  /** The result, or null if the operation has not taken effect yet. */
  done: { readonly answer: Plain | undefined } | null;
}

/** Operations that are still in progress at the end stay open. */
export function simulateHistory({
  seed,
  processes,
  operations,
  lost,
  request,
  object,
}: Simulation): readonly HistoryEvent[] {
  const rng = new Rng(seed);
  const events: HistoryEvent[] = [];
  const log = (type: HistoryEvent['type'], process: number, { f, key }: RequestedOperation, value: Plain): void => {
    events.push({ index: events.length, process, type, f, value, ...(key === undefined ? {} : { key }) });
  };
  const all = Array.from({ length: processes }, (_, process): Asking => ({ process, request: null, done: null }));
  for (let asked = 0, ended = 0; ended < operations;) {
    const one = rng.pick(all);
    if (one.request === null) {
      if (asked === operations) {
        if (all.every((other) => other.request === null) || rng.once(4 * operations)) break;
        continue;
      }
      one.request = request(rng, asked, one.process);
      asked += 1;
      log('invoke', one.process, one.request, one.request.asked);
    } else if (one.done === null) {
      if (lost > 0 && rng.once(lost)) {
        if (rng.once(2)) object(one.request);
        log('info', one.process, one.request, one.request.asked);
        one.process += processes;
        one.request = null;
        ended += 1;
      } else one.done = { answer: object(one.request) };
    } else {
      const { answer } = one.done;
      log(
        answer === undefined ? 'fail' : 'ok',
        one.process,
        one.request,
        answer === undefined ? one.request.asked : answer,
      );
      one.request = one.done = null;
      ended += 1;
    }
  }
  return events;
}
