/** Above both runs: the difference in one sentence, the way to the next, and whether faults go to both. */
import { ChevronFirst, ChevronRight, Lock, LockOpen, X } from 'lucide-react';
import { useStore } from 'zustand';
import { comparisonWords } from '#app/compare/strings/strings.ts';
import controls from '#ui/theme/controls.module.css';
import { useWords } from '#ui/use-lab.ts';
import styles from './compare.module.css';
import type { ComparisonProps } from './use-comparison.ts';
import { compareWords } from './strings/strings.ts';

export function ComparisonBar({ comparison }: ComparisonProps) {
  const words = useWords(compareWords);
  const { noDifference } = useWords(comparisonWords);
  const { finding, locked } = useStore(comparison.store);
  return (
    <section className={styles.bar} aria-label={words.comparison}>
      <p className={styles.sentence} role="status">
        {finding?.difference != null && <strong>{finding.isFirst ? words.isFirst : words.isLater} </strong>}
        {finding === null
          ? words.searching
          : (finding.difference?.sentence ?? noDifference(finding.until, finding.isFirst))}
      </p>
      <div className={styles.tools}>
        <button
          type="button"
          className={controls.button}
          aria-label={words.first}
          onClick={() => void comparison.toFirstDifference()}
        >
          <ChevronFirst size={16} aria-hidden />
          <span className={styles.long}>{words.first}</span>
        </button>
        <button type="button" className={controls.button} onClick={() => void comparison.toNextDifference()}>
          {words.next}
          <ChevronRight size={16} className={styles.long} aria-hidden />
        </button>
        <button
          type="button"
          className={`${controls.button} ${styles.lock}`}
          aria-pressed={locked}
          title={locked ? words.lockedHint : words.unlockedHint}
          onClick={() => comparison.setLocked(!locked)}
        >
          {locked ? <Lock size={14} aria-hidden /> : <LockOpen size={14} aria-hidden />}
          {words.locked}
        </button>
        <button
          type="button"
          className={controls.icon}
          aria-label={words.close}
          title={words.close}
          onClick={() => void comparison.keep(0)}
        >
          <X size={16} aria-hidden />
        </button>
      </div>
    </section>
  );
}
