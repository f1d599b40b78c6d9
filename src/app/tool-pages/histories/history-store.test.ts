import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { stubStorage } from '#testing/app/browser-storage.ts';
import {
  historyOf,
  checkAgain,
  closeHistory,
  dismissInitialProblem,
  restoreHistory,
  showHistory,
  stopChecking,
  weakerVerdicts,
} from './history-store.ts';

const asked: unknown[] = [];
const newLab = (): Lab =>
  ({
    openDialog: (dialog: unknown) => asked.push(dialog),
    screen: { store: { getState: () => ({ embedded: false }) } },
    store: { getState: () => ({ language: 'en' }) },
  }) as unknown as Lab;
const lab = newLab();

const line = (process: number | string, type: string, f: string, value: string): string =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}`;
const FINE = [
  line(0, 'invoke', 'write', '1'),
  line(0, 'ok', 'write', '1'),
  line(':nemesis', 'info', 'kill', '"n1"'),
  line(1, 'invoke', 'read', 'nil'),
  line(1, 'ok', 'read', '1'),
].join('\n');

/** Eight concurrent writes, then a read of the one that the checker tries last. */
const EIGHT = Array.from({ length: 8 }, (_, n) => n);
const HARD = [
  ...EIGHT.map((n) => line(n, 'invoke', 'write', String(n))),
  ...EIGHT.map((n) => line(n, 'ok', 'write', String(n))),
  line(9, 'invoke', 'read', 'nil'),
  line(9, 'ok', 'read', '0'),
].join('\n');

beforeEach(() => {
  stopChecking(lab);
  asked.length = 0;
});

test('a history is parsed, checked and shown with its fault intervals', async () => {
  await showHistory(lab, FINE, 'fine.edn');
  expect(asked).toEqual([{ type: 'history' }]);
  const { name, opened, bands, progress, problem } = historyOf(lab).getState();
  expect([name, opened?.checkResult.verdict, bands, progress, problem]).toEqual([
    'fine.edn',
    true,
    [{ f: 'kill', from: 2, to: null }],
    null,
    null,
  ]);
});

test('checking again changes only the options that are given', async () => {
  await showHistory(lab, FINE, 'fine.edn');
  await checkAgain(lab, { consistency: 'sequential' });
  await checkAgain(lab, { model: 'register' });
  expect(historyOf(lab).getState().opened).toMatchObject({
    consistency: 'sequential',
    model: 'register',
    checkResult: { verdict: true },
  });
});

test('invalid options are reported, and the previous result is kept', async () => {
  await showHistory(lab, FINE, 'fine.edn');
  const before = historyOf(lab).getState().opened;
  await checkAgain(lab, { model: 'mutex' });
  expect(historyOf(lab).getState()).toMatchObject({ opened: before, progress: null });
  expect(historyOf(lab).getState().problem).toMatch(/read|write|mutex/);
  await checkAgain(lab, {});
  expect(historyOf(lab).getState().problem).toBeNull();
});

test('an exhausted budget gives unknown, and a larger budget gives a verdict', async () => {
  await showHistory(lab, HARD, 'hard.edn');
  await checkAgain(lab, { configurations: 3 });
  expect(historyOf(lab).getState().opened?.checkResult.verdict).toBe('unknown');
  await checkAgain(lab, { configurations: 100_000 });
  expect(historyOf(lab).getState().opened?.checkResult.verdict).toBe(true);
});

test('a small non-linearizable history is also checked against each weaker consistency model', async () => {
  const stale = [
    line(0, 'invoke', 'write', '0'),
    line(0, 'ok', 'write', '0'),
    line(0, 'invoke', 'write', '1'),
    line(0, 'ok', 'write', '1'),
    line(1, 'invoke', 'read', 'nil'),
    line(1, 'ok', 'read', '0'),
  ];
  await showHistory(lab, stale.join('\n'), 'stale.edn');
  const { opened } = historyOf(lab).getState();
  expect(opened?.checkResult.verdict).toBe(false);
  expect(await weakerVerdicts(opened!, new AbortController().signal)).toEqual([
    ['sequential', true],
    ['causal', true],
    ['pram', true],
  ]);
  await showHistory(lab, FINE, 'fine.edn');
  expect(await weakerVerdicts(historyOf(lab).getState().opened!, new AbortController().signal)).toEqual([]);
});

test('opening another file replaces one that is still being read', async () => {
  const first = showHistory(lab, `${FINE}\n${line(2, 'ok', 'read', '1')}`, 'torn.edn');
  await showHistory(lab, FINE, 'fine.edn');
  await first;
  expect(historyOf(lab).getState()).toMatchObject({
    name: 'fine.edn',
    problem: null,
    opened: { checkResult: { verdict: true } },
  });
});

test('each lab has its own history', async () => {
  const other = newLab();
  await Promise.all([showHistory(lab, FINE, 'fine.edn'), showHistory(other, HARD, 'hard.edn')]);
  expect([lab, other].map((one) => historyOf(one).getState())).toMatchObject([
    { name: 'fine.edn', progress: null, opened: { checkResult: { verdict: true } } },
    { name: 'hard.edn', progress: null, opened: {} },
  ]);
});

test('a reload checks the same history with the same options, unless it was closed', async () => {
  stubStorage();
  onTestFinished(() => void vi.unstubAllGlobals());
  const [before, after, afterClosing] = [newLab(), newLab(), newLab()];
  await showHistory(before, FINE, 'mine.edn');
  await checkAgain(before, { consistency: 'sequential', initial: '7' });
  await restoreHistory(after);
  expect(historyOf(after).getState()).toMatchObject({
    name: 'mine.edn',
    opened: { consistency: 'sequential', initial: '7' },
  });
  closeHistory(after);
  await restoreHistory(afterClosing);
  expect(historyOf(afterClosing).getState().name).toBe('');
});

test('a bad initial value is not blamed on the history, and its problem goes when it is edited', async () => {
  await showHistory(lab, FINE, 'fine.edn');
  await checkAgain(lab, { initial: '[1' });
  expect(historyOf(lab).getState()).toMatchObject({ problem: expect.any(String), isInitialRefused: true });
  dismissInitialProblem(lab);
  expect(historyOf(lab).getState()).toMatchObject({ problem: null, opened: { initial: '' } });
});

test('the browser asks before a reload would lose a history that is too large to store', async () => {
  const { events } = stubStorage();
  onTestFinished(() => void vi.unstubAllGlobals());
  const mayReload = (): boolean => events.dispatchEvent(new Event('beforeunload', { cancelable: true }));
  const own = newLab();
  await showHistory(own, FINE.padEnd(1_000_001), 'large.edn');
  expect(mayReload()).toBe(false);
  closeHistory(own);
  expect(mayReload()).toBe(true);
});
