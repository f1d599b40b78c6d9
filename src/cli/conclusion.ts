/** What narration adds to a run's report: the conclusion's headline, and an end that waits for the last round. */
import { describeCutShort, findFurtherRound, replayToBranch, tellBranch } from '#app/narration/rounds/tell-run.ts';
import { computeUntil } from '#app/play/compare/differences.ts';
import { firstBranch } from '#app/run/branch.ts';
import type { OpenEnd, OpenRun } from '#library/early-end.ts';
import type { RoundsResult } from '#library/types.ts';
import { longestChosenTime } from '#model/changed-settings.ts';
import { hasWorkload } from '#model/clients.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Trace } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { cli, LANGUAGE } from './strings/strings.ts';

/** Narration keeps every event in memory, so longer runs get it only on request. */
const MOST_NARRATED_EVENTS = 30_000;

export interface Headline {
  /** The same sentence as with `--rounds`. */
  readonly text: string;
  /** The first fact, if the headline only says that the run was cut short. */
  readonly soFar: string | null;
}

/** `now` is the time of the last event, and `story` is null without `--rounds`. For `advice`, see `tellBranch`. */
export async function findHeadline(
  plugin: ProtocolPlugin,
  trace: Trace,
  now: Millis,
  story: RoundsResult | null,
  advice?: string,
): Promise<Headline> {
  if (story === null && trace.length > MOST_NARRATED_EVENTS)
    return { text: cli.summary.tooLongToConclude(MOST_NARRATED_EVENTS), soFar: null };
  const { text, facts } = (story ?? (await tellBranch(replayToBranch(plugin, trace), LANGUAGE, advice))).ending;
  return { text, soFar: text === describeCutShort(now, LANGUAGE, advice) ? (facts[0]?.text ?? null) : null };
}

/** While a client keeps sending requests, there are always further rounds. */
export function hasEndlessRounds(world: World): boolean {
  return Object.keys(world.nodes).some((node) => hasWorkload(world, node));
}

/** A run that still has rounds after this many more may never settle. */
const MOST_FURTHER_ROUNDS = 12;

/** Like `OpenRun.findEnd`. A raised time can also delay rounds, such as the expiry of a lease, so the end waits for those. */
export async function findNarratedEnd(run: OpenRun): Promise<OpenEnd> {
  const { plugin, scenario, script } = run;
  const { events, ...end } = run.findEnd('--until');
  if (end.warning !== null || script.length > 0 || longestChosenTime(plugin, scenario) === 0) return end;
  if (events > MOST_NARRATED_EVENTS) return end;
  const branch = firstBranch(plugin, scenario);
  for (let [until, count] = [end.until, 0]; count <= MOST_FURTHER_ROUNDS; count++) {
    await computeUntil(branch, until);
    const { world } = branch.moments.at(-1)!;
    if (world.seq > MOST_NARRATED_EVENTS || hasEndlessRounds(world)) break;
    const round = await findFurtherRound(branch, LANGUAGE);
    if (round === null || round.at <= until) return { until, warning: null };
    until = round.at;
  }
  return end;
}
