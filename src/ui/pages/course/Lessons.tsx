/** All lessons by part, with what the reader has finished. Nothing is locked. */
import { CircleCheck, Star } from 'lucide-react';
import { useStore } from 'zustand';
import { COURSE, PARTS, type Lesson, type PartId } from '#app/course/course.ts';
import { openLesson } from '#app/course/open.ts';
import { progressOf } from '#app/course/progress.ts';
import { courseStrings } from '#app/course/strings/strings.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { WorksheetButton } from './worksheet/WorksheetButton.tsx';
import styles from './learn.module.css';
import { LearnSection } from './LearnSection.tsx';
import { shortCourse } from '#ui/pages/lesson/short-course.ts';
import { learnStrings } from './strings/strings.ts';

const CORE = COURSE.filter(({ core }) => core);

export function Lessons() {
  const lab = useLab();
  const strings = useStrings(learnStrings).list;
  const texts = useStrings(courseStrings).lessons;
  const isFinished = useFinished();
  const short = useStore(shortCourse);
  const lessons = short ? CORE : COURSE;
  const next = lessons.find((lesson) => !isFinished(lesson));
  const finished = lessons.filter(isFinished).length;
  return (
    <LearnSection title={strings.title} text={strings.text}>
      <div className={styles.tools}>
        {next !== undefined && (
          <button type="button" className={controls.primary} onClick={() => void openLesson(lab, plugins(), next)}>
            {(finished === 0 ? strings.start : strings.continue)(texts[next.id].title)}
          </button>
        )}
        <label>
          <input
            type="checkbox"
            checked={short}
            onChange={({ target }) => shortCourse.setState(target.checked, true)}
          />
          <Star size={14} aria-hidden />
          {strings.coreOnly(CORE.length)}
        </label>
        <span className={styles.soft}>{strings.count(finished, lessons.length)}</span>
        <WorksheetButton />
      </div>
      <div className={styles.parts}>
        {PARTS.map((part) => (
          <Part key={part} part={part} short={short} />
        ))}
      </div>
    </LearnSection>
  );
}

function Part({ part, short }: { readonly part: PartId; readonly short: boolean }) {
  const lab = useLab();
  const strings = useStrings(learnStrings).list;
  const title = useStrings(courseStrings).parts[part];
  const lessons = (short ? CORE : COURSE).filter((lesson) => lesson.part === part);
  const finished = lessons.filter(useFinished()).length;
  if (lessons.length === 0) return null;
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
          onClick={() => void openLesson(lab, plugins(), lessons.at(-1)!, { atQuestion: true })}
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

/** A link, so that a teacher can copy it. */
function LessonLink({ lesson }: { readonly lesson: Lesson }) {
  const lab = useLab();
  const strings = useStrings(learnStrings).list;
  const { title, aim } = useStrings(courseStrings).lessons[lesson.id];
  const finished = useFinished()(lesson);
  return (
    <a
      className={styles.lesson}
      href={`#lesson=${lesson.id}`}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return;
        event.preventDefault();
        void openLesson(lab, plugins(), lesson);
      }}
    >
      <span className={styles.number}>{lesson.number}</span>
      <span>
        <strong>{title}</strong> {lesson.core && <Star size={12} role="img" aria-label={strings.core} />}
        <span className={styles.soft}>{aim}</span>
      </span>
      {finished && <CircleCheck size={18} className={styles.finished} role="img" aria-label={strings.finished} />}
    </a>
  );
}

function useFinished(): (lesson: Lesson) => boolean {
  const { lessons } = useStore(progressOf(useLab()).store);
  return ({ id }) => {
    const [, , ended = null] = lessons[id] ?? [];
    return ended !== null;
  };
}
