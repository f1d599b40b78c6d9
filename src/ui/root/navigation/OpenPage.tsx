/** Shows the open page or the summary in place of the run, and loads its code on first use. */
import { X } from 'lucide-react';
import { useEffect } from 'react';
import { matchKeybindingPress, parseKeybinding } from 'tinykeys';
import { useStore } from 'zustand';
import type { Lab } from '#app/lab.ts';
import { handoutOf } from '#app/play/handout.ts';
import type { Page } from '#app/state.ts';
import { NewTabButton, ProblemText } from '#ui/root/notices/ProblemText.tsx';
import { routes } from '#ui/root/routes.ts';
import { holdKey } from '#ui/shared/keyboard/typed-ahead.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { Loading } from '#ui/shared/loading/Loading.tsx';
import { commonStrings } from '#ui/shared/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { normaliseKey } from '#ui/shared/keyboard/layout.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { commands, isAvailable, worksOnPage } from '#ui/root/commands/commands.ts';
import type { Command } from '#ui/shared/command.ts';
import { TYPING } from '#ui/shared/keyboard/typing.ts';
import styles from './OpenPage.module.css';

/**
 * The shortcuts that work on every page. The run's shortcuts are disabled while a page is open. Returns a function
 * that unbinds the keys.
 */
function bindPageKeys(lab: Lab): () => void {
  const onKey = (event: KeyboardEvent): void => {
    const target = event.target instanceof HTMLElement ? event.target : null;
    if (event.defaultPrevented || target?.closest('[role=dialog], [role=menu], [role=listbox]')) return;
    const command = commandFor(lab, event, target);
    if (command !== undefined) {
      event.preventDefault();
      command.run(lab);
    } else if (event.key === 'Escape') escape(lab, target);
  };
  const ending = new AbortController();
  const { signal } = ending;
  // Autofill sends a keydown event without a key.
  window.addEventListener('keydown', (event) => event.key && holdKey(lab, event), { signal, capture: true });
  window.addEventListener('keydown', (event) => event.key && onKey(event), { signal });
  return () => ending.abort();
}

function commandFor(lab: Lab, event: KeyboardEvent, target: HTMLElement | null): Command | undefined {
  const state = lab.store.getState();
  const allowsSingle = state.preferences.keys && target?.closest(`${TYPING}, select`) == null;
  const pressed = new KeyboardEvent(event.type, normaliseKey(event));
  const matches = (key: string): boolean =>
    (allowsSingle || key.includes('$mod')) && matchKeybindingPress(pressed, parseKeybinding(key)[0]!);
  return commands.find(
    (command) =>
      command.keys?.some(matches) &&
      (command.id === 'palette' || worksOnPage(command, state)) &&
      (state.page !== null || ['palette', 'help', 'undo', 'redo'].includes(command.id)) &&
      isAvailable(command, state, controllerOf(lab).can),
  );
}

/** Escape leaves a text field first, so that unfinished input is not lost. Then it returns to the run, if there is one. */
function escape(lab: Lab, target: HTMLElement | null): void {
  const { dialog, page, hasRun } = lab.store.getState();
  if (target?.matches('textarea, input:not([type=checkbox], [type=radio])')) target.closest('main')?.focus();
  else if (page === null && dialog === null) lab.closePage();
  else if (hasRun || dialog !== page) lab.openDialog(null);
}

const PlacementBand = lazyPart(async () => (await import('#ui/root/remarks/PlacementBand.tsx')).PlacementBand);
const Summary = lazyPart(async () => (await import('#ui/run/summary/Summary.tsx')).Summary);
const pages = routes.map((route) => ({ ...route, Content: lazyPart(route.load) }));

export function OpenPage({ page: { type, path = '', query = '' } }: { readonly page: Page }) {
  const lab = useLab();
  const { Content, strings } = pages.find(({ name }) => name === type)!;
  const { title } = useStrings(strings);
  const hasRemarks = useStore(handoutOf(lab), (handout) => handout !== null);
  useEffect(() => pauseRun(lab), [lab]);
  useEffect(() => bindPageKeys(lab), [lab]);
  return (
    <div className={styles.page}>
      <Notice />
      <LazyPart>{type === 'placement' && hasRemarks && <PlacementBand />}</LazyPart>
      <LazyPart key={`${type}/${path}`} fallback={<Loading />}>
        <Content title={title} path={path} query={query} />
      </LazyPart>
    </div>
  );
}

/** Unlike a page, the summary has the address of its run. */
export function OpenSummary() {
  const lab = useLab();
  useEffect(() => pauseRun(lab), [lab]);
  useEffect(() => bindPageKeys(lab), [lab]);
  // Another run takes the summary's place. If its link or its history entry has the summary too, that opens again.
  useEffect(
    () => lab.screen.work.store.subscribe(({ openings }, before) => openings !== before.openings && lab.closePage()),
    [lab],
  );
  return (
    <div className={styles.page}>
      <Notice />
      <LazyPart fallback={<Loading />}>
        <Summary />
      </LazyPart>
    </div>
  );
}

/** Reports that a link is loading or has failed. The run's own notices are hidden behind the page. */
function Notice() {
  const lab = useLab();
  const strings = useStrings(commonStrings);
  const { problem, isLoading } = useLabState(({ problem, fetching, progress }) => ({
    problem,
    isLoading: fetching !== null || progress !== null,
  }));
  if (isLoading)
    return (
      <p className={styles.loading} role="status">
        {strings.fetching('')}
      </p>
    );
  if (problem === null || ['choice', 'limit', 'host'].includes(problem.kind)) return null;
  return (
    <div className={styles.problem} role="alert">
      <p>
        <ProblemText problem={problem} />
      </p>
      <NewTabButton problem={problem} />
      <button
        type="button"
        className={controls.icon}
        aria-label={strings.dismiss}
        onClick={() => lab.showProblem(null)}
      >
        <X size={16} aria-hidden />
      </button>
    </div>
  );
}

/** Pauses the run. Returns a function that resumes it, unless another run has been opened. */
function pauseRun(lab: Lab): () => void {
  const { branch } = lab.store.getState();
  const resume = lab.screen.suspend();
  return () => {
    if (lab.store.getState().branch === branch) resume();
  };
}
