/** The entries that open an address of the site. */
import { addressOfSubject } from '#app/tool-pages/load/load-address.ts';
import { CLAIM_IDS } from '#app/learn/claims/claims.ts';
import { claimStrings } from '#app/learn/claims/strings/en.ts';
import { COURSE } from '#app/learn/course/course.ts';
import { courseStrings } from '#app/learn/course/strings/en.ts';
import { addressOfExampleCode, EXAMPLE_NAMES } from '#app/own/examples/examples.ts';
import { exampleStrings } from '#app/own/examples/strings/en.ts';
import { CHALLENGES } from '#app/learn/exercises/challenges.ts';
import { exerciseStrings } from '#app/learn/exercises/strings/en.ts';
import { addressOfExample, addressOfScheme } from '#app/tool-pages/placement/example-address.ts';
import { EXAMPLE_IDS } from '#app/tool-pages/placement/examples.ts';
import { splitStrings } from '#app/learn/handout/strings/en.ts';
import { addressOfSplits } from '#app/site/address/site-address.ts';
import { OVERVIEW_ADDRESS } from '#app/site/subjects/overview.ts';
import { subjectStrings } from '#app/site/subjects/strings/en.ts';
import { KEY_PLACEMENT } from '#app/site/subjects/subjects.ts';
import type { Language } from '#model/language.ts';
import { addressInManual, locateComparison, type ManualSection } from '#model/manual.ts';
import type { GlossaryEntry } from '#model/protocol-strings.ts';
import type { Subject } from '#model/subject.ts';
import { placementStrings } from '#placement/strings/strings.ts';
import { addressOfTerm, contents } from '#ui/pages/docs/manual.ts';
import { placementViewStrings } from '#ui/pages/placement/strings/en.ts';
import { subjectPageStrings } from '#ui/pages/subjects/strings/en.ts';
import { claimAddress } from '#ui/shared/claim-address.ts';
import { glossaryStrings } from '#ui/shared/glossary/strings/en.ts';
import { createEntry, type Entry } from './entry.ts';
import { searchStrings } from './strings/en.ts';

export function siteEntries(subjects: readonly Subject[], language: Language): readonly Entry[] {
  const { overview } = subjectStrings[language];
  return [
    ...subjects.map((subject) => subjectEntry(subject, language)),
    ...subjects.flatMap((subject) => comparisonEntries(subject, language)),
    createEntry(language, 'page', 'overview', {
      title: overview.title,
      description: overview.text,
      opens: OVERVIEW_ADDRESS,
    }),
    createEntry(language, 'page', 'splits', {
      title: splitStrings[language].title,
      description: splitStrings[language].summary,
      opens: addressOfSplits(),
    }),
    ...Object.entries(searchStrings[language].subpages).map(([path, { title, text }]) =>
      createEntry(language, 'page', path, { title, description: text, opens: `#/${path}` }),
    ),
    ...learnEntries(subjects, language),
    ...EXAMPLE_NAMES.map((name) => {
      const { title, text } = exampleStrings[language][name];
      return createEntry(language, 'example', name, { title, description: text, opens: addressOfExampleCode(name) });
    }),
    ...placementEntries(language),
    ...termEntries([...glossaryStrings[language].lab, ...glossaryStrings[language].storage], null, language),
  ];
}

function subjectEntry({ name, family, strings }: Subject, language: Language): Entry {
  const { title, question, aliases } = strings[language];
  // “etcd” names the subject “etcd lock”, and so do the aliases that are proper names, such as “2PC” or “Cassandra”.
  const names = [title, name.replace(/-lock$/, ''), ...aliases.filter((alias) => /^[\p{Lu}\d]/u.test(alias))];
  return createEntry(language, 'subject', name, {
    title,
    description: question,
    keywords: [...new Set([...names, ...aliases, question])],
    context: subjectStrings[language].families[family],
    subject: name,
    names,
    opens: addressOfSubject(name),
  });
}

