// The beginning of every worker thread of the command line: TypeScript, unless the program is compiled, and the two words
// that a worker of the page knows.
import { parentPort, workerData } from 'node:worker_threads';

if (workerData.program.endsWith('.ts')) {
  (await import('tsx/esm/api')).register();
  // Of a thread's errors only the message is shown, and reading the maps is a good part of its start.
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
