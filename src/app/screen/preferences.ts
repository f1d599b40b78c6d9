/** Stores preferences in the browser if allowed. Invalid stored values are ignored. */
import { FIXED_LANGUAGE, type Language } from '#model/language.ts';
import { DEFAULT_PREFERENCES, type Preferences } from '#app/state.ts';
import { availableLanguages } from './languages.ts';
import type { Screen } from './screen.ts';
import { json, Stored } from './stored.ts';

/** The allowed values, except for the language. The validation library is too large for the first load. */
const ALLOWED: { readonly [K in Exclude<keyof Preferences, 'language'>]: readonly Preferences[K][] } = {
  theme: ['system', 'light', 'dark'],
  keys: [true, false],
  skipQuiet: [true, false],
  foldHeartbeats: [true, false],
  stopAtViolation: [true, false],
  motion: ['system', 'reduced', 'full'],
  guides: [true, false],
  view: ['guided', 'lab', 'rounds'],
};

function checkPreferences(value: unknown): Preferences {
  const stored = value as { readonly [key: string]: unknown };
  const known = Object.entries({ ...ALLOWED, language: availableLanguages() }).filter(([key, values]) =>
    (values as readonly unknown[]).includes(stored[key]),
  );
  return { ...DEFAULT_PREFERENCES, ...Object.fromEntries(known.map(([key]) => [key, stored[key]])) };
}

const openStored = (): Stored<Preferences> => new Stored('preferences', json(checkPreferences));

export function storedPreferences(): Preferences {
  return openStored().get() ?? DEFAULT_PREFERENCES;
}

/** The reader's chosen language, or else the first of the browser's languages that is available. */
export function languageFor({ language }: Preferences, browser: readonly string[]): Language {
  return language ?? browser.map((tag) => matchLanguage(tag)).find((found) => found !== null) ?? FIXED_LANGUAGE;
}

/** Returns the available language with this tag's language and script, so `zh-CN` matches `zh-Hans` and `zh-TW` does not. */
export function matchLanguage(tag: string): Language | null {
  const languages = availableLanguages();
  const wanted = languageAndScript(tag);
  return (
    languages.find((one) => one.toLowerCase() === tag.toLowerCase()) ??
    languages.find((one) => languageAndScript(one) === wanted) ??
    null
  );
}

/** Returns null if the text is not a language tag. */
function languageAndScript(tag: string): string | null {
  try {
    const { language, script } = new Intl.Locale(tag.replaceAll('_', '-')).maximize();
    return `${language}-${script}`;
  } catch {
    return null;
  }
}

/** Saves preferences whenever they change, and adopts those that another tab saves. Returns a function that stops this. */
export function keepPreferences(screen: Screen): () => void {
  const stored = openStored();
  let isAdopting = false;
  const stopSaving = screen.store.subscribe(({ preferences }, before) => {
    if (preferences !== before.preferences && !isAdopting) stored.set(preferences);
  });
  const stopAdopting = stored.subscribe(() => {
    const { preferences } = screen.store.getState();
    const changes = Object.entries(stored.get() ?? {}).filter(
      ([key, value]) => value !== preferences[key as keyof Preferences],
    );
    isAdopting = true;
    if (changes.length > 0) screen.setPreferences(Object.fromEntries(changes));
    isAdopting = false;
  });
  return () => {
    stopSaving();
    stopAdopting();
  };
}
