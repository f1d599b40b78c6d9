/** The root component. It shows the header, the run or the open page, and the open dialog. */
import { useEffect, useState, type DragEvent } from 'react';
import { useStore } from 'zustand';
import { useRootAttributes } from '#ui/shared/hooks/use-root-attributes.ts';
import { takeKeyboard } from '#ui/shared/keyboard/keyboard-owner.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { Loading } from '#ui/shared/loading/Loading.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './app.module.css';
import { SiteHeader } from './header/SiteHeader.tsx';
import { Notices } from './notices/Notices.tsx';
import { recoverFromFailedDownloads } from './notices/recovery.ts';
import { RunScreen } from './screen/RunScreen.tsx';
import { shellStrings } from './strings/en.ts';

const OpenPage = lazyPart(async () => (await import('./navigation/OpenPage.tsx')).OpenPage);
const OpenSummary = lazyPart(async () => (await import('./navigation/OpenPage.tsx')).OpenSummary);
const Search = lazyPart(async () => (await import('./search/Search.tsx')).Search);
const Dialogs = lazyPart(async () => (await import('./Dialogs.tsx')).Dialogs);

export function App() {
  const lab = useLab();
  const { page, dialog, hasRun, embedded } = useLabState(({ page, dialog, hasRun, embedded }) => ({
    page,
    dialog: dialog === page ? undefined : dialog?.type,
    hasRun,
    embedded,
  }));
  const presenting = useLabState((state) => state.presenting);
  const hasSummary = useStore(lab.screen.drawers, ({ summary }) => summary !== null) && hasRun && page === null;
  const isCovered = page !== null || hasSummary;
  useRootAttributes(lab);
  useEffect(() => recoverFromFailedDownloads(lab), [lab]);
  return (
    <FileDrop>
      {(isCovered || (!embedded && !presenting)) && (
        <LazyPart>
          <SiteHeader />
        </LazyPart>
      )}
      {page !== null && (
        <LazyPart fallback={<Loading />}>
          <OpenPage page={page} />
        </LazyPart>
      )}
      <LazyPart>{hasSummary && <OpenSummary />}</LazyPart>
      {(hasRun || page === null) && (
        <div className={styles.run} inert={isCovered} aria-hidden={isCovered || undefined}>
          <Notices />
          <LazyPart fallback={<EmptyScreen />}>{hasRun ? <RunScreen /> : <EmptyScreen />}</LazyPart>
        </div>
      )}
      {dialog !== undefined && <LazyPart key={dialog}>{dialog === 'palette' ? <Search /> : <Dialogs />}</LazyPart>}
    </FileDrop>
  );
}

/** Takes the place of the run screen until the first run has opened. */
function EmptyScreen() {
  const hasFailed = useLabState(({ problem }) => problem !== null);
  return <main className={styles.still}>{!hasFailed && <Loading />}</main>;
}

/** Opens a file that is dropped anywhere on the page. */
function FileDrop({ children }: { readonly children: React.ReactNode }) {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const [over, setOver] = useState(false);
  const carriesFile = (event: DragEvent): boolean => event.dataTransfer.types.includes('Files');
  const onDragOver = (event: DragEvent): void => {
    if (!carriesFile(event)) return;
    event.preventDefault();
    setOver(true);
  };
  const onDrop = (event: DragEvent): void => {
    setOver(false);
    const files = [...event.dataTransfer.files];
    if (files.length === 0 || event.defaultPrevented) return;
    event.preventDefault();
    // The entries of folders are only available during the event.
    const entries = [...event.dataTransfer.items].flatMap((item) =>
      item.kind === 'file' ? [item.webkitGetAsEntry()] : [],
    );
    void import('#ui/shared/files.ts').then(({ openFiles }) => openFiles(lab, files, entries));
  };
  return (
    <div
      className={styles.app}
      // Menus and dialogs are rendered in portals, but their React events still reach this element.
      onPointerDownCapture={() => takeKeyboard(lab)}
      onKeyDownCapture={() => takeKeyboard(lab)}
      onDragOver={onDragOver}
      onDragLeave={(event) => {
        if (event.currentTarget === event.target) setOver(false);
      }}
      onDrop={onDrop}
    >
      {children}
      {over && <div className={styles.drop}>{strings.dropHere}</div>}
    </div>
  );
}
