/**
 * Crashes and restarts servers throughout the scenarios, and checks what the round says about them.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { Reading } from '#app/narration/rounds/reading.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { cutAfter, extend, firstBranch, type Branch } from '#app/run/branch.ts';
import { apply } from '#kernel/kernel.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario, type ScenarioPreset } from '#model/scenario-preset.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { playStory } from './inspect.ts';
import { restartMistakes, type Server } from './restarts.ts';
import { act, switchOff } from './visit.ts';

const PERSISTENCE_RULES = {
  raft: ['persist-term', 'persist-vote', 'fsync-before-ack'],
  paxos: ['acceptor-durable', 'fresh-ballot-after-restart'],
  'multi-paxos': ['persist-promise', 'persist-accept', 'fresh-ballot-after-restart'],
  zab: ['fsync-before-ack', 'persist-snapshot', 'persist-accepted-epoch'],
  'two-phase': [
    'force-prepared-record',
    'force-commit-record',
    'force-collecting-record',
    'ack-after-durable',
    'answer-after-durable',
    'recovery-retakes-locks',
  ],
  'three-phase': ['yes-durable', 'precommit-durable', 'elected-durable', 'recovery-never-decides-alone'],
  ring: ['persist-before-ack'],
};
const MOST_EVENTS = 300;
const BACKUP_EVENT = 25;

function choose(branch: Branch, choice: Choice): void {
  const { world } = branch.moments.at(-1)!;
  branch.script.push([world.seq, world.now, choice]);
  extend(branch, apply(branch.plugin.protocol, branch.scenario, world, choice, world.now));
}

function playWithBackups(plugin: ProtocolPlugin, { scenario, until }: ScenarioPreset): Branch {
  const branch = firstBranch(plugin, scenario);
  const schedule = clockScheduler(branch.scenario);
  while (branch.moments.length < MOST_EVENTS) {
    if (branch.moments.length === BACKUP_EVENT)
      for (const node of scenario.servers) choose(branch, { type: 'backup', node });
    const { world } = branch.moments.at(-1)!;
    const next = schedule(world);
    if (next === null || next[0] > until) break;
    extend(branch, apply(branch.plugin.protocol, branch.scenario, world, next[1], next[0]));
  }
  return branch;
}

/** After each step in which a server does more than send messages, it crashes in every way that makes a difference. */
async function mistakesIn(plugin: ProtocolPlugin, preset: ScenarioPreset): Promise<readonly string[]> {
  const run = playWithBackups(plugin, preset);
  const reading = new Reading(await loadVoice(run.plugin, run.scenario, 'en'), run.moments[0]!);
  const steps = run.moments.filter(
    ({ node, world, effects }) =>
      run.scenario.servers.includes(node!) &&
      world.nodes[node!]!.status === 'up' &&
      effects.some(
        (one) =>
          one.type === 'persist' || one.type === 'write' || (one.type === 'note' && !plugin.notes[one.note]?.minor),
      ),
  );
  expect(steps).not.toEqual([]);
  return steps.flatMap(({ node, world }) => {
    const { state, durable, unsynced } = world.nodes[node!]!;
    const backup = world.backups?.[node!];
    const ways: [crash: string, restart: string, disk: unknown][] = [
      ['', '', unsynced.at(-1) ?? durable],
      ['', ' empty', null],
    ];
    if (unsynced.length > 0) ways.push([` lose ${unsynced.length}`, '', durable]);
    if (backup !== undefined) ways.push(['', ' from backup', backup]);
    const before = cutAfter(run, world.seq);
    return ways.flatMap(([crash, restart, disk]) => {
      const branch = cutAfter(run, world.seq);
      choose(branch, parse(`crash ${node}${crash}`));
      choose(branch, parse(`restart ${node}${restart}`));
      const { text } = reading.added(before, branch).at(-1)!;
      const mistakes = restartMistakes(text, state as Server, disk ?? {}, branch.moments.at(-1)!);
      return mistakes.map((mistake) => `${mistake}: “${text}” after event ${world.seq}`);
    });
  });
}

