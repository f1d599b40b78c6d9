/**
 * The type of a protocol's string table. Its keys are unions taken from the protocol's code, so the compiler reports a rule,
 * property, note, scenario or setting without a text, and a text that uses a parameter that its note does not have.
 */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ProtocolStrings, Explanation } from '#model/protocol-strings.ts';
import { inEachLanguage, type Language, type Localized } from '#model/language.ts';
import type { RuleId, Setting, Params } from '#model/protocol.ts';
import type { ClientStrings } from '#protocols/shared/client/strings/en.ts';

export interface Titled {
  readonly title: string;
  readonly text: string;
}

/**
 * The keys of a plugin's string table. `properties` and `notes` map each name to its parameters; `view` holds the
 * labels for nodes and panels.
 */
export interface ProtocolVocabulary {
  readonly rules: RuleId;
  readonly properties: object;
  readonly notes: object;
  readonly scenarios: string;
  readonly settings: string;
  readonly values: string;
  readonly timers: string;
  readonly view: object;
}

/** The setting options and units that need a translation. Units that are symbols do not. */
export type ValueOf<L extends readonly Setting[]> =
  | Chosen<L[number]>
  | Exclude<Unit<L[number]>, '' | '%' | '×' | 'ms' | '/s'>;
type Chosen<S> = S extends { readonly options: readonly (infer O extends string)[] } ? O : never;
type Unit<S> = S extends { readonly unit: infer U extends string } ? U : never;

export interface StringsOf<A extends ProtocolVocabulary> extends Pick<
  ProtocolStrings,
  'searchEpoch' | 'cluster' | 'leaderLabel' | 'system' | 'differences' | 'failures' | 'conditions' | 'presets'
> {
  readonly name: string;
  readonly epoch: string;
  epochText(epoch: number): string;
  slotText?(slot: number): string;
  readonly promise: string;
  readonly survives: readonly string[];
  readonly fails: readonly string[];
  readonly rules: { readonly [R in A['rules']]: Titled };
  readonly properties: {
    readonly [L in keyof A['properties']]: Titled & { violation(params: A['properties'][L]): string };
  };
  readonly notes: { readonly [N in keyof A['notes']]: Explanation<A['notes'][N]>['say'] };
  readonly scenarios: { readonly [L in A['scenarios']]: { readonly title: string; readonly watch: string } };
  readonly settings: { readonly [S in A['settings']]: Titled };
  readonly values: { readonly [V in A['values']]: string };
  readonly timers: { readonly [T in A['timers']]: string };
  readonly client: ClientStrings;
  readonly view: A['view'];
}

/** Builds a plugin's views and strings for each language. */
export function stringsAndViews<A extends ProtocolVocabulary, V>(
  strings: Localized<StringsOf<A>>,
  view: (strings: StringsOf<A>, language: Language) => V,
): { readonly views: Localized<V>; readonly strings: ProtocolPlugin['strings'] } {
  return {
    views: inEachLanguage((language) => view(strings[language], language)),
    strings: inEachLanguage((language) => withDefaultStrings(strings[language])),
  };
}

/** Merges the protocol's strings with the client's strings. */
function withDefaultStrings<A extends ProtocolVocabulary>({
  client,
  view: _,
  ...strings
}: StringsOf<A>): ProtocolStrings {
  return {
    ...strings,
    notes: { ...(strings.notes as { [note: string]: Explanation<Params>['say'] }), ...client.notes },
    timers: { ...strings.timers, ...client.timers },
  } as unknown as ProtocolStrings;
}
