/** Replays what real PostgreSQL did. The files in `testdata` describe how each row was measured. */
import { readFileSync } from 'node:fs';
import { sweep } from '#testing/vitest/sweep.ts';
import { expect } from 'vitest';
import { runPlan } from '#testing/subjects/recovery-run.ts';

function rowsOf(file: string): readonly (readonly string[])[] {
  const lines = readFileSync(new URL(`testdata/${file}`, import.meta.url), 'utf8')
    .trimEnd()
    .split('\n');
  return lines
    .filter((line) => !line.startsWith('#'))
    .slice(1)
    .map((line) => line.split('\t'));
}

/** The second file's history also has restore points and a second backup. The first file's rows use neither. */
const HISTORY = `
  100ms request c1 put a 1
  200ms request n1 basebackup
  400ms request c1 put b 1
  500ms request n1 switch-wal
  600ms request c1 put c 1
  650ms request n1 restore-point p
  700ms request n1 switch-wal
  800ms request c1 put d 1
  850ms request n1 restore-point p
  900ms request c1 delete-all
  1000ms request c1 put e 1
  1100ms request n1 switch-wal
  1200ms request n1 basebackup
  1400ms request c1 put f 1
  1500ms crash n1`;

const PLACEHOLDERS: { readonly [name: string]: string } = {
  a: '1',
  b: '2',
  DELETE: '5',
  e: '6',
  f: '7',
  'before a': '50ms',
  'after b': '450ms',
  'after d': '830ms',
  'commit of DELETE': '910ms',
  'commit of e': '1010ms',
  'after e': '1050ms',
};

const TARGETS: { readonly [description: string]: string } = {
  'none (latest)': 'latest',
  'time just before the DELETE': 'time=909ms',
  'xid of the DELETE (inclusive is the default)': 'xid={DELETE}',
  'xid of the DELETE, inclusive=off': 'xid={DELETE} inclusive=off',
  'time before a (before the base began)': 'time={before a}',
  'time after the last archived commit': 'time={after e}',
};

const RECOVERED = ['1600ms request n5 restore time=830ms backup=b1'];
const WRITTEN = [
  '2000ms request c1>n5 put g 1',
  '2100ms request n5 switch-wal',
  '2200ms request c1>n5 put h 1',
  '2300ms request n5 switch-wal',
];
const remove = (...files: readonly string[]) => files.map((file) => `2500ms request n3 remove ${file}`);

const ARCHIVES: { readonly [description: string]: readonly string[] } = {
  whole: [],
  empty: remove('segment=1', 'segment=2', 'segment=3', 'segment=4'),
  'segment of b missing': remove('segment=2'),
  'segment of c missing': remove('segment=3'),
  'segment of e missing': remove('segment=4'),
  'timeline 2 without segments': RECOVERED,
  'timeline 2': [...RECOVERED, ...WRITTEN],
  'timeline 2, history file missing': [...RECOVERED, ...WRITTEN, ...remove('history=2')],
  'timeline 2, segment of g missing': [...RECOVERED, ...WRITTEN, ...remove('segment=4 timeline=2')],
  'timeline 2, segment of e missing': [...RECOVERED, ...WRITTEN, ...remove('segment=4 timeline=1')],
};

const RESULTS: { readonly [result: string]: string } = {
  opens: 'opened',
  pauses: 'paused',
  'refuses to start': 'failed',
};

const ERRORS: { readonly [message: string]: string | null } = {
  '-': null,
  'FATAL: recovery ended before configured recovery target was reached': 'target-not-reached',
  'FATAL: recovery target timeline 5 does not exist': 'no-timeline',
  'FATAL: could not locate required checkpoint record': 'not-on-timeline',
};

sweep([...rowsOf('postgres_point_in_time.tsv'), ...rowsOf('postgres_recovery_targets.tsv')])(
  'target %s, archive %s: %s with %s',
  (target, archive, result, rows, timeline, message) => {
    const options = (TARGETS[target] ?? target).replace(/\{(.+)\}/, (_, name: string) => PLACEHOLDERS[name]!);
    const server = options.includes('wal=keep') ? '2600ms restart n1\n2700ms request n1' : '2700ms request n4';
    const restore = `${server} restore ${options}${options.includes('backup=') ? '' : ' backup=b1'}`;
    const { measurements } = runPlan([HISTORY, ...ARCHIVES[archive]!, restore], { recovery_target_action: 'promote' });
    const recovery = measurements.recoveries.at(-1)!;
    expect(measurements.rejectedCommands).toEqual([]);
    expect({
      result: recovery.result,
      rows: Object.keys(recovery.rows ?? {}).join('') || '-',
      timeline: String(recovery.timeline ?? '-'),
      problem: recovery.problem,
    }).toEqual({ result: RESULTS[result], rows, timeline, problem: ERRORS[message] });
  },
);
