/**
 * Questions as engineers and students type them. Results are matched by id, so rewording a title does not break a test.
 * @module-tag slow
 */
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { Lab } from '#app/lab.ts';
import type { LabState } from '#app/state.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import type { PluginSource } from '#model/plugin.ts';
import { plugins, draftPlugins } from '#protocols/index.ts';
import { LANGUAGES } from '#testing/languages/languages.ts';
import { sample } from '#testing/vitest/sample.ts';
import type { Capabilities } from '#app/play/stepping/capabilities.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { openLab } from '#testing/walk/walker.ts';
import { Catalogue } from './catalogue.ts';
import type { Entry } from './entry.ts';
import { runEntries } from './run-entries.ts';
import { keywords } from './strings/en-keywords.ts';
import chineseQuestions from './testdata/questions-zh-Hans.txt?raw';
import questions from './testdata/questions.txt?raw';

// Marking a text as outdated must not fail the Chinese questions, so they use its last translation.
vi.mock('#translations/zh-Hans/outdated.json', () => ({ default: [] }));

const catalogue = new Catalogue('en');
await catalogue.load(plugins, 'raft');
const CHINESE = LANGUAGES.find((language: string) => language === 'zh-Hans')!;
const chinese = new Catalogue(CHINESE);
await chinese.load(plugins, 'raft');
let onHome: LabState;
let onRaft: LabState;
let can: Capabilities;

beforeAll(async () => {
  vi.stubGlobal('navigator', { platform: 'Linux' });
  const plugin = await plugins[0]!.load();
  const lab = new Lab(
    async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }),
    plugin,
    plugin.scenarios[0]!.scenario,
    {},
  );
  onRaft = lab.store.getState();
  can = controllerOf(lab).can;
  onHome = { ...onRaft, page: { type: 'front' } };
  lab.dispose();
  return () => void vi.unstubAllGlobals();
});

function search(query: string, state = onRaft, within = catalogue): readonly Entry[] {
  within.setRun(state, can);
  return within.search(query, state);
}

const matches = (pattern: string, id: string): boolean => new RegExp(`^${pattern.replaceAll('*', '.*')}$`).test(id);

const casesIn = (file: string) =>
  file
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => {
      const [, query = '', arrow, answers = ''] = /^(.*) (=>|->) (.*)$/.exec(line)!;
      return { query, count: arrow === '=>' ? 1 : 3, answers: answers.split(' ') };
    });

// Indexing a screen's commands costs far more than a search, so it is done once for all questions.
describe.each([
  ['in English on the home page', catalogue, questions, () => onHome],
  ['in English in a run of Raft', catalogue, questions, () => onRaft],
  ['in Chinese on the home page', chinese, chineseQuestions, () => onHome],
  ['in Chinese in a run of Raft', chinese, chineseQuestions, () => onRaft],
])('%s', (_, within, file, state) => {
  beforeAll(() => void within.setRun(state(), can));

  test.each(casesIn(file))('$query', ({ query, count, answers }) => {
    const ids = within.search(query, state()).map(({ id }) => id);
    const isAnswered = ids.slice(0, count).some((id) => answers.some((answer) => matches(answer, id)));
    expect(isAnswered, `${query}: ${ids.slice(0, 5).join(' ')}`).toBe(true);
  });
});

test('every subject is the first result for its title', async () => {
  for (const { name, describe } of plugins)
    expect(search((await describe!()).strings.en.title)[0]?.id).toBe(`subject:${name}`);
});

test.each([
  [' algorithm', 'en', catalogue],
  [' protocol', 'en', catalogue],
  ['算法', CHINESE, chinese],
  ['协议', CHINESE, chinese],
] as const)('every subject is the first result for its title followed by “%s”', async (suffix, language, within) => {
  within.setRun(onRaft, can);
  for (const { name, describe } of plugins) {
    const query = (await describe!()).strings[language].title + suffix;
    expect.soft(within.search(query, onRaft)[0]?.id, query).toBe(`subject:${name}`);
  }
});

test('every scenario is among the first three results for its subject and title', async () => {
  catalogue.setRun(onRaft, can);
  for (const { name, load } of plugins) {
    const { strings, scenarios } = await load();
    const unlisted = scenarios.filter((preset) => preset.unlisted).map(({ id }) => id);
    const listed = Object.entries(strings.en.scenarios).filter(([id]) => !unlisted.includes(id));
    const missed = sample(`titles in ${name}`, listed, { oneIn: 5 }).filter(
      ([id, { title }]) =>
        !catalogue
          .search(`${strings.en.name} ${title}`, onRaft)
          .slice(0, 3)
          .some((entry) => entry.id === `scenario:${name}/${id}`),
    );
    expect(missed.map(([id]) => `${name}/${id}`)).toEqual([]);
  }
});

