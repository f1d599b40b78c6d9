/**
 * The kernel applies a choice to a world and returns the next world. `begin` determines what a node must compute, and
 * `commit` applies the result. `apply` does both on the current thread, and defines what every other host must do.
 */
import { fail } from '#base/assert.ts';
import type { Choice } from '#model/choice.ts';
import type { Millis, Protocol } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';
import { answerOrError } from './answer.ts';
import { begin, recordOf, type NodeCall } from './begin.ts';
import { commit, type NodeAnswer } from './commit.ts';

/** Computes one moment synchronously. `at` is the virtual time of the choice, and time never moves backwards. */
export function apply<S, M, D>(
  protocol: Protocol<S, M, D>,
  scenario: Scenario,
  world: World<S, M, D>,
  choice: Choice,
  at: Millis = world.now,
): Moment<S, M, D> {
  const begun = begin(protocol, scenario, world, choice, at);
  return commit(begun, begun.call === null ? null : compute(protocol, begun.world, begun.call));
}

/** Returns the node's response to a call, or null if the call needs none. */
export function compute<S, M, D>(
  protocol: Protocol<S, M, D>,
  world: World<S, M, D>,
  call: NodeCall<M, D>,
): NodeAnswer<S, M, D> | null {
  if (call.type === 'kill') return null;
  const { state } = recordOf(world, call.node);
  if (call.type !== 'boot' && state === null) fail(`${call.node} is down`);
  return answerOrError(() =>
    call.type === 'boot' ? protocol.boot(call.env, call.durable, call.clock) : protocol.step(state!, call.input),
  );
}

export function initialMoment<S, M, D>(world: World<S, M, D>): Moment<S, M, D> {
  return { choice: null, node: null, packet: null, effects: [], losses: [], refused: null, world };
}
