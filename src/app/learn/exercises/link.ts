/**
 * Encodes exercises in links. `challenge=<name>` or `exercise=1.<packed form and starting run>` opens one. A student's
 * link also has the student's run (`s=…`) before that and `answer=<option>` after it. Links never reveal which option
 * is right.
 */
import * as v from 'valibot';
import { firstBranch, type Branch } from '#app/run/branch.ts';
import { pluginNamed } from '#app/plugins/plugins.ts';
import { replayInSlices } from '#app/run/replay-in-slices.ts';
import { decodeLink, encodeLink, packJson, unpackJson } from '#app/share/codec.ts';
import { assemble } from '#app/share/scenario.ts';
import { signature } from '#app/share/signature.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { detailed, explain } from '#app/share/strings/strings.ts';
import { assert } from '#base/assert.ts';
import { nearestName } from '#base/nearest-name.ts';
import type { PluginSource } from '#model/plugin.ts';
import type { Language } from '#model/language.ts';
import { sentence, TextError } from '#model/sentence.ts';
import { repairLink } from '#app/share/link-repair.ts';
import { CHALLENGES } from './challenges.ts';
import { checkForm, isBlank } from './check-form.ts';
import { FORM_LIMITS, lastSeq, traceOf, type Exercise, type ExerciseForm } from './exercise.ts';
import { playOn } from '#app/run/simulate.ts';
import { exerciseStrings } from './strings/en.ts';

const FORMAT = 1;

const text = (most: number) => v.pipe(v.string(), v.maxLength(most));
const Packed = v.object({
  title: text(FORM_LIMITS.title),
  question: text(FORM_LIMITS.text),
  options: v.pipe(
    v.array(v.object({ say: text(FORM_LIMITS.option), comes: v.string() })),
    v.maxLength(FORM_LIMITS.options),
  ),
  task: text(FORM_LIMITS.text),
  goal: v.string(),
  hint: text(FORM_LIMITS.text),
  best: v.nullable(v.pipe(v.number(), v.safeInteger(), v.minValue(0))),
  run: v.string(),
});

/** The fragment of a teacher's link, without `#`. */
export async function encodeExercise(form: ExerciseForm, start: Branch, best: number | null): Promise<string> {
  const checksum = signature(start.moments.at(-1)!.world);
  const { fragment: run } = await encodeLink(start.plugin, {
    trace: traceOf(start),
    position: lastSeq(start),
    checksum,
  });
  const options = form.options.filter((option) => !isBlank(option));
  return `exercise=${FORMAT}.${await packJson(v.parse(Packed, { ...form, options, best, run }))}`;
}

/** `link` is a full URL or just its fragment. */
export function parametersOf(link: string): URLSearchParams {
  return new URLSearchParams(repairLink(link).slice(1));
}

/** Returns null if the link has no exercise. Throws a TextError if it cannot be read. */
export async function exerciseIn(
  plugins: readonly PluginSource[],
  link: string,
  language: Language,
): Promise<Exercise | null> {
  const parameters = parametersOf(link);
  const [name, packed] = [parameters.get('challenge'), parameters.get('exercise')];
  if (name !== null) return challengeNamed(plugins, name, language);
  return packed === null ? null : decodeExercise(plugins, packed);
}

/** Returns the option that the student chose, or null if the link has no valid option. */
export function answerIn(link: string, { options }: Exercise): number | null {
  const answer = parametersOf(link).get('answer');
  return [...options.keys()].find((index) => String(index) === answer) ?? null;
}

/** Replays and checks the run in a link. Throws a TextError unless the whole run replays identically. */
export async function branchIn(plugins: readonly PluginSource[], link: string): Promise<Branch> {
  const opened = await decodeLink(plugins, link);
  if (opened.plugin === null || opened.loadError !== null) throw toTextError(opened.loadError!);
  const { branch, loadError } = await replayInSlices(opened.plugin, opened.shared, () => undefined);
  if (loadError !== null) throw toTextError(loadError);
  return branch;
}

/** Looks up a challenge by name or number. Throws a TextError if there is none. */
export async function challengeNamed(
  plugins: readonly PluginSource[],
  name: string,
  language: Language,
): Promise<Exercise> {
  const challenge = CHALLENGES.find(({ id, number }) => id === name.toLowerCase() || String(number) === name);
  if (challenge === undefined) {
    const [typed, known] = [name.slice(0, FORM_LIMITS.title), CHALLENGES.map(({ id }) => id)];
    throw new TextError(sentence((each) => exerciseStrings[each].noChallenge(typed, nearestName(typed, known), known)));
  }
  const { id, protocol, begins, goal, solution } = challenge;
  const plugin = await pluginNamed(plugins, protocol);
  if ('kind' in plugin) throw toTextError(plugin);
  const { scenario, loadErrors } = assemble(plugin, challenge.scenario);
  assert(loadErrors.length === 0, `the scenario of the challenge ${id} is invalid`);
  return {
    ...exerciseStrings[language].challenges[id],
    question: '',
    options: [],
    key: null,
    goal,
    start: playOn(firstBranch(plugin, scenario), begins),
    best: solution?.length ?? null,
    challenge,
    address: `challenge=${id}`,
  };
}

async function decodeExercise(plugins: readonly PluginSource[], value: string): Promise<Exercise> {
  const [, version, packed] = /^([1-9]\d{0,8})\.(.*)$/s.exec(value) ?? [];
  if (packed === undefined) throw toTextError({ kind: 'damaged', detail: detailed((strings) => strings.garbled) });
  if (Number(version) > FORMAT) throw toTextError({ kind: 'newer-version', version: Number(version), newest: FORMAT });
  const read = await unpackJson(packed, Packed, (fields) => fields);
  if ('kind' in read) throw toTextError(read);
  const { run, ...form } = read;
  const start = await branchIn(plugins, run);
  const { problem, key } = checkForm(form, start);
  if (problem !== null) throw new TextError(problem);
  return { ...form, start, key, challenge: null, address: `exercise=${value}` };
}

function toTextError(loadError: LoadError): TextError {
  return new TextError(sentence((language) => explain(loadError, language)));
}
