/**
 * A table may show only some servers, and may say more than the lab can check.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import type { AskAnswer } from '#library/ask-types.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const ask = (table: string, words: string) => commandLine(`ask s.txt ${words}`, { plugins, files: { 's.txt': table } });

async function answerTo(table: string, words: string): Promise<AskAnswer> {
  const { out, err } = await ask(table, `${words} --json`);
  expect(out, err).not.toBe('');
  return JSON.parse(out).answers[0];
}

test.each([
  ['Leader: 1 1 1 4 4 5 5 6 6 6\n(f): 1 1 1 2 2 2 3 3 3 3 3', 'possible', 2, 3],
  ['S1: 1 2\nS5: 1 3', 'possible', 2, 3],
  ['Figure 1: 5 servers\nS1: 1 2\nS2: 1 3\nS3: 1 4', 'possible', 3, 5],
  ['index 10 11\nS1: 3 4\nS2: 3 5', 'possible', 2, 3],
  ['S1 (term 2): 1 2\nS2 (term 1): 1', 'possible', 2, 3],
  ['S1: tea 1\nS5: cake 2', 'possible', 2, 3],
  ['S1: tea 1\nS2: tea 1\nS3: cake 2', 'possible', 3, 5],
  ['S1: tea 2\nS2: promised 1', 'possible', 2, 3],
  ['S1: 1 2\nS2: 1', 'leader n2', 2, 3],
  ['S1: 1 2\nS2: 1 2\nS3: 1', 'lost 2@2', 3, 5],
  ['S1: tea 1\nS2: tea 1', 'lost tea', 2, 5],
  ['S1: 1.1 1.2\nS2: 1.1', 'lost 1.2', 2, 3],
])('for %j, the No to %s holds for %i servers, but not for %i', async (table, question, rows, size) => {
  const told = await answerTo(table, question);
  expect(told).toMatchObject({ answer: 'no', possibleWith: size });
  expect(told.reason).toMatch(new RegExp(`(with|of) ${rows}\\b.* with ${size}`, 'i'));
  const added = Array.from({ length: size - rows }, (_, at) => `\n${table.startsWith('L') ? '(g)' : `S${at + 6}`}: -`);
  expect((await answerTo(table + added.join(''), question)).answer).toBe('yes');
});

test.each(['1 3 / 2 3', '1 2 / 2', 'tea 1 / cake 1'])('no size helps %j, so its No is plain', async (table) => {
  const { answer, possibleWith, reason } = await answerTo(table, 'possible');
  expect([answer, possibleWith, reason]).toEqual(['no', undefined, expect.not.stringContaining('servers')]);
});

test('a No that needs more servers than the lab has still names its size', async () => {
  const { possibleWith, reason } = await answerTo('1 2 / 1 3 / 1 4 / 1 5 / 1 6 / 1 7', 'possible');
  expect([possibleWith, reason]).toEqual([null, expect.stringMatching(/with 6 servers\..*at most 9/)]);
});

test('the warning about ZAB histories names a size without the contradiction', async () => {
  const { err } = await ask('zk1: 1.1 2.1\nzk2 (epoch 1): 1.1 1.2', 'committed 1.1');
  expect(err).toContain('only 2 servers. With 3, there is no such contradiction.');
});

const TWO_COMMITS = 'S1 (commit 2): 1 2\nS2 (commit 2): 1 3\nS3: 1';

test.each([
  [TWO_COMMITS, 'possible', ['n1: commit 2', 'n2: commit 2']],
  [TWO_COMMITS, 'possible --servers 5', ['n1: commit 2', 'n2: commit 2']],
  [TWO_COMMITS, 'lost 2@2', ['n1: commit 2', 'n2: commit 2']],
  ['S1 (leader, term 3): 1\nS2: 1 2\nS3: 1 2', 'possible', ['n1: leader']],
  ['Leader: 1\n(a): 1 2\n(b): 1 2', 'possible', ['n1: Leader']],
  [
    'S1 (term 2, votedFor S1): 1 2\nS2 (term 2, votedFor none): 1\nS3: 1',
    'possible',
    ['n1: votedFor n1', 'n2: votedFor null'],
  ],
  [
    'S1, S2: term 3, 1 2 2\nS3: term 3, 1 3',
    'possible',
    ['n1: currentTerm 3', 'n2: currentTerm 3', 'n3: currentTerm 3'],
  ],
  ['server,commitIndex,log\nS1,2,1 2\nS2,,1\nS3,,1', 'possible', ['n1: commitIndex 2']],
  [
    'S1: 1 2 commitIndex=2\nS2 (leader, commit=1): 1\nS3: 1',
    'possible',
    ['n1: commitIndex=2', 'n2: commit=1', 'n2: leader'],
  ],
  ['S1: 1 2(committed)\nS2: 1 # won term 3\nS3: 1', 'possible', ['n1: committed', 'n2: won term 3']],
  ['S1: 1 2\nS2: 1\nS3: 1\nS3 is the leader.\ncommitIndex: 2', 'possible', ['S3 is the leader.', 'commitIndex: 2']],
  ['S1 (leader): -\nS2 (leader): -', 'possible', ['n1: leader', 'n2: leader']],
  ['A1: (3, tea) chosen\nA2: cake 4 (chosen)\nA3: -', 'possible', ['n1: chosen', 'n2: chosen']],
])('for %j, the Yes to %s names %j', async (table, question, unchecked) => {
  expect(await answerTo(table, question)).toMatchObject({ answer: 'yes', unchecked });
  const [verdict] = (await ask(table, question)).out.split('\n');
  for (const fact of unchecked) expect(verdict).toContain(`“${fact}”`);
});

test.each(['Figure 7:\nindex 1 2\nS1 (term 2, crashed): 1 2\nS2: 1\nS3: 1', '1 2 2 / 1 2 2 / 1 3', '# a: 1 2\n# b: 1'])(
  'all of %j is checked, so its Yes is plain',
  async (table) => {
    const { answer, unchecked } = await answerTo(table, 'possible');
    expect([answer, unchecked]).toEqual(['yes', undefined]);
  },
);

test('the list of all questions names a working size too', async () => {
  const { answers } = JSON.parse((await ask('a: 1 2\nb: 1', '--json')).out);
  for (const question of ['lost 2@2', 'leader n2'])
    expect(answers).toContainEqual(expect.objectContaining({ question, answer: 'no', possibleWith: 3 }));
});

test.each(['\\* a: 1 2\n\\* b: 1 3', '(* a: 1 2 *)\n(* b: 1 3 *)'])('the TLA+ comment %j is a table', async (table) => {
  expect(await answerTo(table, 'possible')).toMatchObject({ answer: 'no', possibleWith: 3 });
});
