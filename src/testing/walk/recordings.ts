/** Checks that the branches on screen replay, and so do all recordings that Undo, Redo or the handout can show. */
import { replayInSlices } from '#app/run/replay-in-slices.ts';
import type { Shared } from '#app/share/shared.ts';
import { signature } from '#app/share/signature.ts';
import { entriesOf } from '#app/work/workspace.ts';
import { plugins } from '#protocols/index.ts';
import { labsOf } from './snapshot.ts';
import type { Walker } from './walker.ts';

const replayed = new WeakSet<Shared['trace']>();

export async function checkRecordings(walker: Walker): Promise<void> {
  const { lab } = walker;
  const branches = labsOf(lab).flatMap(({ store }) => store.getState().branches);
  const { record } = lab.screen.work;
  const entries = [record, ...record.past, ...record.future].flatMap(({ workspace }) => entriesOf(workspace));
  const recordings = new Set<Shared>([
    ...branches.map(({ scenario, script, moments }): Shared => {
      const trace = { version: 1, scenario, script, length: moments.length - 1 } as const;
      return { trace, position: 0, checksum: signature(moments.at(-1)!.world) };
    }),
    ...entries.flatMap(({ runs }) => runs.flatMap((run) => run.branches.map(({ recording }) => recording))),
  ]);
  for (const { trace, checksum } of recordings) {
    if (replayed.has(trace)) continue;
    replayed.add(trace);
    const plugin = await plugins.find(({ name }) => name === trace.scenario.protocol)!.load();
    const { branch } = await replayInSlices(plugin, { trace, position: 0, checksum: null }, () => {});
    const isSame = signature(branch.moments.at(-1)!.world) === checksum;
    walker.check('Recording', isSame ? null : `${trace.length} events of ${trace.scenario.protocol} end differently`);
  }
}
