/** A law that is not asked would have had nothing new to say. */
import { isAffected, changeKind, type ChangeKind } from './properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { exhibits } from '#protocols/index.ts';
import type { World } from '#model/world.ts';
import { expect, test } from 'vitest';

test('laws are silent of moments of which they are not asked', { tags: 'slow' }, async () => {
  const spared: { [news in ChangeKind]: number } = { facts: 0, disks: 0, states: 0, moments: 0 };
  let idle = 0;
  for (const { load } of exhibits) {
    const { observer: memory, laws, lessons, protocol } = await load();
    // Lessons that break a law, so that laws do have something to say.
    for (const { scenario, until } of lessons.filter(({ breaks }) => breaks !== null)) {
      let observed = memory.initial(scenario);
      let was: World | null = null;
      // Who has said that it is broken is not asked again.
      let open = laws;
      for (const moment of play(protocol, scenario, clockScheduler(scenario), 2_000)) {
        if (moment.world.now > until) break;
        if (was !== null) {
          const before: World = was;
          observed = memory.observe(observed, moment, before);
          const news = changeKind(moment, before);
          open = open.filter((law) => {
            const terms = law.check(moment, before, observed);
            if (law.waits?.(observed) === false) {
              idle += 1;
              if (terms !== null) expect.fail(`${law.name} waits for nothing, but says ${JSON.stringify(terms)}`);
              return true;
            }
            if (isAffected(law, news)) return terms === null;
            spared[news] += 1;
            if (terms !== null)
              expect.fail(`${law.name}, though nothing but ${news} changed: ${JSON.stringify(terms)}`);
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
