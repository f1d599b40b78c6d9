/**
 * Reads other tools' traces in a worker, so that a regular expression that never finishes can be stopped. Without
 * workers, the file is read on this thread, and an expression from the file is used only if the user confirms it.
 */
import type { Expressions } from '#checks/traces/expressions.ts';
import { expressionsInHeader } from '#checks/traces/trace-kind.ts';
import type { Reading } from '#checks/traces/read.ts';
import type { TraceProblem } from '#checks/traces/trace-error.ts';
import { filesOf, type TraceInput } from '#checks/traces/trace-file.ts';
import { startWorker } from '#hosts/background-worker.ts';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';

export interface ToReader {
  readonly input: TraceInput;
  readonly expressions: Expressions | null;
}

export type FromReader = { readonly type: 'here' } | { readonly type: 'read'; readonly reading: Reading };

export interface Read {
  readonly reading: Reading;
  /** False if no worker was available, so that the expression ran without a time limit. */
  readonly aside: boolean;
}

/** The time in ms that a worker may take to load and to read. Reading gets one more second per million characters. */
export interface Timeouts {
  readonly start: number;
  readonly read: number;
}

const TIMEOUTS: Timeouts = { start: 8_000, read: 5_000 };

/** A worker that runs `trace.worker.ts`. Throws a SecurityError in frames that forbid it. */
function spawnReader(): Worker {
  return new Worker(new URL('./trace.worker.ts', import.meta.url), { type: 'module' });
}

/** Takes the arguments of `readTrace`. Errors are reported in the result, which is null if the signal was aborted. */
export async function readInWorker(
  input: TraceInput,
  expressions: Expressions | null,
  signal: AbortSignal,
  spawn: () => WorkerLike = spawnReader,
  timeouts: Timeouts = TIMEOUTS,
): Promise<Read | null> {
  const reading = await readByWorker({ input, expressions }, signal, spawn, timeouts);
  if (signal.aborted) return null;
  return reading === null ? { reading: await readInPlace(input, expressions), aside: false } : { reading, aside: true };
}

/** Returns null if no worker is available or the signal was aborted. */
function readByWorker(
  file: ToReader,
  signal: AbortSignal,
  spawn: () => WorkerLike,
  timeouts: Timeouts,
): Promise<Reading | null> {
  const given = file.expressions ?? expressionsInHeader(file.input);
  const limit = timeouts.read + filesOf(file.input).reduce((sum, { text }) => sum + text.length, 0) / 1_000;
  const tooSlow: TraceProblem = { kind: 'too-slow', seconds: Math.round(limit / 100) / 10, known: given === null };
  return new Promise((resolve) => {
    let here = false;
    const end = (reading: Reading | null): void => {
      clearTimeout(timer);
      worker.stop();
      resolve(reading);
    };
    const worker = startWorker<ToReader, FromReader>(spawn, {
      receive: (message) => {
        if (message.type === 'read') return end(message.reading);
        here = true;
        clearTimeout(timer);
        timer = setTimeout(() => end({ wrong: tooSlow, expressions: given }), limit);
      },
      failed: (why) => end(here ? { wrong: { kind: 'failed', why }, expressions: given } : null),
    });
    let timer = setTimeout(() => end(null), timeouts.start);
    signal.addEventListener('abort', () => end(null));
    worker.post(file);
  });
}

/** An expression in the file's header is returned for confirmation instead of being run. */
async function readInPlace(input: TraceInput, expressions: Expressions | null): Promise<Reading> {
  const own = expressionsInHeader(input);
  if (expressions === null && own !== null) return { wrong: { kind: 'unguarded' }, expressions: own };
  const { readTrace } = await import('#checks/traces/read.ts');
  return readTrace(input, expressions);
}
