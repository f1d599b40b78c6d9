/** The frame of every lesson: its title, the buttons that leave it, and focus handling between steps. */
import { X } from 'lucide-react';
import { useLayoutEffect, useRef, type ReactNode, type RefObject } from 'react';
import { useStore } from 'zustand';
import { COURSE, type Lesson } from '#app/learn/course/course.ts';
import { progressOf } from '#app/learn/course/progress.ts';
import { openLesson } from '#app/learn/open/lesson.ts';
import { courseStrings } from '#app/learn/course/strings/en.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { focusOn, reachedByPointer } from '#ui/shared/keyboard/reached.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { hasSubject, isSavedPage } from '#ui/shared/saved-page.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { lessonHeading } from './headings.ts';
import styles from './lesson.module.css';
import type { LessonStep } from './lesson-step.ts';
import { lessonStrings } from './strings/en.ts';

export type ShownLesson = Lesson & { readonly hideWhy: boolean };

interface Props {
  readonly lesson: ShownLesson;
  readonly step: LessonStep;
  readonly close: () => void;
  readonly children: ReactNode;
}

export function LessonFrame({ children, ...head }: Props) {
  const strings = useStrings(lessonStrings);
  return (
    <section ref={useStepFocus(head.step)} className={styles.bar} aria-label={strings.name} data-step={head.step}>
      <LessonHead {...head} />
      {children}
    </section>
  );
}

/** Whether the lesson is being taken as part of the short course. */
function useShortCourse({ core }: Lesson): boolean {
  return useStore(progressOf(useLab()).store, ({ isShortCourse }) => isShortCourse === true && core === true);
}

export function useLessonHeading(lesson: Lesson): string {
  const strings = useStrings(lessonStrings);
  const { title } = useStrings(courseStrings).lessons[lesson.id];
  return lessonHeading(strings, lesson, title, useShortCourse(lesson));
}

export function LessonHead(props: Omit<Props, 'children'>) {
  return (
    <div className={styles.head}>
      <h2>{useLessonHeading(props.lesson)}</h2>
      <LessonButtons {...props} />
    </div>
  );
}

export function LessonButtons({ lesson, step, close }: Omit<Props, 'children'>) {
  const lab = useLab();
  const strings = useStrings(lessonStrings);
  const embedded = useLabState((state) => state.embedded);
  const next = useNextLesson(lesson);
  return (
    <>
      {next !== null && step !== 'result' && (
        <button type="button" className={controls.plain} title={strings.skipHint} onClick={next}>
          {strings.skip}
        </button>
      )}
      {/* At a question, Skip question needs the room. */}
      {!embedded && !isSavedPage && step !== 'question' && (
        <button type="button" className={controls.plain} onClick={() => lab.openDialog({ type: 'learn' })}>
          {strings.all}
        </button>
      )}
      <IconButton label={strings.close} onClick={close}>
        <X size={16} aria-hidden />
      </IconButton>
    </>
  );
}

/**
 * Returns a function that opens the next lesson, staying within the short course if the user chose it. Returns null if
 * there is no next lesson or this one is embedded.
 */
export function useNextLesson(lesson: ShownLesson): (() => void) | null {
  const { hideWhy } = lesson;
  const lab = useLab();
  const short = useShortCourse(lesson);
  const later = COURSE.slice(COURSE.findIndex(({ id }) => id === lesson.id) + 1);
  // The placement lesson has no run, but a page of its own.
  const available = later.filter(({ opens }) => (opens === null ? !isSavedPage : hasSubject(opens)));
  const next = available.find(({ core }) => core === true || !short);
  if (next === undefined || lab.store.getState().embedded) return null;
  return () => void openLesson(lab, plugins(), next, { hideWhy });
}

/** At each step, focuses the control marked `data-first`, or else Next, unless the user is working elsewhere on the page. */
export function useStepFocus(step: LessonStep, prefersNext = false): RefObject<HTMLElement | null> {
  const bar = useRef<HTMLElement>(null);
  const embedded = useLabState((state) => state.embedded);
  const isNew = useRef(true);
  useLayoutEffect(() => {
    if (bar.current === null) return; // A detour has reached its conclusion.
    const first =
      (prefersNext ? null : bar.current.querySelector<HTMLElement>('[data-first]')) ??
      bar.current.closest('main')?.querySelector<HTMLElement>('[data-next]') ??
      null;
    const free =
      isNew.current ||
      (document.activeElement?.matches('body, main, [role=dialog], [data-spoken], [data-next]') ?? true);
    isNew.current = false;
    if (first !== null && free && (!embedded || document.hasFocus()))
      focusOn(first, step !== 'question' && reachedByPointer());
  }, [step, prefersNext, embedded]);
  return bar;
}
