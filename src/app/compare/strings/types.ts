/** What the page and the command line say of two runs. */
import type { Pair, Side } from '#app/compare/pair.ts';
import type { Field } from '#model/panels.ts';
import type { Millis, NodeId, OpId, Outcome, Plain } from '#model/protocol.ts';

export type Measure =
  | 'laws'
  | 'linearizable'
  | 'lostWrites'
  | 'messages'
  | 'roundTrips'
  | 'forcedWrites'
  | 'responseTime'
  | 'withoutService'
  | 'operations';

export interface ComparisonStrings {
  /** One sentence. A text that is null: what the other says does not happen there. `first`: the run to name first. */
  readonly difference: (at: Millis, texts: Pair<string | null>, first?: Side) => string;
  readonly earlier: (text: string, at: Millis) => string;
  readonly noDifference: (until: Millis, isFirst: boolean) => string;
  readonly answer: (outcome: Outcome, result: Plain) => string;
  readonly event: {
    readonly sends: (node: NodeId, message: string, to: NodeId) => string;
    readonly sendsField: (node: NodeId, message: string, to: NodeId, field: Field) => string;
    readonly forces: (node: NodeId) => string;
    readonly sendsFirst: (node: NodeId) => string;
    readonly sets: (node: NodeId, timer: string, after: readonly [Millis, Millis]) => string;
    readonly has: (node: NodeId, field: Field) => string;
    /** Of B, after what happened in A, where no shorter statement tells them apart. */
    readonly otherwise: { readonly [part in 'disk' | 'message' | 'state']: string };
  };
  readonly milestone: {
    readonly violated: (property: string) => string;
    readonly down: (node: NodeId) => string;
    readonly seen: (property: string) => string;
    readonly answered: (client: NodeId, command: string, answer: string) => string;
    readonly unanswered: string;
    readonly leads: (node: NodeId) => string;
    readonly noLeader: string;
    readonly decides: (node: NodeId, value: string) => string;
    readonly undecided: string;
  };
  readonly title: {
    readonly whole: (protocol: string, parts: readonly string[]) => string;
    readonly rule: (title: string, on: boolean) => string;
    readonly setting: (title: string, value: Plain, unit: string) => string;
    readonly choice: (line: string, at: Millis) => string;
    readonly without: (choice: string) => string;
  };
  readonly table: {
    readonly verdicts: string;
    readonly costs: string;
    readonly clients: (listed: number, total: number) => string;
    readonly measures: { readonly [measure in Measure]: { readonly title: string; readonly hint?: string } };
    readonly properties: (violated: number) => string;
    readonly violated: string;
    readonly linearizable: (verdict: boolean | 'unknown') => string;
    readonly number: (value: number) => string;
    readonly millis: (value: Millis) => string;
    /** null: it is waiting. */
    readonly outcomes: (outcomes: readonly (Outcome | null)[]) => string;
    /** Two commands where the runs have different ones under that name. */
    readonly operation: (op: OpId, commands: readonly string[]) => string;
    readonly waiting: string;
    readonly notSent: string;
  };
  /** What two nodes may differ in, besides the fields that their protocol names. */
  readonly fields: { readonly status: string; readonly role: string };
  readonly problems: {
    readonly onlyIn: (choice: string, run: string) => string;
    readonly notIn: (run: string, why: string | null) => string;
    readonly notAll: string;
    readonly leftOut: (run: string, lines: readonly string[]) => string;
    readonly noDisks: string;
    readonly cannotStart: (why: string) => string;
    readonly secondRun: { readonly link: string; readonly file: string };
  };
}
