/**
 * What clients saw of a run, checked as a whole. The checker that watches a run (`monitor.ts`) keeps every order that is still
 * possible, and gives up where there are too many; this one looks for one order, and knows what came later.
 */
import type { HistoryEvent } from '#checks/histories/event.ts';
import type { Spec } from '#model/spec.ts';
import type { OpId, Plain } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { checking } from './linearizability/check.ts';
import { specModel } from './linearizability/spec-model.ts';
import { concerns } from './monitor.ts';

/** The requests of clients and their answers. Every operation is a process of its own, under its own name. */
export interface ClientHistory {
  readonly events: readonly HistoryEvent[];
  /** The moment of each event. */
  readonly seqs: readonly number[];
}

/** unknown: the search ended at its limit. `states`: those in which the first wrong operation can have found the object. */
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

/** Piece by piece, for those who must not stay away for long. `configurations`: looked at before the answer is 'unknown'. */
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
