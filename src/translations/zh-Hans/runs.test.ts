/** Replays scenarios of every subject and compares what the run screen says in Chinese with what it says in English. */
import { expect, test } from 'vitest';
import type { Branch } from '#app/run/branch.ts';
import { items } from '#base/sequence.ts';
import { addLanguage, type Language } from '#model/language.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import { disturbedScenarios } from '#testing/generators/fault-schedules.ts';
import '#testing/languages/languages.ts';
import { markTexts } from '#testing/languages/pseudo-language.ts';
import { pairsIn, playUntil, textsOf, type TextPair } from '#testing/languages/run-texts.ts';
import { isRecord } from '#translations/define.ts';
import { nowOf } from '#ui/run/now.ts';
import { describeMoment } from '#ui/run/panels/why/describe-moment.ts';
import { translation } from './index.ts';
import outdated from './outdated.json' with { type: 'json' };
import { CHINESE } from './zh-text.ts';

const EVENTS_PER_RUN = 300;

/** Words in lower case that stay in English: terms, values of settings, names of files, and the commands in a server's log. */
const KEPT = new Set(
  `ms epoch zxid znode no-op fencing token lock-delay sequencer cell tick ping sync logicalclock etcd lessor true false yes
  basic leader multi pipelined full async potential quorum immediate latest time xid pa locked other
  register session config install settle delete shard prepare decide outcome inquire end commit abort acknowledge
  create destroy grant revoke renew ttl acquire release remove check read write
  put get lock batch begin lookup collect maintain`.split(/\s+/),
);

const HAN = String.raw`\p{Script=Han}`;
const PATTERNS = {
  'a missing space': new RegExp(`${HAN}[A-Za-z0-9]|[A-Za-z0-9]${HAN}`, 'u'),
  'a needless space': new RegExp(`${HAN} +${HAN}|  |^ | $|[，。；：、（）] (?![·{])|(?<!·) [，。；：、（）]`, 'u'),
  'half-width punctuation': new RegExp(`${HAN}[,;:?!.)]|[,;:?!(] ?${HAN}|${HAN} ?\\(`, 'u'),
  'stray punctuation': /[，。；：、]{2}|（）|[（“][，。]|^[，。；：、]/u,
};

const MISSING_VALUE = /undefined|\bnull\b|NaN|\[object/g;
const NODE = /(?<![A-Za-z\d])[a-z]{1,2}\d+/g;
const NUMBER = /(?<![A-Za-z\d])\d+/g;
const WORD = /(?<![\w./-])[a-z][a-z-]+(?![\w-])/g;

const allIn = (text: string, pattern: RegExp): readonly string[] => text.match(pattern) ?? [];

function onlyIn(text: string, other: string, pattern: RegExp): readonly string[] {
  return allIn(text, pattern).filter((found) => !allIn(other, pattern).includes(found));
}

/** Either language may write 0 and 1 as words. English does so with other small numbers, and Chinese with phases. */
function differInNumbers(english: string, chinese: string): boolean {
  const isSpelled = /\b(two|three|four|five|second|third|fourth|twice|both|half)\b/i.test(english);
  const lost = onlyIn(english.replaceAll(/phase \d/gi, ''), chinese, NUMBER);
  const added = onlyIn(chinese, english, NUMBER).filter((number) => !isSpelled || Number(number) > 5);
  return [...lost, ...added].some((number) => Number(number) > 1);
}

/** Chinese may name a node where English has a pronoun. */
function differInNodes(english: string, chinese: string): boolean {
  const hasPronoun = /\b(it|its|that)\b/i.test(english);
  return onlyIn(english, chinese, NODE).length > 0 || (!hasPronoun && onlyIn(chinese, english, NODE).length > 0);
}

/** `typed` has the words of the run's servers, commands, keys and values. */
function flawsOf(english: string, chinese: string, typed: ReadonlySet<string>): readonly string[] {
  const missing = onlyIn(chinese, english, MISSING_VALUE).length > 0 ? ['a missing value'] : [];
  if (missing.length > 0 || !new RegExp(HAN, 'u').test(chinese)) return missing;
  const words = allIn(chinese.replaceAll(/“[^”]*”/g, ''), WORD).filter((word) => !KEPT.has(word) && !typed.has(word));
  return [
    ...words.map((word) => `the English word “${word}”`),
    ...Object.entries(PATTERNS).flatMap(([flaw, pattern]) => (pattern.test(chinese) ? [flaw] : [])),
    ...(differInNodes(english, chinese) ? ['different nodes'] : []),
    ...(differInNumbers(english, chinese) ? ['different numbers'] : []),
  ];
}

/** An outdated text is shown in English, with English punctuation, and can be a part of a Chinese sentence. */
const isExcusable = (flaw: string): boolean => flaw in PATTERNS || flaw.includes('English');

let copies = 0;

/** Adds a copy of Chinese in which the given texts have other words, which reveals the sentences that contain them. */
function chineseWithAltered(ids: readonly string[]): Language {
  const alter = (id: string, value: unknown): unknown => {
    if (ids.includes(id)) return markTexts(value, (text) => text.replaceAll(/[a-z]/g, 'x').replace(/^./u, 'X'));
    if (!isRecord(value) || !ids.some((other) => other.startsWith(`${id}.`))) return value;
    return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, alter(`${id}.${key}`, part)]));
  };
  const language = `${CHINESE}-x-${++copies}` as Language;
  addLanguage(language, { ...translation, translate: (name, en) => alter(name, translation.translate(name, en)) });
  return language;
}

