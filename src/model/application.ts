/**
 * A replicated state machine: what the entries of a log mean. It is deterministic and has no clock, so all servers that
 * apply the same commands in the same order have the same states, results and events. Deadlines belong to the server
 * around it, which proposes a command when one is reached.
 */
import type { Env, Plain } from './protocol.ts';

/** `S`: the state, a record of plain data that is never changed in place, so that a snapshot is the state itself. */
export interface Application<S extends object, E> {
  initial(env: Env): S;
  /** `index`: the place of the command in the log. A read is an `apply` whose state is dropped. */
  apply(state: S, command: Plain, index: number, env: Env): Transition<S, E>;
  /** A command as notes, properties and the inspector write it: `grant c1`. Absent: as JSON. */
  readonly text?: (command: Plain) => string;
}

export interface Transition<S, E> {
  readonly state: S;
  /** The answer to whoever asked. */
  readonly result: Plain;
  /** What else happened, for the server to act on: a watch fires, a session ends. Plain data. */
  readonly events: readonly E[];
}