describe.each(Object.entries(PERSISTENCE_RULES))(
  'a restart in %s agrees with the disk and the memory',
  async (name, rules) => {
    const plugin = await plugins.find((source) => source.name === name)!.load();
    const ids = plugin.scenarios.map(({ id }) => id);

    test.each(sample(`restarts in ${name}`, ids, { oneIn: 12, groups: () => [name] }))('in %s', async (id) => {
      expect(await mistakesIn(plugin, presetOf(plugin, id))).toEqual([]);
    });

    test.each(rules)('without the rule %s', async (rule) => {
      const preset = plugin.scenarios.find(({ scenario }) => scenario.off.includes(rule)) ?? openingScenario(plugin);
      const scenario = { ...preset.scenario, off: [...new Set([...preset.scenario.off, rule])] };
      expect(plugin.rules.map(({ id }) => id)).toContain(rule);
      expect(await mistakesIn(plugin, { ...preset, scenario })).toEqual([]);
    });
  },
);

const RAFT = ['raft', 'election-and-write'] as const;
const TWO_PHASE = ['two-phase', 'all-or-nothing'] as const;

async function restartAfter([name, id]: readonly [string, string], round: number, lines: string, rule = '') {
  const whole = await playStory(name, id);
  const story = rule === '' ? whole : await switchOff(whole, rule);
  const stop = story.stops[round]!;
  const choices = lines.split('; ').map((line) => parse(line));
  const { branch } = act(story, stop, choices);
  return { ...story.story.reading.latest(branch, stop + choices.length)!.round, moments: branch.moments.slice(stop) };
}

test.each([
  [RAFT, 2, 'n3', '', 'keeps term 1 and its vote, forgets that it was a candidate, and is a follower'],
  [RAFT, 3, 'n1', 'persist-vote', 'keeps term 1, has lost its vote for n3 in term 1, and is a follower'],
  [RAFT, 2, 'n1', 'persist-term', 'has lost its vote for n3 in term 1, and is a follower in term 0'],
  [TWO_PHASE, 4, 'n1', '', 'has nothing to recover, forgets an undecided transaction, and will presume abort if asked'],
  [TWO_PHASE, 5, 'n1', '', 'keeps the decision to commit, and resends the decision'],
] as const)(
  'in %s after round %i, the restart of %s is told with the rule “%s” off',
  async (story, round, node, rule, told) => {
    const { text } = await restartAfter(story, round, `crash ${node}; restart ${node}`, rule);
    expect(text).toContain(`${node} restarts. It ${told}.`);
  },
);

test('a round with many different restarts moves all but the first to its details', async () => {
  const { text, details } = await restartAfter(
    TWO_PHASE,
    5,
    'crash n1; crash n2; crash n3; restart n1; restart n2; restart n3',
  );
  expect(text).toMatch(/^n1 restarts\. It keeps the decision.* n2 and n3 restart with what they had on disk\.$/);
  expect(details).toEqual(
    ['n2', 'n3'].map((node) => expect.stringContaining(`${node} restarts. It keeps its yes vote`)),
  );
});

test.each([
  ['keeps term 2, has lost its vote for n3 in term 1, and is a follower', 'term 2'],
  ['keeps term 1, and is a follower', 'a loss is not told'],
  ['has lost term 1, and is a follower', 'term 1'],
  ['has lost its vote, forgets that it led, and is a follower', 'that it led'],
  ['has lost its vote, and resends the decision', 'resends the decision'],
])('the check rejects “%s”', async (told, mistake) => {
  const { moments } = await restartAfter(RAFT, 3, 'crash n1; restart n1', 'persist-vote');
  const { state, durable } = moments[0]!.world.nodes['n1']!;
  expect(restartMistakes(`n1 restarts. It ${told}.`, state as Server, durable as Server, moments[2]!)).toEqual([
    mistake,
  ]);
});
