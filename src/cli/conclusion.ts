/** What narration adds to a run's report: the conclusion's headline, and a warning if the run ends before its answer. */
import { describeCutShort, findFurtherRound, replayToBranch, tellBranch } from '#app/narration/rounds/tell-run.ts';
import type { Branch } from '#app/run/branch.ts';
import { describeEarlyEnd, mayEndEarly, type EndedRun } from '#library/early-end.ts';
import { strings } from '#library/input.ts';
import type { RoundsResult } from '#library/types.ts';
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

/** Returns the warning, or null if a longer run would add nothing. `replay` is called only if the rounds are needed. */
export async function findEarlyEnd(run: EndedRun, replay: () => Branch): Promise<string | null> {
  if (!mayEndEarly(run)) return null;
  const warning = describeEarlyEnd(run, '--until');
  if (warning !== null || run.world.seq > MOST_NARRATED_EVENTS || hasEndlessRounds(run.world)) return warning;
  const round = await findFurtherRound(replay(), LANGUAGE);
  return round && strings.earlyEnd.warning(run.until, strings.earlyEnd.round(round), '--until');
}