async function sentencesContaining(ids: readonly string[], branch: Branch): Promise<ReadonlySet<string>> {
  if (ids.length === 0) return new Set();
  const pairs = pairsIn(await allTextsOf(branch, CHINESE), await allTextsOf(branch, chineseWithAltered(ids)));
  return new Set(
    pairs.flatMap(({ english: original, translated: altered }) => (original === altered ? [] : [original])),
  );
}

function typedWords({ plugin, scenario, histories }: Branch): ReadonlySet<string> {
  const commands = items(histories.at(-1)!.operations).map(({ command }) => plugin.commands.print(command));
  const choices = scenario.plan.map(([, choice]) => ('command' in choice ? choice.command : ''));
  const values = JSON.stringify([scenario.servers, commands, choices, Object.values(scenario.config), scenario.disks]);
  return new Set([...allIn(values, WORD), ...allIn(values, /[a-z]+/g)]);
}

async function allTextsOf(branch: Branch, language: Language): Promise<Record<string, unknown>> {
  const events = branch.moments.map((_, seq) => describeMoment(nowOf(branch, seq), language));
  // The page shows the refusal of an impossible choice instead of its description.
  return { ...(await textsOf(branch, language)), events: events.map((event) => event.refused ?? event) };
}

const SUBJECTS = plugins.map(({ name }) => name);

test.for(SUBJECTS)('runs of %s say the same in well-formed Chinese', { tags: 'slow' }, async (name) => {
  const plugin = await plugins.find((source) => source.name === name)!.load();
  const opening = openingScenario(plugin);
  const broken = plugin.scenarios.find(({ scenario }) => scenario.off.length > 0) ?? plugin.scenarios.at(-1)!;
  const disturbed = { ...opening, scenario: disturbedScenarios([opening], 1)[0]! };
  const flaws = new Set<string>();
  const pairs: TextPair[] = [];
  for (const { scenario, until } of [opening, broken, disturbed]) {
    const branch = playUntil(plugin, scenario, until, EVENTS_PER_RUN);
    const typed = typedWords(branch);
    const excused = await sentencesContaining(outdated, branch);
    for (const pair of pairsIn(await allTextsOf(branch, 'en'), await allTextsOf(branch, CHINESE))) {
      const { place, english, translated } = pair;
      pairs.push(pair);
      for (const flaw of flawsOf(english, translated, typed))
        if (!excused.has(translated) || !isExcusable(flaw))
          flaws.add(`${place} has ${flaw}: ${translated} (${english})`);
    }
  }
  expect([...flaws]).toEqual([]);
  expect(pairs.filter(({ english, translated }) => english !== translated).length).toBeGreaterThan(20);
});

test('an outdated text excuses only the sentences that contain it', { tags: 'slow' }, async () => {
  const raft = await plugins.find(({ name }) => name === 'raft')!.load();
  const { scenario, until } = openingScenario(raft);
  const excused = await sentencesContaining(['raftStory.commits'], playUntil(raft, scenario, until, EVENTS_PER_RUN));
  expect(excused.size).toBeGreaterThan(0);
  for (const sentence of excused) expect(sentence).toMatch(/提交|commits/);
});

test.for([
  ['n1 把 tea 保存为条目 12。', []],
  ['n1 把 undefined 保存为条目 12。', ['a missing value']],
  ['n1把 tea 保存为条目 12。', ['a missing space']],
  ['n1 保存了 tea。 这是条目 12。', ['a needless space']],
  ['n1 保存了 tea, 这是条目 12。', ['half-width punctuation']],
  ['n1 把 tea 保存为条目 12，。', ['stray punctuation']],
  ['n2 把 tea 保存为条目 12。', ['different nodes']],
  ['n1、n2 把 tea 保存为条目 12。', ['different nodes']],
  ['n1 保存了 tea。', ['different numbers']],
  ['n1 把 tea 保存为 entry 12。', ['the English word “entry”']],
] as const)('the flaws of “%s” are found', ([chinese, flaws]) => {
  expect(flawsOf('n1 stores tea as entry 12.', chinese, new Set(['tea']))).toEqual(flaws);
});
