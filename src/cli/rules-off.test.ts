import { expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

test('run, replay and ask name a rule that is off', async () => {
  const surroundings = { plugins, files: {} };
  const outputOf = async (line: string) => (await commandLine(line, surroundings)).out;
  const sentence = 'Rule off: Only up-to-date candidates.';
  expect((await outputOf('run raft --off up-to-date --until 0ms --save a.json')).split('\n')[3]).toBe(sentence);
  for (const line of ['replay a.json --rounds', 'ask a.json "leader n1"'])
    expect((await outputOf(line)).split('\n')[0]).toBe(sentence);
  expect(JSON.parse(await outputOf('replay a.json --json')).rulesOff).toEqual([
    { id: 'up-to-date', title: 'Only up-to-date candidates', kind: 'switched-off' },
  ]);
});

test('running an old scenario file does not call its missing fixes switched off', async () => {
  const files = { 'old.json': JSON.stringify({ consensusLab: 1, protocol: 'raft' }) };
  const { code, out } = await commandLine('run old.json --until 0ms', { plugins, files });
  expect([code, /Rules? off/.test(out)]).toEqual([0, false]);
});
