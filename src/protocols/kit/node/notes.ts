/** The notes of a server in one table: the terms that each has, where its rule stands, and the switch that turns the rule off. */
import type { RuleId } from '#model/protocol.ts';

/** `params` is never set. It only tells the compiler which parameters the note's texts may use. */
export interface NoteSource<T> {
  readonly source: string;
  readonly rule: RuleId | null;
  readonly notable?: true;
  readonly params?: T;
}

/** What this note says is worth a stop, and neither a role nor a reply nor a decision shows it: who waits, gives up or is bound, and why. */
export function notable<T>(note: NoteSource<T>): NoteSource<T> {
  return { ...note, notable: true };
}

/** `R`: the rules of the protocol; `A`: the terms that all these notes have. */
export function noteSources<R extends RuleId, A = unknown>() {
  return <T = unknown>(source: string, rule: R | null = null): NoteSource<A & T> => ({ source, rule });
}

/**
 * The same for notes whose terms mean the same everywhere, so that their names are enough: `note<'from' | 'slot'>('§2.2')`.
 * `N`: the terms that are no numbers, by name; `T`: what this note means by a name that means something else elsewhere.
 */
export function noteTable<N, R extends RuleId = RuleId>() {
  return <K extends string = never, T = unknown>(
    source: string,
    rule: R | null = null,
  ): NoteSource<{ readonly [name in K]: name extends keyof N ? N[name] : number } & T> => ({ source, rule });
}

/** The terms of each note by its name. */
export type ParamsOf<N> = { readonly [K in keyof N]: N[K] extends NoteSource<infer T> ? T : never };
