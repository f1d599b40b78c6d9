/** @module-tag slow */
import { expect, test } from 'vitest';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import type { AskResult } from '#library/ask-types.ts';
import { ask } from '#library/index.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { scenarioOf } from '#testing/origin/states.ts';

const fileOf = (logs: string, more = {}): string =>
  JSON.stringify({
    consensusLab: NEWEST_FORMAT,
    protocol: 'raft',
    servers: 3,
    disks: scenarioOf('raft', logs.split(' ')).disks,
    ...more,
  });

const files = {
  'yes.json': fileOf('113 11 112'),
  'no.json': fileOf('12 13 14'),
  'later.txt': 'S1: 1 2 2\nS2: 1 2 2\nS3: 1 3',
  'votes.txt': 'A: (1, x)\nB: (2, x)\nC: (3, y)',
  'off.json': fileOf('12 13 14', { off: ['up-to-date'] }),
};
const run = (line: string) => commandLine(line, { plugins, files });

test('a "yes" has a witness whose link replays, in the command and in the library', async () => {
  const { code, out, err } = await run('ask yes.json possible --json');
  const result = JSON.parse(out) as AskResult;
  expect([code, err, result]).toEqual([0, '', await ask(files['yes.json'], ['possible'])]);
  const answer = result.answers[0]!;
  expect(Object.keys(answer)).toEqual(['question', 'text', 'answer', 'reason', 'settled', 'witness']);
  expect(answer.witness!.rounds.map(({ text }) => text)).toEqual([
    'n1 wins term 1 with the votes of n1, n2 and n3.',
    'n1 appends entries 1 and 2. It copies its log to n2 and n3.',
    'n3 wins term 2 with the votes of n1, n2 and n3.',
    'n3 appends entry 3. No other server gets a copy.',
    'n1 wins term 3 with the votes of n1 and n2. n3 has a newer log and refuses.',
    'n1 appends entry 3. No other server gets a copy. The servers now have the logs in question.',
  ]);
  const replayed = await run(`replay ${answer.witness!.link} --rounds`);
  expect([replayed.code, replayed.out]).toEqual([0, expect.stringContaining('now have the logs in question')]);
});

test.each([
  [
    'no.json Possible?',
    0,
    'No. Raft cannot produce these logs with 3 servers, but can with 5. No server could have won term 4.',
  ],
  ['--scenario no.json possible', 0, 'This answer is about the start of the run.'],
  ['later.txt possible', 0, 'No entry shows term 4'],
  ['votes.txt possible', 0, 'Paxos cannot produce these votes with 3 servers, but can with 5. Ballot 3'],
  ['off.json possible', 4, 'Not known.'],
  ['raft possible', 0, 'the run itself shows'],
  ['zab possible', 2, 'it needs raft or paxos'],
])('ask %s', async (words, code, text) => {
  const result = await run(`ask ${words}`);
  expect([result.code, result.out + result.err]).toEqual([code, expect.stringContaining(text)]);
});

test.each(['run no.json --until 2s', 'ask no.json'])('%s only warns', async (line) => {
  const { code, out, err } = await run(line);
  expect([code, err]).toEqual([
    0,
    expect.stringContaining('Raft cannot produce these logs with 3 servers, but can with 5. No server could have won'),
  ]);
  expect(out).not.toMatch(/produce|no real run|not guaranteed/);
});
