import { expect, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parsePlan } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import recovery from '#protocols/recovery/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { nodeFaults } from './faults.ts';

async function diskFaultsAfter(plugin: ProtocolPlugin, plan: string): Promise<readonly string[]> {
  const lab = await idleLab(plugin, { ...plugin.scenarios[0]!.scenario, plan: parsePlan(plan) }, 100);
  const faults = ['n1', 'n2'].flatMap((node) => nodeFaults(lab.store.getState(), node));
  return faults.map(({ id }) => id).filter((id) => id === 'backup' || id === 'restartFromBackup');
}

test(
  'a subject with its own backups offers no copy of a disk, even while its primary is down',
  { tags: 'slow' },
  async () => {
    expect(await diskFaultsAfter(recovery, '50ms crash n1')).toEqual([]);
    expect(await diskFaultsAfter(recovery, '20ms backup n1\n50ms crash n1')).toEqual(['restartFromBackup']);
    expect(await diskFaultsAfter(raft, '50ms crash n1')).toEqual(['restartFromBackup', 'backup']);
  },
);
