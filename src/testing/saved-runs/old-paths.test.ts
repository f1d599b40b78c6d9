/**
 * A frozen run guards the old path of a correction only if it would diverge with that correction.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { withUncorrected } from '#model/corrections.ts';
import { plugins } from '#protocols/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { openSaved, replaySaved } from './replayed.ts';
import { savedIn, type Saved } from './saved.ts';

const subjects = await Promise.all(plugins.map(({ load }) => load()));
const names = new Set(subjects.flatMap(({ protocol }) => Object.keys(protocol.corrections ?? {})));
const corrections = [...names];
const frozen = savedIn('corrections.txt');

const runsOf = (correction: string) => frozen.filter(({ name }) => name.split('/')[1] === correction);

async function divergesWith(correction: string, saved: Saved): Promise<boolean> {
  const { trace, ...opened } = await openSaved(saved);
  const others = trace.scenario.uncorrected?.filter((name) => name !== correction);
  return (
    replaySaved(saved, { ...opened, trace: { ...trace, scenario: withUncorrected(trace.scenario, others) } }) !== null
  );
}

test('every correction has a frozen run', () => {
  expect(corrections.filter((correction) => runsOf(correction).length === 0)).toEqual([]);
});

test.each(sample('old paths', corrections, { oneIn: 5 }))(
  'a frozen run takes the old path of %s',
  async (correction) => {
    expect(await Promise.all(runsOf(correction).map((saved) => divergesWith(correction, saved)))).toContain(true);
  },
);