test('the search leaves out the scenarios that repeat a story', async () => {
  const twins = {
    raft: ['first-election', 'replication', 'leader-crash'],
    paxos: ['one-proposer', 'duel'],
    zab: ['one-write'],
    'two-phase': ['one-transaction'],
  };
  catalogue.setRun(onRaft, can);
  for (const [name, ids] of Object.entries(twins)) {
    const { strings } = await plugins.find((source) => source.name === name)!.load();
    for (const id of ids) {
      const found = catalogue.search(`${name} ${strings.en.scenarios[id]!.title}`, onRaft);
      expect(found.map((entry) => entry.id)).not.toContain(`scenario:${name}/${id}`);
    }
  }
});

test('every command with a label of several words is the first result for that label', () => {
  const commands = catalogue.setRun(onRaft, can).filter(({ kind, title }) => kind === 'command' && title.includes(' '));
  expect(commands.length).toBeGreaterThan(30);
  expect(commands.map(({ title }) => catalogue.search(title, onRaft)[0]?.title)).toEqual(
    commands.map(({ title }) => title),
  );
});

test('in Chinese, subjects and commands are the first result for their titles', async () => {
  for (const { name, describe } of plugins)
    expect(search((await describe!()).strings[CHINESE].title, onRaft, chinese)[0]?.id).toBe(`subject:${name}`);
  const commands = chinese.setRun(onRaft, can).filter(({ kind, title }) => kind === 'command' && title.length > 3);
  expect(commands.length).toBeGreaterThan(30);
  expect(commands.map(({ title }) => chinese.search(title.replaceAll(' ', ''), onRaft)[0]?.title)).toEqual(
    commands.map(({ title }) => title),
  );
});

test('Chinese words that occur nowhere find nothing, and the Chinese page of the manual is not in the English search', () => {
  expect(['火锅', '天气预报', '熊猫是什么？'].flatMap((query) => search(query, onRaft, chinese))).toEqual([]);
  expect(search('切换语言')).toEqual([]);
});

test('every line of the keyword table belongs to an entry', () => {
  catalogue.setRun(onRaft, can);
  const unused = Object.entries(keywords).filter(
    ([pattern, line]) => !catalogue.search(line!, onRaft).some(({ id }) => matches(pattern, id)),
  );
  expect(unused.map(([pattern]) => pattern)).toEqual([]);
});

test.each(plugins)('every command in a run of $name has an id of its own', async ({ name, load }) => {
  const lab = await openLab(`#/${name}/${(await load()).scenarios[0]!.id}`);
  const ids = runEntries(lab.store.getState(), controllerOf(lab).can).map(({ id }) => id);
  lab.dispose();
  expect(ids.some((id) => id.includes(' crash'))).toBe(true);
  expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
});

test.each([
  ['shared lock', catalogue],
  ['共享锁', chinese],
])('“%s” lists a definition that several subjects share only once', (query, within) => {
  const terms = search(query, onRaft, within).filter(({ kind }) => kind === 'term');
  const labels = terms.map(({ title, description }) => `${title}: ${description}`);
  expect(labels).not.toEqual([]);
  expect(labels).toEqual([...new Set(labels)]);
});

test('in a run, the Chinese for packet loss finds the Network drawer', () => {
  expect(search('丢包', onRaft, chinese)[0]?.id).toBe('command:network');
});

test('an embedded run is not offered the pages of the site', () => {
  const results = search('raft', { ...onRaft, embedded: true });
  expect(new Set(results.map(({ opens }) => typeof opens))).toEqual(new Set(['function']));
});

test('a new subject is found without further work, and a failed load can be repeated', async () => {
  const draft = draftPlugins().find(({ name }) => name === 'skeleton');
  const load = vi.fn(draft!.load).mockRejectedValue(new Error('offline'));
  const sources: readonly PluginSource[] = [{ ...draft!, load }];
  const own = new Catalogue('en');
  await own.load(sources, 'raft');
  expect(own.store.getState().status).toBe('failed');
  expect(search('reliable broadcast', onHome, own)[0]?.id).toBe('subject:skeleton');
  load.mockImplementation(draft!.load);
  await own.load(sources, 'raft');
  expect(own.store.getState().status).toBe('ready');
  expect(search('skeleton scenario', onHome, own).some(({ id }) => id.startsWith('scenario:skeleton/'))).toBe(true);
});
