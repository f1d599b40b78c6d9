import { test } from '@playwright/test';
import { isInSample } from '#testing/vitest/sample.ts';

const ONE_IN = 10;

/**
 * Makes the current test part of its file's sample, by its title. Use it for further walks through a page whose main
 * path another test always covers, and never for a fixed bug, frozen data or a security check.
 */
export function skipUnlessSampled(): void {
  const [file, ...titles] = test.info().titlePath;
  test.skip(!isInSample(file!, titles.join(' '), ONE_IN), 'It is not in the sample. `npm run test:full` runs it.');
}
