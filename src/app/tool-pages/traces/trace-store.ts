/** The trace that is open in a lab, and the result of parsing it. */
import { createStore } from 'zustand/vanilla';
import { cachedPerObject } from '#base/maps.ts';
import type { Expressions } from '#checks/traces/expressions.ts';
import type { Reading } from '#checks/traces/read.ts';
import type { TraceFile } from '#checks/traces/trace-file.ts';
import type { TraceNote } from '#checks/traces/trace-note.ts';
import { readInWorker } from '#hosts/traces/trace-reader.ts';
import type { Lab } from '#app/lab.ts';
import { draftsOf } from '#app/screen/drafts.ts';

export interface TraceState {
  readonly files: readonly TraceFile[];
  /** Notes on how the files were chosen. `reading` has the parser's notes. */
  readonly notes: readonly TraceNote[];
  /** The latest result. It stays visible while the file is parsed again. */
  readonly reading: Reading | null;
  readonly working: boolean;
  /** Whether a regular expression that takes too long can be interrupted. */
  readonly aside: boolean;
  /** Aborts parsing. */
  readonly work: AbortController;
}

interface KeptTrace extends Pick<TraceState, 'files' | 'notes'> {
  readonly expressions: Expressions | null;
}

/** Each lab has its own trace. */
export const traceOf = cachedPerObject((_lab: Lab) => createStore<TraceState>(empty));

const empty = (): TraceState => ({
  files: [],
  notes: [],
  reading: null,
  working: false,
  aside: true,
  work: new AbortController(),
});

/** Shows files as a trace. Errors appear on the same page, and the current run is not affected. */
export async function showTrace(
  lab: Lab,
  files: readonly TraceFile[],
  notes: readonly TraceNote[] = [],
  expressions: Expressions | null = null,
): Promise<void> {
  draftsOf(lab).setPasted('trace', null);
  traceOf(lab).setState({ files, notes, reading: null });
  lab.openDialog({ type: 'trace' });
  await read(lab, expressions);
}

/** Opens the files that were open before a reload. */
export async function restoreTrace(lab: Lab): Promise<void> {
  const kept = draftsOf(lab).get<KeptTrace>('trace');
  if (kept !== null && traceOf(lab).getState().files.length === 0)
    await showTrace(lab, kept.files, kept.notes, kept.expressions);
}

/** Forgets the trace, so that the page asks for another one. */
export function closeTrace(lab: Lab): void {
  traceOf(lab).getState().work.abort();
  traceOf(lab).setState(empty());
  draftsOf(lab).setPasted('trace', null);
}

/** Parses the same files with different regular expressions. */
export async function readAgain(lab: Lab, expressions: Expressions): Promise<void> {
  await read(lab, expressions);
}

/** Parses the files, aborting any earlier attempt. */
async function read(lab: Lab, expressions: Expressions | null): Promise<void> {
  const trace = traceOf(lab);
  const { files, notes, work: before } = trace.getState();
  before.abort();
  const work = new AbortController();
  trace.setState({ working: true, work });
  const answer = await readInWorker(files, expressions, work.signal);
  if (answer === null) return;
  // Only now, so that a reload escapes from an expression that never finishes.
  draftsOf(lab).setPasted('trace', { files, notes, expressions } satisfies KeptTrace);
  trace.setState({ ...answer, working: false });
}
