/** Preferences outlive the page, where the browser allows it; a stored value that makes no sense is forgotten. */
import { LANGUAGES, type Language } from '#model/language.ts';
import type { Lab } from '#app/lab.ts';
import { DEFAULT_PREFERENCES, type Preferences } from '#app/state.ts';

const KEY = 'consensus-lab.preferences';

/** What each preference may be. By hand: the library that checks links is too heavy for the first second. */
const ALLOWED: { readonly [K in keyof Preferences]: readonly Preferences[K][] } = {
  language: [null, ...LANGUAGES],
  theme: ['system', 'light', 'dark'],
  keys: [true, false],
  skipQuiet: [true, false],
  foldHeartbeats: [true, false],
  stopAtViolation: [true, false],
  motion: ['system', 'reduced', 'full'],
  guides: [true, false],
};

export function storedPreferences(): Preferences {
  try {
    const stored = JSON.parse(localStorage.getItem(KEY) ?? '{}') as { readonly [key: string]: unknown };
    const known = Object.entries(ALLOWED).filter(([key, values]) =>
      (values as readonly unknown[]).includes(stored[key]),
    );
    return { ...DEFAULT_PREFERENCES, ...Object.fromEntries(known.map(([key]) => [key, stored[key]])) };
  } catch {
    return DEFAULT_PREFERENCES;
  }
}

/** The language to speak: the reader's choice, else the first of the browser's (`zh-TW`, `en`) that the lab has. */
export function languageFor({ language }: Preferences, browser: readonly string[]): Language {
  if (language !== null) return language;
  const main = (tag: string): string => tag.split('-')[0]!;
  for (const tag of browser) {
    const found = LANGUAGES.find((one) => one === tag) ?? LANGUAGES.find((one) => main(one) === main(tag));
    if (found !== undefined) return found;
  }
  return LANGUAGES[0];
}

/** Writes preferences whenever they change. Where storage is forbidden they last as long as the page. */
export function keepPreferences(lab: Lab): () => void {
  return lab.store.subscribe(({ preferences }, before) => {
    if (preferences === before.preferences) return;
    try {
      localStorage.setItem(KEY, JSON.stringify(preferences));
    } catch {
      /* A private window: nothing to do and nothing to say. */
    }
  });
}
