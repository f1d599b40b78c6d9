/** Sentences for repairs of the network. They depend on the faults that are left afterwards. */
import { nameFault } from '#app/narration/network/fault-names.ts';
import { networkFaultsIn } from '#app/run/network-faults.ts';
import type { World } from '#model/world.ts';
import type { Voice } from './voice.ts';

/** What the choice `heal` achieves if messages are still lost afterwards, and otherwise null. */
export function tellPartialHeal(voice: Voice, world: World): string | null {
  const loss = networkFaultsIn(voice, world).find(({ kind }) => kind === 'loss' || kind === 'lossy');
  return loss === undefined ? null : voice.strings.repairs.stillLossy(nameFault(loss, voice.language));
}

/** One sentence for the many repairs that have led to this world. */
export function summariseRepairs(voice: Voice, world: World): string {
  const { repairs } = voice.strings;
  const [left] = networkFaultsIn(voice, world);
  if (Object.values(world.links).some(({ cut }) => cut)) return repairs.some(repairs.stillCut);
  return left === undefined ? repairs.all : repairs.some(nameFault(left, voice.language));
}
