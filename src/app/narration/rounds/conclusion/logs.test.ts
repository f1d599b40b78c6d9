/**
 * Raft, ZAB and Multi-Paxos give the same account of the same plan.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import type { WriteFate } from '#model/story/conclusion.ts';
import { parsePlan } from '#model/text.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { loadConclusions } from './conclude.ts';

/** In all three scenarios, n3 is the leader by then. */
const FIRST_WRITE = '2s request c1>n3 put x 1';

const CASES: readonly (readonly [title: string, plan: readonly string[], WriteFate, RegExp])[] = [
  ['is committed', [], 'committed', /^x = 1 is committed, and c1 knows it\.$/],
  [
    'lacks a majority',
    ['3s partition n3,c1 | n1 | n2', '3s request c1>n3 put x 2'],
    'open',
    /^x = 2 is stuck in the log of n3: no server could reach a majority\./,
  ],
  [
    'is left behind with its leader',
    // As long as it runs, a Multi-Paxos proposer may try again in another slot.
    ['3s partition n3,c1 | n1,n2,c2', '3s request c1>n3 put x 2', '6s request c2>n2 put x 3', '7s crash n3'],
    'lost',
    /^x = 2 is lost: n3 was cut off, and /,
  ],
  [
    'is erased with a disk',
    [
      '2500ms partition n1 | n2,n3',
      '2600ms request c1>n3 put x 2',
      '3s crash n2,n3',
      '3100ms restart n2 empty',
      '3200ms heal',
    ],
    'unknown',
    /^The committed write x = 2 was lost, because n\d was elected without it\.$/,
  ],
  ['outlasts a replaced disk', ['3s crash n1,n3', '3100ms restart n1 empty'], 'committed', /^x = 1 is committed/],
  [
    'a follower missed',
    ['3s crash n1', '3100ms request c1>n3 put x 2', '4s restart n1'],
    'committed',
    /^n1 has caught up after missing x = 2\.$/,
  ],
  [
    'fails its comparison before another write',
    ['3s request c2>n3 cas x 1 8', '3500ms request c1>n3 cas x 1 9', '4s request c2>n3 put y 1'],
    'committed',
    /^“cas x 1 9” changed nothing/,
  ],
  ['fails its comparison', ['3s request c1>n3 cas x 5 9'], 'committed', /changed nothing .* because x was not 5\.$/],
  [
    'races with another',
    ['2001ms request c2>n3 put x 2'],
    'committed',
    /^x is 2, because x = 2 was committed after x = 1\.$/,
  ],
];

describe.each([
  ['raft', raft, 'election-and-write'],
  ['zab', zab, 'epoch-and-write'],
  ['multi-paxos', multiPaxos, 'one-write'],
] as const)('%s', (_name, plugin, id) => {
  test.each(CASES)('tells of a write that %s', async (_title, lines, fate, sentence) => {
    const plan = parsePlan([FIRST_WRITE, ...lines].join('\n'));
    const branch = playedBranch(plugin, id, { clients: ['c1', 'c2'], plan, until: 8_500 });
    const conclusions = await loadConclusions(await loadVoice(branch.plugin, branch.scenario, 'en'));
    const ending = conclusions.at(branch, branch.moments.length - 1, { name: '', text: '' }).conclusion;
    expect([ending, ...ending.facts].map(({ text }) => text)).toContainEqual(expect.stringMatching(sentence));
    expect(ending.writes.findLast(({ client }) => client === 'c1')!.fate).toBe(fate);
  });
});