/** The table that compares the subject with a real system. */
function comparisonEntries({ name, comparedWith, strings }: Subject, language: Language): readonly Entry[] {
  if (comparedWith === undefined) return [];
  const [page, anchor] = locateComparison(name, comparedWith);
  return [
    createEntry(language, 'docs', `${page}#${anchor}`, {
      title: subjectPageStrings[language].comparedWith(comparedWith),
      description: searchStrings[language].comparison(comparedWith),
      place: strings[language].title,
      opens: addressInManual(page, anchor),
    }),
  ];
}

function learnEntries(subjects: readonly Subject[], language: Language): readonly Entry[] {
  return [
    ...COURSE.map(({ id, number, opens }) => {
      const { title, aim } = courseStrings[language].lessons[id];
      const subject = subjects.find(({ name }) => name === (opens?.split('/')[0] ?? KEY_PLACEMENT.name));
      return createEntry(language, 'lesson', id, {
        title,
        description: aim,
        keywords: [id, `${searchStrings[language].kinds.lesson} ${number}`],
        context: subject?.strings[language].title ?? '',
        opens: `#lesson=${id}`,
      });
    }),
    ...CHALLENGES.map(({ id, number }) => {
      const { title, task } = exerciseStrings[language].challenges[id];
      const keywords = [`${searchStrings[language].kinds.challenge} ${number}`];
      return createEntry(language, 'challenge', id, { title, description: task, keywords, opens: `#challenge=${id}` });
    }),
    ...CLAIM_IDS.map((id) => {
      const { claim, holds } = claimStrings[language][id];
      return createEntry(language, 'claim', id, { title: claim, description: holds, opens: claimAddress(id) });
    }),
  ];
}

function placementEntries(language: Language): readonly Entry[] {
  const shared = { place: KEY_PLACEMENT.strings[language].title, subject: KEY_PLACEMENT.name };
  return [
    ...EXAMPLE_IDS.map((id) => {
      const { title, watch } = placementViewStrings[language].example[id];
      return createEntry(language, 'scenario', `${KEY_PLACEMENT.name}/${id}`, {
        ...shared,
        title,
        description: watch,
        keywords: [id],
        opens: `${addressOfExample(id)}${id === 'first' ? '&add' : ''}`,
      });
    }),
    ...Object.entries(placementStrings[language].schemes).map(([id, { name, text, promises, lacks }]) =>
      createEntry(language, 'scheme', id, {
        title: name,
        description: text,
        text: `${text} ${promises} ${lacks}`,
        keywords: [id],
        context: `${shared.place} ${searchStrings[language].schemeContext}`,
        opens: addressOfScheme(id),
      }),
    ),
  ];
}

/** `subject` is null for the terms that apply to every subject. */
export function termEntries(
  terms: readonly GlossaryEntry[],
  subject: Subject | null,
  language: Language,
): readonly Entry[] {
  return terms.map(({ forms: [term = '', ...forms], text }) =>
    createEntry(language, 'term', `${subject?.name ?? 'lab'}/${term}`, {
      title: term,
      description: text,
      keywords: forms,
      place: subject?.strings[language].title ?? null,
      subject: subject?.name ?? null,
      weight: subject === null ? 1.1 : 1,
      opens: addressOfTerm(subject?.name ?? null, term),
    }),
  );
}

export function manualEntries(
  pages: ReadonlyMap<string, readonly ManualSection[]>,
  language: Language,
): readonly Entry[] {
  return [...pages].flatMap(([name, sections]) => {
    if (name === '') return [];
    const listed = contents.flatMap((group) => group.pages).find((page) => page.name === name);
    // The bibliography's titles mention every topic, but rarely answer a user's question.
    const pageWeight = name === 'reference/references' ? 0.6 : 1;
    return sections.map(({ anchor, title, summary, text }) =>
      createEntry(language, 'docs', anchor === '' ? name : `${name}#${anchor}`, {
        title,
        opens: addressInManual(name, anchor),
        ...(anchor === ''
          ? {
              description: listed?.text ?? summary,
              text: `${listed?.text ?? ''} ${text}`,
              keywords: [listed?.title ?? name],
              weight: 1.1 * pageWeight,
            }
          : { description: summary, text, place: listed?.title ?? sections[0]!.title, weight: 0.9 * pageWeight }),
      }),
    );
  });
}
