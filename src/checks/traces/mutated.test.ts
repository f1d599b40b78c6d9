/** Damaged, deep and oversized traces give a trace or a clear error, never an exception. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { foreignFormats } from '#app/site/exports/foreign.ts';
import { fileKindOf } from '#app/site/files/files.ts';
import { traceStrings } from '#app/tool-pages/traces/strings/en.ts';
import { mutatedJson, mutatedText } from '#testing/generators/mutations.ts';
import { readTrace } from './read.ts';

const ITF = {
  '#meta': { format: 'ITF' },
  vars: ['up', 'x'],
  loop: 0,
  states: [false, true].map((up) => ({
    'mbt::nondetPicks': { node: { tag: 'Some', value: 'a' } },
    up: {
      '#map': [
        ['a', up],
        ['b', { '#set': [{ '#bigint': '1' }] }],
      ],
    },
    x: { '#tup': [1, { y: 2 }] },
  })),
};
const TLC = {
  counterexample: {
    state: [
      [1, { rm: { a: 1, b: 1 } }],
      [2, { rm: { a: 2, b: 1 } }],
    ],
    action: [[1, { name: 'Step', context: { r: 'a' } }, 2]],
  },
};
const ETCD = {
  tag: 'trace',
  ts: 1,
  event: {
    name: 'SendVote',
    nid: '1',
    state: { term: 1, vote: '0', commit: 0 },
    role: 'StateLeader',
    log: 0,
    conf: [['1'], []],
    msg: { type: 'MsgVote', from: '1', to: '2' },
    prop: { a: 1 },
  },
};
const RECORD = { level: 'info', ts: '2024-05-01T12:00:01.5+02:00', msg: 'up', fields: { term: 3 } };

const LOGS = {
  compose:
    'a | 2024-05-01 12:00:01,000 WARN failed\na | \tat a.B.c(B.java:1)\nb | time="12:00:02" msg="up"\nb exited with code 1\n',
  syslog: `May  1 12:00:01 a etcd[1]: ${JSON.stringify(RECORD)}\nMay  1 12:00:02 b kernel: up\n`,
  glog: 'I0501 12:00:01.123456 1 node.cpp:1] up\npanic: x\n17:M 01 May 2024 12:00:02.088 * up\n',
  GoVector: '=== one ===\na {"a":1}\nsend\nb {"a":1,"b":1}\nreceive\n',
  'TLC text':
    'State 1: <Initial predicate>\n/\\ rm = (a :> 1 @@ b :> 1)\n\nState 2: <Step line 1>\n/\\ rm = [a |-> 2, b |-> 1]\n',
};

test.each([
  ...Object.entries(LOGS).map(([name, text]) => [name, mutatedText(text)] as const),
  ...Object.entries({ ITF, TLC, ETCD, RECORD }).map(
    ([name, value]) => [name, fc.oneof(mutatedJson(value), mutatedText(JSON.stringify(value)))] as const,
  ),
])('mutated %s', { tags: 'slow' }, async (_, texts) => {
  const property = fc.property(fc.array(texts, { minLength: 1, maxLength: 2 }), (chosen) => {
    fileKindOf(chosen[0]!);
    const reading = readTrace(
      chosen.map((text, index) => ({ path: `n${index}/a.log`, text })),
      null,
    );
    if ('wrong' in reading) {
      expect(traceStrings.en.wrong(reading.wrong)).toMatch(/^[A-Z].{15}/s);
      return;
    }
    for (const { lanes, events } of reading.trace.executions)
      expect(events.every(({ lane, title }) => lanes[lane] !== undefined && typeof title === 'string')).toBe(true);
    for (const format of Object.values(foreignFormats)) expect([...format(reading.trace, 'en')]).not.toEqual([]);
  });
  await fc.assert(property, { numRuns: 120 });
});

test.each([
  ['ITF', (value: string) => `{"vars":["x"],"states":[{"x":${value}}]}`],
  ['TLC', (value: string) => `{"counterexample":{"state":[[1,{"x":${value}}]]}}`],
  ['etcd-raft', (value: string) => JSON.stringify(ETCD).replace('"a":1', `"a":${value}`)],
])('%s is read up to the nesting limit and refused beyond it', (_, trace) => {
  const sets = (depth: number): string => `${'{"#set":['.repeat(depth)}1${']}'.repeat(depth)}`;
  expect(readTrace(trace(sets(240)), null)).toHaveProperty('trace');
  expect(readTrace(trace(sets(5_000)), null)).toMatchObject({ wrong: { kind: 'too-deep', limit: 500 } });
});
