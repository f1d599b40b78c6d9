/** The conclusion of a run. The page loads this folder only when a story ends. */
import type { Branch } from '#app/run/branch.ts';
import { isPredictable, predictionsIn } from '#app/narration/rounds/outlook.ts';
import { conclusionStrings } from '#app/narration/rounds/strings/en-conclusion.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import { joinSentences } from '#base/prose.ts';
import { items } from '#base/sequence.ts';
import type { Concluder, Conclusion, Suggestion } from '#model/conclusion.ts';
import type { Ending } from '#model/story.ts';
import type { World } from '#model/world.ts';
import { clientLines } from './clients.ts';
import { settledEvent } from './settle.ts';
import { accountForWrites } from './writes.ts';

export interface Concluded {
  readonly conclusion: Conclusion;
  readonly suggestions: readonly Suggestion[];
}

export interface Conclusions {
  /** The event to conclude at, if no round follows event `seq`. It may lie beyond the end of the branch. */
  settle(branch: Branch, seq: number): number;
  /** `ending` supplies the headline if the subject has none, or if the run was cut short. */
  at(branch: Branch, seq: number, ending: Ending): Concluded;
}

/** Rejects if the subject's code cannot be fetched. */
export async function loadConclusions(voice: Voice): Promise<Conclusions> {
  const concluder = (await voice.roundTable?.concluder?.()) ?? null;
  return {
    settle: (branch, seq) => (concluder === null ? seq : settledEvent(concluder, branch, seq)),
    at: (branch, seq, ending) => conclude(voice, concluder, branch, seq, ending),
  };
}

function conclude(voice: Voice, concluder: Concluder | null, branch: Branch, event: number, ending: Ending): Concluded {
  const moments = branch.moments.slice(0, event + 1);
  const { world } = moments[event]!;
  const checkState = branch.checkStates[event]!;
  const operations = items(branch.histories[event]!.operations);
  const outlook = predictionsIn(voice, world, checkState);
  const summary = concluder?.summarise({
    scenario: branch.scenario,
    moments,
    world,
    observed: checkState.observed,
    outlook,
    isPredictable: isPredictable(checkState),
  });
  const { writes, lines } =
    concluder === null || summary === undefined
      ? { writes: [], lines: clientLines(voice, operations, moments) }
      : accountForWrites(voice, concluder, summary, operations, moments);
  const { name, text } =
    summary === undefined || ending.isCutShort === true
      ? ending
      : { name: conclusionStrings[voice.language].name, text: joinSentences(summary.headline) };
  const { leader = null, stuck = [], details = [], suggestions = [] } = summary ?? {};
  const failures = failuresAt(voice, branch, event);
  const conclusion: Conclusion = {
    name,
    text,
    event,
    lines: [...lines, ...postponedLines(voice, world), ...failures.lines],
    details: [...details, ...outlook.map((one) => one.text).filter((sentence) => !text.includes(sentence))],
    leader,
    stuck,
    writes,
    failed: failures.failed,
  };
  return { conclusion, suggestions };
}

/** A request that has never been sent is not in the clients' history. */
function postponedLines({ strings }: Voice, { postponed }: World): Conclusion['lines'] {
  if (postponed?.due !== null) return [];
  const texts = postponed.requests.flatMap((one) =>
    one.type === 'request' ? [strings.actions.postpones(one.node, one.command)] : [],
  );
  return [{ kind: 'open', text: joinSentences(texts) }];
}

function failuresAt({ language }: Voice, branch: Branch, seq: number): Pick<Conclusion, 'lines' | 'failed'> {
  const { state, text, results } = outcomeAt(branch, seq, language);
  const failed = results.filter((one) => one.state === 'violated' || one.state === 'failed-not-guaranteed');
  const kind = state === 'violated' ? 'violation' : 'failure';
  return {
    failed: failed.map(({ name }) => name),
    lines: failed.length === 0 ? [] : [{ kind, text: nameOperations(text, branch, seq, language) }],
  };
}
