/** Names under which scenarios were released still open: the scenario itself, or the one that took its place. */
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { exhibits } from '#protocols/index.ts';
import { namesOf } from '#testing/scenario-run.ts';
import { savedIn } from '#testing/saved-runs/saved.ts';
import { sweep } from '#testing/sweep.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Lab } from '#app/lab.ts';
import { openLesson } from './open-scenario.ts';

beforeEach(() => vi.stubGlobal('requestAnimationFrame', () => 0));
afterEach(() => vi.unstubAllGlobals());

const loaded = await Promise.all(exhibits.map(({ load }) => load()));
const released = savedIn('scenarios.txt').map(({ name }) => name);

test.each(loaded)('each scenario name of $protocol.name is unique', (exhibit) => {
  const names = namesOf(exhibit);
  expect(new Set(names).size).toBe(names.length);
});

const cases = loaded.flatMap((exhibit) => {
  const protocol = exhibit.protocol.name;
  const old = released.flatMap((name) => (name.startsWith(`${protocol}/`) ? [name.slice(protocol.length + 1)] : []));
  return [...new Set([...old, ...namesOf(exhibit)])].map((name) => [protocol, name, exhibit] as const);
});

sweep(cases)('%s/%s opens its scenario', async (protocol, name, exhibit) => {
  const lab = new Lab(
    async (of) => ({ host: new InPlaceHost(of), fallback: null }),
    exhibit,
    exhibit.lessons[0]!.scenario,
    {},
  );
  // Generating a guide plays the scenario, so that is done only under its current name.
  lab.setPreferences({ guides: exhibit.lessons.some(({ id }) => id === name) });
  await openLesson(lab, exhibits, protocol, name);
  const { lesson, branch } = lab.store.getState();
  lab.dispose();
  const { id, also = [], scenario } = exhibit.lessons.find((one) => one.id === lesson)!;
  expect([id, ...also]).toContain(name);
  expect(branch.scenario).toBe(scenario);
});
