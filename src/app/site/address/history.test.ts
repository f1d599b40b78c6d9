import { afterEach, expect, test, vi } from 'vitest';
import { draftsOf } from '#app/screen/drafts.ts';
import { labInFakePage, SOURCES } from '#testing/saved-runs/page.ts';
import { delayOfEdit, PACE_MS, replaceEntry, updatePage } from './history.ts';
import { syncAddress } from './sync-address.ts';

const LOAD = { name: 'load', path: 'load' } as const;
const STORE = { name: 'store', path: 'store' } as const;

afterEach(() => void vi.useRealTimers());

/** Returns the list of the writes to the history. */
function recordWrites(): [method: string, address: string, state: unknown][] {
  const writes: ReturnType<typeof recordWrites> = [];
  const record = (method: string) => (state: unknown, _title: string, address: string) => {
    writes.push([method, address, state]);
    location.hash = address;
  };
  vi.stubGlobal('history', { state: null, pushState: record('push'), replaceState: record('replace') });
  return writes;
}

test('edits are written at once, but a burst of them waits', () => {
  const delays = [0, 100, 200, 300, 400, 500, 4900, 5000].map((now) => delayOfEdit(now));
  expect(delays).toEqual([0, 0, 0, 0, 0, 400, 400, 0]);
});

test('a key that is held on a tool page stays within Safari’s limit, and adds no entry', async () => {
  const lab = await labInFakePage('#/load');
  const writes = recordWrites();
  const stop = syncAddress(lab, SOURCES, [LOAD, STORE]);
  vi.useFakeTimers({ now: 1e6 });
  for (let repeat = 1; repeat <= 300; repeat++) {
    const [from, to] = repeat % 2 === 1 ? [LOAD, STORE] : [STORE, LOAD];
    updatePage(lab, from, `run=${repeat}`, to);
    expect(lab.store.getState().page).toEqual({ type: to.name, query: `run=${repeat}` });
    vi.advanceTimersByTime(33);
  }
  expect(draftsOf(lab).get('address')).toMatchObject({ to: { hash: '#/load?run=300' } });
  vi.advanceTimersByTime(PACE_MS);
  stop();
  expect(writes.map(([method]) => method)).toEqual(Array(11).fill('replace'));
  expect(location.hash).toBe('#/load?run=300');
});

test('a saved page in a srcdoc frame marks its entries, and keeps its own address', async () => {
  await labInFakePage();
  const writes = recordWrites();
  vi.stubGlobal('location', { href: 'about:srcdoc#old' });
  vi.stubGlobal('savedPage', { markOfEntry: () => ({ savedRun: '#s=1' }) });
  replaceEntry('srcdoc?present#new', { visited: true });
  expect(writes).toEqual([['replace', 'about:srcdoc#new', { visited: true, savedRun: '#s=1' }]]);
});
