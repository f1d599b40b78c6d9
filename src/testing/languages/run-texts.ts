/** Collects what the run screen says about a run, and pairs English texts with their translations. */
import { panelsOf, viewOf } from '#app/plugins/plugin-view.ts';
import { violationText } from '#app/plugins/property-strings.ts';
import { extend, firstBranch, type Branch } from '#app/run/branch.ts';
import { loadConclusions } from '#app/narration/rounds/conclusion/conclude.ts';
import { Reading } from '#app/narration/rounds/reading.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import { failureText, reasonText } from '#app/narration/verdicts/outcome.ts';
import { joinSentences } from '#base/prose.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';

export interface TextPair {
  /** The path of the text, without indices: 'rounds.outlook'. */
  readonly place: string;
  readonly english: string;
  readonly translated: string;
}

/** Panels are large and change slowly, so they are read only this many times per run. */
const PICTURES_PER_RUN = 6;

export function playUntil(plugin: ProtocolPlugin, scenario: Scenario, until: Millis, mostEvents: number): Branch {
  const branch = firstBranch(plugin, scenario);
  const scheduler = clockSchedulerUntil(scenario, until);
  for (const moment of play(branch.plugin.protocol, scenario, scheduler, mostEvents, branch.moments[0]!.world))
    if (moment.choice !== null) extend(branch, moment);
  return branch;
}

/** Returns each pair of texts once. Throws if the two values differ in anything but their texts and functions. */
export function pairsIn(original: unknown, translation: unknown): readonly TextPair[] {
  const pairs = new Map<string, TextPair>();
  function compare(english: unknown, translated: unknown, place: string): void {
    if (typeof english === 'string' && typeof translated === 'string') {
      if (!pairs.has(english + translated)) pairs.set(english + translated, { place, english, translated });
    } else if (english === translated || typeof english === 'function') {
      return;
    } else if (english instanceof Object && translated instanceof Object) {
      for (const key of new Set([...Object.keys(english), ...Object.keys(translated)])) {
        const path = Array.isArray(english) ? place : place === '' ? key : `${place}.${key}`;
        compare(Reflect.get(english, key), Reflect.get(translated, key), path);
      }
    } else if (!Object.is(english, translated)) {
      throw new Error(`${place} is ${JSON.stringify(english)} in English, but ${JSON.stringify(translated)}`);
    }
  }
  compare(original, translation, '');
  return [...pairs.values()];
}

/** The rounds, verdicts and pictures of a run. */
export async function textsOf(branch: Branch, language: Language): Promise<Record<string, unknown>> {
  const { plugin, scenario, moments, checkStates } = branch;
  const last = moments.length - 1;
  const named = (text: string | null) => text && nameOperations(text, branch, last, language);
  const voice = await loadVoice(plugin, scenario, language);
  const rounds = new Reading(voice, moments[0]!).whole(branch);
  const { conclusion } = (await loadConclusions(voice)).at(branch, last, { name: '', text: '' });
  const { text, results } = outcomeAt(branch, last, language);
  const view = viewOf(plugin, language);
  const pictured = moments.filter((_, seq) => (last - seq) % Math.ceil(moments.length / PICTURES_PER_RUN) === 0);
  return {
    // How many sentences move to the details depends on their width, and so on the language.
    rounds: rounds.map(({ details = [], ...round }) => ({
      ...round,
      text: joinSentences([round.text, ...details]),
    })),
    conclusion: [conclusion.text, ...conclusion.lines.map((line) => line.text), ...conclusion.details],
    verdicts: [
      text,
      ...results.flatMap((result) => [failureText(plugin, language, result), reasonText(plugin, language, result)]),
      ...checkStates[last]!.sighted.map(({ property, params }) => violationText(plugin, language, property, params)),
    ].map(named),
    messages: moments.map(({ packet }) => packet && view.message(packet.message)),
    nodes: pictured.map(({ world }) => Object.entries(world.nodes).map(([id, record]) => view.node(record, id))),
    panels: pictured.map(({ world }) => panelsOf(branch, world.seq, language)),
  };
}
