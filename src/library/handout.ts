/** Replays every run of a link or file, which may be a comparison, or have a title, remarks or further runs. */
import type { SecondRun } from '#app/play/compare/pair-link.ts';
import { playWholeRun } from '#app/play/remarks/whole-run.ts';
import { openHandout, simulatedRunsOf } from '#app/share/handout.ts';
import type { PluginSource } from '#model/plugin.ts';
import { BadInput } from './bad-input.ts';
import { badInputOf, LANGUAGE, strings } from './input.ts';
import { withWarnings } from './result.ts';
import { replayRun, type Saved } from './run.ts';
import type { RunResult } from './types.ts';

/** Returns the first run's result, with the others in `next`. */
export async function replayAll(sources: readonly PluginSource[], saved: Saved): Promise<RunResult> {
  if (saved.hasOtherLinks) throw new BadInput(strings.severalLinks);
  const results = await replayHandout(sources, saved);
  // A handout lists run B of its own comparison.
  const isListed = saved.handout !== null && 'own' in saved.handout && saved.handout.own !== null;
  if (saved.second && !isListed) results.push(await replayRunB(sources, saved.second));
  const [first, ...next] = results;
  if (next.length === 0) return first!;
  const failures = next.flatMap(({ ok }, index) => (ok ? [] : [strings.handout.failed(index)]));
  const { ok, reason, violation } =
    results.find((one) => one.violation !== null) ?? results.find((one) => !one.ok) ?? first!;
  const complete = results.every((one) => one.complete);
  return withWarnings({ ...first!, ok, reason, violation, complete, next }, failures);
}

async function replayHandout(sources: readonly PluginSource[], saved: Saved): Promise<RunResult[]> {
  const { handout } = saved;
  if (handout === null) return [await replayOrPlay(saved)];
  const opened = 'problem' in handout ? handout : await openHandout(sources, handout, saved);
  if ('problem' in opened) throw new BadInput(strings.handout.notOpened(opened.problem[LANGUAGE]));
  // The address of a reader's own experiment has that run besides those of the handout.
  const results = 'own' in handout && handout.own === null ? [replayRun(saved)] : [];
  for (const run of simulatedRunsOf(opened))
    results.push(replayRun({ plugin: run.plugin, shared: (await playWholeRun(run)).shared }));
  const hasPlacement = opened.runs.some(({ placement }) => placement);
  return hasPlacement ? results.with(0, withWarnings(results[0]!, [strings.handout.placement])) : results;
}

async function replayRunB(sources: readonly PluginSource[], second: SecondRun): Promise<RunResult> {
  const { plugin, shared, loadError } = await second.open(sources);
  if (plugin === null || loadError !== null) throw new BadInput(strings.handout.inRunB(badInputOf(loadError!).message));
  return replayOrPlay({ plugin, shared });
}

/** A scenario has no events yet, and would pass without any of its plan. */
export async function withEvents<T extends Pick<Saved, 'plugin' | 'shared'>>(saved: T): Promise<T> {
  const { plugin, shared } = saved;
  if (shared.trace.length > 0) return saved;
  return { ...saved, shared: (await playWholeRun({ plugin, shared, remarks: [] })).shared };
}

async function replayOrPlay({ plugin, shared }: Pick<Saved, 'plugin' | 'shared'>): Promise<RunResult> {
  return replayRun(await withEvents({ plugin, shared }));
}
