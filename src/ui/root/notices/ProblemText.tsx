/** The text of a problem. After a failed download, it says what the server's state is and what the user can do. */
import { useStore } from 'zustand';
import { linkTo } from '#app/site/address/address.ts';
import type { Lab } from '#app/lab.ts';
import type { Problem } from '#app/state.ts';
import { spaceAfter } from '#base/prose.ts';
import { downloadStrings } from '#ui/root/strings/downloads.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { openInNewTab } from '#ui/shared/new-tab.ts';
import { isSavedPage } from '#ui/shared/saved-page.ts';
import { serverStatus } from './recovery.ts';

const NotInFile = lazyPart(async () => (await import('./SavedPageBar.tsx')).NotInFile);

export function ProblemText({ problem }: { readonly problem: Problem }) {
  const strings = useStrings(downloadStrings);
  const status = useStore(serverStatus);
  if (problem.isDownloadError && isSavedPage)
    return (
      <LazyPart>
        <NotInFile />
      </LazyPart>
    );
  return (
    <>
      <strong>{problem.title}</strong>
      {spaceAfter(problem.title)}
      {problem.isDownloadError && status !== null ? strings[status] : problem.detail}
    </>
  );
}

/** A reload would lose the run's other branches and anything half typed, so the old tab stays open. */
export function NewTabButton({ problem }: { readonly problem: Problem }) {
  const lab = useLab();
  const strings = useStrings(downloadStrings);
  const status = useStore(serverStatus);
  if (!problem.isDownloadError || status === null || status === 'unreachable') return null;
  return (
    <button
      type="button"
      className={controls.button}
      onClick={() => openInNewTab(currentFragment(lab), location.pathname + location.search)}
    >
      {strings.newTab}
    </button>
  );
}

async function currentFragment(lab: Lab): Promise<string> {
  // The address bar lags behind a run that is playing, and omits a very long one.
  const link = lab.store.getState().page === null ? await linkTo(lab).catch(() => null) : null;
  return link?.fragment ?? location.hash.slice(1);
}
