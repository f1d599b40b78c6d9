/** Traces of other tools: what is read, in what order, and the messages for invalid files. */
import { existsSync, readFileSync } from 'node:fs';
import { sweep } from '#testing/vitest/sweep.ts';
import { describe, expect, test } from 'vitest';
import { golden, type Answer } from '#testing/vitest/datadriven.ts';
import { DEFAULT_EXPRESSION, KNOWN_EXPRESSIONS } from './expressions.ts';
import { traceKind } from './trace-kind.ts';
import { TRACE_LIMITS } from './limits.ts';
import { readTrace } from './read.ts';
import { newTimes } from './shiviz.ts';
import type { Execution, ForeignTrace, State } from './trace.ts';
import { traceStrings } from '#app/tool-pages/traces/strings/en.ts';

const SHARED = '../shared/histories/traces';

function traceIn(text: string): ForeignTrace {
  const reading = readTrace(text, null);
  if ('wrong' in reading) throw new Error(JSON.stringify(reading.wrong));
  return reading.trace;
}

const textOf = (path: string): string => readFileSync(`${SHARED}/${path}`, 'utf8');

/** The text of a variable's field, which may be nested. */
function partOf(state: State, ...[name, ...rest]: readonly string[]): string | undefined {
  const value = state.find(([field]) => field === name)?.[1];
  return rest.length === 0 ? value?.text : partOf(value?.fields ?? [], ...rest);
}

/** Counts edges as ShiViz does before it removes the implied ones. */
function raised({ events }: Execution): number {
  const clocks = events.map(({ fields }) => {
    const named = Object.fromEntries(fields) as { readonly host: string; readonly clock: string };
    return {
      host: named.host,
      others: new Map(
        Object.entries(JSON.parse(named.clock) as { readonly [host: string]: number }).filter(
          ([other, time]) => other !== named.host && time > 0,
        ),
      ),
    };
  });
  return newTimes(clocks).reduce((sum, news) => sum + news.length, 0);
}

describe.skipIf(!existsSync(SHARED))('published traces (skipped without ../shared)', () => {
  sweep([
    ['shiviz/simple-reliable-broadcast.log', 1, 39, 3, 18],
    ['shiviz/reliable-broadcast.log', 1, 116, 4, 48],
    ['shiviz/tsviz_shared_var_4_threads.log', 1, 5000, 4, 1194],
    // The published count of 80 includes clock entries of 0, which refer to no event.
    ['shiviz/voldemort.log', 1, 864, 20, 76],
    ['shiviz/facebook.log', 1, 47, 4, 46],
    ['shiviz/facebook-multiple.log', 2, 88, 4, 86],
    ['shiviz/multiple-comparison.log', 5, 40, 3, 20],
  ])('%s: %i executions, %i events, %i hosts, %i edges', (path, executions, events, hosts, edges) => {
    const trace = traceIn(textOf(path));
    const sum = (count: (execution: Execution) => number): number =>
      trace.executions.reduce((total, execution) => total + count(execution), 0);
    expect([
      trace.format,
      trace.executions.length,
      sum((execution) => execution.events.length),
      new Set(trace.executions.flatMap(({ lanes }) => lanes)).size,
      sum(raised),
    ]).toEqual(['shiviz', executions, events, hosts, edges]);
    expect(sum(({ arrows }) => arrows.length)).toBeLessThanOrEqual(edges);
  });

  test('etcd-raft: every receive from another server has a matching send', { tags: 'slow' }, () => {
    const trace = traceIn(textOf('etcd-raft/p400.ndjson'));
    const { lanes, events, arrows } = trace.executions[0]!;
    expect([trace.format, events.length, lanes.join()]).toEqual(['etcd-raft', 400, '1,2,3,4,5']);
    const received = events.flatMap(({ title }, index) =>
      title.startsWith('Receive') && !title.includes('itself') ? [index] : [],
    );
    expect(arrows.map(({ to }) => to)).toEqual(received);
    for (const { from, to } of arrows)
      expect(events[from]!.title.replace(/^Send(\w+) \((\w+) to \d\)$/, '$1 $2')).toBe(
        events[to]!.title.replace(/^Receive(\w+) \((\w+) from \d\)$/, '$1 $2'),
      );
  });

  test.each(['2pc3_seed1', '2pc3_allcommitted_violation'])(
    'itf %s: the resource managers are lanes, and each step is on the lane that it changed',
    (name) => {
      const text = textOf(`itf/${name}.itf.json`);
      const trace = traceIn(text);
      const { lanes, events } = trace.executions[0]!;
      expect([trace.format, lanes]).toEqual(['itf', ['rm1', 'rm2', 'rm3', 'model']]);
      const { states } = JSON.parse(text) as { readonly states: readonly { readonly 'mbt::actionTaken': string }[] };
      expect(new Set(events.map(({ at }) => at)).size).toBe(states.length);
      for (const { at, title } of events) expect(title).toBe(states[at]!['mbt::actionTaken']);
      const prepared = events.find(({ title }) => title === 'RM::prepare')!;
      expect(prepared.fields).toContainEqual([`RM::states[${lanes[prepared.lane]!}]`, 'Prepared']);
      expect(partOf(trace.executions[0]!.states[prepared.at - 1]!, 'RM::states', lanes[prepared.lane]!)).toBe(
        'Working',
      );
      expect(partOf(trace.executions[0]!.states[prepared.at]!, 'RM::states', lanes[prepared.lane]!)).toBe('Prepared');
    },
  );

  test('tlc: a JSON dump', () => {
    const trace = traceIn(textOf('tlc/tp.json'));
    const { lanes, events } = trace.executions[0]!;
    expect([trace.format, lanes, events.map(({ at, title, lane }) => `${at} ${title} ${lanes[lane]}`)]).toEqual([
      'tlc',
      ['r1', 'r2'],
      ['0 Init r1', '0 Init r2', '1 Prep r1', '2 Prep r2'],
    ]);
  });

  test('no other file of that folder looks like a trace', () => {
    for (const path of ['tlc/TP.tla', 'tlc/TP.cfg', 'etcd-raft/interaction-testdata/campaign.txt'])
      expect(traceKind(textOf(path)), path).toBeNull();
  });
});

