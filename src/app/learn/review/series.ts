/** A series of review questions, each played by the guide player. */
import type { Lesson } from '#app/learn/course/course.ts';
import { recordProgress } from '#app/learn/course/progress.ts';
import { inSlices } from '#hosts/event-loop.ts';
import { lead } from '#app/learn/open/guide.ts';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { Guide } from '#model/story/guide.ts';
import type { Language } from '#model/language.ts';
import type { PluginSource } from '#model/plugin.ts';
import { drawQuestion, endOf, type DrawnQuestion } from './draw.ts';
import { lessonQuestion } from './lesson-question.ts';
import { dueLessons, ROUND } from './schedule.ts';
import { reviewStrings } from './strings/en.ts';

interface Item {
  readonly draw: (language: Language) => Promise<DrawnQuestion | null>;
  /** The lesson that it reviews. */
  readonly lesson?: Lesson;
}

/** The remaining questions for each lab. */
const remaining = new WeakMap<Lab, readonly Item[]>();

/** The gap between the starting seeds of two questions, so that skipping seeds does not give both the same one. */
const SEED_STEP = 10;

export function askAboutLessons(
  lab: Lab,
  plugins: readonly PluginSource[],
  lessons: readonly Lesson[],
  seed: number,
): Promise<void> {
  remaining.set(
    lab,
    lessons.slice(0, ROUND).map((lesson, i) => ({
      lesson,
      draw: (language) => lessonQuestion(plugins, lesson, seed + i * SEED_STEP, language),
    })),
  );
  return askNext(lab);
}

/** Asks about the scenario on screen, even if it came from a link or a file. */
export function askAboutScenario(lab: Lab, seed: number): Promise<void> {
  const { plugin, branches } = lab.store.getState();
  const { scenario } = branches[0]!;
  const source = { plugin, scenario, until: endOf(scenario), preferred: [] };
  remaining.set(
    lab,
    Array.from({ length: ROUND }, (_, i) => ({
      draw: (language) => inSlices(drawQuestion(source, seed + i * SEED_STEP, language)),
    })),
  );
  return askNext(lab);
}

/** If there is no question to ask, that is reported and the run on screen stays. */
export async function askNext(lab: Lab): Promise<void> {
  const [item, ...rest] = remaining.get(lab) ?? [];
  if (item === undefined) return;
  const drawnIn = lab.store.getState().language;
  const strings = reviewStrings[drawnIn];
  const drawn = await lab.fetched(
    '',
    item.draw(drawnIn).then(
      (question) => question ?? strings.noQuestion,
      (error: unknown) => strings.notLoaded(error instanceof Error ? error.message : String(error)),
    ),
  );
  if (drawn === null) return;
  if ('detail' in drawn) {
    return lab.showProblem({ kind: 'exhibit', ...drawn });
  }
  remaining.set(lab, rest);
  const { plugin, scenario, until } = drawn;
  // The same seed draws the same question in every language.
  const make = async (language: Language): Promise<Guide> =>
    framed((language === drawnIn ? drawn : (await item.draw(language))!).guide, rest.length, language);
  const player = await controllerOf(lab).whileLoading(async () => {
    await lab.open(plugin, scenario, null);
    return lead(lab, make, { showsSetUp: true, until });
  });
  player?.store.subscribe(({ answer }, before) => {
    if (answer !== before.answer && item.lesson !== undefined) record(lab, item.lesson);
  });
}

/** Adds the text before a question, and the buttons after it. `left` is the number of questions that follow. */
function framed(guide: Guide, left: number, language: Language): Guide {
  const strings = reviewStrings[language];
  const next = [
    ...(left > 0 ? [{ text: strings.next(left), opens: 'review' }] : []),
    { text: strings.back, opens: '#learn' },
  ];
  return { ...guide, opening: strings.watch, end: { ...guide.end, next } };
}

/** Any answer counts as a review, but practising before the due date does not. */
function record(lab: Lab, lesson: Lesson): void {
  const progress = recordProgress(lab);
  if (progress !== null && dueLessons(progress.store.getState(), Date.now()).includes(lesson))
    progress.reviewed(lesson.id);
}
