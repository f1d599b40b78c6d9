/** Real workers for browser tests, tracked so that a test can check whether they are still running. */

export interface RealWorkers {
  readonly spawn: () => Worker;
  readonly all: readonly Worker[];
  /** The workers on which `terminate` has not been called. Silence would prove nothing, because a loop is silent too. */
  readonly running: ReadonlySet<Worker>;
}

export function gossipWorkers(): RealWorkers {
  return trackWorkers(() => new Worker(new URL('./gossip.worker.ts', import.meta.url), { type: 'module' }));
}

/** Workers that run the given source, to simulate a broken worker. */
export function workersOf(text: string): RealWorkers {
  return trackWorkers(
    () => new Worker(URL.createObjectURL(new Blob([text], { type: 'text/javascript' })), { type: 'module' }),
  );
}

export function trackWorkers(start: () => Worker): RealWorkers {
  const all: Worker[] = [];
  const running = new Set<Worker>();
  const spawn = () => {
    const worker = start();
    worker.terminate = () => {
      running.delete(worker);
      Worker.prototype.terminate.call(worker);
    };
    running.add(worker);
    all.push(worker);
    return worker;
  };
  return { spawn, all, running };
}

/** Resolves when the worker responds. Replaces its message handler. */
export function greet(worker: Worker): Promise<unknown> {
  return new Promise((resolve) => {
    worker.onmessage = ({ data }) => resolve(data);
    worker.postMessage({ type: 'hello', build: '', protocol: '' });
  });
}
