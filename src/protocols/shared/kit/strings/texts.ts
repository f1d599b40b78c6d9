/**
 * Helpers for writing texts as multi-line strings. The first line is the title and the second is the body. A note may
 * have a third line that says what happens next.
 */
import type { Explanation } from '#model/protocol-strings.ts';
import type { NodeId, RuleId } from '#model/protocol.ts';

type Texts<K extends string> = { readonly [name in K]: string };

function parted<K extends string, T>(texts: Texts<K>, make: (title: string, text: string) => T) {
  const entries = Object.entries<string>(texts).map(([name, written]) => {
    const [title = '', text = ''] = written.split(/\n\s*/);
    return [name, make(title, text)] as const;
  });
  return Object.fromEntries(entries) as { readonly [name in K]: T };
}

/** Parses the texts of rules and settings into a title and a body. */
export function titledTexts<K extends string>(texts: Texts<K>) {
  return parted(texts, (title, text) => ({ title, text }));
}

/** Parses the texts of scenarios into a title and a description of what to watch. */
export function scenarioTexts<K extends string>(texts: Texts<K>) {
  return parted(texts, (title, watch) => ({ title, watch }));
}

/**
 * `N` maps each note name to its parameters. `off` lists the protocol's rules (`R`) that are switched off in this run.
 */
export type NoteTexts<N, R extends RuleId = RuleId> = {
  readonly [note in keyof N]: (params: N[note], node: NodeId, off: readonly R[]) => string;
};

/** True if all the given rules are on. Use it to guard a claim that depends on them. */
export const allOn = <R extends RuleId>(off: readonly R[], ...rules: readonly NoInfer<R>[]) =>
  !rules.some((rule) => off.includes(rule));

/** Parses the texts of notes: a title, a body and an optional third line that says what happens next. */
export function noteTexts<N extends object, R extends RuleId = RuleId>(texts: NoteTexts<N, R>) {
  const entries = Object.entries<NoteTexts<Record<string, never>, R>[string]>(texts).map(([note, textOf]) => {
    const say = (params: never, node: NodeId, off: readonly R[] = []) => {
      const [title = '', text = '', then = ''] = textOf(params, node, off).trimStart().split(/\n\s*/);
      return then === '' ? { title, text } : { title, text, then };
    };
    return [note, say] as const;
  });
  return Object.fromEntries(entries) as unknown as { readonly [note in keyof N]: Explanation<N[note]>['say'] };
}

/**
 * Combines each property's title and description with its violation message. `L` maps each property name to its
 * parameters.
 */
export function propertyTexts<L extends object>(
  promises: { readonly [property in keyof L & string]: string },
  violations: { readonly [property in keyof L]: (params: L[property]) => string },
) {
  const entries = Object.entries(titledTexts(promises)).map(([property, text]) => [
    property,
    { ...(text as object), violation: violations[property as keyof L] },
  ]);
  return Object.fromEntries(entries) as {
    readonly [property in keyof L]: {
      readonly title: string;
      readonly text: string;
      violation(params: L[property]): string;
    };
  };
}

/** Builds a table for values that are displayed exactly as they are typed. */
export function asTyped<const K extends string>(...values: readonly K[]) {
  return Object.fromEntries(values.map((value) => [value, value])) as unknown as { readonly [value in K]: string };
}
