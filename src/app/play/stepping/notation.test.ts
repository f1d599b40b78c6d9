/** No round, answer to Why?, conclusion or picture shows the lab's internal notation. */
import { expect, test } from 'vitest';
import { loadConclusions } from '#app/narration/rounds/conclusion/conclude.ts';
import { Reading } from '#app/narration/rounds/reading.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { readableStage } from '#app/plugins/notation.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import type { Branch } from '#app/run/branch.ts';
import { mainPanelOf } from '#model/main-panel.ts';
import { parsePlan } from '#model/text.ts';
import { showValuesAmongIds } from '#model/workload-values.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { playedBranch } from '#testing/played-branch.ts';
import { playUntil } from '#testing/run-texts.ts';
import { sample } from '#testing/sample.ts';
import { explainEvent, explainRound } from './why.ts';

const NOTATION = /c\d\.\d|\bClientRe(quest|ply|gistered)|RegisterClient|\bcycle [a-z]\b(?! )|\{"/;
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
  const stage = readableStage(plugin, (await plugin.stageView!()).en);
  const rounds = new Reading(voice, moments[0]!).whole(branch);
  const pictured = rounds.filter((_, index) => index % Math.ceil(rounds.length / PICTURES_PER_RUN) === 0);
  return {
    rounds,
    why: rounds.map((round) => [explainRound(voice, branch, round).lines, explainEvent(voice, branch, round.to).lines]),
    conclusion: (await loadConclusions(voice)).at(branch, moments.length - 1, { name: '', text: '' }).conclusion,
    panels: pictured.map(({ to }) => mainPanelOf(view, view.panels(moments[to]!, checkStates[to]!.observed, moments))),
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
    for (const { id, scenario, until } of sample(`notation of ${name}`, plugin.scenarios, { oneIn: 12 }))
      for (const text of textsIn(await shownIn(playUntil(plugin, scenario, until, MOST_EVENTS))))
        if (NOTATION.test(text)) flaws.add(`${id}: ${text}`);
    expect([...flaws]).toEqual([]);
  },
);

test('a workload’s value has one form on screen, and is unchanged in the data', { tags: 'slow' }, async () => {
  const branch = playedBranch(raft, 'snapshot');
  const shown = await shownIn(branch);
  for (const part of Object.values(shown)) expect(textsIn(part).join()).toMatch(/\bv1\d\d/);
  expect(shown.conclusion.writes[0]).toMatchObject({ op: 'c1.1', command: 'put x c1.0' });
  const text = 'c1 sends cas x c1.0 c1.6 after c1.1.';
  expect(text).toMatch(NOTATION);
  expect(nameOperations(text, branch, branch.moments.length - 1, 'en')).toBe(
    'c1 sends cas x v100 v106 after c1’s write x = v100.',
  );
});

test.for([
  ['raft', 'put x'],
  ['paxos', 'propose'],
  ['ring', 'put x'],
  ['two-phase', 'put x'],
  ['multi-primary', 'put x'],
] as const)(
  '%s shows typed values that resemble its own notation unchanged',
  { tags: 'slow' },
  async ([name, write]) => {
    const plugin = await plugins.find((one) => one.name === name)!.load();
    for (const value of ['c5.2xlarge', 'c1.1-beta', 'db.c1.1', 'c1.01']) {
      const plan = parsePlan(`1s request c1 ${write} ${value}`);
      const shown = await shownIn(playedBranch(plugin, plugin.scenarios[0]!.id, { plan, until: 2_000 }));
      for (const part of [shown.rounds, shown.panels, shown.stage]) expect(textsIn(part).join()).toContain(value);
      expect(textsIn(shown).filter((text) => /v\d{3}|(?<!c1\.1)-beta|db\.c1[^.]|(#|request )01/.test(text))).toEqual(
        [],
      );
    }
  },
);

test.for([
  ['x = c1.2/24, y = c1.2.large, z = c1.2:80', 'x = c1.2/24, y = c1.2.large, z = c1.2:80'],
  ['y = 1c1.2c2.114.', 'y = 1v102v2114.'],
  ['“put a c1.3 (c1.4)”', '“put a v103 (c1.4)”'],
  ['“prepare c1.14/g1.9”', '“prepare c1.14/g1.9”'],
  ['x = rc1.2, y = c1.2.3', 'x = rc1.2, y = c1.2.3'],
] as const)('“%s” is shown as “%s”', ([stored, shown]) => {
  expect(showValuesAmongIds(stored)).toBe(shown);
});
