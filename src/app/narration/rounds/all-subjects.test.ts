/** What holds for the rounds of every subject. */
import { expect, test } from 'vitest';
import { VIOLATIONS } from '#app/tool-pages/rule-lab/violations.ts';
import { decodeLink } from '#app/share/codec.ts';
import { listedScenarios, openingScenario } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { tell, tellScenario } from '#testing/narration/story.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { tellRun } from './tell-run.ts';

const CORE = ['raft', 'paxos', 'zab', 'two-phase', 'ring'];
const NAMES = plugins.map(({ name }) => name);
const load = (name: string) => plugins.find((source) => source.name === name)!.load();

/** A missing value, a doubled space or full stop, or the id of an operation. */
const BROKEN = /undefined|\bnull\b|NaN|\[object|  |\.\.| [.,]|\bc\d+\.\d+\b/;
/** A workload writes the ids of its operations as values, so they may appear in a value or a quoted command. */
const withoutValues = (text: string) => text.replaceAll(/“[^”]*”|= \S*\w/g, 'value');
const flawsOf = (text: string) =>
  BROKEN.test(withoutValues(text)) || /= (undefined|null|NaN)/.test(text) || !/[.!?”)]$/.test(text) ? [text] : [];

sweep(NAMES)('%s has a table, and its opening scenario takes few presses', async (name) => {
  const plugin = await load(name);
  const { rounds } = await tellScenario(plugin, openingScenario(plugin).id);
  expect(plugin.roundTable).toBeDefined();
  expect(rounds.length).toBeGreaterThan(2);
  expect(rounds.length).toBeLessThanOrEqual(CORE.includes(name) ? 11 : 15);
});

sweep(CORE)('%s lists three stories first, and opens without a fault or an idle client', async (name) => {
  const plugin = await load(name);
  expect(
    listedScenarios(plugin)
      .slice(0, 4)
      .map(({ isStory }) => isStory === true),
  ).toEqual([true, true, true, false]);
  const { id, scenario } = openingScenario(plugin);
  const { rounds, moments } = await tellScenario(plugin, id);
  expect(rounds.filter(({ kind }) => kind !== 'protocol')).toEqual([]);
  expect(scenario.clients.filter((client) => !moments.some(({ packet }) => packet?.from === client))).toEqual([]);
});

test.each(NAMES)(
  'the first 2 s of every scenario of %s, and all of those with a violation, are told without gaps or broken text',
  { tags: 'slow', timeout: 120_000 },
  async (name) => {
    const plugin = await load(name);
    const flaws: string[] = [];
    for (const { id, scenario, until, violates } of sample(`rounds of ${name}`, plugin.scenarios, { oneIn: 4 })) {
      const { rounds } = await tell(plugin, scenario, violates === null ? Math.min(until, 2_000) : until);
      expect(
        rounds.map(({ from }) => from),
        id,
      ).toEqual(rounds.map((_, index) => (rounds[index - 1]?.to ?? 0) + 1));
      for (const { text, outlook, details = [] } of rounds) {
        const texts = [text, outlook ?? [], details].flat();
        flaws.push(...texts.flatMap(flawsOf).map((flaw) => `${id}: ${flaw}`));
      }
    }
    expect(flaws).toEqual([]);
  },
);

test.each([...new Set(VIOLATIONS.map(({ protocol }) => protocol))])(
  'the violation of every rule of %s is told without broken text or the id of an operation',
  { tags: 'slow', timeout: 120_000 },
  async (name) => {
    const verdicts: string[] = [];
    for (const { fragment } of VIOLATIONS.filter(({ protocol }) => protocol === name)) {
      const { plugin, shared } = await decodeLink(plugins, `#${fragment}`);
      const { rounds } = await tellRun(plugin!, shared!.trace, 'en');
      verdicts.push(...rounds.flatMap(({ verdict }) => verdict ?? []));
    }
    expect(verdicts).not.toEqual([]);
    expect(verdicts.flatMap(flawsOf)).toEqual([]);
  },
);

test.each(['n1 stores undefined.', 'n1 prepares c1.1.', 'n1 votes for .', 'n1 votes'])(
  '“%s” counts as broken',
  (text) => {
    expect(flawsOf(text)).toEqual([text]);
  },
);
