/** The short course and the list of all lessons, grouped by part and marked if finished. No lesson is locked. */
import { CircleCheck, Play } from 'lucide-react';
import type { ComponentProps } from 'react';
import { useStore } from 'zustand';
import type { Lab } from '#app/lab.ts';
import { COURSE, PARTS, SHORT_COURSE, type Lesson, type PartId } from '#app/learn/course/course.ts';
import { openLesson } from '#app/learn/open/lesson.ts';
import { progressOf } from '#app/learn/course/progress.ts';
import { courseStrings } from '#app/learn/course/strings/en.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import content from '#ui/shared/page/content.module.css';
import { Section } from '#ui/shared/page/Section.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './learn.module.css';
import { lessonStrings } from '#ui/pages/lesson/strings/en.ts';
import { learnStrings } from './strings/en.ts';

export function ShortCourse() {
  const lab = useLab();
  const { toChallenges } = useStrings(lessonStrings);
  const strings = useStrings(learnStrings).list;
  const { lessons, parts } = useStrings(courseStrings);
  const isFinished = useFinished();
  const next = SHORT_COURSE.find((lesson) => !isFinished(lesson));
  const finished = SHORT_COURSE.filter(isFinished).length;
  return (
    <Section title={strings.core} text={strings.coreText(SHORT_COURSE.length)}>
      <div className={styles.tools}>
        {next === undefined ? (
          <a className={`${controls.primary} ${content.action}`} href="#/learn/challenges">
            {toChallenges}
          </a>
        ) : (
          <a className={`${controls.primary} ${content.action}`} {...lessonLink(lab, next, true)}>
            <Play size={14} aria-hidden />
            {(finished === 0 ? strings.start : strings.continue)(lessons[next.id].title)}
          </a>
        )}
        <span className={styles.soft}>{strings.count(finished, SHORT_COURSE.length)}</span>
      </div>
      <ol className={`${content.cards} ${styles.short}`}>
        {SHORT_COURSE.map((lesson) => (
          <li key={lesson.id} className={content.card} data-next={lesson === next || undefined}>
            <span className={styles.part}>
              {parts[lesson.part]}
              {isFinished(lesson) && (
                <CircleCheck size={16} className={styles.finished} role="img" aria-label={strings.finished} />
              )}
            </span>
            <a {...lessonLink(lab, lesson, true)}>{lessons[lesson.id].title}</a>
            <p>{lessons[lesson.id].aim}</p>
          </li>
        ))}
      </ol>
    </Section>
  );
}

export function AllLessons() {
  const strings = useStrings(learnStrings).list;
  const finished = COURSE.filter(useFinished()).length;
  return (
    <Section title={strings.title} text={strings.text(finished, COURSE.length)}>
      <div className={styles.parts}>
        {PARTS.map((part) => (
          <Part key={part} part={part} />
        ))}
      </div>
    </Section>
  );
}

function Part({ part }: { readonly part: PartId }) {
  const lab = useLab();
  const strings = useStrings(learnStrings).list;
  const title = useStrings(courseStrings).parts[part];
  const lessons = COURSE.filter((lesson) => lesson.part === part);
  const finished = lessons.filter(useFinished()).length;
  return (
    <div className={styles.card}>
      <div className={styles.partHead}>
        <svg
          viewBox="0 0 20 20"
          className={styles.ring}
          role="img"
          aria-label={strings.count(finished, lessons.length)}
        >
          <circle cx={10} cy={10} r={8} />
          <circle cx={10} cy={10} r={8} pathLength={lessons.length} strokeDasharray={`${finished} ${lessons.length}`} />
        </svg>
        <h3>{title}</h3>
        <button
          type="button"
          className={controls.plain}
          aria-label={strings.knownPart(title)}
          title={strings.knownPart(title)}
          onClick={() => {
            progressOf(lab).chooseCourse(false);
            void openLesson(lab, plugins(), lessons.at(-1)!, { atQuestion: true });
          }}
        >
          {strings.known}
        </button>
      </div>
      <ol>
        {lessons.map((lesson) => (
          <li key={lesson.id}>
            <LessonLink lesson={lesson} />
          </li>
        ))}
      </ol>
    </div>
  );
}

function LessonLink({ lesson }: { readonly lesson: Lesson }) {
  const lab = useLab();
  const strings = useStrings(learnStrings).list;
  const { title, aim } = useStrings(courseStrings).lessons[lesson.id];
  const finished = useFinished()(lesson);
  return (
    <a className={styles.lesson} {...lessonLink(lab, lesson, false)}>
      <span className={styles.number}>{lesson.number}</span>
      <span>
        <strong>{title}</strong>
        <span className={styles.soft}>{aim}</span>
      </span>
      {finished && <CircleCheck size={18} className={styles.finished} role="img" aria-label={strings.finished} />}
    </a>
  );
}

/**
 * Returns the props of a real link, so that a teacher can copy it. With `short`, “Next lesson” stays within the short
 * course.
 */
function lessonLink(lab: Lab, lesson: Lesson, short: boolean): ComponentProps<'a'> {
  return { href: `#lesson=${lesson.id}`, onClick: () => progressOf(lab).chooseCourse(short) };
}

function useFinished(): (lesson: Lesson) => boolean {
  const { lessons } = useStore(progressOf(useLab()).store);
  return ({ id }) => {
    const [, , ended = null] = lessons[id] ?? [];
    return ended !== null;
  };
}
