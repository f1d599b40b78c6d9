/**
 * A replicated state machine, which gives the entries of a log their meaning. It is deterministic and has no clock, so
 * all servers that apply the same commands in the same order get the same states, results and events. Deadlines are the
 * job of the surrounding server, which proposes a command when one expires.
 */
import type { Env, Plain } from './protocol.ts';

/** The state `S` is immutable plain data, so a snapshot is simply the state itself. */
export interface Application<S, E> {
  initial(env: Env): S;
  /** `index` is the command's position in the log. A read is an `apply` whose new state is discarded. */
  apply(state: S, command: Plain, index: number, env: Env): Transition<S, E>;
  /** Formats a command for notes, properties and the inspector, for example `grant c1`. The default is JSON. */
  readonly text?: (command: Plain) => string;
}

export interface Transition<S, E> {
  readonly state: S;
  /** The response to the client. */
  readonly result: Plain;
  /** Side effects for the server to act on, such as a watch that fired or a session that ended. They are plain data. */
  readonly events: readonly E[];
}
