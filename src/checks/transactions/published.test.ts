/** Histories that Elle's authors have published with their verdicts; see `../shared/histories/verdicts.tsv`. */
import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { runToEnd } from '#base/run-to-end.ts';
import { readHistory } from '#checks/histories/read.ts';
import { vectors, VECTORS_ABSENT } from '#testing/real-systems/vectors.ts';
import { checkingTransactions } from './check.ts';
import { ANOMALIES, ruledOutBy, type ConsistencyModel } from './consistency-models.ts';

const DATA = '../shared/histories/elle';

function check(file: string, consistency: ConsistencyModel): unknown {
  const { events } = readHistory(readFileSync(`${DATA}/${file}`, 'utf8'));
  const { verdict, counts, not } = runToEnd(checkingTransactions(events, 'list-append', consistency));
  return [verdict, counts.map(([name]) => name), not];
}

describe.skipIf(!existsSync(DATA))('histories of Elle (skipped without ../shared)', () => {
  test('the example of the paper is not strict serializable', () => {
    expect(check('paper-example.edn', 'strict-serializable')).toEqual([
      false,
      ['G-single-item'],
      ['consistent-view', 'repeatable-read'],
    ]);
  });

  test('only G2-item: snapshot isolation holds, repeatable read does not', () => {
    const found = [['G2-item'], ['repeatable-read']];
    expect(check('si-without-g-single.edn', 'snapshot-isolation')).toEqual([true, ...found]);
    expect(check('si-without-g-single.edn', 'repeatable-read')).toEqual([false, ...found]);
  });
});

test.skipIf(VECTORS_ABSENT)('the models that Elle rules out by each anomaly (skipped without ../shared)', () => {
  const rows = vectors('elle_anomaly_boundaries');
  expect(rows.length).toBeGreaterThan(5);
  for (const [said = '', models = ''] of rows) {
    const names = said.replace(/ \(.*\)/, '').split(' + ');
    // Elle also supports predicate reads. Here every read is of a single item.
    const known = names.map((name) => name.replace(/^(?:G-single|G2)/, '$&-item'));
    const anomalies = ANOMALIES.filter((name) => known.includes(name));
    expect(anomalies, said).toHaveLength(names.length);
    expect(ruledOutBy(anomalies).not, said).toEqual(expect.arrayContaining(models.replace(/ \(.*\)/, '').split(', ')));
  }
});
