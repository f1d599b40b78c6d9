/**
 * Titles, remarks and further runs on the command line and in the library.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { handoutIn } from '#app/share/handout-file.ts';
import { handoutInLink } from '#app/share/handout-link.ts';
import { completePlan } from '#app/share/placement-link.ts';
import { printRemark } from '#app/share/remark-lines.ts';
import { OPENING_PLAN } from '#app/tool-pages/placement/examples.ts';
import { ask, replay, rounds, run } from '#library/index.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { DISARMED_TEXT, HOSTILE_TEXT, TWO_RUNS } from '#testing/app/handouts.ts';
import type { RunDocument } from './documents.ts';

/** A run in which both sides of a split can commit. */
const UNSAFE_RUN = {
  protocol: 'raft',
  servers: 3,
  off: ['majority-quorum'],
  plan: ['600ms isolate leader', '610ms request c1 put x 1', '1s request c1 put x 2', '2s heal'],
};

async function lab(words: readonly string[], form: object = TWO_RUNS) {
  const files: { [path: string]: string } = { 'in.lab.json': JSON.stringify(form) };
  return { ...(await commandLine(words, { plugins, files })), files };
}

async function documentOf(words: readonly string[], form?: object): Promise<RunDocument> {
  return JSON.parse((await lab([...words, '--json'], form)).out);
}

/** The title, and the remarks of each run. */
async function outlineOf(saved: string): Promise<unknown> {
  const listed = await (saved.startsWith('#') ? handoutInLink : handoutIn)(saved);
  if (listed === null || 'problem' in listed) return listed;
  return [listed.title, ...listed.runs.map(({ remarks }) => remarks.map(printRemark))];
}

const OUTLINE = ['A crash', TWO_RUNS.remarks, TWO_RUNS.next[0]!.remarks];

test('replay checks run B of a handout’s comparison, and says that it leaves out a key placement', async () => {
  const placement = { plan: completePlan(OPENING_PLAN) };
  const pair = { protocol: 'raft', comparison: { b: UNSAFE_RUN }, remarks: ['end: Only B fails.'] };
  const form = { consensusLab: 16, placement, remarks: ['start: Keys.'], next: [pair] };
  const { code, out, err } = await lab(['replay', 'in.lab.json'], form);
  expect([code, err]).toEqual([1, expect.stringContaining('the handout has 1 key placement')]);
  expect(out).toMatch(/2 checked; failed: run 2\n/);
  const link = /#s=\S+/.exec(out)![0];
  expect(await outlineOf(link)).toEqual(['', ['start: Keys.'], ['end: Only B fails.']]);
  const { ok, next, warnings } = await replay(link);
  expect([ok, next?.length, warnings]).toEqual([
    false,
    1,
    expect.arrayContaining([expect.stringContaining('placement')]),
  ]);
  const alone = await lab(['replay', 'in.lab.json'], { consensusLab: 16, placement });
  expect([alone.code, alone.err]).toEqual([2, expect.stringContaining('only key placements')]);
});

