/** The remarks above the key placement tool, with the keys of a remote control. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { placementLesson } from '#app/learn/course/placement-status.ts';
import { relatedRun } from '#app/play/handout.ts';
import { goBack, goOn } from '#app/play/remarks/reader.ts';
import { TYPING } from '#ui/shared/keyboard/typing.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import styles from './band.module.css';
import { RemarkBand } from './RemarkBand.tsx';

export function PlacementBand() {
  const lab = useLab();
  const isLesson = useStore(placementLesson) !== null;
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const move = { PageDown: goOn, PageUp: goBack }[event.key];
      const isTaken = event.target instanceof Element && event.target.closest(`${TYPING}, [role=dialog]`) !== null;
      if (move === undefined || isTaken || isLesson || relatedRun(lab) === null) return;
      event.preventDefault();
      void move(lab);
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [lab, isLesson]);
  return <div className={styles.onPage}>{!isLesson && <RemarkBand isOnPage />}</div>;
}
