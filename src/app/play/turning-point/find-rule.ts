/** Finds the rule that decides a run's turning point, and what would have gone wrong without it. */
import { loadConclusions, type Concluded } from '#app/narration/rounds/conclusion/conclude.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { resultsAt } from '#app/narration/verdicts/outcome-at.ts';
import { carriedMoments } from '#app/play/repeat/carry-over.ts';
import type { Branch } from '#app/run/branch.ts';
import { items } from '#base/sequence.ts';
import { PROMISES } from '#checks/properties.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { OpId } from '#model/protocol.ts';
import type { WithoutRule } from '#model/story/story.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { replayWith, type Pause } from './replay.ts';

/** Without the rule, a property must fail within this time after the run's end. */
const EXTRA_TIME_MS = 1_000;

/** `run` ends at its `conclusion`, and `event` is its turning point. A rule with a plainly worded harm is preferred. */
export async function findProtectingRule(
  run: Branch,
  conclusion: Conclusion,
  event: number,
  language: Language,
  pause: Pause,
): Promise<WithoutRule | null> {
  const { plugin, script } = run;
  const { off } = run.scenario;
  if (hasFailed(run)) return null;
  let first: WithoutRule | null = null;
  for (const { id } of plugin.rules.filter((rule) => !off.includes(rule.id))) {
    const scenario = { ...run.scenario, off: [...off, id] };
    if (!(await firstDiffersAt(run, scenario, event, pause))) continue;
    const unprotected = await replayWith(run, { scenario }, EXTRA_TIME_MS, pause);
    if (unprotected.script.length < script.length || !hasFailed(unprotected)) continue;
    // The failure must depend on both the user's actions and the missing rule.
    if (hasFailed(await replayWith(run, { scenario, script: [] }, EXTRA_TIME_MS, pause))) continue;
    if (hasFailed(await replayWith(run, {}, EXTRA_TIME_MS, pause))) return null;
    const { conclusion: outcome, isHarmPlain } = await conclusionOf(unprotected, language);
    if (abortsEitherWay(run, event, [conclusion, outcome])) continue;
    const found = { rule: id, title: plugin.strings[language].rules[id]?.title ?? id, text: outcome.text };
    if (isHarmPlain) return found;
    first ??= found;
  }
  return first;
}

/** Notes are left out, because a rule that changes only a note has not changed what the node does. */
const behaviourIn = ({ world, effects }: Moment): string =>
  JSON.stringify([world.now, effects.filter(({ type }) => type !== 'note')]);

async function firstDiffersAt(run: Branch, scenario: Scenario, event: number, pause: Pause): Promise<boolean> {
  for (const moment of carriedMoments(run, { ...run, scenario }, { maxEvents: event })) {
    const { seq } = moment.world;
    if (behaviourIn(moment) !== behaviourIn(run.moments[seq]!)) return seq === event;
    if (seq === event) break;
    await pause();
  }
  return false;
}

/**
 * Excused failures count too, because switching a rule off can withdraw an excuse without changing what happens. The
 * exceptions are waiting, and linearizability that was never guaranteed.
 */
function hasFailed(branch: Branch): boolean {
  const deadlines = branch.plugin.properties.filter(({ timed }) => timed).map(({ name }) => name);
  const tolerated = new Set([...deadlines, 'non-blocking', PROMISES.linearizable]);
  return resultsAt(branch, branch.moments.length - 1).some(
    ({ name, state, failure }) => failure !== null && (state === 'violated' || !tolerated.has(name)),
  );
}

async function conclusionOf(branch: Branch, language: Language): Promise<Concluded> {
  const conclusions = await loadConclusions(await loadVoice(branch.plugin, branch.scenario, language));
  return conclusions.at(branch, branch.moments.length - 1, { name: '', text: '' });
}

/** The rule is a side issue if the requests that are in progress at `event` are lost both with and without it. */
function abortsEitherWay({ histories }: Branch, event: number, conclusions: readonly Conclusion[]): boolean {
  const begun = items(histories[event]!.operations);
  // The servers can still be working on the latest request after its client has had a response.
  const current = begun.filter((one) => one.returned === null || one === begun.at(-1));
  const isLost = (op: OpId): boolean =>
    conclusions.every(({ writes }) => writes.some((write) => write.op === op && write.fate === 'lost'));
  return current.length > 0 && current.every(({ op }) => isLost(op));
}
