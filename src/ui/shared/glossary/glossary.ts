/**
 * The definitions of the current protocol's terms and the lab's own. They are loaded when the first label needs them.
 */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { GlossaryEntry } from '#model/protocol-strings.ts';
import type { Language } from '#model/language.ts';
import { awaited } from '#ui/shared/loading/lazy.tsx';

export interface Glossary {
  readonly protocol: readonly GlossaryEntry[];
  readonly lab: readonly GlossaryEntry[];
  /** The hint about the keys that move between the terms of a paragraph. */
  readonly otherWords?: string;
  readonly line?: (word: string, meaning: string) => string;
}

/**
 * How long a control must be hovered or focused before it shows a definition, in real milliseconds. A quick click shows
 * none.
 */
export const REST = 500;

const known = new WeakMap<ProtocolPlugin, Map<Language, Promise<Glossary>>>();

/** Returns the same promise for the same plugin and language, so that React suspends only once. */
export function glossaryOf(plugin: ProtocolPlugin, language: Language): Promise<Glossary> {
  const languages = known.get(plugin) ?? new Map<Language, Promise<Glossary>>();
  known.set(plugin, languages);
  const glossary = languages.get(language) ?? awaited(fetched(plugin, language));
  languages.set(language, glossary);
  return glossary;
}

/** Returns an empty glossary if loading fails, because labels are readable without it. */
async function fetched(plugin: ProtocolPlugin, language: Language): Promise<Glossary> {
  try {
    const [own, { glossaryStrings }] = await Promise.all([plugin.glossary?.(), import('./strings/en.ts')]);
    const { lab, otherWords, line } = glossaryStrings[language];
    return { protocol: own?.[language] ?? [], lab, otherWords, line };
  } catch {
    return { protocol: [], lab: [] };
  }
}

/**
 * Returns a label's definition, or null if it has none. A group prefix is ignored, so 'g2 log' is looked up as 'log'.
 */
export function explained({ protocol, lab }: Glossary, label: string): string | null {
  const plain = label.toLowerCase();
  const wanted = [plain, plain.replace(/^[a-z]\d+ 的?/, '')];
  const found = [...protocol, ...lab].find(({ forms }) => forms.some((form) => wanted.includes(form.toLowerCase())));
  return found?.text ?? null;
}
