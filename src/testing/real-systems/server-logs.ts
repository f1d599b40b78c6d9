/** Reads the logs in `checks/traces/leaders/testdata`, which are stored in the form that `tail` prints. */
import { readdirSync, readFileSync } from 'node:fs';
import { readTrace } from '#checks/traces/read.ts';
import type { Execution } from '#checks/traces/trace.ts';
import type { TraceFile, TraceInput } from '#checks/traces/trace-file.ts';
import { measureSpan } from '#app/tool-pages/traces/leader-text.ts';

const FOLDER = 'src/checks/traces/leaders/testdata';

/** The names of the logs that real clusters wrote. */
export const REAL_LOGS = readdirSync(FOLDER).flatMap((file) => /^(.*)\.txt$/.exec(file)?.[1] ?? []);

/** One file per server, named `n1.log`, `n2.log` and so on. */
export function loadLogs(name: string): readonly TraceFile[] {
  const texts = readFileSync(`${FOLDER}/${name}.txt`, 'utf8').split(/^==>.*\n/m);
  return texts.slice(1).map((text, index) => ({ path: `n${index + 1}.log`, text }));
}

export function readLogs(input: TraceInput): Execution {
  const reading = readTrace(input, null);
  if ('wrong' in reading) throw new Error(reading.wrong.kind);
  return reading.trace.executions[0]!;
}

/** Leaders as `n1@2`, with `?` if only others name them, gaps in milliseconds, and those of one server in brackets. */
export function summarise(input: TraceInput): string {
  const { leadership, clock } = readLogs(input);
  const parts = leadership!.statements.map((one) => {
    if (one.kind === 'gap') return Math.round(measureSpan(clock!, one));
    if (one.kind === 'server-gap') return `(${Math.round(measureSpan(clock!, one))})`;
    if (one.kind === 'reported') return `${one.leader ?? ''}?@${one.term ?? ''}`;
    return one.kind === 'elected' ? `${one.leader}@${one.term ?? ''}` : one.kind;
  });
  return parts.join(' ');
}
