/** A worker of the page as a thread of Node: the same file, the same two words (`self.onmessage`, `self.postMessage`). */
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { Worker as Thread, type TransferListItem } from 'node:worker_threads';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';

/**
 * A thread that searches. Its heap is small and its typed arrays are large: V8 would collect the whole heap after every
 * 8 MB of them, on the core that another worker needs. So the heap may grow by the most that V8 would choose itself.
 */
export function explorerThread(): WorkerLike {
  setFlagsFromString('--heap-growing-percent=300');
  return workerThread('hosts/explore/explore.worker.ts');
}

/** `program`: a worker's file, such as `hosts/fuzz/fuzz.worker.ts`, from `src`; in the package it stands likewise, compiled. */
export function workerThread(program: string): WorkerLike {
  const url = new URL(
    `../${import.meta.url.endsWith('.ts') ? program : program.replace(/ts$/, 'js')}`,
    import.meta.url,
  );
  const inner = new Thread(fileURLToPath(new URL('../setup/thread.mjs', import.meta.url)), {
    workerData: { program: url.href },
  });
  const outer: WorkerLike = {
    onmessage: null,
    onmessageerror: null,
    onerror: null,
    postMessage: (message: unknown, transfer?: unknown) =>
      inner.postMessage(message, transfer as readonly TransferListItem[] | undefined),
    terminate: () => {
      void inner.terminate();
    },
  };
  const receiver = outer as unknown as Worker;
  inner.on('message', (data: unknown) => outer.onmessage?.call(receiver, new MessageEvent('message', { data })));
  inner.on('messageerror', () => outer.onmessageerror?.call(receiver, new MessageEvent('messageerror')));
  inner.on('error', (error) =>
    outer.onerror?.call(
      receiver,
      Object.assign(new Event('error', { cancelable: true }), { message: error.message }) as ErrorEvent,
    ),
  );
  return outer;
}
