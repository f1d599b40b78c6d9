import { afterEach, expect, test, vi } from 'vitest';
import { PIPELINE_LIMITS } from '#chunking/pipeline.ts';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';
import { startPipelineRunner } from '#hosts/pipeline/pipeline-runner.ts';
import { encodePipelineQuery } from './pipeline-address.ts';
import {
  addFiles,
  changeSettings,
  editCopy,
  moveStage,
  openExperiment,
  openPipelineQuery,
  pipeline,
  removeFile,
  watchPipeline,
  type PageJob,
} from './pipeline-store.ts';

afterEach(() => pipeline.setState(pipeline.getInitialState()));

const file = (name: string) => new File([name], name);
const names = () => pipeline.getState().files.map(({ name }) => name);

function fakeFile(size: number) {
  const arrayBuffer = vi.fn(() => Promise.reject(new Error('not found')));
  return { arrayBuffer, file: { name: 'fake', size, arrayBuffer } as unknown as File };
}

function watchWithFakeWorker() {
  const posted: PageJob[] = [];
  const worker: WorkerLike = {
    onmessage: null,
    onmessageerror: null,
    onerror: null,
    postMessage: (job: unknown) => void posted.push(job as PageJob),
    terminate: vi.fn(),
  };
  const stop = watchPipeline((onOutcome) => startPipelineRunner(onOutcome, () => worker));
  const answer = () => worker.onmessage!.call(worker as Worker, { data: { result: {} } } as MessageEvent);
  return { worker, posted, answer, stop };
}

test('files beyond the limits are refused before they are read, and earlier files are kept', async () => {
  await addFiles([file('a')]);
  const large = fakeFile(PIPELINE_LIMITS.bytes);
  await addFiles([large.file]);
  expect(pipeline.getState().refusal).toEqual({ kind: 'tooLarge', bytes: PIPELINE_LIMITS.bytes + 1 });
  const small = fakeFile(1);
  await addFiles(Array<File>(PIPELINE_LIMITS.files).fill(small.file));
  expect(pipeline.getState().refusal).toEqual({ kind: 'tooMany' });
  expect([names(), large.arrayBuffer.mock.calls, small.arrayBuffer.mock.calls]).toEqual([['a'], [], []]);
});

test('two simultaneous drops cannot exceed the limits together', async () => {
  const five = ['a', 'b', 'c', 'd', 'e'].map(file);
  await Promise.all([addFiles(five), addFiles(five)]);
  expect(names()).toHaveLength(5);
});

test('an unreadable file is named, and nothing is added', async () => {
  await addFiles([file('a'), fakeFile(1).file]);
  expect(pipeline.getState()).toMatchObject({
    source: 'log',
    files: [],
    refusal: { kind: 'unreadable', name: 'fake' },
  });
});

test('experiments keep the user’s files and text', async () => {
  editCopy('log', 'mine');
  editCopy('log', 'x'.repeat(PIPELINE_LIMITS.typedCharacters + 1));
  await addFiles([file('a'), file('b')]);
  openExperiment('fixed');
  expect(pipeline.getState().source).toBe('files');
  openExperiment('collision');
  removeFile(pipeline.getState().files[0]!);
  expect([pipeline.getState().source, pipeline.getState().copies.log, names()]).toEqual(['collision', 'mine', ['b']]);
});

test('the user’s files and text stay out of the address, and no address discards them', async () => {
  editCopy('log', 'mine');
  await addFiles([file('a')]);
  openExperiment('fixed');
  expect(encodePipelineQuery(pipeline.getState())).toBe('experiment=fixed');
  openPipelineQuery('hash=sha1');
  expect(pipeline.getState()).toMatchObject({ source: 'files', experiment: 'fixed', refusal: { name: 'hash' } });
  openPipelineQuery('experiment=convergent');
  expect(pipeline.getState()).toMatchObject({ source: 'log', copies: { log: 'mine' }, refusal: null });
  expect(names()).toEqual(['a']);
});

test('a stage swaps places with its neighbour, and stops at the ends', () => {
  moveStage('chunk', -1);
  for (let step = 0; step < 4; step += 1) moveStage('encrypt', -1);
  expect(pipeline.getState().settings.order).toEqual(['encrypt', 'chunk', 'deduplicate', 'compress']);
});

test('only the latest of several changes is run, and the page is busy until its result arrives', () => {
  const { posted, answer, stop } = watchWithFakeWorker();
  for (const chunkSize of [256, 4_096]) changeSettings({ chunkSize });
  answer();
  expect(pipeline.getState().isBusy).toBe(true);
  answer();
  expect(pipeline.getState()).toMatchObject({ isBusy: false, shown: { job: { settings: { chunkSize: 4_096 } } } });
  stop();
  changeSettings({ chunkSize: 256 });
  expect(posted.map(({ settings }) => settings.chunkSize)).toEqual([1_024, 4_096]);
});

test('the main thread takes over from a failed worker', async () => {
  const { worker, stop } = watchWithFakeWorker();
  const finished = new Promise<void>((resolve) => pipeline.subscribe(({ shown }) => shown !== null && resolve()));
  worker.onmessageerror!.call(worker as Worker, {} as MessageEvent);
  await finished;
  stop();
  expect(pipeline.getState().shown!.outcome).toMatchObject({ result: { differences: [null, null] } });
});
