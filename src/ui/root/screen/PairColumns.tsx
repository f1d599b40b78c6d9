/** Two runs in two columns. On a phone, the user swipes between them or uses the A/B switch. */
import { useEffect, useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { LETTERS, SIDES, type Side } from '#app/play/compare/pair.ts';
import { systemNames } from '#app/play/compare/titles.ts';
import { handoutOf } from '#app/play/handout.ts';
import { RemarkBand } from '#ui/root/remarks/lazy-band.ts';
import { LazyPart } from '#ui/shared/loading/lazy.tsx';
import { WatchFromStart } from '#ui/root/narration/Links.tsx';
import { PairNarration } from '#ui/root/narration/PairNarration.tsx';
import compare from '#ui/run/compare/compare.module.css';
import { ComparisonBar } from '#ui/run/compare/ComparisonBar.tsx';
import { RunFrame } from '#ui/run/compare/RunFrame.tsx';
import { compareStrings } from '#ui/run/compare/strings/en.ts';
import { useSmallWindow } from '#ui/run/use-layout.ts';
import type { ComparisonProps } from '#ui/shared/hooks/use-comparison.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { PictureArea, StageArea } from './Areas.tsx';
import { Pane } from './Pane.tsx';
import styles from './screen.module.css';

export function PairColumns({ comparison }: ComparisonProps) {
  const lab = useLab();
  const { drawers } = lab.screen;
  const hasRemarks = useStore(handoutOf(lab), (handout) => handout !== null);
  const isPhone = useMedia('(width < 700px)');
  const isSmall = useSmallWindow();
  const presenting = useLabState((state) => state.presenting);
  // The table of both runs exists only during a comparison.
  useEffect(() => () => drawers.setState(({ tab }) => ({ tab: tab === 'table' ? null : tab })), [drawers]);
  const runs = SIDES.map((side) => (
    <RunFrame key={side} comparison={comparison} side={side}>
      <StageArea isTitled={false} />
      <Pane>
        <PictureArea isLandmark={false} />
      </Pane>
    </RunFrame>
  ));
  const remarks = <LazyPart>{hasRemarks && <RemarkBand />}</LazyPart>;
  const narration = <PairNarration comparison={comparison} />;
  return (
    <>
      <div data-result>
        <ComparisonBar comparison={comparison}>{!isPhone && !presenting && <WatchFromStart />}</ComparisonBar>
      </div>
      {isSmall && remarks}
      {isSmall && narration}
      {isPhone ? <Pages comparison={comparison}>{runs}</Pages> : <div className={styles.pair}>{runs}</div>}
      {!isSmall && remarks}
      {!isSmall && <Pane>{narration}</Pane>}
    </>
  );
}

/** The page in view is the active run. */
function Pages({ comparison, children }: ComparisonProps & { readonly children: React.ReactNode }) {
  const strings = useStrings(compareStrings);
  const active = useStore(comparison.store, (state) => state.active);
  const language = useLabState((state) => state.language);
  const names = systemNames(comparison.branches, language);
  const pages = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = pages.current!;
    // During a swipe the active page is already in view, and scrolling would pull it from under the finger.
    if (pageInView(element) !== active) element.scrollLeft = active * element.clientWidth;
  }, [active]);
  return (
    <>
      <div className={compare.pager}>
        {SIDES.map((side) => (
          <button key={side} type="button" aria-pressed={side === active} onClick={() => comparison.activate(side)}>
            {names === null ? strings.run(LETTERS[side]) : `${LETTERS[side]} · ${names[side]}`}
          </button>
        ))}
      </div>
      <div
        ref={pages}
        className={compare.pages}
        onScroll={(event) => comparison.activate(pageInView(event.currentTarget))}
      >
        {children}
      </div>
    </>
  );
}

function pageInView({ scrollLeft, clientWidth }: HTMLElement): Side {
  return scrollLeft > clientWidth / 2 ? 1 : 0;
}
