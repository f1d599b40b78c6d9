/**
 * Words as people write them, line by line: a title, below it what there is to say, and on the third line of a note, if
 * there is one, what comes of it.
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

/** Of rules and settings. */
export function titledTexts<K extends string>(texts: Texts<K>) {
  return parted(texts, (title, text) => ({ title, text }));
}

/** Of scenarios: what to watch for. */
export function scenarioTexts<K extends string>(texts: Texts<K>) {
  return parted(texts, (title, watch) => ({ title, watch }));
}

/** `N`: the terms of each note by its name. `off`: the rules that are switched off in this run, of the protocol's rules `R`. */
export type NoteTexts<N, R extends RuleId = RuleId> = {
  readonly [note in keyof N]: (params: N[note], node: NodeId, off: readonly R[]) => string;
};

/** What a sentence promises may hold only while all of these rules are on. */
export const allOn = <R extends RuleId>(off: readonly R[], ...rules: readonly R[]) =>
  !rules.some((rule) => off.includes(rule));

/** Notes: a title on the first line, below it what there is to say, and on the third, if there is one, what comes of it. */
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

/** Properties: a title and below it what each promises; then how its violation reads. `L`: the terms of each by its name. */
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

/** Of values that a language writes as they are typed. */
export function asTyped<const K extends string>(...values: readonly K[]) {
  return Object.fromEntries(values.map((value) => [value, value])) as unknown as { readonly [value in K]: string };
}
