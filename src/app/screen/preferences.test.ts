import { expect, onTestFinished, test, vi } from 'vitest';
import { stubStorage } from '#testing/app/browser-storage.ts';
import { keepPreferences, storedPreferences } from './preferences.ts';
import { Screen } from './screen.ts';

test('a tab adopts the preferences of another tab, and does not overwrite them with older ones', () => {
  const { tellOtherTabs } = stubStorage();
  onTestFinished(() => void vi.unstubAllGlobals());
  const [one, other] = [new Screen({}), new Screen({})];
  keepPreferences(one);
  keepPreferences(other);
  one.setPreferences({ theme: 'dark' });
  tellOtherTabs();
  expect(other.store.getState().preferences.theme).toBe('dark');
  other.setPreferences({ guides: false });
  expect(storedPreferences()).toMatchObject({ theme: 'dark', guides: false });
});