test('a known expression is detected, and a file can supply its own', () => {
  const goVector = 'a {"a":1}\nsends\nb {"a":1, "b":1}\nhears\n';
  expect(readTrace(goVector, null)).toMatchObject({
    expressions: { lines: KNOWN_EXPRESSIONS[2]!.lines },
    trace: { executions: [{ lanes: ['a', 'b'], arrows: [{ from: 0, to: 1 }] }] },
  });
  const own = String.raw`^(?<host>\w+) (?<clock>\{.*\}) (?<kind>\w+): (?<event>.*)$`;
  const reading = readTrace(`${own}\n\na {"a":1} note: begins\n`, null);
  expect(reading).toMatchObject({ expressions: { lines: own, executions: '' } });
  expect(traceIn(`${own}\n\na {"a":1} note: begins\n`).executions[0]!.events[0]).toEqual({
    lane: 0,
    at: 0,
    line: 3,
    title: 'begins',
    fields: [
      ['kind', 'note'],
      ['host', 'a'],
      ['clock', '{"a":1}'],
    ],
  });
  expect(traceKind(`${own}\n\n`)).toBe('log');
});

test('each step has the whole state, with maps and records by field and unchanged values shared', () => {
  const state = (node: object, other: object): object => ({
    nodes: {
      '#map': [
        ['a', node],
        ['b', other],
      ],
    },
    vote: { tag: 'Some', value: { by: 'a' } },
    on: { term: { '#bigint': '1' }, log: ['x'] },
  });
  const still = { role: 'follower', votes: { '#set': ['a'] } };
  const { states } = traceIn(
    JSON.stringify({
      vars: ['nodes', 'vote', 'on'],
      states: [state(still, still), state({ ...still, role: 'leader' }, still)],
    }),
  ).executions[0]!;
  expect(
    states.map((one) => [
      partOf(one, 'nodes', 'a', 'role'),
      partOf(one, 'nodes', 'a', 'votes'),
      partOf(one, 'on', 'term'),
      partOf(one, 'vote'),
    ]),
  ).toEqual([
    ['follower', '{a}', '1', 'Some({by: a})'],
    ['leader', '{a}', '1', 'Some({by: a})'],
  ]);
  expect(states[1]![0]![1].fields![1]![1]).toBe(states[0]![0]![1].fields![1]![1]);
  expect(states[1]![2]![1]).toBe(states[0]![2]![1]);
  expect(states[0]![1]![1].fields).toBeNull();
  expect(traceIn('a wakes\na {"a":1}\n').executions[0]!.states).toEqual([]);
});

