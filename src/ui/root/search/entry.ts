import type { Lab } from '#app/lab.ts';
import type { Searchable } from '#app/site/search/search-index.ts';
import { FIXED_LANGUAGE, type Language } from '#model/language.ts';
import type { Kind } from './strings/en.ts';
import { vocabularies } from './vocabulary.ts';

/** A result of the search. Its id is its kind and its name, such as `scenario:raft/figure-8`. */
export interface Entry extends Searchable {
  readonly kind: Kind;
  /** The subject or the manual page that the entry belongs to. */
  readonly place: string | null;
  readonly description: string;
  readonly shortcut?: string;
  /** An address of the site, or an action. */
  readonly opens: string | ((lab: Lab) => void);
}

/** Of two entries that match equally well, the one that answers a newcomer's question comes first. */
const KIND_WEIGHTS: { readonly [kind in Kind]: number } = {
  subject: 1.3,
  tool: 1.15,
  page: 1,
  scenario: 1,
  scheme: 1,
  example: 0.9,
  command: 0.9,
  lesson: 0.85,
  docs: 0.8,
  claim: 0.8,
  term: 0.75,
  challenge: 0.7,
  rule: 0.65,
  property: 0.65,
  setting: 0.7,
};

type Parts = Pick<Entry, 'title' | 'opens'> & Partial<Omit<Entry, 'id' | 'kind'>>;

/** The words of `name` are searched too, so an entry is still found when its title is reworded or translated. */
export function createEntry(language: Language, kind: Kind, name: string, parts: Parts): Entry {
  const { namesOf, keywordsOf } = vocabularies[language];
  const { description = '', text = description, place = null, context = '', weight = 1 } = parts;
  const id = `${kind}:${name}`;
  const ownName = name.replace(/^.*[/#]/, '');
  const listed = [id, `${kind}:*/${ownName}`].flatMap(keywordsOf);
  return {
    subject: null,
    ...parts,
    id,
    kind,
    place,
    description,
    text: `${text} ${ownName}`,
    keywords: parts.keywords ?? [],
    answers: listed,
    isTopic: ['subject', 'scheme', 'term'].includes(kind),
    context: `${namesOf(kind).join(' ')} ${place ?? ''} ${context}`,
    weight: KIND_WEIGHTS[kind] * weight,
  };
}

/** Creates entries in a language. Their English titles and keywords find them too. */
export function withEnglishNames(
  language: Language,
  create: (language: Language) => readonly Entry[],
): readonly Entry[] {
  if (language === FIXED_LANGUAGE) return create(language);
  const [translated, english] = [create(language), create(FIXED_LANGUAGE)];
  const byId = new Map(english.map((entry) => [entry.id, entry]));
  return translated.map((entry, index) => {
    // The id of a glossary term is translated, but a translation keeps the order of the terms.
    const original = byId.get(entry.id) ?? (english.length === translated.length ? english[index] : undefined);
    if (original === undefined) return entry;
    const keywords = [...new Set([...entry.keywords, original.title, ...original.keywords])];
    const answers = [...new Set([...entry.answers, ...vocabularies[language].keywordsOf(original.id)])];
    return {
      ...entry,
      keywords,
      answers,
      ...(original.names && { names: [...(entry.names ?? []), ...original.names] }),
    };
  });
}
