import { expect, test } from 'vitest';
import balancer from '#protocols/balancer/index.ts';
import store from '#protocols/store/index.ts';
import { reportOf, smallLoadTest, smallStoreTest } from '#testing/app/load-tests.ts';
import { encodeLoadTest } from './load-link.ts';
import type { Measurement } from './measurements.ts';
import { exportsOf } from './results.ts';

test.each([
  ['load', balancer, smallLoadTest()],
  ['store', store, smallStoreTest()],
] as const)(
  'the report of the %s page has the link that repeats its run',
  { tags: 'slow' },
  async (page, plugin, spec) => {
    const measurement = { spec, items: [], result: reportOf(spec) } as unknown as Measurement;
    const [, json] = exportsOf(plugin, measurement, [], null);
    expect(JSON.parse(await json.write!())).toHaveProperty('link', `#/${page}?${await encodeLoadTest(plugin, spec)}`);
  },
);
