/** Tests that skipping a property never hides a result. */
import { isAffected, changeKind, type ChangeKind } from './relevance.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { plugins } from '#protocols/index.ts';
import type { World } from '#model/world.ts';
import { expect, test } from 'vitest';
import { sample } from '#testing/vitest/sample.ts';

test('properties report nothing at the moments for which they are skipped', { tags: 'slow' }, async () => {
  const spared: { [news in ChangeKind]: number } = { facts: 0, disks: 0, states: 0, moments: 0 };
  let idle = 0;
  for (const { load } of plugins) {
    const { observer: memory, properties, scenarios, protocol } = await load();
    // Use scenarios with violations, so that the properties have something to report.
    const violating = scenarios.filter(({ violates }) => violates !== null);
    for (const { scenario, until } of sample(`skipped in ${protocol.name}`, violating, { oneIn: 4 })) {
      let observed = memory.initial(scenario);
      let was: World | null = null;
      // A violated property is not checked again.
      let open = properties;
      for (const moment of play(protocol, scenario, clockScheduler(scenario), 2_000)) {
        if (moment.world.now > until) break;
        if (was !== null) {
          const before: World = was;
          observed = memory.observe(observed, moment, before);
          const news = changeKind(moment, before);
          open = open.filter((property) => {
            const params = property.check(moment, before, observed);
            if (property.waits?.(observed) === false) {
              idle += 1;
              if (params !== null)
                expect.fail(`${property.name} waits for nothing, but says ${JSON.stringify(params)}`);
              return true;
            }
            if (isAffected(property, news)) return params === null;
            spared[news] += 1;
            if (params !== null)
              expect.fail(`${property.name}, though nothing but ${news} changed: ${JSON.stringify(params)}`);
            return true;
          });
        }
        was = moment.world;
      }
    }
  }
  expect(idle).toBeGreaterThan(500);
  expect(spared.facts).toBe(0);
  expect(Math.min(spared.disks, spared.states, spared.moments)).toBeGreaterThan(500);
});
