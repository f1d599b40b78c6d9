/** No round, answer to Why?, conclusion or picture shows the lab's internal notation. */
import { expect, test } from 'vitest';
import { loadConclusions } from '#app/narration/rounds/conclusion/conclude.ts';
import { Reading } from '#app/narration/rounds/reading.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { readableStage } from '#app/plugins/notation.ts';
import { panelsOf, viewOf } from '#app/plugins/plugin-view.ts';
import type { Branch } from '#app/run/branch.ts';
import { items } from '#base/sequence.ts';
import { mainPanelOf } from '#model/panels/main-panel.ts';
import { parse, parsePlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { playUntil } from '#testing/languages/run-texts.ts';
import { sample } from '#testing/vitest/sample.ts';
import { explainEvent, explainRound } from './why.ts';

const NOTATION = /c\d\.\d|\bClientRe(quest|ply|gistered)|RegisterClient|\bcycle [a-z]\b(?! )|\{"/;
const LIKE_AN_ID = /c\d\.\d+/g;
const HIDDEN = new Set(['id', 'subject', 'op', 'choices', 'writes']);
const MOST_EVENTS = 2_000;
const PICTURES_PER_RUN = 8;

function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, part]) => (HIDDEN.has(key) ? [] : textsIn(part)));
}

async function shownIn(branch: Branch) {
  const { plugin, scenario, moments, checkStates } = branch;
  const voice = await loadVoice(plugin, scenario, 'en');
  const view = viewOf(plugin, 'en');
  const stage = readableStage(branch, (await plugin.stageView!()).en);
  const rounds = new Reading(voice, moments[0]!).whole(branch);
  const pictured = rounds.filter((_, index) => index % Math.ceil(rounds.length / PICTURES_PER_RUN) === 0);
  return {
    rounds,
    why: rounds.map((round) => [explainRound(voice, branch, round).lines, explainEvent(voice, branch, round.to).lines]),
    conclusion: (await loadConclusions(voice)).at(branch, moments.length - 1, { name: '', text: '' }).conclusion,
    panels: pictured.map(({ to }) => mainPanelOf(view, panelsOf(branch, to, 'en'))),
    stage: pictured.map(({ to }) => {
      const { nodes, packets } = moments[to]!.world;
      return [
        scenario.servers.map((id) => stage.server(nodes[id]!, id, checkStates[to]!.observed)),
        scenario.clients.map((id) => stage.client?.(nodes[id]!, id, checkStates[to]!.observed)),
        packets.map(({ message, reset }) => reset ?? stage.message(message)),
      ];
    }),
  };
}

test.for(plugins)(
  'no scenario of $name shows internal notation',
  { tags: 'slow', timeout: 120_000 },
  async ({ name, load }) => {
    const plugin = await load();
    const flaws = new Set<string>();
    for (const { id, scenario, until } of sample(`notation of ${name}`, plugin.scenarios, { oneIn: 12 })) {
      const branch = playUntil(plugin, scenario, until, MOST_EVENTS);
      const commands = items(branch.histories.at(-1)!.operations).map(({ command }) => plugin.commands.print(command));
      const values = new Set(commands.join(' ').match(LIKE_AN_ID));
      for (const text of textsIn(await shownIn(branch)))
        if (NOTATION.test(text.replaceAll(LIKE_AN_ID, (word) => (values.has(word) ? '' : word))))
          flaws.add(`${id}: ${text}`);
    }
    expect([...flaws]).toEqual([]);
  },
);

test('a workload’s value is shown as it is stored, and the ids beside it are named', { tags: 'slow' }, async () => {
  const branch = playedBranch(raft, 'snapshot');
  const shown = await shownIn(branch);
  for (const part of Object.values(shown)) expect(textsIn(part).join()).toMatch(/\bc1\.\d/);
  expect(shown.conclusion.writes[0]).toMatchObject({ op: 'c1.1', command: 'put x c1.0' });
  const text = 'c1 sends cas x c1.0 c1.6 after c1.1.';
  expect(text).toMatch(NOTATION);
  expect(nameOperations(text, branch, branch.moments.length - 1, 'en')).toBe(
    'c1 sends cas x c1.0 c1.6 after c1’s write x = c1.0.',
  );
});

test.for([
  ['raft', 'put $ $', 'get $'],
  ['zab', 'put $ $', 'get $'],
  ['paxos', 'propose $', 'read'],
  ['ring', 'put x $', 'get x'],
  ['two-phase', 'put x $', 'get x'],
  ['multi-primary', 'put $ $', 'get $'],
] as const)(
  '%s shows a typed word that resembles an id like any other word',
  { tags: 'slow' },
  async ([name, write, read]) => {
    const plugin = await plugins.find((one) => one.name === name)!.load();
    const textsWith = async (word: string): Promise<readonly string[]> => {
      const plan = parsePlan(`1s request c1 ${write}\n1500ms request c1 ${read}`.replaceAll('$', word));
      return textsIn(await shownIn(playedBranch(plugin, plugin.scenarios[0]!.id, { plan, until: 2_000 })));
    };
    for (const word of ['c1.1', 'c1.2', 'c5.2xlarge', 'c1.1-beta', 'db.c1.1', 'c1.01']) {
      const plain = word.replaceAll('.', '_');
      const expected = (await textsWith(plain)).join().split(plain).length;
      expect(expected).toBeGreaterThan(3);
      // The id of the same name is also left as it is, so the word may appear more often.
      const shown = (await textsWith(word)).join();
      expect(shown.split(word).length, word).toBeGreaterThanOrEqual(expected);
      expect(shown).not.toContain(word.replace('.', ' #'));
      expect(shown).not.toMatch(/v\d{3}/);
    }
  },
);

test('the store shows a typed key that is also the id of its request', { tags: 'slow' }, async () => {
  const store = await plugins.find(({ name }) => name === 'store')!.load();
  const plan = parsePlan('1s request c1 post /c1.1');
  const shown = await shownIn(playedBranch(store, store.scenarios[0]!.id, { plan, until: 1_500 }));
  for (const part of [shown.rounds, shown.why]) expect(textsIn(part).join()).toContain('The key c1.1 belongs');
  expect(textsIn(shown).join()).not.toContain('c1 #1');
});

test('a word from a click or a starting state is not taken for the id of a request', () => {
  const branch = playedBranch(raft, 'election-and-write');
  const name = (change: Partial<Branch>): string =>
    nameOperations('n1 has c1.1.', { ...branch, ...change }, branch.moments.length - 1, 'en');
  const click = (command: string): string => name({ script: [[1, 0, parse(`request c1 ${command}`)]] });
  expect(click('put x c1.10')).toBe('n1 has c1’s write x = 1.');
  expect(click('put x c1.1')).toBe('n1 has c1.1.');
  expect(name({ scenario: { ...branch.scenario, disks: { n1: 'log 1(put x c1.1)' } } })).toBe('n1 has c1.1.');
});
