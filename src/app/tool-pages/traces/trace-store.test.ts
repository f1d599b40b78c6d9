/** @module-tag slow */
import { expect, onTestFinished, test, vi } from 'vitest';
import skeleton from '#protocols/skeleton/index.ts';
import { stubStorage } from '#testing/app/browser-storage.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { closeTrace, readAgain, restoreTrace, showTrace, traceOf } from './trace-store.ts';

const loadPage = () => idleLab(skeleton, skeleton.scenarios[0]!.scenario);

test('a reload opens the same log with the same expression, unless it was closed', async () => {
  stubStorage();
  onTestFinished(() => void vi.unstubAllGlobals());
  const files = [{ path: 'mine.log', text: 'a|{"a":1}|send\nb|{"a":1,"b":1}|receive' }];
  const expressions = { lines: String.raw`(?<host>\w+)\|(?<clock>.*)\|(?<event>.*)`, executions: '' };
  const [before, after, afterClosing] = [await loadPage(), await loadPage(), await loadPage()];
  await showTrace(before, files);
  await readAgain(before, expressions);
  await restoreTrace(after);
  expect(traceOf(after).getState()).toMatchObject({ files, reading: { expressions, trace: expect.anything() } });
  closeTrace(after);
  await restoreTrace(afterClosing);
  expect(traceOf(afterClosing).getState().files).toEqual([]);
});

test('the browser asks before a reload would lose a log that is too large to store', async () => {
  const { events } = stubStorage();
  onTestFinished(() => void vi.unstubAllGlobals());
  const mayReload = (): boolean => events.dispatchEvent(new Event('beforeunload', { cancelable: true }));
  const lab = await loadPage();
  await showTrace(lab, [{ path: 'large.log', text: 'a line\n'.padStart(1_001).repeat(1_000) }]);
  expect(mayReload()).toBe(false);
  closeTrace(lab);
  expect(mayReload()).toBe(true);
});