describe('run', () => {
  test('puts the title and the plan’s remarks in the link and the file, and plays the same run', async () => {
    const plain = ['run', 'raft', '--servers', '3', '--until', '1s', '--json', '--plan'];
    const plan = 'end remark See #2; 600ms crash leader; 600ms remark It dies.';
    const { out, err, files } = await lab([...plain, plan, '--title', 'A crash', '--save', 'out.lab.json']);
    const { title, remarks, link, ...result } = JSON.parse(out);
    const outline = ['A crash', ['600ms: It dies.', 'end: See #2']];
    expect([err, [title, remarks]]).toEqual(['', outline]);
    expect([await outlineOf(link), await outlineOf(files['out.lab.json']!)]).toEqual([outline, outline]);
    expect(JSON.parse((await lab([...plain, '600ms crash leader'])).out)).toEqual({
      ...result,
      link: expect.any(String),
    });
  });

  test('keeps a scenario’s own plan if --plan has only remarks', async () => {
    const scenario = ['run', 'raft', 'election-and-write'];
    const told = await documentOf([...scenario, '--plan', 'start remark Look.']);
    expect(told).toMatchObject({ remarks: ['start: Look.'], operations: [{ outcome: 'ok' }] });
    expect(told.events).toBe((await documentOf(scenario)).events);
  });

  test('keeps further runs, also when it saves over its input, and says that it has not checked them', async () => {
    const { out, err, files } = await lab(['run', 'in.lab.json', '--save', 'in.lab.json', '--json']);
    expect(err).toBe('consensus-lab run: this is run 1 of 2, and the others are not checked; replay checks them all');
    expect(JSON.parse(files['in.lab.json']!).length).toBeGreaterThan(0);
    expect([await outlineOf(JSON.parse(out).link), await outlineOf(files['in.lab.json']!)]).toEqual([OUTLINE, OUTLINE]);
  });

  test('moves the remarks of a run that an option has changed, and marks them', async () => {
    const crashIn = async (...flags: string[]) =>
      (await documentOf(['run', 'in.lab.json', '--rounds', ...flags])).rounds!.find(({ kind }) => kind === 'fault')!.to;
    const [before, after] = [await crashIn(), await crashIn('--servers', '5')];
    expect(after).not.toBe(before);
    const form = { ...TWO_RUNS, remarks: [`event ${before}: It dies.`, 'end: Done.'], next: [] };
    const { out, err } = await lab(['run', 'in.lab.json', '--servers', '5', '--json'], form);
    expect(JSON.parse(out).remarks).toEqual([`event ${after}?: It dies.`, 'end?: Done.']);
    expect(err).toContain('2 remarks may no longer be true');
  });

  test('keeps a description as it is, or as a remark once there is a title', async () => {
    const form = { consensusLab: 14, protocol: 'raft', about: 'Mine' };
    const save = ['run', 'in.lab.json', '--until', '1s', '--save', '-'];
    expect(JSON.parse((await lab(save, form)).out).about).toBe('Mine');
    expect(await outlineOf((await lab([...save, '--title', 'T'], form)).out)).toEqual(['T', ['start: Mine']]);
  });

  test.each([
    ['traffic', '1s request c1 traffic 200ms; 2s cut n2>n1'],
    ['hundreds of rounds', Array.from({ length: 120 }, (_, i) => `${1000 + 200 * i}ms write x = ${i}`).join('; ')],
  ])('finds a moment for the end remark of a plan with %s', { tags: 'slow' }, async (_, plan) => {
    const { err, out } = await lab(['run', 'raft', '--servers', '3', '--plan', `${plan}; end remark Done.`, '--json']);
    expect([err, JSON.parse(out).remarks]).toEqual(['', ['end: Done.']]);
  });

  test('warns of a remark that has no moment', async () => {
    const { err } = await lab(['run', 'in.lab.json'], { ...TWO_RUNS, remarks: ['60s: Late', 'soon: Early'], next: [] });
    expect(err).toContain('the remark "Late" has no moment, because the run has no round at “60s”');
    expect(err).toContain('the remark "soon: Early" has no moment;');
  });

  test.each([
    [['--title', 'x'.repeat(101)], 'the title has 101 characters, but the limit is 100'],
    [['--plan', Array(31).fill('1s remark x').join('; ')], 'run 1 has 31 remarks, but the limit is 30'],
    [['--plan', '1s crash n1; 2s remark'], "'2s remark': a remark needs a moment and a text"],
  ])('refuses what no reader could open (%#)', async (flags, message) => {
    const result = await lab(['run', 'raft', '--until', '1s', ...flags]);
    expect(result).toMatchObject({ code: 2, out: '', err: expect.stringContaining(message) });
  });
});

