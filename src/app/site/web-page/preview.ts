/** Decides what a saved page's preview says, which depends on whether its link opens an exercise, a lesson or a question. */
import { lessonNamed } from '#app/learn/course/course.ts';
import { lessonWithRun } from '#app/learn/course/lesson-run.ts';
import { answerKey, prepareLesson } from '#app/learn/course/prepare.ts';
import { exerciseIn, parametersOf } from '#app/learn/exercises/link.ts';
import { parsePlace } from '#app/learn/guide/place.ts';
import { placeIn } from '#app/learn/guide/place-in-run.ts';
import { resumed } from '#app/learn/guide/resume.ts';
import { replayToBranch, tellBranch } from '#app/narration/rounds/tell-run.ts';
import { phraseText } from '#app/play/ask/inquiry.ts';
import { witnessIn } from '#app/play/ask/shown-witness.ts';
import { askStrings } from '#app/play/ask/strings/en.ts';
import { cutAfter, type Branch } from '#app/run/branch.ts';
import { markQuestion } from '#app/site/address/mark-question.ts';
import { joinSentences } from '#base/prose.ts';
import { envOf } from '#kernel/initial-world.ts';
import type { Language } from '#model/language.ts';
import { POSSIBLE } from '#model/origin.ts';
import type { PluginSource } from '#model/plugin.ts';
import type { Phrase } from '#model/question.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { TextError } from '#model/sentence.ts';
import type { Round } from '#model/story/story.ts';
import { webPageStrings } from './strings/en.ts';

export type PreviewRound = Pick<Round, 'name' | 'text' | 'at' | 'kind' | 'chapter'>;

export interface Preview {
  /** The run to tell. If the reader is to answer a question, it ends before the answer. */
  readonly branch: Branch;
  /** Replaces the scenario's title. */
  readonly title?: string;
  readonly question?: string;
  readonly options?: readonly string[];
  /** The logs or votes that the question is about, one line per server. */
  readonly state?: readonly string[];
  readonly answer?: string;
  readonly detail?: string;
  /** Replaces the run's own rounds. */
  readonly rounds?: readonly PreviewRound[];
  readonly hidesConclusion?: boolean;
}

export interface PageLink {
  readonly plugins: readonly PluginSource[];
  readonly fragment: string;
  readonly language: Language;
}

/** Like the page, this falls back to the plain run if the rest of the link is damaged or does not fit that run. */
export async function choosePreview(branch: Branch, link: PageLink): Promise<Preview> {
  return (
    (await previewExercise(link)) ??
    (await previewLesson(branch, link)) ??
    (await previewWitness(branch, link)) ??
    (await previewGuide(branch, link)) ?? { branch }
  );
}

async function previewExercise({ plugins, fragment, language }: PageLink): Promise<Preview | null> {
  const exercise = await exerciseIn(plugins, fragment, language).catch((error: unknown) => {
    if (error instanceof TextError) return null;
    throw error;
  });
  if (exercise === null) return null;
  const strings = webPageStrings[language];
  const { start, title, question, options, goal } = exercise;
  const task = exercise.task || strings.reach(goal);
  return {
    branch: start,
    title: title || strings.exercise,
    // The page shows the task only after the question, whose answer it may give away.
    question: question || task,
    options: options.map(({ say }) => say),
    hidesConclusion: true,
  };
}

async function previewLesson(branch: Branch, { plugins, fragment, language }: PageLink): Promise<Preview | null> {
  const place = parsePlace(parametersOf(fragment).get('lesson') ?? '');
  const named = lessonNamed(place.scenarioId);
  if (named === undefined || named.opens === null) return null;
  const lesson = await lessonWithRun(await prepareLesson(plugins, named, language), branch.scenario);
  if (lesson === null) return null;
  const { title, plugin } = lesson;
  if (place.task >= 0 || branch.script.length > 0) return { branch, title };
  const { ask, options, asked } = answerKey(lesson);
  return { branch: replayToBranch(plugin, asked), title, question: ask, options, hidesConclusion: true };
}

/** Returns null unless the scenario's guide is waiting for a prediction. */
async function previewGuide(branch: Branch, { fragment, language }: PageLink): Promise<Preview | null> {
  const { plugin, scenario, script, moments } = branch;
  const parameters = parametersOf(fragment);
  const place = placeIn(plugin, scenario, parameters.get('g'));
  const cursor = Number(parameters.get('t') ?? moments.length - 1);
  if (place === null || place.answer !== null || script.length > 0 || moments[cursor] === undefined) return null;
  const { scenarioId } = place;
  const guide = (await plugin.guides?.(scenarioId))?.[language][scenarioId];
  if (guide === undefined) return null;
  const { marks } = await resumed(
    guide,
    { plugin, scenarioId, branch, cursor },
    place,
    presetNamed(plugin, scenarioId)!,
  );
  const asked = marks.at(-1)?.shown.question ?? null;
  return (
    asked && { branch: cutAfter(branch, cursor), question: asked.ask, options: asked.options, hidesConclusion: true }
  );
}

async function previewWitness(branch: Branch, { fragment, language }: PageLink): Promise<Preview | null> {
  const typed = parametersOf(fragment).get('ask');
  if (typed === null) return null;
  // Marking the run on screen again would lose its way back to the question.
  if (witnessIn(branch) === undefined) await markQuestion(branch, typed);
  const witness = witnessIn(branch);
  if (witness === undefined) return null;
  const say = (phrase: Phrase): string => phraseText(witness.questioner, phrase, language);
  const { text, result, stops = [] } = witness.read(branch);
  const asked = { branch, question: say(text) };
  if (result === null) return { ...asked, detail: webPageStrings[language].notShown };
  const answer = joinSentences([askStrings[language].yes, say(result.summary)]);
  const answered = { ...asked, answer, hidesConclusion: true };
  if (typed !== POSSIBLE) return { ...answered, detail: say(result.closing) };
  const { plugin, scenario, moments } = branch;
  const origin = await (await plugin.startModel!()).origin!();
  const { rounds } = await tellBranch(branch, language);
  return {
    ...answered,
    state: origin.printState(moments[result.event]!, envOf(plugin.protocol, scenario, scenario.servers[0]!)),
    rounds: [
      ...stops.map((stop): PreviewRound => ({
        kind: 'protocol',
        at: stop.at,
        name: say(stop.name),
        text: say(stop.text),
      })),
      ...rounds.filter(({ from }) => from > result.event),
    ],
  };
}
