/** The section "Ask me again" of the view `#learn`. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { progressOf } from '#app/course/progress.ts';
import { askAboutLessons, askAboutScenario } from '#app/review/round.ts';
import { dueLessons, reviewsOf, ROUND } from '#app/review/schedule.ts';
import learn from '#ui/course/learn.module.css';
import { LearnSection } from '#ui/course/LearnSection.tsx';
import { exhibits } from '#ui/shell/plugins.ts';
import controls from '#ui/theme/controls.module.css';
import { useLab, useWords } from '#ui/use-lab.ts';
import { reviewSectionWords } from './strings/strings.ts';

const newSeed = (): number => 1_000 + (Date.now() % 1_000_000);

export function Review() {
  const lab = useLab();
  const words = useWords(reviewSectionWords);
  const progress = useStore(progressOf(lab).store);
  const [now] = useState(Date.now);
  const reviews = reviewsOf(progress);
  const due = dueLessons(progress, now);
  const status = (): string => {
    if (reviews[0] === undefined) return words.none;
    if (due.length > 0) return words.due(due.length);
    // Also a time from an imported file that no calendar has.
    return Number.isNaN(new Date(reviews[0].due).getTime()) ? words.done : words.next(reviews[0].due);
  };
  const practise = (): void => {
    const seed = newSeed();
    const lessons = reviews.map((_, i) => reviews[(seed + i) % reviews.length]!.lesson);
    void askAboutLessons(lab, exhibits(), lessons, seed);
  };
  return (
    <LearnSection title={words.title} text={words.text}>
      <div className={learn.tools}>
        {due.length > 0 && (
          <button
            type="button"
            className={controls.primary}
            onClick={() => void askAboutLessons(lab, exhibits(), due, newSeed())}
          >
            {words.start(Math.min(due.length, ROUND))}
          </button>
        )}
        {due.length === 0 && reviews.length > 0 && (
          <button type="button" className={controls.button} onClick={practise}>
            {words.practise}
          </button>
        )}
        <button type="button" className={controls.button} onClick={() => void askAboutScenario(lab, newSeed())}>
          {words.scenario}
        </button>
        <span className={learn.soft}>{status()}</span>
      </div>
    </LearnSection>
  );
}
