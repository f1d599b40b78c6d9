/** Narrates a run that a search has found. It works in slices, because a run that was not shrunk can be long. */
import { conclusionsOf, readingOf } from '#app/narration/rounds/stops.ts';
import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { slices } from '#hosts/event-loop.ts';
import { readable } from '#app/plugins/notation.ts';
import { violationText } from '#app/plugins/property-strings.ts';
import type { Branch } from '#app/run/branch.ts';
import { replayInSlices } from '#app/run/replay-in-slices.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Round } from '#model/story/story.ts';
import type { Trace } from '#model/trace.ts';
import type { Finding } from './job.ts';

/** A round whose `text` does not include its `verdict`. */
export type ScheduleRow = Pick<Round, 'to' | 'kind' | 'name' | 'text' | 'verdict'>;

export interface ToldFinding {
  readonly branch: Branch;
  readonly rows: readonly ScheduleRow[];
  /** Null if the run violates no property, but only fails to reach a result. */
  readonly harm: Pick<Conclusion, 'text' | 'cause'> | null;
}

/** The conclusion describes the last event, and not what would follow it. */
export async function tellFinding(
  plugin: ProtocolPlugin,
  trace: Trace,
  violation: Pick<Finding, 'property' | 'params'> | null,
  language: Language,
): Promise<ToldFinding> {
  const { branch } = await replayInSlices(plugin, { trace, position: 0, checksum: null }, () => {});
  const reading = await readingOf(branch, language);
  const rest = slices();
  for (const { world } of branch.moments) {
    reading.during(branch, world.now, world.now);
    await rest();
  }
  const rows = reading.whole(branch).map(separateVerdict);
  if (violation === null) return { branch, rows, harm: null };

  const { property, params } = violation;
  const to = branch.moments.length - 1;
  const name = reading.voice.strings.names.violation;
  const checked = nameOperations(violationText(plugin, language, property, params), branch, to, language);
  const verdict = readable(branch, checked);
  // Some violations, such as a failed audit, are known only to the search, so no round or conclusion tells them.
  const text = rows.at(-1)?.to === to ? rows.pop()!.text : '';
  const { conclusion } = (await conclusionsOf(reading)).at(branch, to, { name, text: verdict });
  const tellsIt = conclusion.rank === 'harm' && conclusion.failed.includes(property);
  return {
    branch,
    rows: [...rows, { to, kind: 'violation', name, text, verdict }],
    harm: tellsIt ? conclusion : { text: verdict },
  };
}

function separateVerdict(round: Round): ScheduleRow {
  return round.verdict === undefined ? round : { ...round, text: round.text.slice(0, -round.verdict.length).trim() };
}
