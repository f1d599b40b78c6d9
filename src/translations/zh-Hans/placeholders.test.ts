/** Guides and lessons name nodes with placeholders such as `{node}`, which a translation must keep. */
import { expect, test } from 'vitest';
import { courseGuideStrings } from '#app/learn/course/strings/en-guides.ts';
import { courseStrings } from '#app/learn/course/strings/en.ts';
import type { Localized } from '#model/language.ts';
import { plugins } from '#protocols/index.ts';
import { raftIntroStrings } from '#protocols/raft/strings/en-guides-intro.ts';
import '#testing/languages/languages.ts';
import { pairsIn } from '#testing/languages/run-texts.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { CHINESE } from './zh-text.ts';

const placeholdersIn = (text: string): string => [...new Set(text.match(/\{[^{}]*\}/g))].toSorted().join();

function mismatches(english: unknown, chinese: unknown): readonly string[] {
  return pairsIn(english, chinese)
    .filter((pair) => placeholdersIn(pair.english) !== placeholdersIn(pair.translated))
    .map(({ translated }) => translated);
}

const mismatchesIn = (texts: Localized<unknown>): readonly string[] => mismatches(texts.en, texts[CHINESE]);

sweep(plugins.map(({ name }) => name))('the Chinese guides of %s keep their placeholders', async (name) => {
  const plugin = await plugins.find((source) => source.name === name)!.load();
  const guides = await plugin.guides?.();
  expect(guides === undefined ? [] : mismatchesIn(guides)).toEqual([]);
});

test('the Chinese lessons and introduction keep their placeholders', () => {
  expect([
    ...mismatchesIn(courseStrings),
    ...mismatchesIn(courseGuideStrings),
    ...mismatchesIn(raftIntroStrings),
  ]).toEqual([]);
});

test('a lost, changed or translated placeholder is found', () => {
  const texts = ['{node} 投票给 {on}。', '{node} 投了票。', '{node} 投票给 {leader}。', '{节点} 投票给 {on}。'];
  const english = texts.map(() => ({ say: '{node} votes for {on}.' }));
  const chinese = texts.map((say) => ({ say }));
  expect(mismatches(english, chinese)).toEqual(texts.slice(1));
});
