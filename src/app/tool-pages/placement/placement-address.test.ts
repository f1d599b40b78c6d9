/** The URL always ends up with the latest plan, regardless of when it changes. */
import { afterEach, expect, test, vi } from 'vitest';
import { followPlacement, placementLink } from './placement-address.ts';
import { followKey } from './placement-store.ts';

afterEach(() => {
  followKey('');
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('a change while the link is being compressed is written too', async () => {
  const location = new URL('http://lab.test/#placement');
  vi.stubGlobal('location', location);
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('history', { replaceState: (_state: null, _title: string, hash: string) => (location.hash = hash) });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const stop = followPlacement('en');
  followKey('first');
  vi.runOnlyPendingTimers();
  followKey('second');
  await placementLink();
  await placementLink();
  vi.runOnlyPendingTimers();
  vi.useRealTimers();
  await vi.waitFor(() => expect(location.hash).toMatch(/&key=second&at=\d+$/), { timeout: 20_000 });
  stop();
});