test('a log with Windows line endings reads the same', () => {
  const log = 'start\na {"a":1}\nsend x\na {"a":2}\nreceive x\nb {"b":1,"a":2}\n';
  const titles = (text: string) => traceIn(text).executions[0]!.events.map(({ title }) => title);
  expect(titles(log.replaceAll('\n', '\r\n'))).toEqual(titles(log));
  expect(titles(log)).toEqual(['start', 'send x', 'receive x']);
});

test('etcd’s trace is read as its tests print it, with logger prefixes, out of order and ending in PASS', () => {
  const line = (ts: string, name: string) =>
    `    logger.go:130: ${ts}\tDEBUG\t${JSON.stringify({ level: 'debug', ts, tag: 'trace', event: { name, nid: '1', state: { term: 1, vote: '0', commit: 0 }, role: 'StateFollower', log: 0, conf: [[], []] } })}`;
  const text = `=== RUN   TestTrace\n${line('2024-04-05T15:08:49.602Z', 'BecomeLeader')}\n${line('2024-04-05T15:08:49.601Z', 'InitState')}\nPASS\n`;
  const { format, executions } = traceIn(text);
  expect([format, executions[0]!.events.map(({ title, line: at }) => [title, at])]).toEqual([
    'etcd-raft',
    [
      ['InitState', 3],
      ['BecomeLeader', 2],
    ],
  ]);
});

test('etcd: every step shows each server’s last reported state', () => {
  const event = (nid: string, name: string, role: string, term: number): string =>
    JSON.stringify({
      tag: 'trace',
      event: { name, nid, state: { term, vote: '0', commit: 0 }, role, log: 2, conf: [['1', '2'], []] },
    });
  const { states } = traceIn(
    [
      event('1', 'InitState', 'StateFollower', 1),
      event('2', 'InitState', 'StateFollower', 1),
      event('1', 'BecomeLeader', 'StateLeader', 2),
    ].join('\n'),
  ).executions[0]!;
  expect(states.map((state) => ['1', '2'].map((id) => [partOf(state, id, 'role'), partOf(state, id, 'term')]))).toEqual(
    [
      [
        ['follower', '1'],
        ['follower', '1'],
      ],
      [
        ['leader', '2'],
        ['follower', '1'],
      ],
    ],
  );
});

describe('logs of servers without clocks', () => {
  const eventsOf = (text: string) => {
    const { format, executions } = traceIn(text);
    const [{ lanes, events, arrows }] = executions as [Execution];
    expect([format, arrows]).toEqual(['log', []]);
    return events.map(({ lane, at, title }) => `${at} ${lanes[lane]} ${title}`);
  };

  test.each([
    ['docker compose', 'n1-1  | starts\nn2-1  | starts\n  its stack\n', ['0 n1-1 starts', '1 n2-1 starts']],
    ['kubectl', '[pod/n1-0/raft] starts\n[pod/n2-0/raft] starts\n', ['0 n1-0 starts', '1 n2-0 starts']],
    [
      'journalctl',
      '2024-05-01T12:00:00+0000 n1 raft[7]: starts\n2024-05-01T12:00:01+0000 n2 raft[7]: starts\n',
      ['0 n1 raft[7]: starts', '1 n2 raft[7]: starts'],
    ],
    [
      'syslog',
      'Dec  1 12:00:00 n1 raft: starts\r\nDec  1 12:00:01 n2 raft: votes\r\n',
      ['0 n1 raft: starts', '1 n2 raft: votes'],
    ],
  ])('%s is recognised', (_, text, events) => {
    expect(eventsOf(text)).toEqual(events);
  });

  test('concatenated server logs are merged by time, keeping each server’s order', () => {
    const line = (host: string, time: string, text: string): string => `${host} | 2024-05-01T12:00:${time}Z ${text}\n`;
    const text = [
      line('a', '01.000001', 'sends'),
      line('a', '03.000000', 'clock is set back'),
      line('a', '02.000000', 'goes on'),
      line('b', '01.000002', 'hears'),
      line('b', '04.000000', 'ends'),
    ].join('');
    expect(eventsOf(text)).toEqual(['0 a sends', '1 b hears', '2 a clock is set back', '3 a goes on', '4 b ends']);
    expect(
      eventsOf('a | 2024-02-29T23:30:00+02:00 two\nb | 2024-02-29T21:29:59Z one\nc | 2024-03-01T00:00:00Z three\n'),
    ).toEqual(['0 b one', '1 a two', '2 c three']);
    // Around New Year, timestamps without a year cannot be compared directly.
    expect(eventsOf('Dec 31 23:59:59 a x: old\nJan  1 00:00:01 b x: new\n')).toEqual(['0 a x: old', '1 b x: new']);
  });

  test('any other log can be read with the user’s expression', () => {
    const text = 'alice begins\nbob hears\n';
    expect(readTrace(text, null)).toMatchObject({ wrong: { kind: 'no-expression' } });
    expect(readTrace(text, { lines: '^(?<host>\\w+) (?<event>.*)$', executions: '' })).toMatchObject({
      trace: { format: 'log', executions: [{ lanes: ['alice', 'bob'] }] },
    });
  });
});

