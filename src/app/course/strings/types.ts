import type { Guide } from '#model/guide.ts';
import type { LessonId, PartId } from '#app/course/course.ts';

/** Title and aim are read before the question, and must not answer it. */
export interface LessonTexts {
  readonly title: string;
  readonly aim: string;
  /** The explanation after the run, of at most 60 words. */
  readonly why: string;
}

/** What a lesson leaves out comes from the guide of its scenario. */
export type LessonGuides = { readonly [id in LessonId]?: Partial<Pick<Guide, 'question' | 'stops' | 'tasks'>> };

export interface CourseStrings {
  readonly parts: { readonly [part in PartId]: string };
  readonly lessons: { readonly [id in LessonId]: LessonTexts };
  /** Of the lesson in the placement lab. Shares are in per cent. */
  readonly placement: {
    readonly before: string;
    readonly ask: string;
    readonly option: (ring: number, modulo: number) => string;
    readonly task: string;
    readonly action: string;
    readonly moved: (nodesBefore: number, ring: number, modulo: number) => string;
  };
  /** The name of the branch in which a lesson goes on after the reader has tried something else. */
  readonly continued: string;
  readonly cannotOpen: string;
  readonly unknownLesson: (name: string) => string;
  readonly notFetched: string;
  readonly notProgress: string;
  readonly badRecord: (where: string) => string;
  readonly tooManyRecords: (where: string, most: number) => string;
}
