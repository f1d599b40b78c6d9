import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { Drafts } from '#app/screen/drafts.ts';
import { warnBeforeLeaving } from '#app/screen/unsaved.ts';
import { stubStorage } from '#testing/app/browser-storage.ts';
import { eventually } from '#testing/vitest/eventually.ts';
import { keepFiles } from './kept-files.ts';
import { addFiles, pipeline } from './pipeline-store.ts';

const reset = (): void => pipeline.setState(pipeline.getInitialState(), true);

afterEach(() => {
  warnBeforeLeaving('pipeline files', false);
  reset();
  vi.unstubAllGlobals();
});

const asks = (events: EventTarget): boolean => !events.dispatchEvent(new Event('beforeunload', { cancelable: true }));

test('a reload keeps the files byte for byte', async () => {
  const { events } = stubStorage();
  const bytes = Uint8Array.from({ length: 256 }, (_, byte) => byte);
  const stop = keepFiles(new Drafts(false));
  await addFiles([new File([bytes], 'all.bin')]);
  await eventually(() => expect(asks(events)).toBe(false));
  stop();
  reset();
  keepFiles(new Drafts(false))();
  const { source, files } = pipeline.getState();
  expect([source, files.map(({ name }) => name)]).toEqual(['files', ['all.bin']]);
  expect(new Uint8Array(await files[0]!.arrayBuffer())).toEqual(bytes);
});

test('the browser asks before a reload loses files that are too large to keep', async () => {
  const { events, tabItems } = stubStorage();
  onTestFinished(keepFiles(new Drafts(false)));
  await addFiles([new File([new Uint8Array(1_000_001)], 'large.bin')]);
  expect([asks(events), tabItems.size]).toEqual([true, 0]);
});
