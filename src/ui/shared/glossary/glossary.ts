/** What the words on the screen mean: those of the protocol that runs and the lab's own, fetched once there is a label to explain. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { GlossaryEntry } from '#model/protocol-strings.ts';
import type { Language } from '#model/language.ts';
import { awaited } from '#ui/shared/loading/lazy.tsx';

export interface Glossary {
  readonly protocol: readonly GlossaryEntry[];
  readonly lab: readonly GlossaryEntry[];
  /** Says which keys lead from word to word in a paragraph. */
  readonly otherWords?: string;
  readonly line?: (word: string, meaning: string) => string;
}

/** Real ms for which pointer or focus rest before a control explains its word: a quick click does not need it. */
export const REST = 500;

const known = new WeakMap<ProtocolPlugin, Map<Language, Promise<Glossary>>>();

/** Always the same promise for the same plugin and language, so that React need not wait for it twice. */
export function glossaryOf(plugin: ProtocolPlugin, language: Language): Promise<Glossary> {
  const languages = known.get(plugin) ?? new Map<Language, Promise<Glossary>>();
  known.set(plugin, languages);
  const glossary = languages.get(language) ?? awaited(fetched(plugin, language));
  languages.set(language, glossary);
  return glossary;
}

/** Labels can be read without it: where it cannot be fetched they explain nothing. */
async function fetched(plugin: ProtocolPlugin, language: Language): Promise<Glossary> {
  try {
    const [own, { glossaryStrings }] = await Promise.all([plugin.glossary?.(), import('./strings/strings.ts')]);
    const { lab, otherWords, line } = glossaryStrings[language];
    return { protocol: own?.[language] ?? [], lab, otherWords, line };
  } catch {
    return { protocol: [], lab: [] };
  }
}

/** What a label means; the label of one group of many, such as 'g2 log', means what 'log' means. null: it speaks for itself. */
export function explained({ protocol, lab }: Glossary, label: string): string | null {
  const plain = label.toLowerCase();
  const wanted = [plain, plain.replace(/^[a-z]\d+ /, '')];
  const found = [...protocol, ...lab].find(({ forms }) => forms.some((form) => wanted.includes(form.toLowerCase())));
  return found?.text ?? null;
}
