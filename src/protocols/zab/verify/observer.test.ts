/** The observer never sees the transactions in a scenario's snapshots commit. */
import { expect } from 'vitest';
import { Run } from '#checks/fuzz/run.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { parsePlan } from '#model/text.ts';
import zab from '#protocols/zab/index.ts';
import { sweep } from '#testing/vitest/sweep.ts';

const EPOCHS = { acceptedEpoch: 2, currentEpoch: 2 };
const log = ['1.1', '1.2', '2.1', '2.2'];
const DISKS = {
  snapshot: { ...EPOCHS, log, snapshot: '1.1' },
  purged: { ...EPOCHS, log, snapshot: '2.1', base: '2.1' },
  complete: { ...EPOCHS, log, snapshot: '2.2' },
  plain: { ...EPOCHS, log },
};
const KINDS = Object.keys(DISKS) as (keyof typeof DISKS)[];

sweep(KINDS.flatMap((n2) => KINDS.map((n3) => ({ n2, n3 }))))(
  'no property is violated with a $n2 and a $n3 disk, whatever the third server has and whenever it starts',
  ({ n2, n3 }) => {
    for (const n1 of [...Object.values(DISKS), { acceptedEpoch: 1, currentEpoch: 1, log: ['1.1'] }])
      for (const start of [1, 500]) {
        const scenario = {
          ...zab.scenarios[0]!.scenario,
          servers: ['n1', 'n2', 'n3'],
          config: {},
          disks: { n1, n2: DISKS[n2], n3: DISKS[n3] },
          stopped: ['n1'],
          plan: parsePlan(`${start}ms restart n1\n700ms request c1>n3 put x 1`),
        };
        const run = new Run(zab, { scenario, until: 900 }, clockScheduler(scenario));
        expect(run.advance(Infinity)!.violation, JSON.stringify([n1, start])).toBeNull();
        expect(run.requests.succeeded).toBe(1);
      }
  },
);
