/**
 * The `lang=` parameter, which any link may have in its query or its fragment. It applies to the tab until the reader
 * chooses another language, and never changes the stored preferences. It is taken out of the address at once, so that no
 * other code sees it, and whoever gets a copy of the address sees their own language.
 */
import { languageFor, matchLanguage } from '#app/screen/preferences.ts';
import { loadLanguageOrEnglish } from '#app/screen/languages.ts';
import type { Screen } from '#app/screen/screen.ts';
import { Stored, TEXT } from '#app/screen/stored.ts';
import type { Preferences } from '#app/state.ts';
import { entryState, replaceEntry } from './history.ts';
import type { Language } from '#model/language.ts';

/** Keeps the language of a link when the tab is reloaded. */
const linkLanguage = new Stored('link-language', TEXT, 'tab');

interface Split {
  /** Null if the parameter is missing or names no available language. */
  readonly language: Language | null;
  readonly rest: string;
}

/** Separates `lang=` from a query or a fragment, including its `?` or `#`. People append it with either `?` or `&`. */
export function splitLanguage(part: string): Split {
  const match = /([#?&])lang=([\w-]*)[^&?]*(&?)/i.exec(part);
  if (match === null) return { language: null, rest: part };
  const [whole, before = '', tag = '', after] = match;
  const others = splitLanguage(part.replace(whole, after === '' ? '' : before));
  return { language: others.language ?? matchLanguage(tag), rest: /^[#?]+$/.test(others.rest) ? '' : others.rest };
}

/** The language in which the page opens. */
export function findFirstLanguage(preferences: Preferences, embedded: boolean): Language {
  const linked = splitLanguage(location.hash).language ?? splitLanguage(location.search).language;
  return (
    linked ??
    (embedded ? null : matchLanguage(linkLanguage.get() ?? '')) ??
    languageFor(preferences, navigator.languages)
  );
}

/** Loads the language in which the page opens, and marks the document with it. Call this before the address is read. */
export async function loadFirstLanguage(preferences: Preferences, embedded: boolean): Promise<Language> {
  const wanted = findFirstLanguage(preferences, embedded);
  takeFromAddress(embedded);
  const language = await loadLanguageOrEnglish(wanted);
  document.documentElement.lang = language;
  return language;
}

/** Obeys `lang=` when the address changes. Call this before anything else listens to the address. */
export function followLinkLanguage(screen: Screen): void {
  const { embedded } = screen.store.getState();
  const onAddress = (event: Event): void => {
    if (splitLanguage(location.hash).rest === location.hash) return;
    // A fragment that names only a language leaves the screen as it is. Only `hashchange` has the previous address.
    const isAlone = splitLanguage(location.hash).rest === '';
    if (isAlone) event.stopImmediatePropagation();
    if (isAlone && !(event instanceof HashChangeEvent)) return;
    const language = takeFromAddress(embedded);
    if (isAlone) replaceEntry((event as HashChangeEvent).oldURL, null);
    if (language !== null) screen.showLanguage(language);
  };
  window.addEventListener('popstate', onAddress);
  window.addEventListener('hashchange', onAddress);
  if (embedded) return;
  screen.store.subscribe(({ language }, before) => {
    if (language !== before.language && language !== linkLanguage.get()) linkLanguage.set(null);
  });
}

/** An embedded lab stores nothing, so its query stays as it is. */
function takeFromAddress(embedded: boolean): Language | null {
  const { pathname, search, hash } = location;
  const [query, fragment] = [splitLanguage(search), splitLanguage(hash)];
  if (fragment.rest !== hash || (query.rest !== search && !embedded))
    replaceEntry(pathname + (embedded ? search : query.rest) + fragment.rest, entryState());
  const language = fragment.language ?? query.language;
  if (language !== null && !embedded) linkLanguage.set(language);
  return language;
}
