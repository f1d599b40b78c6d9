/**
 * Runs one of the page's workers as a Node thread, using the same file and the same `self.onmessage` and
 * `self.postMessage`. Node's modules are not imported, so that the library can still be bundled for a browser.
 */
import type { Transferable } from 'node:worker_threads';
import { isOutOfMemory } from '#base/memory-guard.ts';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';
import { en } from './strings/en.ts';

/**
 * Starts a model-checking thread. Its heap is small and its typed arrays are large, so V8 would run a full collection
 * after every 8 MB of arrays, on a core that another worker needs. The flag sets heap growth to V8's own maximum.
 */
export function explorerThread(): WorkerLike {
  process.getBuiltinModule('node:v8').setFlagsFromString('--heap-growing-percent=300');
  return workerThread('hosts/explore/explore.worker.ts');
}

/** The package has a compiled copy of a source at the same path. */
function locate(path: string): string {
  return new URL(`../${import.meta.url.endsWith('.ts') ? path : path.replace(/ts$/, 'js')}`, import.meta.url).href;
}

/** `program` is a worker's path relative to `src`, for example `hosts/fuzz/fuzz.worker.ts`. */
export function workerThread(program: string): WorkerLike {
  const { Worker: Thread } = process.getBuiltinModule('node:worker_threads');
  const inner = new Thread(new URL('../setup/thread.mjs', import.meta.url), {
    workerData: { program: locate(program), guard: locate('library/guard-thread.ts') },
    // A thread inherits the program's options, and this one is not allowed when the script is a file.
    ...(process.execArgv.some((option) => option.startsWith('--input-type')) && { execArgv: [] }),
  });
  const outer: WorkerLike = {
    onmessage: null,
    onmessageerror: null,
    onerror: null,
    postMessage: (message: unknown, transfer?: unknown) =>
      inner.postMessage(message, transfer as readonly Transferable[] | undefined),
    terminate: () => {
      void inner.terminate();
    },
  };
  const receiver = outer as unknown as Worker;
  inner.on('message', (data: unknown) => outer.onmessage?.call(receiver, new MessageEvent('message', { data })));
  inner.on('messageerror', () => outer.onmessageerror?.call(receiver, new MessageEvent('messageerror')));
  inner.on('error', (error: Error) => {
    const message = isOutOfMemory(error) ? en.outOfMemory : error.message;
    const event = Object.assign(new Event('error', { cancelable: true }), { message, error });
    outer.onerror?.call(receiver, event as ErrorEvent);
  });
  return outer;
}
