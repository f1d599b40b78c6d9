/**
 * Checks the clients' history of a whole run. The live monitor (`monitor.ts`) keeps every possible order and gives up
 * if there are too many. This checker looks for just one order, and can use later events.
 */
import type { HistoryEvent } from '#checks/histories/event.ts';
import type { Spec } from '#model/spec.ts';
import type { OpId, Plain } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { checking } from './linearizability/check.ts';
import { specModel } from './linearizability/spec-model.ts';
import { concerns, type WrongOperation } from './monitor.ts';

/** The clients' requests and responses. Each operation is treated as a separate process. */
export interface ClientHistory {
  readonly events: readonly HistoryEvent[];
  /** The moment of each event. */
  readonly seqs: readonly number[];
}

/**
 * The verdict is 'unknown' if the search reached its limit. `states` are the possible states of the object before the
 * first wrong operation.
 */
export type RunCheckResult =
  | { readonly verdict: true; readonly order: readonly OpId[] }
  | {
      readonly verdict: false;
      readonly op: OpId;
      /** The event of its return. */
      readonly event: number;
      readonly states: readonly Plain[];
    }
  | { readonly verdict: 'unknown' };

const TYPES = { ok: 'ok', fail: 'fail', unknown: 'info' } as const;

export function clientHistory(spec: Spec, moments: Iterable<Moment>): ClientHistory {
  const events: HistoryEvent[] = [];
  const seqs: number[] = [];
  const open = new Set<OpId>();
  const tell = (seq: number, process: OpId, type: HistoryEvent['type'], value: Plain): void => {
    events.push({ index: events.length, process, type, f: 'asks', value });
    seqs.push(seq);
  };
  for (const { effects, world } of moments) {
    for (const effect of effects) {
      if (effect.type === 'invoke' && concerns(spec, effect.command)) {
        open.add(effect.op);
        tell(world.seq, effect.op, 'invoke', effect.command);
      } else if (effect.type === 'reply' && open.delete(effect.op))
        tell(world.seq, effect.op, TYPES[effect.outcome], effect.result);
    }
  }
  return { events, seqs };
}

/** Describes the checker's finding as the monitor would. */
export function wrongOperationIn(
  { events, seqs }: ClientHistory,
  { op, event, states }: Extract<RunCheckResult, { verdict: false }>,
): WrongOperation {
  const command = events.find(({ process }) => process === op)!.value;
  return { op, seq: seqs[event]!, command, result: events[event]!.value, refused: false, states };
}

/**
 * Runs the check in slices, so that the caller stays responsive. `configurations` is the number to try before the
 * result is 'unknown'.
 */
export function* checkRunInSlices(
  spec: Spec,
  disks: Scenario['disks'],
  events: readonly HistoryEvent[],
  configurations: number,
): Generator<number, RunCheckResult> {
  const model = specModel(spec, spec.given?.(disks) ?? spec.initial);
  const { verdict, operations, order, firstBad } = yield* checking(events, model, { configurations });
  const nameOf = (place: number): OpId => String(operations[place]!.process);
  if (order !== null) return { verdict: true, order: order.map(nameOf) };
  if (verdict !== false || firstBad === null) return { verdict: 'unknown' };
  const { operation, states } = firstBad;
  return { verdict, op: nameOf(operation), event: operations[operation]!.return!, states };
}
