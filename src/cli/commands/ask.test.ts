/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import type { AskResult } from '#library/ask-types.ts';
import * as library from '#library/index.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

/** `source` is the arguments of `run`, or a scenario file. */
async function ask(source: string | object, questions = '', plan = '') {
  const surroundings = { plugins, files: { plan, 'a.json': JSON.stringify(source) } };
  if (typeof source === 'string') await commandLine(`run ${source} --save a.json`, surroundings);
  return commandLine(`ask a.json ${questions}`, surroundings);
}

async function answers(source: string | object, questions = '', plan = ''): Promise<AskResult['answers']> {
  return (JSON.parse((await ask(source, `${questions} --json`, plan)).out) as AskResult).answers;
}

const scenario = (protocol: string, disks: readonly object[], more = {}) => ({
  consensusLab: 5,
  protocol,
  servers: disks.length,
  disks: Object.fromEntries(disks.map((disk, index) => [`n${index + 1}`, disk])),
  ...more,
});
const withAnswer = (all: AskResult['answers'], wanted: string, verb = '') =>
  all
    .filter(({ answer, question }) => answer === wanted && question.startsWith(verb))
    .map(({ question }) => question.split(' ')[1])
    .join(' ');

const FIGURE_8 = 'raft --scenario figure-8-panels --until 1s';
const FIGURE_7_LOGS = ['1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333'].map(
  (log) => ({ log: log.split('').map(Number) }),
);

test('ask answers with an argument, or with a run whose link states the result', async () => {
  const { code, out } = await ask(FIGURE_8, '"lost 1@1" "lost 2@2"');
  const lines = out.trim().split('\n');
  expect([code, ...lines.slice(0, 2)]).toEqual([
    0,
    'Can entry 1 of term 1 still be lost? No. Every server has it on disk, so every future leader will have it.',
    'Can entry 2 of term 2 still be lost? Yes. Here is one way.',
  ]);
  expect(lines[2]).toMatch(/The network splits.* n5 restarts/);
  expect(lines.at(-3)).toMatch(/ Entry 2 of term 2 is now lost\.$/);
  expect(lines.at(-2)).toBe('  In short: n5 can restart, win term 5 and commit x = 3 in its place.');
  const replayed = await commandLine(['replay', lines.at(-1)!.trim(), '--rounds'], { plugins });
  expect([replayed.code, replayed.err]).toEqual([0, '']);
  expect(replayed.out).toMatch(/\(c\) Commit rule.*Entry 2 of term 2 is now lost\..*x = 2 is lost: n1 crashed/s);
});