test('itf: a looping trace is marked, and a variant without a payload is shown by its name', () => {
  const [execution] = traceIn(
    '{"vars":["x"],"loop":1,"states":[{"x":{"tag":"None","value":{}}},{"x":1},{"x":2}]}',
  ).executions;
  expect([execution!.loop, partOf(execution!.states[0]!, 'x')]).toEqual([1, 'None']);
  expect(traceIn('{"vars":["x"],"loop":9,"states":[{"x":1}]}').executions[0]!.loop).toBeUndefined();
});

test('an oversized trace is rejected', { tags: 'slow' }, () => {
  expect(readTrace(' '.repeat(TRACE_LIMITS.text + 1), null)).toMatchObject({ wrong: { kind: 'too-long' } });
  const steps = Array.from({ length: TRACE_LIMITS.events + 1 }, () => '{"x":1}').join();
  expect(readTrace(`{"vars":["x"],"states":[${steps}]}`, null)).toMatchObject({ wrong: { kind: 'too-many' } });
  const lines = 'a | b\n'.repeat(TRACE_LIMITS.events + 1);
  expect(readTrace(lines, null)).toMatchObject({ wrong: { kind: 'too-many' } });
});

test('events come after their causes, regardless of file order', () => {
  const { events, arrows } = traceIn('hears\nb {"a":1,"b":1}\nthinks\nb {"b":2,"a":1}\nsends\na {"a":1}\n')
    .executions[0]!;
  expect(events.map(({ title, at, line }) => [title, at, line])).toEqual([
    ['sends', 0, 5],
    ['hears', 1, 1],
    ['thinks', 2, 3],
  ]);
  expect(arrows).toEqual([{ from: 0, to: 1 }]);
});

test('an arrow that others imply is not drawn', () => {
  const { arrows, events } = traceIn('1\na {"a":1}\n2\nb {"a":1,"b":1}\n3\nc {"a":1,"b":1,"c":1}\n').executions[0]!;
  expect(arrows.map(({ from, to }) => `${events[from]!.title}>${events[to]!.title}`)).toEqual(['1>2', '2>3']);
});

/**
 * The command `log` reads the preceding lines with the default expression, or with those set by `lines = …` and
 * `executions = …`. The command `read` detects the format.
 */
function printer(): Answer {
  let lines: string[] = [];
  let [expression, executions] = [DEFAULT_EXPRESSION, ''];
  return (line) => {
    const [, which, given = ''] = /^(lines|executions) = (.*)$/.exec(line) ?? [];
    if (which === 'lines') expression = given;
    if (which === 'executions') executions = given;
    if (which !== undefined) return '';
    if (line !== 'log' && line !== 'read') return String(lines.push(line.replace(/^\| ?/, ''))).slice(0, 0);
    const reading = readTrace(`${lines.join('\n')}\n`, line === 'log' ? { lines: expression, executions } : null);
    [lines, expression, executions] = [[], DEFAULT_EXPRESSION, ''];
    return 'wrong' in reading
      ? `wrong: ${traceStrings.en.wrong(reading.wrong)}`
      : reading.trace.executions.map(drawn).join('\n');
  };
}

function drawn({ name, lanes, events, arrows }: Execution): string {
  const rows = events.map(({ lane, at, title, fields }, index) => {
    const causes = arrows
      .filter(({ to }) => to === index)
      .map(({ from }) => ` <- ${from}`)
      .join('');
    return `${index} @${at} ${lanes[lane]}: ${title}${causes} ${fields.map(([field, value]) => `${field}=${value}`).join(' ')}`;
  });
  return [`execution '${name}', lanes ${lanes.join()}`, ...rows].join('\n');
}

test('sample files and their messages', () => golden(new URL('testdata/files.txt', import.meta.url), printer()));
