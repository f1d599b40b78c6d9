/** The frame around one of the two runs, with its title. Interacting with anything inside makes it the active run. */
import { CircleX, TriangleAlert, Maximize } from 'lucide-react';
import { useEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { violatedAt } from '#app/run/branch.ts';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import { LETTERS, type Side } from '#app/play/compare/pair.ts';
import { runHeadings } from '#app/play/compare/titles.ts';
import { followSelection } from '#ui/run/stage/interaction/focus-selection.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { LabContext, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './compare.module.css';
import { useBoth } from './use-both.ts';
import type { ComparisonProps } from '#ui/shared/hooks/use-comparison.ts';
import { compareStrings } from './strings/en.ts';

interface RunProps extends ComparisonProps {
  readonly side: Side;
}

export function RunFrame({ comparison, side, children }: RunProps & { readonly children: ReactNode }) {
  const strings = useStrings(compareStrings);
  const active = useStore(comparison.store, (state) => state.active === side);
  const isConcluded = useStore(comparison.store, (state) => state.ending !== null);
  const lab = comparison.labs[side];
  const frame = useRef<HTMLElement>(null);
  useEffect(() => followSelection(lab, frame.current!), [lab]);
  return (
    <section
      ref={frame}
      className={styles.run}
      aria-label={strings.run(LETTERS[side])}
      data-run={LETTERS[side]}
      data-active={active || undefined}
      data-concluded={isConcluded || undefined}
      onPointerDownCapture={() => comparison.activate(side)}
      onFocusCapture={() => comparison.activate(side)}
    >
      <Heading comparison={comparison} side={side} />
      <LabContext value={lab}>{children}</LabContext>
    </section>
  );
}

function Heading({ comparison, side }: RunProps) {
  const strings = useStrings(compareStrings);
  const language = useLabState((state) => state.language);
  const { positions } = useBoth(comparison);
  const title = runHeadings([positions[0].branch, positions[1].branch], language)[side];
  const outcome = outcomeAt(positions[side].branch, positions[side].cursor, language);
  return (
    <div className={styles.heading}>
      <h2 title={title}>
        <span className={styles.letter}>{LETTERS[side]}</span> <span className={styles.title}>{title}</span>
      </h2>
      {violatedAt(positions[side].branch, positions[side].cursor) && (
        <span className={styles.violated} data-result role="alert">
          <CircleX size={14} aria-hidden />
          {strings.violated}
        </span>
      )}
      {outcome.state === 'failed-not-guaranteed' && (
        <span className={styles.violated} data-warns data-result role="alert" title={outcome.text}>
          <TriangleAlert size={14} aria-hidden />
          {strings.unguaranteed}
        </span>
      )}
      <button
        type="button"
        className={controls.plain}
        title={strings.keepHint(LETTERS[side])}
        onClick={() => void comparison.keep(side)}
      >
        <Maximize size={14} aria-hidden />
        {strings.keep(LETTERS[side])}
      </button>
    </div>
  );
}
