/** The bar above both runs: their title, the buttons that find differences, and whether faults apply to both. */
import { ChevronFirst, ChevronRight, Lock, LockOpen, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { useLabState, useProtocolStrings, useStrings } from '#ui/shared/use-lab.ts';
import styles from './compare.module.css';
import type { ComparisonProps } from '#ui/shared/hooks/use-comparison.ts';
import { compareStrings } from './strings/en.ts';

/** `children` are shown at the conclusion, which has no row of its own for them. */
export function ComparisonBar({ comparison, children }: ComparisonProps & { readonly children: ReactNode }) {
  const strings = useStrings(compareStrings);
  const { scenarios } = useProtocolStrings();
  const title = useLabState(({ about, scenarioId }) => about || scenarios[scenarioId ?? '']?.title);
  const locked = useStore(comparison.store, (state) => state.locked);
  const isConcluded = useStore(comparison.store, (state) => state.ending !== null);
  return (
    <section className={styles.bar} aria-label={strings.comparison}>
      <p className={styles.about}>
        <span>{title ?? strings.comparison}</span>
        {isConcluded && <span className={styles.caveat}>{strings.caveat}</span>}
      </p>
      {isConcluded && children}
      <div className={styles.tools}>
        <button
          type="button"
          className={controls.plain}
          aria-label={strings.first}
          onClick={() => void comparison.toFirstDifference()}
        >
          <ChevronFirst size={16} aria-hidden />
          <span className={styles.long}>{strings.first}</span>
        </button>
        <button type="button" className={controls.plain} onClick={() => void comparison.toNextDifference()}>
          {strings.next}
          <ChevronRight size={16} className={styles.long} aria-hidden />
        </button>
        <button
          type="button"
          className={`${controls.plain} ${styles.lock}`}
          aria-pressed={locked}
          title={locked ? strings.lockedHint : strings.unlockedHint}
          onClick={() => comparison.setLocked(!locked)}
        >
          {locked ? <Lock size={14} aria-hidden /> : <LockOpen size={14} aria-hidden />}
          {strings.locked}
        </button>
        <IconButton label={strings.close} onClick={() => void comparison.keep(0)}>
          <X size={16} aria-hidden />
        </IconButton>
      </div>
    </section>
  );
}
