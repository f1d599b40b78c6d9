/**
 * Everything that the search can find, in one language. It loads in the background the first time the search opens, small
 * parts first, and stays for the rest of the visit.
 */
import { createStore } from 'zustand/vanilla';
import { slices } from '#app/run/slices.ts';
import { SearchIndex } from '#app/site/search/search-index.ts';
import { asTyped, hasSeveralWords, hasWord, isPhrasedAs } from '#app/site/search/typed-text.ts';
import type { Capabilities } from '#app/play/stepping/capabilities.ts';
import type { LabState } from '#app/state.ts';
import type { Language } from '#model/language.ts';
import type { PluginSource } from '#model/plugin.ts';
import { isSavedPage } from '#ui/shared/saved-page.ts';
import { withEnglishNames, type Entry } from './entry.ts';
import { protocolEntries } from './protocol-entries.ts';
import { runEntries } from './run-entries.ts';
import { vocabularies } from './vocabulary.ts';

/** Indexing pauses after this long, so that typing stays smooth. */
const SLICE_MS = 8;
/** These multiply the scores of the subject on screen, and of the kinds that a question asks for. */
const ON_SCREEN = 1.1;
const ASKED_KIND = 1.4;
/** Multiplies the scores of entries that answer another kind of question, such as a subject's in one about using the lab. */
const OFF_TOPIC = 0.6;
/** “How do I …” is usually answered by a section of the guide to the page, and not by the reference. */
const GUIDE_SECTION = 2.1;
/** Multiplies the score of a command if the user has typed the start of its label, and more than one word of it. */
const TYPED_COMMAND = 4;
/** A question can ask for these kinds by name, as in “election timeout setting”. */
const NAMED_KINDS = [
  'scenario',
  'lesson',
  'challenge',
  'claim',
  'docs',
  'term',
  'rule',
  'property',
  'setting',
] as const;

export interface CatalogueState {
  readonly status: 'idle' | 'loading' | 'ready' | 'failed';
  /** Changes whenever the results may have changed. */
  readonly version: number;
}

export class Catalogue {
  readonly store = createStore<CatalogueState>(() => ({ status: 'idle', version: 0 }));
  private readonly index: SearchIndex<Entry>;
  private readonly language: Language;
  private ofRun: readonly Entry[] = [];

  constructor(language: Language) {
    this.language = language;
    this.index = new SearchIndex(vocabularies[language]);
  }

  /** Replaces the commands with those that are available in this state, and returns them. */
  setRun(state: LabState, can: Capabilities): readonly Entry[] {
    for (const { id } of this.ofRun) this.index.remove(id);
    this.ofRun = withEnglishNames(this.language, (language) => runEntries({ ...state, language }, can));
    for (const entry of this.ofRun) this.index.add(entry);
    return this.ofRun;
  }

  /** Never rejects. If a part fails to load, the others are still searched, and another call tries again. */
  async load(plugins: readonly PluginSource[], current: string): Promise<void> {
    if (['loading', 'ready'].includes(this.store.getState().status)) return;
    this.store.setState({ status: 'loading' });
    const listed = plugins.filter(({ unlisted }) => !unlisted);
    const { language } = this;
    const site = () => import('./site-entries.ts');
    const subjects = import('#app/site/subjects/subjects.ts').then(({ describeSubjects }) => describeSubjects(listed));
    const protocol = async ({ load, describe }: PluginSource) => {
      const [plugin, description] = [await load(), await describe?.()];
      return withEnglishNames(language, (one) => protocolEntries(plugin, one, description));
    };
    const terms = async ({ name, load }: PluginSource) => {
      const glossary = await (await load()).glossary?.();
      const subject = (await subjects).find((one) => one.name === name) ?? null;
      const { termEntries } = await site();
      return withEnglishNames(language, (one) => termEntries(glossary?.[one] ?? [], subject, one));
    };
    const first = await this.addAll([
      Promise.all([site(), subjects]).then(([{ siteEntries }, all]) =>
        withEnglishNames(language, (one) => siteEntries(all, one)),
      ),
      ...listed.filter(({ name }) => name === current).map(protocol),
    ]);
    const rest = await this.addAll([
      ...listed.map(protocol),
      ...listed.map(terms),
      isSavedPage
        ? Promise.resolve([])
        : Promise.all([site(), import('#ui/pages/docs/manual-sections.ts')]).then(
            async ([{ manualEntries }, { loadSections }]) => manualEntries(await loadSections(language), language),
          ),
    ]);
    this.store.setState({ status: first && rest ? 'ready' : 'failed' });
  }

  search(query: string, { embedded, live, page, plugin }: LabState): readonly Entry[] {
    const { definitions, instructions, forManual, aboutUsage, namesOf } = vocabularies[this.language];
    const typed = asTyped(query);
    const asks = (phrases: readonly string[]): boolean => phrases.some((phrase) => isPhrasedAs(typed, phrase));
    const isAboutUsage = aboutUsage.some((word) => hasWord(typed, word)) && !this.index.namesSubject(query);
    const asked = [
      ...NAMED_KINDS.filter((kind) => namesOf(kind).some((name) => hasWord(typed, name.toLowerCase()))),
      ...(asks(definitions) ? ['term', 'subject'] : []),
      ...(asks(instructions) || isAboutUsage ? ['docs', 'tool', 'command'] : []),
    ];
    const onScreen = page?.type === 'subject' ? page.path : plugin.protocol.name;
    const wantsManual = asks(forManual);
    const results = this.index.search(query, ({ id, kind, title, subject, opens }) => {
      // An embedded, saved or live run has no site around it.
      if (typeof opens === 'string' && (embedded || isSavedPage || live !== undefined)) return 0;
      if (kind === 'command' && hasSeveralWords(typed) && asTyped(title).startsWith(typed)) return TYPED_COMMAND;
      if (wantsManual && id.startsWith('docs:guide#')) return GUIDE_SECTION;
      if (isAboutUsage && subject !== null) return OFF_TOPIC;
      // Without its stop words, “Why a majority?” would also answer “what is a majority”.
      if (kind === 'lesson' && /[?？]$/.test(title) && asks(definitions)) return OFF_TOPIC;
      return (subject === onScreen ? ON_SCREEN : 1) * (asked.includes(kind) ? ASKED_KIND : 1);
    });
    return wantsManual ? withManualBeforeScenarios(results) : results;
  }

  /** The list of results changes once per call. Returns false if a part failed to load. */
  private async addAll(parts: readonly Promise<readonly Entry[]>[]): Promise<boolean> {
    const results = await Promise.allSettled(parts);
    const pause = slices(SLICE_MS);
    for (const entry of results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []))) {
      this.index.add(entry);
      await pause();
    }
    this.store.setState(({ version }) => ({ version: version + 1 }));
    return results.every(({ status }) => status === 'fulfilled');
  }
}

/** Moves the manual's best result ahead of the first scenario. */
function withManualBeforeScenarios(results: readonly Entry[]): readonly Entry[] {
  const answer = results.findIndex(({ kind }) => kind === 'docs');
  const scenario = results.findIndex(({ kind }) => kind === 'scenario');
  if (scenario < 0 || answer < scenario) return results;
  return results.toSpliced(answer, 1).toSpliced(scenario, 0, results[answer]!);
}

const catalogues = new Map<Language, Catalogue>();

export function catalogueIn(language: Language): Catalogue {
  if (!catalogues.has(language)) catalogues.set(language, new Catalogue(language));
  return catalogues.get(language)!;
}
