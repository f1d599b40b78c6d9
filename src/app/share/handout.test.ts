import { describe, expect, test } from 'vitest';
import type { SavedRun } from './handout.ts';
import { splitInlinePlan, splitPlan } from '#model/split-plan.ts';
import { printPlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { DISARMED_TEXT, handoutFrom, HOSTILE_TEXT, outlineOf, TWO_RUNS } from '#testing/app/handouts.ts';
import { decodeLink, packJson } from './codec.ts';
import { readFile, writeFile } from './file.ts';
import { fileNameOf, handoutInFile, readHandoutFile, writeHandoutFile } from './handout-file.ts';
import { handoutInLink, linkToHandout } from './handout-link.ts';
import { openHandout, type SavedHandout } from './handout.ts';
import { repairLink } from './link-repair.ts';
import { splitRemarks } from './plan-remarks.ts';
import { parseRemark, printRemark } from './remark-lines.ts';
import { withChecksum } from './replaying.ts';
import { assemble } from './scenario.ts';
import { explain } from './strings/strings.ts';

const OUTLINE = ['A crash', ['raft', ...TWO_RUNS.remarks], ['two-phase', 'start: Now a commit.']];

async function openLink(link: string): Promise<SavedHandout> {
  const listed = await handoutInLink(link);
  const opened = listed === null || 'problem' in listed ? listed : await openHandout(plugins, listed);
  if (opened === null || 'problem' in opened) throw new Error(opened?.problem.en);
  return opened;
}

/** A link to run 1 whose `r` is written directly, as a stranger could. */
async function linkWith(value: unknown): Promise<string> {
  const { fragment } = await linkToHandout(await handoutFrom(TWO_RUNS));
  return `#${fragment.replace(/r=[\w-]+$/, `r=${await packJson(value)}`)}`;
}

describe('a remark’s line', () => {
  test.each([
    ['start: Look.', { where: 'start', text: 'Look.' }],
    ['event 63?: Still true?', { where: 'event 63', text: 'Still true?', needsCheck: true }],
    ['conclusion 9: a: b\nc ', { where: 'conclusion 9', text: 'a: b\nc ' }],
    ['unplaced: 600ms: x', { where: 'unplaced', text: '600ms: x' }],
  ])('%j is read and printed unchanged', (line, remark) => {
    expect(parseRemark(line)).toEqual(remark);
    expect(printRemark(remark)).toBe(line);
  });

  test('may be typed with a capital or a Chinese colon', () => {
    expect(['End: x', '1.5s：x'].map(parseRemark)).toEqual([
      { where: 'end', text: 'x' },
      { where: '1.5s', text: 'x' },
    ]);
  });

  test('is kept whole if it names no moment', () => {
    expect(parseRemark('Why?: n1 is down')).toEqual({ where: 'unplaced', text: 'Why?: n1 is down' });
  });
});

describe('a handout', () => {
  test('keeps its runs and remarks in a link and in a file', async () => {
    const handout = await handoutFrom(TWO_RUNS);
    const { fragment } = await linkToHandout(handout);
    expect(fragment).toMatch(/^s=16\.[\w-]+&t=0&open=none&r=[\w-]+$/);
    for (const copy of [await openLink(`#${fragment}`), await handoutFrom(JSON.parse(writeHandoutFile(handout)))]) {
      expect(outlineOf(copy)).toEqual(OUTLINE);
      expect(copy.runs.map(({ shared }) => printPlan(shared!.trace.scenario.plan))).toEqual([
        '600ms crash leader',
        '10ms request c1 put x 1',
      ]);
    }
  });

  test('survives a mail that wraps and escapes its link', async () => {
    const { fragment } = await linkToHandout(await handoutFrom(TWO_RUNS));
    const escaped = `https://lab.example/#${fragment}`.replaceAll('&', '&amp;');
    for (let width = 60; width <= 80; width++) {
      const wrapped = escaped.replace(new RegExp(`.{${width}}`, 'g'), '$&\n');
      expect(repairLink(`See <${wrapped}>.`), `width ${width}`).toBe(`#${fragment}`);
    }
  });

  test('without a title or remarks is still a handout in its file', async () => {
    const { runs } = await handoutFrom(TWO_RUNS);
    const text = writeHandoutFile({ title: '', runs: [{ ...runs[0]!, remarks: [] }] });
    expect(outlineOf(await handoutFrom(JSON.parse(text)))).toEqual(['', ['raft']]);
  });

  test('loses only the control characters of a stranger’s text', async () => {
    const remark = `start: ${HOSTILE_TEXT}`;
    const expected = [DISARMED_TEXT.replace('\n', ' '), ['raft', `start: ${DISARMED_TEXT}`]];
    expect(outlineOf(await openLink(await linkWith([1, HOSTILE_TEXT, [[null, [remark]]]])))).toEqual(expected);
    const form = { ...TWO_RUNS, title: HOSTILE_TEXT, remarks: [remark], next: [] };
    expect(outlineOf(await handoutFrom(form))).toEqual(expected);
  });

  test('gets each run’s description as a remark', async () => {
    const { runs } = await handoutFrom({ ...TWO_RUNS, next: [{ protocol: 'raft', about: 'Mine', length: 40 }] });
    expect(runs[1]!.remarks).toEqual([{ where: 'event 40', text: 'Mine' }]);
  });

  test.each([
    ['What happens when it’s split?', 'What-happens-when-its-split'],
    ['../../.bashrc\u202e<b>', 'bashrc-b'],
    ['网络分区：会怎样？', '网络分区-会怎样'],
    ['长'.repeat(100), '长'.repeat(60)],
    ['?!', null],
  ])('with the title %j is saved as %j', (title, name) => {
    expect(fileNameOf({ title, runs: [] })).toBe(name);
  });
});

describe('the limits', () => {
  const lines = (count: number): string[] => Array.from({ length: count }, (_, index) => `${index}ms: x`);

  test('allow 8 runs, 30 remarks per run and a title of 100 characters', async () => {
    const next = Array.from({ length: 7 }, () => ({ protocol: 'raft', remarks: lines(30) }));
    const handout = await handoutFrom({ ...TWO_RUNS, title: '😀'.repeat(100), next });
    expect(outlineOf(await openLink(`#${(await linkToHandout(handout)).fragment}`))).toEqual(outlineOf(handout));
  });

  // These further runs are not valid, so the message shows that none of them was opened.
  test.each([
    ['there are 9 runs, but the limit is 8', '', 8, 0],
    ['there are 5,001 runs, but the limit is 8', '', 5_000, 0],
    ['run 2 has 31 remarks, but the limit is 30 per run', '', 1, 31],
    ['the title has 101 characters, but the limit is 100', 'x'.repeat(101), 1, 0],
  ])('refuse a link or file: %s', async (message, title, further, remarks) => {
    const next = Array.from({ length: further }, () => ({ remarks: lines(remarks) }));
    const link = await linkWith([1, title, [[null, []], ...next.map((run) => ['', run.remarks])]]);
    const file = JSON.stringify({ ...TWO_RUNS, title, next });
    for (const refusal of [await handoutInLink(link), handoutInFile(file)])
      expect(refusal).toEqual({ problem: { en: expect.stringContaining(message) } });
    for (const first of [await decodeLink(plugins, link), await readFile(plugins, file)])
      expect([first.plugin?.protocol.name, first.loadError]).toEqual(['raft', null]);
  });
});

describe('a damaged handout', () => {
  test('whose link was cut short still has its first run', async () => {
    const link = `#${(await linkToHandout(await handoutFrom(TWO_RUNS))).fragment}`.slice(0, -40);
    expect(await handoutInLink(link)).toEqual({ problem: { en: expect.stringContaining('missing or changed') } });
    expect((await decodeLink(plugins, link)).loadError).toBeNull();
  });

  test('is refused whole if it is a measured run, whose page shows no remarks', async () => {
    const form = { consensusLab: 15, protocol: 'raft', plan: ['1s remark Look'], measure: { duration: 1, warmUp: 0 } };
    const { loadError } = await readFile(plugins, JSON.stringify(form));
    expect(explain(loadError!, 'en')).toContain("a run with the field 'measure' cannot have a title");
  });

  test.each([
    [{ next: [{ protocol: 'raft', plan: ['1s crash n9'] }] }, /^run 2: .*there is no node n9/],
    [{ next: [{ protocol: 'raft', next: [] }] }, /^run 2 has the field 'next'/],
    [{ next: [{ protocol: 'raft', remarks: 'x' }] }, /next\.0\.remarks is "x", but should be Array/],
    [{ measure: { duration: 1, warmUp: 0 } }, /the field 'measure' cannot have/],
    [{ comparison: {} }, /comparison\.b/],
    [{ next: [{ placement: { plan: {} }, seed: 2 }] }, /^run 2 is a key placement, which has no field 'seed'/],
    [{ next: [{ placement: { plan: {} } }] }, /^run 2: .*members/],
  ])('says what is wrong with %j', async (fields, message) => {
    const read = await readHandoutFile(plugins, JSON.stringify({ ...TWO_RUNS, ...fields }));
    expect(read).toEqual({ problem: { en: expect.stringMatching(message) } });
  });
});

describe('remarks in a plan', () => {
  test('are taken out in the order of their times, and leave the line numbers alone', () => {
    expect(splitRemarks(['end remark c1 #2 failed', '1s crash n1', '0.5s remark: Soon', '# 2s remark no'])).toEqual({
      plan: ['', '1s crash n1', '', '# 2s remark no'],
      remarks: [
        { where: '0.5s', text: 'Soon' },
        { where: 'end', text: 'c1 #2 failed' },
      ],
    });
  });

  test.each([splitInlinePlan, splitPlan])('keep their punctuation in a plan on one line', (split) => {
    const lines = ['1s crash n1', '1s remark See #2; crash now, 2s later it heals', '3s heal', 'end remark Done.'];
    expect(split(lines.join('; '))).toEqual(lines);
    expect(split('1s remark Look, 2s crash n1')).toEqual(['1s remark Look', '2s crash n1']);
  });

  test('do not change the recording of a file to which they are added', async () => {
    const { plugin, shared } = (await handoutFrom(TWO_RUNS)).runs[0] as SavedRun;
    const recording = withChecksum(plugin, { trace: { ...shared.trace, length: 90 }, position: 0 });
    const form = JSON.parse(writeFile(plugin, recording));
    form.plan.unshift('100ms remark Early.');
    expect(await readFile(plugins, JSON.stringify(form))).toEqual({ plugin, shared: recording, loadError: null });
    expect(outlineOf(await handoutFrom(form))).toEqual(['', ['raft', '100ms: Early.']]);
  });

  test.each([
    ['remark Look', 'a remark needs a moment and a text'],
    ['1s remark', 'a remark needs a moment and a text'],
    ['soon remark Look', 'a remark needs a moment and a text'],
    ['1s remrk Look', "'remrk' is not an action; did you mean remark?"],
    ['end remrk: Look', 'did you mean remark?'],
    ['1s remark Look', 'cannot be used in this plan'],
  ])('%j is refused where it would be lost', async (line, message) => {
    const { loadErrors } = assemble(await plugins[0]!.load(), { plan: [line] });
    expect(explain(loadErrors[0]!, 'en')).toContain(message);
  });
});
