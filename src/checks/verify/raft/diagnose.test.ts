/** `hosts/own/track.test.ts` runs whole steps. Here each mistake gets only the test that finds it, which is cheap. */
import { describe, expect, test } from 'vitest';
import { verify } from '#checks/verify/verify.ts';
import { trackTests } from '#hosts/own/track.ts';
import type { Diagnosis } from '#model/own-tests.ts';
import { golden } from '#testing/vitest/datadriven.ts';
import { nativePlugin } from '#testing/own-protocols/native-plugin.ts';
import { KNOWN_MISTAKES } from '#testing/own-protocols/raft-mistakes.ts';
import { editSolution } from '#testing/own-protocols/raft-variations.ts';
import { describeDiagnosis } from './diagnose.ts';

const tests = trackTests('raft-4', 'en');

test.each(['elections', 'logs'])('the hints for mistakes with %s are as recorded', { tags: 'slow' }, (topic) =>
  golden(new URL(`testdata/${topic}.txt`, import.meta.url), (command) => {
    const [name, title] = command.split(' | ');
    const { source, cause } = KNOWN_MISTAKES.find((mistake) => mistake.name === name)!;
    const [result] = verify(nativePlugin(source), { one: tests[title!]! }, { graded: true });
    const diagnosis = result!.failure?.diagnosis;
    expect(diagnosis?.deviation?.text[0], name).toBe(cause);
    return describeDiagnosis(diagnosis!, 'en');
  }),
);

describe('without a known cause', () => {
  const blank: Diagnosis = { deviation: null, leaders: [['n2', 3]], isSilent: false, applied: null, missing: [] };

  test.each<[Partial<Diagnosis>, RegExp]>([
    [{ leaders: [] }, /no server became leader\. The lab cannot tell/],
    [{}, /only n2 became leader, in term 3\. The lab cannot tell/],
    [{ applied: 0 }, /No server applied an entry/],
    [{ applied: 7 }, /any server applied was 7/],
  ])('the hint describes a run with %j', (fields, hint) => {
    expect(describeDiagnosis({ ...blank, ...fields }, 'en')).toMatch(hint);
  });
});

test('a field’s name does not excuse a mistake', { tags: 'slow' }, () => {
  const { source } = KNOWN_MISTAKES.find(({ name }) => name === 'half of the servers commit')!;
  const plugin = nativePlugin(source.replace('data: {},', '$& snapshotIndex: 0,'));
  const [result] = verify(plugin, { one: tests['Half of the servers cannot commit']! }, { graded: true });
  expect(result!.failure!.diagnosis!.deviation!.text[0]).toBe('tooFewCopies');
});

test('a log that is compacted is not blamed, because its positions are not indices', { tags: 'slow' }, () => {
  const source = editSolution([])
    .replaceAll(/state\.log(?!\.push| =)/g, '[...state.older, ...state.log]')
    .replace('index - 1), entry]', '$&.slice(state.older.length)')
    .replace('log: [],', '$& older: [],')
    .replace("'log']", "'log', 'older']")
    .replace('node.decide(', 'if (state.older.length < state.lastApplied) state.older.push(state.log.shift()); $&');
  expect(source).toContain('log.shift()');
  const isChosen = (title: string) => tests[title]!.track?.forbids !== undefined;
  const results = [...verify(nativePlugin(source), tests, { graded: true, isChosen })];
  expect(results.length).toBeGreaterThan(3);
  expect(results.flatMap(({ failure }) => failure?.diagnosis ?? failure ?? [])).toEqual([]);
});
