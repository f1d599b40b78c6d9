/** The user's progress, stored only on this device. In a frame, or if storage is blocked, it is kept in memory. */
import * as v from 'valibot';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { sentence, TextError } from '#model/sentence.ts';
import type { Lab } from '#app/lab.ts';
import { Stored, type Area } from '#app/screen/stored.ts';
import { courseStrings } from './strings/en.ts';

const FORMAT = 'consensus-lab progress 1';
/** The maximum number of records of each kind. Unknown names are kept, because another release may use them. */
const MOST_RECORDS = 500;

/** Times are Unix milliseconds. Records are tuples to keep the total at a few KB. */
export interface CourseProgress {
  /** `answer` is the first answer given, or null for "I don't know". `ended` is null until the lesson is finished. */
  readonly lessons: Records<readonly [when: number, answer: number | null, ended: number | null]>;
  /** The solved challenges. `choices` is the smallest number of actions used. */
  readonly challenges: Records<readonly [when: number, choices: number]>;
  /** For each lesson, when it was last reviewed and how many times. */
  readonly reviews: Records<readonly [when: number, count: number]>;
  /** The steps of "Build Raft yourself": when each was last opened, and when its tests first passed. */
  readonly steps: Records<readonly [opened: number, passed: number | null]>;
  /** True if the user is taking only the short course. */
  readonly isShortCourse?: boolean | undefined;
}
type Records<T> = { readonly [name: string]: T };

const NOTHING: CourseProgress = { lessons: {}, challenges: {}, reviews: {}, steps: {} };

const Count = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(8.64e15));
const records = <S extends v.GenericSchema>(record: S) =>
  v.pipe(v.record(v.pipe(v.string(), v.maxLength(80)), record), v.maxEntries(MOST_RECORDS));
const ProgressFile = v.object({
  format: v.literal(FORMAT),
  lessons: records(v.tuple([Count, v.nullable(Count), v.nullable(Count)])),
  challenges: records(v.tuple([Count, Count])),
  reviews: records(v.tuple([Count, Count])),
  // Files from earlier releases have no steps.
  steps: v.optional(records(v.tuple([Count, v.nullable(Count)])), {}),
  isShortCourse: v.optional(v.boolean()),
});

export class ProgressStore {
  readonly store: StoreApi<CourseProgress>;
  private readonly stored: Stored<CourseProgress>;

  constructor(area: Area) {
    this.stored = new Stored('progress', { parse: parseProgress, print: printProgress }, area);
    this.store = createStore(() => this.current());
    this.stored.subscribe(() => this.store.setState(this.current(), true));
  }

  /** False if progress is lost when the page closes. */
  get lasts(): boolean {
    return this.stored.isSaved();
  }

  /** Only the first answer is kept. */
  answered(lesson: string, answer: number | null, now = Date.now()): void {
    this.add({ lessons: { [lesson]: [now, answer, null] } });
  }

  ended(lesson: string, now = Date.now()): void {
    this.add({ lessons: { [lesson]: [now, null, now] } });
  }

  won(challenge: string, choices: number, now = Date.now()): void {
    this.add({ challenges: { [challenge]: [now, choices] } });
  }

  reviewed(lesson: string, now = Date.now()): void {
    this.add({ reviews: { [lesson]: [now, (this.current().reviews[lesson]?.[1] ?? 0) + 1] } });
  }

  openedStep(step: string, now = Date.now()): void {
    this.add({ steps: { [step]: [now, null] } });
  }

  passedStep(step: string, now = Date.now()): void {
    this.add({ steps: { [step]: [0, now] } });
  }

  chooseCourse(isShortCourse: boolean): void {
    this.add({ isShortCourse });
  }

  export(): string {
    return printProgress(this.current());
  }

  /**
   * Merges the text into the existing progress and returns what it contained. Throws a TextError, without changing
   * anything, if it is invalid.
   */
  import(text: string): CourseProgress {
    const progress = parseProgress(text);
    // Never store something that could not be read back.
    this.add(parseProgress(printProgress(merged(this.current(), progress))));
    return progress;
  }

  forget(): void {
    this.stored.set(null);
  }

  private add(news: Partial<CourseProgress>): void {
    this.stored.set(merged(this.current(), { ...NOTHING, ...news }));
  }

  private current(): CourseProgress {
    return this.stored.get() ?? NOTHING;
  }
}

const stores = new WeakMap<Lab['screen'], ProgressStore>();

export function progressOf({ screen, store }: Lab): ProgressStore {
  const progress = stores.get(screen) ?? new ProgressStore(store.getState().embedded ? 'memory' : 'device');
  stores.set(screen, progress);
  return progress;
}

/** Returns the store to record progress in, or null during a presentation, where the audience gives the answers. */
export function recordProgress(lab: Lab): ProgressStore | null {
  return lab.store.getState().presenting ? null : progressOf(lab);
}

/** Counts what has been completed. A lesson or a step also has a record if it was only begun. */
export function countCompleted({ lessons, challenges, steps }: CourseProgress) {
  return {
    lessons: Object.values(lessons).filter(([, , ended]) => ended !== null).length,
    challenges: Object.keys(challenges).length,
    steps: Object.values(steps).filter(([, passed]) => passed !== null).length,
  };
}

/** Keeps the first answer, the best solution, the latest review and every passed step. */
function merged(old: CourseProgress, news: CourseProgress): CourseProgress {
  const isShortCourse = news.isShortCourse ?? old.isShortCourse;
  return {
    lessons: joined(old.lessons, news.lessons, (a, b) => {
      const [when, answer] = b[0] < a[0] ? b : a;
      return [when, answer, a[2] ?? b[2]] as const;
    }),
    challenges: joined(old.challenges, news.challenges, (a, b) => (b[1] < a[1] ? b : a)),
    reviews: joined(old.reviews, news.reviews, (a, b) => [Math.max(a[0], b[0]), Math.max(a[1], b[1])] as const),
    steps: joined(old.steps, news.steps, (a, b) => [Math.max(a[0], b[0]), a[1] ?? b[1]] as const),
    ...(isShortCourse !== undefined && { isShortCourse }),
  };
}

function joined<T>(old: Records<T>, news: Records<T>, both: (old: T, record: T) => T): Records<T> {
  const added = Object.entries(news).map(
    ([name, record]) => [name, Object.hasOwn(old, name) ? both(old[name]!, record) : record] as const,
  );
  return { ...old, ...Object.fromEntries(added) };
}

function printProgress(progress: CourseProgress): string {
  return JSON.stringify({ format: FORMAT, ...progress });
}

function parseProgress(text: string): CourseProgress {
  const read = v.safeParse(v.pipe(v.string(), v.parseJson(), ProgressFile), text);
  if (read.success) {
    const { format: _, ...progress } = read.output;
    return progress;
  }
  const [issue] = read.issues;
  const where = v.getDotPath(issue) ?? 'format';
  throw new TextError(
    sentence((language) => {
      const { notProgress, tooManyRecords, badRecord } = courseStrings[language];
      if (issue.type === 'max_entries') return tooManyRecords(where, MOST_RECORDS);
      return where === 'format' ? notProgress : badRecord(where.slice(0, 100));
    }),
  );
}
