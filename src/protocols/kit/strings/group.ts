/** The words of a log inside another protocol: the part of its catalogue that is about a group. */
import type { Catalogue } from '#model/plugin.ts';
import { inEachLanguage, type Language } from '#model/language.ts';
import type { Setting } from '#model/protocol.ts';
import type { ClientWords } from '#protocols/client/strings/en.ts';
import type { GroupJudge } from '#protocols/kit/verify/group.ts';
import type { CatalogueTerms, WordsOf } from './protocol-strings.ts';

/** The embedder spreads the tables into its own. `view` and `client` are for the log's `GroupView`. */
export interface GroupWords<V> extends Pick<
  Catalogue,
  'name' | 'epoch' | 'epochText' | 'slotText' | 'notes' | 'laws' | 'timers' | 'settings' | 'values'
> {
  readonly view: V;
  readonly client: ClientWords;
}

export function groupWordsOf<A extends CatalogueTerms>(
  words: { readonly [language in Language]: WordsOf<A> },
  { notes, laws, timers }: Pick<GroupJudge<never, never, never, never>, 'notes' | 'timers'> & Named,
  settings: readonly Setting[],
): { readonly [language in Language]: GroupWords<A['view']> } {
  const values = settings.flatMap((one) => ('options' in one ? one.options : 'unit' in one ? [one.unit] : []));
  return inEachLanguage((language) => {
    const { view, client, ...rest } = words[language];
    const all = rest as unknown as Catalogue;
    const { rules: _, lessons: _lessons, promise: _promise, survives: _survives, fails: _fails, ...names } = all;
    // The rules that are off are the embedder's, whatever they are called.
    const said = Object.keys(notes).map((note): [string, Catalogue['notes'][string]] => [
      note,
      (terms, node) => all.notes[note]!(terms, node),
    ]);
    return {
      ...names,
      notes: Object.fromEntries(said),
      laws: only(
        all.laws,
        laws.map(({ name }) => name),
      ),
      timers: only(all.timers, timers),
      settings: only(
        all.settings,
        settings.map(({ key }) => key),
      ),
      values: only(all.values, values),
      view,
      client,
    };
  });
}

type Named = { readonly laws: readonly { readonly name: string }[] };

function only<T>(table: { readonly [name: string]: T }, names: readonly string[]) {
  return Object.fromEntries(Object.entries(table).filter(([name]) => names.includes(name)));
}
