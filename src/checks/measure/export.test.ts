import { expect, test } from 'vitest';
import { loadedScenario, loadedServer } from '#testing/toy-protocols/loaded-server.ts';
import { measuredRun } from '#testing/runs/measured-run.ts';
import { bucketsCsv, csvCell, reportJson, sweepCsv } from './export.ts';

test.each([
  ['=1+1', "'=1+1"],
  ['+1', "'+1"],
  ['-1', "'-1"],
  [' @SUM(A1)', "' @SUM(A1)"],
  ['\tx', `"'\tx"`],
  ['a,"b"', '"a,""b"""'],
  ['a;=1', `"a;'=1"`],
  ['a\n=1', `"a\n'=1"`],
  ['n1-n2', 'n1-n2'],
  [-1, '-1'],
  [null, ''],
])('the cell %j is written as %j', (cell, text) => {
  expect(csvCell(cell)).toBe(text);
});

const scenario = loadedScenario({ serviceDistribution: 'constant' }, '10ms request c1 get /a,=1\n150ms crash s1');
const { buckets, ...report } = measuredRun(loadedServer, scenario, { until: 200 });

test('the CSV has one row per bucket, with empty cells for what was not measured', () => {
  expect(bucketsCsv(buckets).split('\r\n')).toEqual([
    'time_ms,begun,sent,ok,refused,failed,unknown,open,mean_ms,p50_ms,p95_ms,p99_ms,max_ms,intended_p99_ms,s1.queue,s1.active,s1.served,s1.wasted,s1.rejected,s1.busyMs,events',
    '0,1,1,1,0,0,0,0,20,20,20,20,20,20,0,0,1,0,0,20,"request c1 get /a,=1"',
    '100,0,0,0,0,0,0,0,,,,,,,,,,,,,crash s1',
    '',
  ]);
});

test('the CSV of a sweep has one row per rate', () => {
  const point = { rate: 5, throughput: 0, latency: null, errors: 1, overloaded: true, stopped: null };
  expect(sweepCsv([point])).toBe(
    'rate,throughput,mean_ms,p50_ms,p95_ms,p99_ms,max_ms,errors,overloaded\r\n5,0,,,,,,1,true\r\n',
  );
});

test('the JSON has the report, the setup and the buckets', () => {
  expect(JSON.parse(reportJson(scenario, report, buckets))).toMatchObject({
    begun: 1,
    histogram: [[20, 1]],
    properties: { LittlesLaw: 'holds' },
    setup: { plan: '10ms request c1 get /a,=1\n150ms crash s1' },
    buckets: [{ at: 0, latency: { p99: 20 } }, { latency: null }],
  });
});
