// The entry point of the command line's worker threads. It provides `self` and `postMessage` as in a web worker.
import { parentPort, workerData } from 'node:worker_threads';
import { prepareForSources } from './sources.mjs';

if (workerData.program.endsWith('.ts')) prepareForSources();
const self = Object.assign(globalThis, {
  self: globalThis,
  /** @type {((event: { readonly data: unknown }) => void) | null} */
  onmessage: null,
  /** @param {unknown} message @param {import('node:worker_threads').Transferable[]} [transfer] */
  postMessage: (message, transfer = []) => parentPort?.postMessage(message, transfer),
});
await import(workerData.guard);
await import(workerData.program);
parentPort?.on('message', (data) => self.onmessage?.({ data }));
