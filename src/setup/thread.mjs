// The entry point of the command line's worker threads. It registers the TypeScript loader if needed, and provides
// `self` and `postMessage` as in a web worker.
import { parentPort, workerData } from 'node:worker_threads';
import { registerTypeScript } from './typescript.mjs';

if (workerData.program.endsWith('.ts')) {
  await registerTypeScript();
  // Only a thread's error messages are shown, and reading source maps would slow its start considerably.
  process.setSourceMapsEnabled(false);
}
const self = Object.assign(globalThis, {
  self: globalThis,
  /** @type {((event: { readonly data: unknown }) => void) | null} */
  onmessage: null,
  /** @param {unknown} message @param {import('node:worker_threads').TransferListItem[]} [transfer] */
  postMessage: (message, transfer) => parentPort?.postMessage(message, transfer),
});
await import(workerData.program);
parentPort?.on('message', (data) => self.onmessage?.({ data }));
