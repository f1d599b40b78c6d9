/** All challenges, with what the reader has finished. Each is a link, so that a teacher can copy it. */
import { CircleCheck } from 'lucide-react';
import { useStore } from 'zustand';
import { progressOf } from '#app/course/progress.ts';
import { CHALLENGES, type Challenge } from '#app/exercises/challenges.ts';
import { openExercise } from '#app/exercises/open.ts';
import { exerciseWords } from '#app/exercises/strings/strings.ts';
import learn from '#ui/course/learn.module.css';
import { LearnSection } from '#ui/course/LearnSection.tsx';
import { exhibits } from '#ui/shell/plugins.ts';
import { useLab, useWords } from '#ui/use-lab.ts';
import styles from './exercises.module.css';
import { exercisePageWords } from './strings/strings.ts';

export function Challenges() {
  const words = useWords(exercisePageWords).list;
  return (
    <LearnSection title={words.title} text={words.text}>
      <ol className={`${learn.card} ${styles.challenges}`}>
        {CHALLENGES.map((challenge) => (
          <li key={challenge.id}>
            <ChallengeLink challenge={challenge} />
          </li>
        ))}
      </ol>
    </LearnSection>
  );
}

function ChallengeLink({ challenge: { id, number, solution } }: { readonly challenge: Challenge }) {
  const lab = useLab();
  const words = useWords(exercisePageWords).list;
  const { title, task } = useWords(exerciseWords).challenges[id];
  const yours = useStore(progressOf(lab).store, ({ challenges }) => challenges[id]?.[1]);
  const link = `#challenge=${id}`;
  return (
    <a
      className={learn.lesson}
      href={link}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return;
        event.preventDefault();
        void openExercise(lab, exhibits(), link);
      }}
    >
      <span className={learn.number}>{number}</span>
      <span>
        <strong>{title}</strong> <span className={learn.soft}>{task}</span>
        {solution !== null && (
          <span className={styles.figures}>
            <span>{words.best(solution.length)}</span> {yours !== undefined && <span>{words.yours(yours)}</span>}
          </span>
        )}
      </span>
      {yours !== undefined && (
        <CircleCheck size={18} className={learn.finished} role="img" aria-label={words.finished} />
      )}
    </a>
  );
}
