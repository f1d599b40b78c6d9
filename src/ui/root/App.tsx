/** The frame of the lab: what stands where on a desktop and on a phone, and the attributes of the root element. */
import { useState, type DragEvent } from 'react';
import { VIEWS, type ViewName } from '#app/state.ts';
import { Deferred } from '#ui/shared/loading/deferred.tsx';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { Stage } from '#ui/run/stage/Stage.tsx';
import { Strip } from '#ui/run/strip/Strip.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './layout/layout.module.css';
import { withExplanations } from '#ui/shared/loading/plugins.ts';
import { takeKeyboard } from '#ui/shared/keyboard/keyboard-owner.ts';
import { Notices } from './notices/Notices.tsx';
import { TopBar } from './top-bar/TopBar.tsx';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { useRootAttributes } from '#ui/shared/hooks/use-root-attributes.ts';
import { shellStrings } from './strings/strings.ts';

// The cluster first: what explains it follows as soon as it lives.
const Desk = lazyPart(async () => (await withExplanations(import('./layout/Desktop.tsx'))).Desktop);
const Phone = lazyPart(async () => (await withExplanations(import('./layout/Phone.tsx'))).Phone);
const Presentation = lazyPart(
  async () => (await withExplanations(import('./presentation/Presentation.tsx'))).Presentation,
);
const VIEW_PARTS: { readonly [view in ViewName]: React.ComponentType } = {
  home: lazyPart(async () => (await import('#ui/pages/home/Home.tsx')).Home),
  learn: lazyPart(async () => (await import('#ui/pages/course/Learn.tsx')).Learn),
  placement: lazyPart(async () => (await import('#ui/pages/placement/Placement.tsx')).Placement),
  locks: lazyPart(async () => (await import('#ui/pages/lock-services/LockServices.tsx')).LockServices),
  rules: lazyPart(async () => (await import('#ui/pages/rule-lab/RuleLab.tsx')).RuleLab),
  search: lazyPart(async () => (await import('#ui/pages/explore/Explore.tsx')).Explore),
  trace: lazyPart(async () => (await import('#ui/pages/traces/TraceView.tsx')).TraceView),
  history: lazyPart(async () => (await import('#ui/pages/histories/HistoryView.tsx')).HistoryView),
};
const Dialogs = lazyPart(async () => (await withExplanations(import('./Dialogs.tsx'))).Dialogs);

/** `onWhole`: the panels have come, and the keyboard with them. */
export function App({ onWhole }: { readonly onWhole?: (() => void) | undefined }) {
  const lab = useLab();
  const narrow = useMedia('(width < 700px)');
  const asking = useLabState(({ dialog }) => dialog?.type ?? null);
  // If its code cannot be fetched, the usual page says so.
  const presenting = useLabState((state) => state.presenting && state.problem?.kind !== 'code');
  useRootAttributes(lab);
  return (
    <FileDrop>
      {presenting ? (
        <LazyPart>
          <Presentation onWhole={onWhole} />
        </LazyPart>
      ) : (
        <>
          <TopBar narrow={narrow} />
          <Notices />
          <Deferred fallback={<Still />}>{narrow ? <Phone onWhole={onWhole} /> : <Desk onWhole={onWhole} />}</Deferred>
        </>
      )}
      {asking !== null && (
        <LazyPart key={asking}>
          <Asked />
        </LazyPart>
      )}
    </FileDrop>
  );
}

/** The view or the dialog that is open. */
function Asked() {
  const asking = useLabState(({ dialog }) => dialog?.type ?? null);
  const view = VIEWS.find((name) => name === asking);
  if (view === undefined) return <Dialogs />;
  const View = VIEW_PARTS[view];
  return <View />;
}

/** The look of desk and phone before their parts are there: the cluster, and room for what follows. */
function Still() {
  const strings = useStrings(shellStrings);
  return (
    <main className={styles.desk}>
      <div className={styles.still}>
        <section className={styles.area} aria-label={strings.stage}>
          <Stage />
        </section>
      </div>
      <Strip />
    </main>
  );
}

/** A file dropped anywhere opens its run. */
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
    const file = event.dataTransfer.files[0];
    if (file === undefined) return;
    event.preventDefault();
    void import('#ui/shared/files.ts').then(({ openBlob }) => openBlob(lab, file));
  };
  return (
    <div
      className={styles.app}
      // Menus and dialogs stand elsewhere in the page, but React reports their events here.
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
