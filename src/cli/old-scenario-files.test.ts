/**
 * A scenario file records no events, so it runs the current code whatever its format.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { withCurrentCodeAndMeanings } from '#app/share/current-code.ts';
import { readFile } from '#app/share/file.ts';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import { printPlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const CHANGED = 'now runs differently';

/** ZAB's clients of format 6 let the second write overtake the first. */
const HELD_WRITES = {
  consensusLab: 6,
  protocol: 'zab',
  servers: 3,
  plan: ['1s hold n1>n3', '1s request c1 put x 1', '1s request c1 put x 2', '1600ms release n1>n3', '2s read x'],
};
const THREE_ISOLATED = {
  consensusLab: 12,
  protocol: 'raft',
  plan: ['1s isolate n1', '1100ms isolate n2', '1200ms isolate n3', '3s request c1 put x 1'],
};

async function run(file: object, flags = '') {
  const files: Record<string, string> = { 'a.json': JSON.stringify(file) };
  const { code, out, err } = await commandLine(`run a.json --json --save b.json ${flags}`, { plugins, files });
  return { code, err, report: JSON.parse(out), saved: JSON.parse(files['b.json']!) };
}

test('a file of format 6 gets every correction, keeps its settings, and says so once', async () => {
  const { code, err, saved } = await run(HELD_WRITES);
  expect([code, err.split(CHANGED).length - 1]).toEqual([0, 1]);
  expect(saved).not.toHaveProperty('uncorrected');
  const old = await run({ ...HELD_WRITES, consensusLab: 1 });
  expect(old.saved).toMatchObject({ consensusLab: NEWEST_FORMAT, settings: { clientConnections: false } });
});

test('a file of format 1 gets the rules that fixed later bugs, unless it switches them off', async () => {
  const file = { consensusLab: 1, protocol: 'raft' };
  expect((await run(file, '--until 5ms')).saved.off).toEqual([]);
  const off = ['stickiness-across-terms'];
  expect((await run({ ...file, off }, '--until 5ms')).saved.off).toEqual(off);
});

test.each([
  ['nothing else', {}],
  ['a message by number', { plan: [...THREE_ISOLATED.plan, '9s drop n1>n2#9999'] }],
  ['a correction', { uncorrected: ['bounded-buffers'] }],
])('three isolated servers of five stay isolated in a file of format 12 that names %s', async (_, change) => {
  const { report, err } = await run({ ...THREE_ISOLATED, ...change });
  expect(report.operations[0].outcome).not.toBe('ok');
  expect(err).toContain(CHANGED);
});

test.each([
  ['the corrections change nothing', { consensusLab: 11, protocol: 'raft', plan: ['1s crash leader'] }, ''],
  ['the run ends before the first change', THREE_ISOLATED, '--until 1050ms'],
  ['the plan is replaced', THREE_ISOLATED, '--plan "1s crash n1"'],
])('nothing is said if %s', async (_, file, flags) => {
  expect((await run(file, flags)).err).not.toMatch(/runs differently|format/);
});

test.each([
  ['a message by number', { plan: [...HELD_WRITES.plan, '9s drop n1>n2#9999'] }],
  ['a correction', { uncorrected: ['bounded-buffers'] }],
])('a file that names %s keeps its code', async (_, change) => {
  const { code, report, err } = await run({ ...HELD_WRITES, ...change });
  expect([code, report.properties.ClientOrder]).toEqual([1, 'violated']);
  expect(err).toContain('keeps the code of format 6');
  expect(err).not.toContain(CHANGED);
});

test('a recording’s scenario can be given the current code and meanings', async () => {
  const { plugin, shared } = await readFile(plugins, JSON.stringify({ ...THREE_ISOLATED, consensusLab: 1, length: 9 }));
  const recorded = shared!.trace.scenario;
  expect(printPlan(recorded.plan)).not.toContain('keeping cuts');
  const { scenario, loadErrors } = withCurrentCodeAndMeanings(plugin!, recorded);
  expect([loadErrors, scenario.uncorrected, scenario.off]).toEqual([[], undefined, []]);
  expect(scenario.config).toEqual(recorded.config);
  expect(printPlan(scenario.plan)).toContain('1200ms partition n3 | n1,n2,n4,n5,c1 keeping cuts');
});
