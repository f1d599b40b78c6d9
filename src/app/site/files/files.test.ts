/** Tests that every kind of file is detected correctly. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { reportJson } from '#checks/measure/export.ts';
import { reportOf, smallStoreTest } from '#testing/app/load-tests.ts';
import { explainUnopenable, fileKindOf } from './files.ts';

const SHARED = '../shared/histories';

test.each([
  ['run', '{"consensusLab":1,"protocol":"raft"}'],
  ['run', '{"protocol":"raft","network":{"loss":"10%"},"consensusLab":1}'],
  [null, 'Dear diary, nothing happened.'],
  [null, '{"any":"thing"}'],
  [null, ''],
  ['log', 'alice begins\nbob hears\n'],
  ['plan', '# two leaders\n\n1200ms partition n1,n2 | n3,n4,n5\n2s heal\n'],
  ['trace', 'n1-1  | started\nn2-1  | started\n'],
  ['history', '{:process 0, :type :invoke, :f :read, :value nil}\n{:process 0, :type :ok, :f :read, :value 1}'],
  ['trace', 'begins\na {"a":1}\n'],
  ['trace', '{"tag":"trace","event":{}}'],
  ['trace', '{"#meta":{"format":"ITF"},"vars":[],"states":[]}'],
] as const)('%s: %s', (kind, text) => {
  expect(fileKindOf(text)).toBe(kind);
});

test.skipIf(!existsSync(SHARED))('published files are detected correctly (skipped without ../shared)', () => {
  const filesIn = (folder: string, ending: RegExp): readonly string[] =>
    readdirSync(`${SHARED}/${folder}`)
      .filter((name) => ending.test(name))
      .map((name) => `${folder}/${name}`);
  const kinds = (paths: readonly string[]): readonly string[] =>
    paths.map((path) => `${fileKindOf(readFileSync(`${SHARED}/${path}`, 'utf8'))} ${path}`);
  const traces = [
    ...filesIn('traces/shiviz', /\.log$/),
    ...filesIn('traces/itf', /json$/),
    'traces/etcd-raft/p400.ndjson',
    'traces/tlc/tp.json',
  ];
  expect(kinds(traces)).toEqual(traces.map((path) => `trace ${path}`));
  const histories = [
    ...filesIn('porcupine/kv', /txt$/),
    ...filesIn('porcupine/etcd-jepsen', /_00\d\.log$/),
    ...filesIn('elle', /edn$/),
  ];
  expect(kinds(histories)).toEqual(histories.map((path) => `history ${path}`));
});

test.each([
  ['', 'the file is empty'],
  [' \n', 'the file is empty'],
  ['one line of a log', 'does not recognise'],
  ['{"name": "left-pad"}', 'does not recognise'],
  ['{"format":"consensus-lab progress 1","lessons":{}}', 'import it on the Learn page'],
])('the text %j is refused for what it is', (text, reason) => {
  expect(fileKindOf(text)).toBeNull();
  expect(explainUnopenable(text)?.message).toContain(reason);
});

test('a scenario with a mistake is left to the reader of scenarios', () => {
  expect(['{"protocol": "raft"}', '{ consensusLab: 15 }'].map(explainUnopenable)).toEqual([null, null]);
});

test('the store’s report is recognised', { tags: 'slow' }, () => {
  const spec = smallStoreTest();
  const text = reportJson(spec.scenario, reportOf(spec));
  expect(fileKindOf(text)).toBeNull();
  expect(explainUnopenable(text)?.message).toContain('the report of a measured run');
});