describe('replay', () => {
  test('plays every run of a handwritten file, and prints a link that has them all', async () => {
    const { code, out, err } = await lab(['replay', 'in.lab.json']);
    expect([code, err]).toEqual([0, '']);
    expect(out).toMatch(
      /^title +"A crash"\n\nrun 1 of 2\nRaft: [^]*\n\nrun 2 of 2\n[^]*\nruns +2 checked; none failed\n/,
    );
    const [, link = ''] = /^link +(\S+)\n$/m.exec(out) ?? [];
    expect(await outlineOf(link)).toEqual(OUTLINE);
    expect(await documentOf(['replay', link])).toMatchObject({
      protocol: 'raft',
      next: [{ protocol: 'two-phase', operations: [{ command: 'put x 1', outcome: 'ok' }] }],
      link,
    });
  });

  test.each([
    ['violates a property', UNSAFE_RUN, ''],
    ['violates one after the end of its recording', { ...UNSAFE_RUN, length: 6 }, ''],
    ['differs from its checksum', { protocol: 'raft', length: 20, checksum: '0' }, 'run 2 of 2: the replay differs'],
  ])('fails if a further run %s', async (_, second, warning) => {
    const form = { ...TWO_RUNS, next: [second] };
    const { code, out, err } = await lab(['replay', 'in.lab.json'], form);
    expect({ code, err }).toEqual({ code: 1, err: expect.stringContaining(warning) });
    expect(out).toContain('2 checked; failed: run 2');
    const warnings = expect.arrayContaining(['A further run has not passed; see next[0].']);
    expect(await replay(JSON.stringify(form))).toMatchObject({ ok: false, next: [{ ok: false }], warnings });
  });

  test('reports the first run of a file that exceeds the limits, but neither succeeds nor saves a copy', async () => {
    const form = { ...TWO_RUNS, next: Array(8).fill({ protocol: 'raft' }) };
    const err = expect.stringContaining('there are 9 runs, but the limit is 8');
    const out = expect.stringMatching(/^Raft: 3 servers/);
    expect(await lab(['replay', 'in.lab.json'], form)).toMatchObject({ code: 2, out, err });
    const saving = await lab(['run', 'in.lab.json', '--save', 'in.lab.json'], form);
    expect(saving).toMatchObject({ code: 2, err, files: { 'in.lab.json': JSON.stringify(form) } });
    await expect(replay(JSON.stringify(form))).rejects.toThrow('there are 9 runs');
  });
});

test.each(['run', 'replay'])('%s prints a stranger’s title and remark on one quoted line each', async (command) => {
  const form = {
    ...TWO_RUNS,
    title: HOSTILE_TEXT,
    remarks: [`start: ${HOSTILE_TEXT}`, `${HOSTILE_TEXT}\u200f`],
    next: [],
  };
  const { out, err } = await lab([command, 'in.lab.json'], form);
  expect(out).toContain(`title       ${JSON.stringify(DISARMED_TEXT.replace('\n', ' '))}\n`);
  expect(out).toContain(`remark      start: ${JSON.stringify(DISARMED_TEXT)}\n`);
  expect(out.match(/^result/gm)).toHaveLength(1);
  expect(err.split('\n')).toEqual([expect.stringContaining('has no moment')]);
  const others = await Promise.all(
    [['--json'], ['--rounds']].map((flags) => lab([command, 'in.lab.json', ...flags], form)),
  );
  for (const text of [out, err, ...others.map((one) => one.out)])
    expect(text).not.toMatch(/(?!\n)[\p{Cc}\p{Bidi_Control}]/u);
});

describe('a command that uses one run', () => {
  const recorded = { ...TWO_RUNS, length: 60 };

  test.each([
    'trace IN',
    'check IN',
    'ask IN',
    'ask IN --seed 2',
    'compare IN IN',
    'compare --scenario IN --b-servers 5',
    'shrink IN',
  ])('says that it leaves out the others: %s', async (line) => {
    const { err } = await lab(line.replaceAll('IN', 'in.lab.json').split(' '), recorded);
    expect(err).toContain('this is run 1 of 2, and the others are not checked');
  });

  test.each(['ask raft', 'compare raft --b-servers 3 --until 1s'])(
    'says that it ignores remarks in a plan: %s',
    async (line) => {
      const { code, err } = await lab([...line.split(' '), '--plan', '600ms crash n1; 600ms remark Look.']);
      expect({ isRefused: code === 2, err }).toEqual({
        isRefused: false,
        err: expect.stringContaining('1 remark, which'),
      });
    },
  );

  test('in the library says so too', async () => {
    const notes = [expect.stringContaining('further runs, which were not used')];
    expect(await rounds(JSON.stringify(recorded))).toMatchObject({ notes });
    expect(await ask(JSON.stringify(recorded))).toMatchObject({ notes });
    const { ok, warnings } = run('raft', { until: 1_000, plan: '600ms crash n1; 600ms remark Look.' });
    expect({ ok, warnings }).toEqual({ ok: true, warnings: [expect.stringContaining('the plan’s remarks')] });
  });
});
