/** The words of the exports that people read: runs as text and as diagrams. Each is one line. */
import type { Loss } from '#model/world.ts';

export interface ExportStrings {
  readonly planned: (choice: string) => string;
  readonly refused: (why: string) => string;
  /** A message that never arrived. */
  readonly lost: (message: string, why: Loss['why']) => string;
  readonly broken: (property: string, violation: string) => string;
  /** `epoch`: 'term 3'. */
  readonly leads: (epoch: string) => string;
  readonly epoch: (name: string, value: string) => string;
  readonly mermaid: {
    readonly noHeartbeats: string;
    /** `events`: how many are left out at the end. */
    readonly cut: (events: number) => string;
    /** Of a trace of another tool, of which one execution is drawn. */
    readonly otherExecutions: (count: number) => string;
  };
  /** Of a run that is too long for its format. */
  readonly firstStates: (states: number, all: number) => string;
  /** What a history cannot hold, a sentence each. */
  readonly history: { readonly [lack in 'noPromise' | 'disks']: string };
  readonly text: TextStrings;
}

/** What came of an event, a line each. */
export interface TextStrings {
  readonly note: (title: string, text: string, source: string) => string;
  readonly sent: (message: string) => string;
  readonly lost: (message: string) => string;
  readonly persist: string;
  readonly write: string;
  /** ms */
  readonly timer: (timer: string, min: number, max: number) => string;
  readonly timerOff: (timer: string) => string;
  readonly exit: string;
  readonly invoke: (op: string, command: string) => string;
  readonly reply: (op: string, outcome: 'ok' | 'fail' | 'unknown', result: string | null) => string;
  readonly failed: (node: string, error: string) => string;
  readonly broken: (property: string, violation: string) => string;
  readonly leads: (epoch: string) => string;
  readonly decides: (slot: string, value: string, epoch: string) => string;
  readonly claims: (claim: string, terms: string) => string;
  /** At the end of a trace of another tool that repeats itself. */
  readonly loop: (seq: number) => string;
  /** What an event of another tool's trace heard of. */
  readonly after: (seq: number, node: string, title: string) => string;
}
