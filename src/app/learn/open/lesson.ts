/** Opens a lesson, or a link to one, as a run with its guide. */
import type { PluginSource } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { followLanguage } from './language.ts';
import { parsePlace, type GuidePlace } from '#app/learn/guide/place.ts';
import { resumed } from '#app/learn/guide/resume.ts';
import type { Lab } from '#app/lab.ts';
import { alternativeOf } from '#app/learn/course/alternative.ts';
import { lessonNamed, type Lesson } from '#app/learn/course/course.ts';
import { LessonPlayer, type OpenLesson } from '#app/learn/course/lesson-player.ts';
import { beginsAnew, isBegunBy, lessonWithRun } from '#app/learn/course/lesson-run.ts';
import { placementLesson, stepAt, type PlacementLessonState } from '#app/learn/course/placement-status.ts';
import { answerKey, prepareLesson, prepareWithPlugin } from '#app/learn/course/prepare.ts';
import { courseStrings } from '#app/learn/course/strings/en.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';

interface OpenOptions {
  readonly hideWhy?: boolean;
  /** Skips everything before the question. */
  readonly atQuestion?: boolean;
  readonly canUndo?: boolean;
}

export async function openLesson(
  lab: Lab,
  plugins: readonly PluginSource[],
  wanted: Lesson,
  { hideWhy = false, atQuestion = false, canUndo = false }: OpenOptions = {},
): Promise<void> {
  if (wanted.opens === null) return openPlacementLesson(lab, { ...wanted, hideWhy }, parsePlace(wanted.id));
  const lesson = await fetchLesson(lab, plugins, wanted, hideWhy);
  if (lesson === null) return;
  const { plugin, scenario, key, id } = lesson;
  await controllerOf(lab).whileLoading(async () => {
    if (atQuestion) {
      await lab.openShared(plugin, { trace: key.asked, position: key.asked.length, checksum: null }, null);
      return resumeLesson(lab, lesson, parsePlace(id));
    }
    await lab.open(plugin, scenario, null, canUndo);
    await startPlayer(lab, lesson).begin();
  });
}

/**
 * Opens `#lesson=NAME`, or a run followed by a position in its lesson. `openRun` opens the run alone. Returns false if
 * nothing was opened.
 */
export async function openLessonLink(
  lab: Lab,
  plugins: readonly PluginSource[],
  parameters: URLSearchParams,
  openRun: (fragment: string) => Promise<boolean>,
): Promise<boolean> {
  const place = parsePlace(parameters.get('lesson') ?? '');
  const wanted = lessonNamed(place.scenarioId);
  const hideWhy = parameters.get('hide') === 'why';
  const opened = await openRun(`#${new URLSearchParams([...parameters].filter(([key]) => key !== 'lesson'))}`);
  if (wanted === undefined) {
    lab.showProblem((language) => {
      const { cannotOpen, unknownLesson } = courseStrings[language];
      return { kind: 'link', title: cannotOpen, detail: unknownLesson(place.scenarioId.slice(0, 60)) };
    });
    return opened;
  }
  if (wanted.opens === null) {
    openPlacementLesson(lab, { ...wanted, hideWhy }, place);
    return true;
  }
  if (!parameters.has('s')) {
    await openLesson(lab, plugins, wanted, { hideWhy });
    return true;
  }
  const { scenario } = lab.store.getState().branch;
  const lesson = opened ? await fetchLesson(lab, plugins, wanted, hideWhy, scenario) : null;
  if (lesson !== null) await resumeLesson(lab, lesson, place);
  return opened;
}

function openPlacementLesson(lab: Lab, lesson: PlacementLessonState['lesson'], place: GuidePlace): void {
  controllerOf(lab).enter();
  placementLesson.setState({ lesson, step: stepAt(place), answer: place.answer }, true);
  lab.openDialog({ type: 'placement' });
}

/** Plays the run in which this option is right, and then shows the lesson's result again. */
export async function openAlternative(
  lab: Lab,
  { played: lesson, store }: LessonPlayer,
  option: number,
): Promise<void> {
  await controllerOf(lab).whileLoading(async () => {
    await lab.open(lesson.plugin, alternativeOf(lesson, option)!.scenario, null);
    const player = startPlayer(lab, lesson, option);
    player.store.setState({ answer: store.getState().answer });
    await player.begin();
  });
}

/**
 * Returns null if loading failed, in which case an error is shown, if something else was opened in the meantime, or if
 * `linked`, the scenario of a link, does not belong to the lesson.
 */
async function fetchLesson(
  lab: Lab,
  plugins: readonly PluginSource[],
  wanted: Lesson,
  hideWhy: boolean,
  linked?: Scenario,
): Promise<OpenLesson | null> {
  const { language } = lab.store.getState();
  const coming = prepareLesson(plugins, wanted, language)
    .then((lesson) => (linked === undefined ? lesson : lessonWithRun(lesson, linked)))
    .catch((error: unknown) => {
      if (!(error instanceof TypeError)) throw error; // A failed `import()` throws a TypeError.
      const { cannotOpen, notFetched } = courseStrings[language];
      lab.showProblem({ kind: 'exhibit', title: cannotOpen, detail: notFetched });
      return null;
    });
  const lesson = await lab.fetched('', coming);
  return lesson === null ? null : { ...lesson, key: answerKey(lesson), hideWhy };
}

async function resumeLesson(lab: Lab, lesson: OpenLesson, place: GuidePlace): Promise<void> {
  const state = lab.store.getState();
  const before = await resumed(lesson.guide, state, place, lesson);
  if (lab.store.getState().branch !== state.branch) return;
  // A task may have started another run, to which the earlier captions and answer do not apply.
  const isAnother = lesson.guide.tasks.slice(0, before.place.task + 1).some(beginsAnew);
  const isFirstRun = isBegunBy(lesson, undefined, state.branch.scenario);
  const marks = before.marks
    .filter(({ progress }) => isFirstRun || progress.task >= 0 || before.place.task < 0)
    .map((mark) => (isAnother ? { ...mark, progress: { ...mark.progress, truth: null } } : mark));
  startPlayer(lab, lesson).resume({ ...before, marks });
}

/** `option` is given if the player shows the run in which that option is right. */
function startPlayer(lab: Lab, lesson: OpenLesson, option?: number): LessonPlayer {
  const controller = controllerOf(lab);
  const { guide } = option === undefined ? lesson : alternativeOf(lesson, option)!;
  const player: LessonPlayer = new LessonPlayer(lab, lesson, guide, (run) => controller.ended(player, run));
  const translate = followLanguage(
    lab,
    lesson.language,
    (language) => prepareWithPlugin(lesson.plugin, lesson, language),
    (translated) => {
      player.lesson = { ...lesson, ...translated, key: { ...answerKey(translated), right: lesson.key.right } };
      player.translate((option === undefined ? translated : alternativeOf(translated, option)!).guide);
    },
  );
  controller.enter({ kind: 'lesson', player, translate });
  return player;
}