describe('ask', () => {
  test.each([
    ['the built-in scenario', 'raft --scenario figure-7 --until 0ms'],
    ['a file of format 5 with only the logs', scenario('raft', FIGURE_7_LOGS)],
    ['a file of format 6 with only the logs', scenario('raft', FIGURE_7_LOGS, { consensusLab: 6 })],
  ])('answers everything about Figure 7, given %s', async (_, source) => {
    const all = await answers(source);
    expect(withAnswer(all, 'unknown')).toBe('');
    expect(withAnswer(all, 'yes', 'leader')).toBe('n1 n2 n4 n5');
    expect(withAnswer(all, 'no', 'lost')).toBe('1@1 2@1 3@1 4@4 5@4 6@5 7@5 8@6 9@6');
    expect(Math.max(...all.map(({ witness }) => witness?.rounds.length ?? 0))).toBeLessThanOrEqual(25);
  });

  test('adds a client if only a new entry can decide', async () => {
    expect(withAnswer(await answers('raft --scenario figure-8 --until 0ms'), 'unknown')).toBe('');
  });

  test('ignores the rest of the plan, including a request that waits for a leader', async () => {
    const plan = '1ms request c1>leader put x 1\n3ms crash n1,n2,n3';
    const [answer] = await answers(
      'raft --servers 3 --set waitForLeader=true --plan plan --until 2ms',
      '"leader n1"',
      plan,
    );
    const { out, err } = await commandLine(['replay', answer!.witness!.link, '--rounds'], { plugins });
    expect([err, out.split('n1 has now won the next election.')[1]]).toEqual([
      '',
      expect.not.stringContaining('x = 1'),
    ]);
    expect(out).toContain('n1 has now won the next election.');
    expect(out).not.toContain('crashes');
  });

  test('names the past event, even for an entry that no log has any more', async () => {
    const [lost, committed] = await answers('raft --scenario figure-8-panels', '"lost 2@2" "committed 2@2"');
    expect(lost).toMatchObject({
      answer: 'yes',
      witness: null,
      settled: expect.any(Number),
      reason: expect.stringContaining('n5 committed a conflicting entry'),
    });
    expect(committed).toMatchObject({ answer: 'no', settled: lost!.settled });
  });

  test('says that a Paxos value is already chosen before any server has learned it', async () => {
    const tea = { vBal: '1.1', vVal: 'tea' };
    const [yes, no] = await answers(scenario('paxos', [tea, tea, {}]), '"chosen tea" "chosen cake"');
    expect([yes!.answer, no!.answer]).toEqual(['yes', 'no']);
    expect(yes!.reason).toMatch(/^The value tea is already chosen/);
    expect((await ask('paxos --scenario proposer-crashes --until 170ms', '"chosen cake"')).out).toMatch(
      /^Can cake still be chosen\? No\. Every new ballot hears from one of n3 \(tea in 1:n1\), /,
    );
  });

  test('does not take a learned value for final if an initial vote lacks its promises', async () => {
    const files = {
      's.json': JSON.stringify(
        scenario('paxos', [{}, {}, { vBal: '9.3', vVal: 'cake' }], {
          plan: ['1ms crash n3', '2ms request c1>n1 propose tea'],
        }),
      ),
    };
    await commandLine('run paxos --scenario s.json --until 300ms --save a.json', { plugins, files });
    const { out } = await commandLine('ask a.json "chosen tea" "chosen cake"', { plugins, files });
    expect(out).toMatch(/Yes\. n\d learned.*\nCan cake still be chosen\? Yes/);
  });

  test('says so if a yes comes from a start that no run can reach', async () => {
    const disks = [{ log: [1, 3] }, { log: [1] }, { log: [1] }];
    const [unfilled] = await answers(scenario('raft', disks), '"leader n2"');
    const [filled] = await answers(scenario('raft', disks, { consensusLab: 6 }), '"leader n2"');
    expect(unfilled).toMatchObject({ answer: 'yes', reason: expect.stringContaining('no real run can reach') });
    expect(filled).toMatchObject({ answer: 'yes', reason: expect.not.stringContaining('no real run can reach') });
  });

  test('finds a run in which phase 2 needs more acceptors than phase 1', async () => {
    const tea = { vBal: '1.1', vVal: 'tea' };
    const file = scenario('paxos', [tea, tea, tea, {}, {}], { settings: { quorums: 'custom', phase1: 2, phase2: 4 } });
    expect(withAnswer(await answers(file, '"chosen cake" "chosen tea"'), 'yes')).toBe('cake tea');
  });

  test('loses a ZAB proposal that a majority has synced', async () => {
    const plan = '1000ms request c1>n3 put x 1\n1000ms cut n2-n3';
    const [lost] = await answers('zab --servers 3 --latency 10ms --plan plan --until 1025ms', '"lost 1.1"', plan);
    expect(lost).toMatchObject({ answer: 'yes', reason: expect.stringContaining('n1 can truncate it') });
  });

  test.each([
    [`${FIGURE_8} --off noop-at-start --off vote-once`, '', 'the rule vote-once, which is off'],
    ['raft --servers 3 --plan plan --until 1s', '600ms crash n1\n610ms restart n1 empty', 'n1’s disk was replaced'],
    [
      scenario('raft', [{ log: [1, 2] }, { log: [1, 1, 2] }, { log: [1] }]),
      '',
      'No run of Raft leads to the initial logs',
    ],
  ])('exits with 4 and says why it does not know: %#', async (source, plan, why) => {
    expect(await ask(source, '"lost 1@1"', plan)).toMatchObject({ code: 4, out: expect.stringContaining(why) });
  });

  test.each([
    [FIGURE_8, '"lost 2@9"', 'ask about 2@2 or 2@3'],
    [FIGURE_8, '"lost 1@1" "lost 2"', 'Write INDEX@TERM'],
    [FIGURE_8, 'lost', 'Questions look like "lost 2@3"'],
    [FIGURE_8, '"leader S6"', 'Name n1, n2, n3, n4 or n5'],
    ['zab --scenario epoch-and-write', '"lost 7.1"', 'Name a zxid such as 1.1'],
    ['two-phase --scenario all-or-nothing', '"aborted c9.1"', 'Ask about c1.1'],
    ['two-phase --scenario paxos-commit', '', 'no questions about Paxos Commit'],
    ['ring --until 1ms', '', 'ask supports raft, paxos, zab and two-phase'],
  ])('rejects %s with %s', async (source, questions, message) => {
    expect(await ask(source, questions)).toEqual({ code: 2, out: '', err: expect.stringContaining(message) });
  });

  test('gives the same answers as the library', async () => {
    const run = library.run('raft', { scenario: 'figure-8-panels', until: 1_000 });
    expect((await library.ask(run, ['lost 2@2'])).answers).toEqual(await answers(FIGURE_8, '"lost 2@2"'));
    await expect(library.ask(run, [7] as never)).rejects.toThrow(library.BadInput);
  });
});
