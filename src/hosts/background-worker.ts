/**
 * A background worker, in a browser or a Node thread, with messages in both directions and a clear error if it fails.
 * The pools for model checking and fuzzing use it. The nodes of a run use `WorkerLink` instead, which waits for
 * responses.
 */
import type { WorkerLike } from './nodes/worker-link.ts';

export interface BackgroundWorker<To> {
  post(message: To, transfer?: readonly Transferable[]): void;
  /** Terminates the worker immediately. No message is delivered afterwards. */
  stop(): void;
}

export interface Listener<From> {
  receive(message: From): void;
  /**
   * Called at most once, after the worker has ended and never before `startWorker` returns. `why` is an English
   * sentence without a full stop. Only a Node thread gives its `error`.
   */
  failed(why: string, error?: unknown): void;
}

/** Never throws. If `spawn` throws, for example a SecurityError, the listener receives that as a failure. */
export function startWorker<To, From>(spawn: () => WorkerLike, listener: Listener<From>): BackgroundWorker<To> {
  let worker: WorkerLike | null = null;
  const stop = (): void => {
    if (worker === null) return;
    worker.onmessage = worker.onmessageerror = null;
    worker.onerror = (event) => event.preventDefault(); // Ignore errors from a terminated worker.
    worker.terminate();
    worker = null;
  };
  const fail = (why: string, error?: unknown): void => {
    if (worker === null) return;
    stop();
    listener.failed(why, error);
  };
  try {
    worker = spawn();
  } catch (error) {
    queueMicrotask(() => listener.failed(`workers are not allowed here: ${String(error)}`));
    return { post: () => {}, stop };
  }
  worker.onmessage = (event) => listener.receive(event.data as From);
  worker.onmessageerror = () => fail('a message of a worker could not be read');
  worker.onerror = (event) => {
    event.preventDefault();
    const message = event.message ?? '';
    fail(message === '' ? 'a worker could not be loaded' : `a worker failed: ${message}`, event.error);
  };
  return {
    post: (message, transfer = []) => worker?.postMessage(message, [...transfer]),
    stop,
  };
}
