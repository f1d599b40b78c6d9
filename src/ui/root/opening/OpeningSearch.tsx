/** The search during the introduction, which has a header of its own. Closing the search returns to the introduction. */
import { useEffect, type ComponentType } from 'react';
import { keptForDialog } from '#ui/shared/keyboard/typed-ahead.ts';
import { LazyPart } from '#ui/shared/loading/lazy.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './Opening.module.css';
import { openingStrings } from './strings/en.ts';

export type SearchDialog = ComponentType<{ readonly beforeAction?: () => Promise<void> }>;

export function OpeningSearch({
  Search,
  leave,
}: {
  readonly Search: SearchDialog;
  readonly leave: () => Promise<void>;
}) {
  const lab = useLab();
  const { search } = useStrings(openingStrings);
  const isOpen = useLabState(({ dialog }) => dialog?.type === 'palette');
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.key.toLowerCase() === 'k' && (event.ctrlKey || event.metaKey)) lab.openDialog({ type: 'palette' });
      else if (!keptForDialog(lab, event)) return;
      event.preventDefault();
    };
    window.addEventListener('keydown', onKey, true);
    return () => window.removeEventListener('keydown', onKey, true);
  }, [lab]);
  return (
    <>
      <button
        type="button"
        className={`${styles.quiet} ${styles.search}`}
        aria-label={search}
        title={search}
        onClick={() => lab.openDialog({ type: 'palette' })}
      >
        <svg viewBox="0 0 24 24" aria-hidden="true">
          <path d="M4 11a7 7 0 1 0 14 0a7 7 0 1 0-14 0m12 5l5 5" />
        </svg>
      </button>
      <LazyPart>{isOpen && <Search beforeAction={leave} />}</LazyPart>
    </>
  );
}
