/** Names under which scenarios were released still open: the scenario itself, or the one that took its place. */
import { InPlaceHost } from '#hosts/in-place-host.ts';
import { exhibits } from '#protocols/index.ts';
import { namesOf } from '#testing/lesson-run.ts';
import { savedIn } from '#testing/saved-runs/saved.ts';
import { beforeEach, expect, test, vi } from 'vitest';
import { Lab } from './lab.ts';
import { openLesson } from './open-lesson.ts';

beforeEach(() => vi.stubGlobal('requestAnimationFrame', () => 0));

test.each(exhibits.map(({ name, load }) => [name, load] as const))(
  'names of %s',
  { tags: 'slow' },
  async (protocol, load) => {
    const exhibit = await load();
    const names = namesOf(exhibit);
    expect(new Set(names).size, 'each is one scenario’s').toBe(names.length);
    const lab = new Lab(
      async (of) => ({ host: new InPlaceHost(of), fallback: null }),
      exhibit,
      exhibit.lessons[0]!.scenario,
      {},
    );
    const released = savedIn('scenarios.txt').flatMap(({ name }) =>
      name.startsWith(`${protocol}/`) ? [name.slice(protocol.length + 1)] : [],
    );
    for (const name of new Set([...released, ...names])) {
      await openLesson(lab, exhibits, protocol, name);
      const { lesson, branch } = lab.store.getState();
      const { id, also = [], scenario } = exhibit.lessons.find((one) => one.id === lesson)!;
      expect([id, ...also]).toContain(name);
      expect(branch.scenario).toBe(scenario);
    }
    lab.dispose();
    vi.unstubAllGlobals();
  },
);
