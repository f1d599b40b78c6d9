/** Replays every run of a link or file that has a title, remarks or further runs. */
import { playWholeRun } from '#app/play/remarks/whole-run.ts';
import { openHandout } from '#app/share/handout.ts';
import type { PluginSource } from '#model/plugin.ts';
import { BadInput } from './bad-input.ts';
import { LANGUAGE, strings } from './input.ts';
import { replayRun, withWarnings, type Saved } from './run.ts';
import type { RunResult } from './types.ts';

/** Returns the first run's result, with the others in `next`. */
export async function replayAll(sources: readonly PluginSource[], saved: Saved): Promise<RunResult> {
  const { handout } = saved;
  if (handout === null) return replayRun(saved);
  const opened = 'problem' in handout ? handout : await openHandout(sources, handout, saved);
  if ('problem' in opened) throw new BadInput(strings.handout.notOpened(opened.problem[LANGUAGE]));
  // The address of a reader's own experiment has that run besides those of the handout.
  const results = 'own' in handout && handout.own === null ? [replayRun(saved)] : [];
  for (const run of opened.runs)
    results.push(replayRun({ plugin: run.plugin, shared: (await playWholeRun(run)).shared }));
  const [first, ...next] = results;
  if (next.length === 0) return first!;
  const failures = next.flatMap(({ ok }, index) => (ok ? [] : [strings.handout.failed(index)]));
  return withWarnings({ ...first!, ok: results.every(({ ok }) => ok), next }, failures);
}
