import { useEffect } from 'react';
import type { GuideState } from '#app/learn/guide/guide-state.ts';
import { useLabState } from '#ui/shared/use-lab.ts';

/** While a question is open, shows what happened but hides all conclusions (see the end of GuideBar.module.css). */
export function useHiddenAnswers({ phase, question, answer }: GuideState): void {
  const cameBack = useLabState(({ cursor, length }) => cursor < length - 1);
  const asks = question !== null && answer === null && (phase === 'standing' || cameBack);
  useEffect(() => {
    const { documentElement: root } = document;
    root.toggleAttribute('data-question', asks);
    return () => root.removeAttribute('data-question');
  }, [asks]);
}
