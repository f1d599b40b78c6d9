/** Lists all challenges and marks the finished ones. Each is a link, so that a teacher can copy it. */
import { CircleCheck } from 'lucide-react';
import { useStore } from 'zustand';
import { progressOf } from '#app/learn/course/progress.ts';
import { CHALLENGES, type Challenge } from '#app/learn/exercises/challenges.ts';
import { exerciseStrings } from '#app/learn/exercises/strings/en.ts';
import learn from '#ui/pages/course/learn.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './exercises.module.css';
import { exercisePageStrings } from './strings/en.ts';

export function Challenges() {
  return (
    <ol className={learn.challenges}>
      {CHALLENGES.map((challenge) => (
        <li key={challenge.id}>
          <ChallengeLink challenge={challenge} />
        </li>
      ))}
    </ol>
  );
}

function ChallengeLink({ challenge: { id, number, solution } }: { readonly challenge: Challenge }) {
  const lab = useLab();
  const strings = useStrings(exercisePageStrings).list;
  const { title, task } = useStrings(exerciseStrings).challenges[id];
  const yours = useStore(progressOf(lab).store, ({ challenges }) => challenges[id]?.[1]);
  return (
    <a className={learn.lesson} href={`#challenge=${id}`}>
      <span className={learn.number}>{number}</span>
      <span>
        <strong>{title}</strong> <span className={learn.soft}>{task}</span>
        {solution !== null && (
          <span className={styles.figures}>
            <span>{strings.best(solution.length)}</span> {yours !== undefined && <span>{strings.yours(yours)}</span>}
          </span>
        )}
      </span>
      {yours !== undefined && (
        <CircleCheck size={18} className={learn.finished} role="img" aria-label={strings.finished} />
      )}
    </a>
  );
}
