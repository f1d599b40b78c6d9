/** The line that says that a picture's cells can be asked about, and the card that a click opens. */
import { useEffect, type RefObject } from 'react';
import { useStore } from 'zustand';
import { hasQuestions } from '#app/play/ask/load-inquiry.ts';
import { askingOf } from '#ui/run/asking.ts';
import { useNow } from '#ui/run/now.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './Panels.module.css';
import { panelStrings } from './strings/en.ts';
import { isDrawing, type Picture } from './tabs.ts';
import { usePanels } from './use-panels.ts';

const QuestionCard = lazyPart(async () => (await import('#ui/run/ask/QuestionCard.tsx')).QuestionCard);

export function QuestionHint({ picture }: { readonly picture: Picture }) {
  const { ask } = useStrings(panelStrings).logs;
  const type = picture.panels.find(isDrawing)?.type;
  const verb = useMedia('(pointer: coarse)') ? ask.tap : ask.click;
  return (
    <p className={styles.invitation} data-after-introduction>
      {ask[type === 'logs' || type === 'lanes' ? type : 'values'](verb)}
    </p>
  );
}

export function Questions({ area }: { readonly area: RefObject<HTMLElement | null> }) {
  const lab = useLab();
  const asked = useStore(askingOf(lab), (state) => state.asked);
  const panels = usePanels();
  const canAsk = hasQuestions(useNow().branch);
  useEffect(
    () =>
      lab.store.subscribe(({ branch, status, dialog }, was) => {
        if (branch !== was.branch || dialog !== was.dialog || (status === 'playing' && was.status !== status))
          askingOf(lab).setState({ asked: null });
      }),
    [lab],
  );
  if (asked === null || !canAsk) return null;
  return (
    <LazyPart>
      <QuestionCard asked={asked} panels={panels} picture={area} />
    </LazyPart>
  );
}
