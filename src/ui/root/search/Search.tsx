/** The search dialog. A typed plan line, such as `crash n2`, is offered as a command, and a pasted link can be opened. */
import { Autocomplete } from '@base-ui/react/autocomplete';
import { Dialog } from '@base-ui/react/dialog';
import { SearchIcon } from 'lucide-react';
import { useDeferredValue, useEffect, useMemo, useRef, useState, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { typedLine } from '#app/play/faults/typed-line.ts';
import type { LabState } from '#app/state.ts';
import { COMMON_QUESTIONS } from '#app/site/subjects/questions.ts';
import { subjectStrings } from '#app/site/subjects/strings/en.ts';
import dialogs from '#ui/shared/dialog/dialogs.module.css';
import { useReturnFocus } from '#ui/shared/dialog/use-return-focus.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { findLink } from '#app/share/link-repair.ts';
import { isSavedPage } from '#ui/shared/saved-page.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { discardDraft, useDraftField } from '#ui/shared/dialog/drafts.ts';
import { catalogueIn, type CatalogueState } from './catalogue.ts';
import { createEntry, type Entry } from './entry.ts';
import { Result } from './Result.tsx';
import { planLineEntry } from './run-entries.ts';
import styles from './search.module.css';
import { searchStrings } from './strings/en.ts';
import { useTypedQuestion } from './use-typed-question.ts';

/** What the search lists while its field is empty: the common questions, then the tools, pages and commands. */
function suggestions({ language, embedded, live }: LabState, ofRun: readonly Entry[]): readonly Entry[] {
  const questions = COMMON_QUESTIONS.map(({ id, address, family }) => {
    const { ask, opens } = subjectStrings[language].questions[id];
    return createEntry(language, family === null ? 'tool' : 'scenario', id, {
      title: ask,
      description: opens,
      opens: address,
    });
  });
  return [
    ...(embedded || isSavedPage || live !== undefined ? [] : questions),
    ...['tool', 'page', 'command'].flatMap((kind) => ofRun.filter((entry) => entry.kind === kind)),
  ];
}

/** The only result for text that contains a link to the lab, whatever its host. Returns null for other text. */
function linkResults({ language, live }: LabState, text: string): readonly Entry[] | null {
  const opens = live === undefined ? findLink(text) : null;
  return opens === null ? null : [createEntry(language, 'command', 'link', { ...searchStrings[language].link, opens })];
}

export function Search() {
  const lab = useLab();
  const strings = useStrings(searchStrings);
  const restoresFocus = useRef(true);
  useReturnFocus(restoresFocus);
  const choose = ({ id, kind, opens }: Entry): void => {
    // A page takes the focus, and so does the row of a rule, a property, a setting or the network.
    const opensRow = ['rule', 'property', 'setting'].includes(kind) || id === 'command:network';
    restoresFocus.current = typeof opens !== 'string' && !opensRow;
    discardDraft(lab);
    lab.openDialog(null);
    if (typeof opens === 'string') location.hash = opens;
    else opens(lab);
  };
  return (
    <Dialog.Root
      open
      onOpenChange={(open) => {
        if (!open) lab.openDialog(null);
      }}
    >
      <Dialog.Portal>
        <Dialog.Backdrop className={dialogs.backdrop} />
        <Dialog.Popup className={styles.popup} aria-label={strings.title} finalFocus={false}>
          <Content choose={choose} />
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

function Content({ choose }: { readonly choose: (entry: Entry) => void }) {
  const strings = useStrings(searchStrings);
  const manualQuery = useLabState(({ dialog }) => (dialog?.type === 'palette' ? dialog.manualQuery : undefined));
  const [query, setQuery] = useDraftField<string>('query', '', manualQuery);
  const { results, problem, status, retry, firstResultOf } = useResults(query, manualQuery);
  /** Whether the arrow keys or the pointer have picked a result since the last keystroke. */
  const picked = useRef(false);
  /** Enter chooses the first result for the typed text, even if the list has not been updated yet. */
  const chooseFirst = (event: KeyboardEvent<HTMLInputElement>): void => {
    if (event.key !== 'Enter' || picked.current) return;
    event.preventDefault();
    event.stopPropagation();
    const first = firstResultOf(event.currentTarget.value);
    if (first !== undefined) choose(first);
  };
  return (
    <Autocomplete.Root
      items={results}
      filter={null}
      value={query}
      onValueChange={(value, { reason }) => {
        picked.current = false;
        if (reason !== 'item-press') setQuery(value);
      }}
      onItemHighlighted={(_, { reason }) => {
        if (reason !== 'none') picked.current = true;
      }}
      itemToStringValue={(entry: Entry) => entry.title}
      inline
      open
      autoHighlight="always"
      keepHighlight
    >
      <div className={styles.field}>
        <SearchIcon size={18} aria-hidden />
        <Autocomplete.Input
          placeholder={strings.placeholder}
          aria-label={strings.title}
          enterKeyHint="go"
          onKeyDownCapture={chooseFirst}
          // Typing replaces an earlier query.
          onFocus={({ currentTarget }) => currentTarget.select()}
          autoFocus
        />
        <Dialog.Close className={controls.button}>{strings.close}</Dialog.Close>
      </div>
      {query === manualQuery && <p className={styles.reason}>{strings.missingPage}</p>}
      {problem !== null && (
        <p className={styles.problem} role="status">
          {problem}
        </p>
      )}
      <Autocomplete.Empty>
        {problem === null && status !== 'loading' && <p className={styles.empty}>{strings.empty}</p>}
      </Autocomplete.Empty>
      <Autocomplete.List className={styles.list} aria-label={strings.results} aria-busy={status === 'loading'}>
        {(entry: Entry) => <Result key={entry.id} entry={entry} choose={choose} />}
      </Autocomplete.List>
      <Footer status={status} retry={retry} />
    </Autocomplete.Root>
  );
}

function useResults(query: string, manualQuery: string | undefined) {
  const lab = useLab();
  // Commands act on the moment at which the search opened, because the run waits while a dialog is open.
  const [state] = useState(() => lab.store.getState());
  const catalogue = catalogueIn(state.language);
  const [suggested] = useState(() => suggestions(state, catalogue.setRun(state, controllerOf(lab).can)));
  const { status, version } = useStore(catalogue.store);
  const current = state.plugin.protocol.name;
  useEffect(() => void catalogue.load(plugins(), current), [catalogue, current]);
  const find = useMemo(
    () => (text: string) => {
      if (text.trim() === '') return suggested;
      if (text === manualQuery) return catalogue.search(text, state).filter(({ kind }) => kind === 'docs');
      return linkResults(state, text) ?? catalogue.search(text, state);
    },
    // oxlint-disable-next-line react/exhaustive-deps -- A new version of the catalogue gives other results.
    [catalogue, state, suggested, manualQuery, version],
  );
  const deferred = useDeferredValue(query);
  const found = useMemo(() => find(deferred), [find, deferred]);
  const readQuestion = useTypedQuestion(state);
  const parse = (text: string): Entry | string | null => {
    if (text === manualQuery) return null;
    // Without a run there is nothing for a plan line to act on.
    const line = state.hasRun && findLink(text) === null ? typedLine(state, text) : null;
    if (line === null) return readQuestion(text);
    return typeof line === 'string' ? line : planLineEntry(line, text, state.language);
  };
  const withLine = (line: ReturnType<typeof parse>, entries: readonly Entry[]): readonly Entry[] =>
    line === null || typeof line === 'string' ? entries : [line, ...entries];
  const line = parse(query);
  return {
    results: withLine(line, found),
    problem: typeof line === 'string' ? line : null,
    status,
    retry: () => void catalogue.load(plugins(), current),
    firstResultOf: (text: string): Entry | undefined => {
      const parsed = parse(text);
      return typeof parsed === 'string' ? undefined : withLine(parsed, find(text))[0];
    },
  };
}

function Footer({ status, retry }: { readonly status: CatalogueState['status']; readonly retry: () => void }) {
  const strings = useStrings(searchStrings);
  if (status === 'failed')
    return (
      <p className={styles.footer} role="alert">
        {strings.failed}
        <button type="button" className={controls.button} onClick={retry}>
          {strings.retry}
        </button>
      </p>
    );
  return (
    <p className={styles.footer}>
      <span className={styles.keys}>{strings.keys}</span>
      <span role="status">{status === 'ready' ? '' : strings.loading}</span>
    </p>
  );
}
