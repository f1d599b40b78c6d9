import { expect, test } from 'vitest';
import { openHistory } from './open-history.ts';
import { HISTORY_SAMPLES } from './samples.ts';

test.each([
  ['linearizable', 'cas-register', true],
  ['staleRead', 'cas-register', false],
  ['counter', 'counter', false],
  ['writeSkew', 'list-append', false],
] as const)('the sample %s is checked as a %s with the verdict %s', async (sample, model, verdict) => {
  const opened = await openHistory(HISTORY_SAMPLES[sample], {}, new AbortController().signal, () => undefined);
  expect(opened).toMatchObject({ model, checkResult: { verdict } });
});
