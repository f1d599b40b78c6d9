/**
 * The protocol between `consensus-lab attach` and its page. The page reads a log with `GET stream?from=N`, one `Update`
 * per line, and sends commands with `POST act`. The log is append-only, so a page that reconnects resumes from its last
 * position. `GET parts` lists the page's code files.
 */
import type { LiveStatus } from '#app/run/live-state.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';

export type Entry =
  /** An event. `scripted` is 1 if the scheduler would not have chosen it. */
  | readonly [at: Millis, choice: string, scripted: 0 | 1]
  /** Marks a rerun. The following events continue from this event number. */
  | { readonly fork: number };

export interface Update {
  /** Present in the first update of each connection. */
  readonly scenario?: Scenario;
  readonly entries: readonly Entry[];
  /** Absent while more entries are waiting. */
  readonly status?: LiveStatus;
}

/** A response header with the `answered` count of the first status that includes the command's effect. */
export const ANSWERED_HEADER = 'lab-answered';

/** The maximum size of a command, in bytes. */
export const LONGEST_COMMAND = 65_536;

/** Converts a message type, which can be any string, to a single word that is safe to use in a script. */
export function typeWord(type: string): string {
  return type.replace(/[^\w.:/-]/g, '_');
}
