/**
 * Checks the clients' history of a whole run. The live monitor (`monitor.ts`) keeps every possible order and gives up
 * if there are too many. This checker looks for just one order, and can use later events.
 */
import type { Spec } from '#model/spec.ts';
import type { OpId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { ClientEvent } from './client-events.ts';
import { checking } from './linearizability/check.ts';
import { specModel } from './linearizability/spec-model.ts';
import type { WrongOperation } from './monitor.ts';

/** `order` has the moment of each operation's call. The verdict is 'unknown' if the search reached its limit. */
export type RunCheckResult =
  | { readonly verdict: true; readonly order: readonly (readonly [op: OpId, called: number])[] }
  | { readonly verdict: false; readonly wrong: WrongOperation }
  | { readonly verdict: 'unknown' };

/**
 * Runs the check in slices, so that the caller stays responsive. `configurations` is the number to try before the
 * result is 'unknown'.
 */
export function* checkRunInSlices(
  spec: Spec,
  disks: Scenario['disks'],
  events: readonly ClientEvent[],
  configurations: number,
): Generator<number, RunCheckResult> {
  const model = specModel(spec, spec.given?.(disks) ?? spec.initial);
  const { verdict, operations, order, firstBad } = yield* checking(events, model, { configurations });
  const callOf = (place: number): ClientEvent => events[operations[place]!.call]!;
  if (order !== null) return { verdict: true, order: order.map(callOf).map(({ op, seq }) => [op, seq]) };
  if (verdict !== false || firstBad === null) return { verdict: 'unknown' };
  const { operation, states, hasMoreStates } = firstBad;
  const { op, seq, value: result } = events[operations[operation]!.return!]!;
  return {
    verdict,
    wrong: {
      op,
      seq,
      command: callOf(operation).value,
      result,
      refused: false,
      states,
      ...(hasMoreStates && { hasMoreStates }),
    },
  };
}
