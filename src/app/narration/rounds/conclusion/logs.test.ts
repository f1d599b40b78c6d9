/**
 * Raft, ZAB and Multi-Paxos give the same account of the same plan.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import type { WriteFate } from '#model/conclusion.ts';
import { parsePlan } from '#model/text.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { presetOf } from '#testing/scenario-run.ts';
import { tell } from '#testing/story.ts';

/** In all three scenarios, n3 is the leader by then. */
const FIRST_WRITE = '2s request c1>n3 put x 1';

const CASES: readonly (readonly [title: string, plan: readonly string[], WriteFate, RegExp])[] = [
  ['is committed', [], 'committed', /^x = 1 is committed, and c1 knows it\.$/],
  [
    'lacks a majority',
    ['3s partition n3,c1 | n1 | n2', '3s request c1>n3 put x 2'],
    'open',
    /^x = 2 is still open: not committed, but in the log of n3\./,
  ],
  [
    'is left behind with its leader',
    ['3s partition n3,c1 | n1,n2,c2', '3s request c1>n3 put x 2', '6s request c2>n2 put x 3'],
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
    const { ending } = await tell(plugin, { ...presetOf(plugin, id).scenario, clients: ['c1', 'c2'], plan }, 9_000);
    expect([ending, ...ending.facts].map(({ text }) => text)).toContainEqual(expect.stringMatching(sentence));
    expect(ending.writes.findLast(({ client }) => client === 'c1')!.fate).toBe(fate);
  });
});
