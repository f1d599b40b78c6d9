/** A protocol as its clients see it: their commands, what the commands mean, and the consistency they are guaranteed. */
import type { Plain } from './protocol.ts';
import type { Scenario } from './trace.ts';

/** The sequential specification of the service. The nodes replicate it, and the history checker checks against it. */
export interface Spec {
  readonly initial: Plain;
  /** The initial state according to a scenario's starting disks. Absent or null if the disks do not determine it. */
  given?(disks: Scenario['disks']): Plain;
  apply(state: Plain, command: Plain): readonly [next: Plain, result: Plain];
  /**
   * The keys that a command uses. The state must then be an object, and the command may read and change only these of
   * its fields. By default all commands interact.
   */
  touches?(command: Plain): readonly string[];
  /** True if the command never changes the state. Absent if that is not known. */
  reads?(command: Plain): boolean;
  /**
   * The command as it appears in an exported history, where the response carries its result. The default uses its `op`,
   * `key` and `value`.
   */
  exported?(command: Plain): { readonly f: string; readonly key: string; readonly value: Plain };
  /** The lab cannot see where servers keep the state, and so does not look for lost writes. */
  readonly isHidden?: true;
  /**
   * Enables a faster checker for long histories. Single-key commands must then have `op`, `key`, `value`, `old` and
   * `new`.
   */
  readonly store?: 'key-value';
}

/** A history can be checked only if the state in which it began is known. */
export function isStartKnown(spec: Spec, disks: Scenario['disks']): boolean {
  return Object.keys(disks).length === 0 || (spec.given?.(disks) ?? null) !== null;
}

/** A call or return in Jepsen's format. `hasFailed` means that it got a response which Jepsen counts as a failure. */
export interface ExportedOperation {
  readonly f: string;
  readonly key?: Plain;
  readonly value: Plain;
  readonly hasFailed?: boolean;
  /** Set for a read after the workload. A `probe` may be stale, unless it is the last read of its `server`. */
  readonly closing?: { readonly kind: 'probe' | 'final'; readonly server: string };
}

/** Parses and prints the commands that clients accept, such as `put x 1`. */
export interface CommandLanguage {
  /** It has the `traffic` command, so the page offers its Traffic button. */
  readonly hasTraffic?: true;
  /** Throws a TextError that says what is wrong and how to correct it. */
  parse(text: string): Plain;
  print(command: Plain): string;
  /** The complete commands that the request dialog offers. */
  readonly examples: readonly string[];
  /** The command that the dialog starts with, if cycling through the examples makes no sense. */
  readonly usual?: string;
}

/**
 * The consistency that clients are guaranteed (Herlihy and Wing 1990; Lamport 1979). `convergent` means that all copies
 * become equal once writes and faults stop (Vogels, Eventually consistent, 2009), and is checked by a property of the
 * plugin.
 */
export type Guarantee = 'linearizable' | 'sequential' | 'convergent';
