/** The Review section of the Learn page. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { progressOf } from '#app/learn/course/progress.ts';
import { askAboutLessons, askAboutScenario } from '#app/learn/review/series.ts';
import { dueLessons, reviewsOf, ROUND } from '#app/learn/review/schedule.ts';
import learn from '#ui/pages/course/learn.module.css';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { Section } from '#ui/shared/page/Section.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { reviewSectionStrings } from './strings/en.ts';

const newSeed = (): number => 1_000 + (Date.now() % 1_000_000);

export function Review() {
  const lab = useLab();
  const strings = useStrings(reviewSectionStrings);
  const progress = useStore(progressOf(lab).store);
  const hasRun = useLabState((state) => state.hasRun);
  const [now] = useState(Date.now);
  const reviews = reviewsOf(progress);
  const due = dueLessons(progress, now);
  const status = (): string => {
    if (reviews[0] === undefined) return strings.none;
    if (due.length > 0) return strings.due(due.length);
    // An imported file may contain a time that is not a valid date.
    return Number.isNaN(new Date(reviews[0].due).getTime()) ? strings.done : strings.next(reviews[0].due);
  };
  const practise = (): void => {
    const seed = newSeed();
    const lessons = reviews.map((_, i) => reviews[(seed + i) % reviews.length]!.lesson);
    void askAboutLessons(lab, plugins(), lessons, seed);
  };
  return (
    <Section title={strings.title} text={strings.text}>
      <div className={learn.tools}>
        {due.length > 0 && (
          <button
            type="button"
            className={controls.primary}
            onClick={() => void askAboutLessons(lab, plugins(), due, newSeed())}
          >
            {strings.start(Math.min(due.length, ROUND))}
          </button>
        )}
        {due.length === 0 && reviews.length > 0 && (
          <button type="button" className={controls.button} onClick={practise}>
            {strings.practise}
          </button>
        )}
        {hasRun && (
          <button type="button" className={controls.button} onClick={() => void askAboutScenario(lab, newSeed())}>
            {strings.scenario}
          </button>
        )}
        <span className={learn.soft}>{status()}</span>
      </div>
    </Section>
  );
}
