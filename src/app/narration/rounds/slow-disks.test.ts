/**
 * What rounds and conclusions say about slow and stuck disks.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parsePlan } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { tellBranch } from './tell-run.ts';

/** In both scenarios, n3 leads three servers. */
async function tell(plugin: ProtocolPlugin, lines: string) {
  const plan = parsePlan(`2s request c1>n3 put x 1; ${lines}`.replaceAll(';', '\n'));
  const id = plugin === raft ? 'election-and-write' : 'epoch-and-write';
  const branch = playedBranch(plugin, id, { clients: ['c1', 'c2'], plan, until: 8_500 });
  const { rounds, ending } = await tellBranch(branch, 'en');
  return {
    rounds: rounds.filter(({ at }) => at >= 3_000),
    conclusion: [ending, ...ending.facts].map(({ text }) => text).join(' '),
  };
}

test('only the first wait for a slow disk is a round, and no outlook is given', async () => {
  const { rounds } = await tell(raft, '3s slow disk n1 30ms; 3100ms request c1>n3 put x 2; 4s request c1>n3 put x 3');
  expect(rounds[0]!.text).toBe('n1 now has a slow disk: each sync takes 30 ms longer.');
  expect(rounds[0]!.outlook).toBeUndefined();
  expect(rounds.filter(({ name }) => name === 'Waiting for the disk').map(({ text }) => text)).toEqual([
    'n1 waits for its disk. Until the sync ends, it sends nothing, and messages to it wait.',
  ]);
});

test('an entry that has waited for a slow disk is not called a catch-up', async () => {
  const { rounds } = await tell(raft, '3s slow disk n1,n2 100ms; 3100ms request c1>n3 put x 2');
  const stores = rounds.filter(({ text }) => /stores? entry 3/.test(text));
  expect(new Set(stores.map(({ name }) => name))).toEqual(new Set(['AppendEntries reply']));
});

test('a server of ZAB goes on while it waits', async () => {
  const { rounds } = await tell(zab, '3s slow disk n3 stuck; 3100ms request c1>n3 put x 2');
  expect(rounds.map(({ text }) => text)).toContain(
    'n3 waits for its disk, so its own copy does not count yet. It still handles messages.',
  );
});

const WRITE = '3100ms request c1>n3 put x 2';

test.each([
  [raft, `3s slow disk n3 stuck; ${WRITE}`, 'n3 is waiting for its disk, and does not know that it was replaced.'],
  [raft, `3s slow disk n1 stuck; ${WRITE}`, 'n3 leads term 1, and n2 follows it. n1 is waiting for its disk.'],
  [raft, `3s slow disk n1 stuck; ${WRITE}`, 'A fault remains: n1’s disk is stuck.'],
  [raft, `3s slow disk n1,n2 stuck; ${WRITE}`, 'n1 and n2 have not synced it, because their disks are stuck'],
  [raft, `3s slow disk n1,n2,n3 stuck; ${WRITE}`, 'n3 leads term 1, but handles nothing while it waits for its disk.'],
  [
    raft,
    `3s slow disk n3 stuck; 3s cut n3>n1,n3>n2; ${WRITE}; 6s request c2>leader put x 3`,
    'x = 2 is lost: n3 was waiting for its disk, and',
  ],
  [
    zab,
    `3s slow disk n3 stuck; 3s crash n1; ${WRITE}`,
    'x = 2 is still open: n3 has not synced it, because its disk is stuck',
  ],
  [zab, `3s slow disk n3 stuck; 3s pause n1,n2; 3s crash n2; ${WRITE}`, 'in the log of n3, but not on disk at n3'],
] as const)('the conclusion names the disk: case %#', async (plugin, lines, sentence) => {
  expect((await tell(plugin, lines)).conclusion).toContain(sentence);
});
