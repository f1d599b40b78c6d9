/** A protocol as its clients see it: their commands, what the commands mean, and the consistency they are guaranteed. */
import type { Plain } from './protocol.ts';
import type { Scenario } from './trace.ts';

/** What clients were promised. Nodes replicate it, the checker checks by it. */
export interface Spec {
  readonly initial: Plain;
  /** The state that a scenario's disks hold together. Absent: they do not show it. */
  given?(disks: Scenario['disks']): Plain;
  apply(state: Plain, command: Plain): readonly [next: Plain, result: Plain];
  /** The independent objects that a command is about (its keys): commands that share none do not see each other. Absent: all see all. */
  touches?(command: Plain): readonly string[];
  /** True if it never changes anything. Absent: it is not known. */
  reads?(command: Plain): boolean;
  /** The command in an exported history, whose answer is its result. Absent: its `op`, `key` and `value` say it. */
  exported?(command: Plain): { readonly f: string; readonly key: string; readonly value: Plain };
  /** The lab cannot see where servers keep the state, and so does not look for lost writes. */
  readonly isHidden?: true;
  /** What is known of such stores helps to check long histories: commands on single keys have `op`, `key`, `value`, `old` and `new`. */
  readonly store?: 'key-value';
}

/** A call or a return in Jepsen's words. `hasFailed`: it was answered, and Jepsen counts that answer as a failure. */
export interface ExportedOperation {
  readonly f: string;
  readonly key?: Plain;
  readonly value: Plain;
  readonly hasFailed?: boolean;
}

/** The words that clients understand: `put x 1`. */
export interface CommandLanguage {
  /** Throws a TextError that says what is wrong and what would be right. */
  parse(text: string): Plain;
  print(command: Plain): string;
  /** What the request dialog offers, each a complete command. */
  readonly examples: readonly string[];
  /** What it begins with, where the examples make no sense in turn. */
  readonly usual?: string;
}

/**
 * What clients may count on, as the literature names it (Herlihy & Wing 1990; Lamport 1979). convergent: once nobody writes and
 * nothing fails, all copies become equal (Vogels, Eventually consistent, 2009); that is checked by a property of the plugin.
 */
export type Guarantee = 'linearizable' | 'sequential' | 'convergent';
