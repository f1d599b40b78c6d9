/** Checks that what the lab has recorded replays. */
import { handoutOf } from '#app/play/handout.ts';
import { replayInSlices } from '#app/run/replay-in-slices.ts';
import type { Shared } from '#app/share/shared.ts';
import { signature } from '#app/share/signature.ts';
import { plugins } from '#protocols/index.ts';
import { labsOf } from './snapshot.ts';
import type { Walker } from './walker.ts';

export async function checkRecordings(walker: Walker): Promise<void> {
  const { lab } = walker;
  const branches = labsOf(lab).flatMap(({ store }) => store.getState().branches);
  const recordings = new Set<Shared>([
    ...branches.map(({ scenario, script, moments }): Shared => {
      const trace = { version: 1, scenario, script, length: moments.length - 1 } as const;
      return { trace, position: 0, checksum: signature(moments.at(-1)!.world) };
    }),
    ...(handoutOf(lab)
      .getState()
      ?.runs.map(({ shared }) => shared) ?? []),
  ]);
  for (const { trace, checksum } of recordings) {
    const plugin = await plugins.find(({ name }) => name === trace.scenario.protocol)!.load();
    const { branch } = await replayInSlices(plugin, { trace, position: 0, checksum: null }, () => {});
    const isSame = signature(branch.moments.at(-1)!.world) === checksum;
    walker.check('Recording', isSame ? null : `${trace.length} events of ${trace.scenario.protocol} end differently`);
  }
}
