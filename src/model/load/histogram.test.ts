import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EMPTY_HISTOGRAM, histogramOf, mergeHistograms, percentile, summarise } from './histogram.ts';

test('merged histograms give percentiles that are exact below 2,048 ms and within 0.1% above', async () => {
  const latencies = fc.array(fc.oneof(fc.nat(3_000), fc.nat(3_600_000)), { minLength: 1, maxLength: 200 });
  await fc.assert(
    fc.property(latencies, latencies, fc.integer({ min: 1, max: 100 }), (a, b, percent) => {
      const all = [...a, ...b].sort((x, y) => x - y);
      const merged = mergeHistograms([histogramOf(a), EMPTY_HISTOGRAM, histogramOf(b)]);
      expect(merged).toEqual(histogramOf(all));
      const exact = all[Math.ceil((percent * all.length) / 100) - 1]!;
      const error = exact - percentile(merged, percent)!;
      expect(error).toBeGreaterThanOrEqual(0);
      expect(error).toBeLessThanOrEqual(exact < 2_048 ? 0 : exact / 1_000);
    }),
    { numRuns: 100 },
  );
});

test('a summary has the exact mean and maximum, and is null without requests', () => {
  expect(summarise(histogramOf([1, 2, 10_001]))).toEqual({
    mean: 3_334.67,
    p50: 2,
    p90: 10_000,
    p95: 10_000,
    p99: 10_000,
    max: 10_001,
  });
  expect(summarise(EMPTY_HISTOGRAM)).toBeNull();
});
