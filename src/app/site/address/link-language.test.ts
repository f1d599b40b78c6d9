import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { provideTranslations } from '#app/screen/languages.ts';
import { languageFor } from '#app/screen/preferences.ts';
import { DEFAULT_PREFERENCES } from '#app/state.ts';
import '#testing/languages/languages.ts';
import { translations } from '#translations/index.ts';
import { loadFirstLanguage, splitLanguage } from './link-language.ts';

// The real translation, because a language cannot be unloaded and later test files share this thread.
beforeEach(() => provideTranslations({ 'zh-Hans': translations['zh-Hans']! }));
afterEach(() => {
  provideTranslations({});
  vi.unstubAllGlobals();
});

test.each([
  ...['zh', 'zh-CN', 'zh-SG', 'zh-Hans', 'zh-Hans-HK', 'ZH-cn', 'fr zh en', 'zh-TW zh-CN'].map((tags) => [
    tags,
    'zh-Hans',
  ]),
  ...['zh-TW', 'zh-HK en', 'zh-MO', 'zh-Hant', 'zh-Hant-CN', 'en-GB zh', 'ja', '!', ''].map((tags) => [tags, 'en']),
])('a browser that asks for "%s" gets %s', (tags, language) => {
  expect(languageFor(DEFAULT_PREFERENCES, tags.split(' '))).toBe(language);
});

test.each([
  ['#lang=zh-Hans', 'zh-Hans', ''],
  ['?lang=zh', 'zh-Hans', ''],
  ['#?lang=zh', 'zh-Hans', ''],
  ['#s=1.a&t=3&lang=ZH-HANS', 'zh-Hans', '#s=1.a&t=3'],
  ['#lang=zh-CN&s=1.a', 'zh-Hans', '#s=1.a'],
  ['#s=1.a?lang=zh_CN', 'zh-Hans', '#s=1.a'],
  ['#/raft?lang=en', 'en', '#/raft'],
  ['#/raft&lang=zh', 'zh-Hans', '#/raft'],
  ['#/raft/figure-8?lang=zh&view=lab', 'zh-Hans', '#/raft/figure-8?view=lab'],
  ['?embed=1&lang=zh&origin=https://a.example', 'zh-Hans', '?embed=1&origin=https://a.example'],
  ['#/learn?lang=zh&lang=en', 'en', '#/learn'],
  ['#lesson=no-vote&lang=zh-TW', null, '#lesson=no-vote'],
  ['#/placement?slang=zh', null, '#/placement?slang=zh'],
])('%s names the language %s, and leaves "%s"', (part, language, rest) => {
  expect(splitLanguage(part)).toEqual({ language, rest });
});

/** Returns a function that opens an address in one tab of a reader who has chosen English. */
function openTab() {
  const stored = new Map<string, string>();
  const root = { lang: '' };
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: stored.set.bind(stored),
  });
  vi.stubGlobal('document', { documentElement: root });
  vi.stubGlobal('navigator', { languages: ['en'] });
  const go = (address: string) => vi.stubGlobal('location', new URL(address, 'https://lab.example'));
  vi.stubGlobal('history', { replaceState: (_state: unknown, _title: string, address: string) => go(address) });
  return async (address: string, embedded = false) => {
    go(address);
    await loadFirstLanguage({ ...DEFAULT_PREFERENCES, language: 'en' }, embedded);
    return [root.lang, location.search + location.hash];
  };
}

test('the language of a link overrides the stored choice, leaves the address and survives a reload', async () => {
  const open = openTab();
  expect(await open('?present&lang=zh#/raft')).toEqual(['zh-Hans', '?present#/raft']);
  expect(await open('?present#/raft')).toEqual(['zh-Hans', '?present#/raft']);
  expect(await open('?lang=zh#/raft?lang=en')).toEqual(['en', '#/raft']);
});

test('an embedded lab keeps the language in its query, and stores nothing', async () => {
  const open = openTab();
  expect(await open('?embed=1&lang=zh', true)).toEqual(['zh-Hans', '?embed=1&lang=zh']);
  expect(await open('')).toEqual(['en', '']);
});
