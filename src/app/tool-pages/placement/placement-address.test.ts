import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { EXERCISE_PLAN, OPENING_PLAN } from './examples.ts';
import { enterKeys, keepOwnKeys, latestOwnKeys, ownKeysIn, showOwnKeys } from './own-keys.ts';
import { followPlacement, placementLink } from './placement-address.ts';
import { followKey, openPlan, placement } from './placement-store.ts';
import { decodePlan, type LinkedPlan } from '#app/share/placement-link.ts';

const PATIENCE = { timeout: 20_000 };

const reset = (): void => placement.setState(placement.getInitialState(), true);

let stop = (): void => {};

beforeEach(reset);
afterEach(() => {
  stop();
  reset();
  vi.unstubAllGlobals();
});

/** Loads the page at this address, with the state of its history entry. */
function visit(hash: string, state: unknown = null) {
  stop();
  reset();
  const location = new URL(`http://lab.test/${hash}`);
  const history = {
    state,
    replaceState(next: unknown, _title: string, address: string) {
      [history.state, location.hash] = [structuredClone(next), address];
    },
  };
  vi.stubGlobal('location', location);
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('history', history);
  const unfollow = followPlacement('en');
  stop = () => {
    unfollow();
    stop = () => {};
  };
  return { location, history };
}

const planIn = async (hash: string) => (await decodePlan(hash.split('?')[1]!)) as LinkedPlan;
const keysOnScreen = () => ownKeysIn(placement.getState().plan.keys);
const keyBox = () => latestOwnKeys(placement.getState())?.text;

test('the last of several quick changes is written', async () => {
  const { location } = visit('#placement');
  followKey('first');
  followKey('second');
  await vi.waitFor(() => expect(location.hash).toMatch(/&key=second&at=\d+$/), PATIENCE);
});

test('own keys are in a shared link but not in the address, and survive a reload', { tags: 'slow' }, async () => {
  const { location, history } = visit('#placement');
  enterKeys('alice\nbob');
  followKey('alice');
  await vi.waitFor(() => expect(location.hash).toContain('keys=own'), PATIENCE);
  expect(await planIn(location.hash)).toMatchObject({ plan: { keys: OPENING_PLAN.keys }, follow: null });
  expect(await planIn(await placementLink())).toMatchObject({ plan: { keys: { keys: ['alice', 'bob'] } } });

  visit(location.hash, history.state);
  await vi.waitFor(
    () => expect([keysOnScreen(), placement.getState().follow]).toEqual([['alice', 'bob'], 'alice']),
    PATIENCE,
  );

  visit(location.hash);
  await vi.waitFor(() => expect(placement.getState().standInKeys).toBe(placement.getState().plan.keys), PATIENCE);
});

test('a link with keys opens with them', async () => {
  enterKeys('alice');
  visit(await placementLink());
  await vi.waitFor(() => expect(keysOnScreen()).toEqual(['alice']), PATIENCE);
});

test('typed keys come back after other keys, and a blank line is not a key', () => {
  enterKeys('a\n \n b');
  keepOwnKeys();
  openPlan(EXERCISE_PLAN);
  showOwnKeys();
  expect([keysOnScreen(), keyBox()]).toEqual([['a', 'b'], 'a\n \n b']);
});

test('the key box shows the keys of a link that is opened over typed ones', () => {
  enterKeys('typed');
  openPlan({ ...OPENING_PLAN, keys: { kind: 'pasted', keys: ['x', 'y'] } });
  expect(keyBox()).toBe('x\ny');
});

test('the keys of a link stay as they are when another is typed', () => {
  openPlan({ ...OPENING_PLAN, keys: { kind: 'pasted', keys: [' x', 'x', 'a, b'] } });
  enterKeys(`${keyBox()}\nc`);
  expect(keysOnScreen()).toEqual([' x', 'x', 'a, b', 'c']);
});
