import type { Lab } from '#app/lab.ts';
import { connectWork } from '#app/site/address/connect-work.ts';
import { returnToEntry } from '#app/site/address/return-to-work.ts';
import { STORAGE_LIMITS } from '#app/site/address/stored-work.ts';
import { packRecord, unpackRecord } from '#app/work/packing.ts';
import { plugins } from '#protocols/index.ts';
import { idleLab } from './idle-lab.ts';

/** A new lab with the work that a tab would have stored. A test of the address or the storage needs a `FakeTab` instead. */
export async function reloadedLab(lab: Lab): Promise<Lab> {
  const record = unpackRecord(packRecord(lab.screen.work.snapshot(), STORAGE_LIMITS.workspace));
  const { plugin } = lab.store.getState();
  const reloaded = await idleLab(plugin, plugin.scenarios[0]!.scenario);
  connectWork(reloaded, plugins);
  await returnToEntry(reloaded, record, record.viewpoints[0]!.entry);
  return reloaded;
}
