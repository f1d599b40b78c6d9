/**
 * A correction fixes a bug in the lab's own implementation of a protocol. New runs have all corrections, and a saved run
 * replays without those that are newer than its format. Unlike rules and settings, they are not for users to choose.
 */
export interface Correction {
  /** The first format of links and files that has it. */
  readonly since: number;
  /** One sentence that says what the corrected code does. */
  readonly text: string;
  /**
   * The properties that the bug is known to violate, each with a run in `corrected-bugs.test.ts`. The lab blames the bug for no
   * other failure. Linearizability is never listed, because many settings violate it by design.
   */
  readonly protects?: readonly string[];
}

/** The names are unique across all protocols, because one protocol can embed another. */
export type Corrections = { readonly [name: string]: Correction };

/** A scenario or a node's environment. */
export interface Correctable {
  /** The corrections that the run lacks. It is absent if there are none. */
  readonly uncorrected?: readonly string[];
}

/**
 * Makes a protocol's `lacks`, which marks the path that only older runs take. `C` lists the protocol's corrections, so
 * that a misspelt name does not compile.
 */
export function correctionChecker<C extends string = never>(): (run: Correctable, correction: C) => boolean {
  return lacks;
}

function lacks({ uncorrected }: Correctable, correction: string): boolean {
  return uncorrected !== undefined && uncorrected.includes(correction);
}

/** Returns a copy that lacks exactly these corrections. */
export function withUncorrected<T extends Correctable>(run: T, uncorrected: readonly string[] = []): T {
  const { uncorrected: _, ...rest } = run;
  return (uncorrected.length === 0 ? rest : { ...rest, uncorrected }) as T;
}
