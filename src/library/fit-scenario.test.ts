/** A scenario's name means the scenario that the page shows, fitted to the nodes and settings that the user gives. */
import { expect, test } from 'vitest';
import { secondRunIn } from '#app/play/compare/pair-link.ts';
import { decodeLink } from '#app/share/codec.ts';
import { startProblem } from '#app/share/start-problem.ts';
import { runOf } from '#checks/fuzz/fuzzer.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { printPlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import sharded from '#protocols/sharded/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { BadInput } from './bad-input.ts';
import { playRun, scenarioOf } from './run.ts';
import type { RunOptions } from './types.ts';

const fitted = (plugin: ProtocolPlugin, scenario: string, options: RunOptions) =>
  scenarioOf(plugin, { scenario, ...options }).scenario;

const linesOf = (plugin: ProtocolPlugin, scenario: string, options: RunOptions): readonly string[] =>
  fitted(plugin, scenario, options).plan.map((line) => printPlan([line]).trim());

function refusedScenarios(plugin: ProtocolPlugin, options: RunOptions): string {
  const isRefused = (id: string): boolean => {
    try {
      fitted(plugin, id, options);
      return false;
    } catch (error) {
      if (error instanceof BadInput) return true;
      throw error;
    }
  };
  return plugin.scenarios
    .map(({ id }) => id)
    .filter(isRefused)
    .join(' ');
}

test.each([ring, sharded])('$protocol.name runs the same scenarios if it is given their own plans', (plugin) => {
  for (const { id, scenario } of plugin.scenarios)
    expect(fitted(plugin, id, { plan: printPlan(scenario.plan) })).toEqual(fitted(plugin, id, {}));
});

test('done-twice violates ExactlyOnce on three servers if it is given its own plan', async () => {
  const files = { 'plan.txt': printPlan(presetNamed(sharded, 'done-twice')!.scenario.plan) };
  const { code, out, err } = await commandLine('run sharded done-twice --plan plan.txt --json', { plugins, files });
  expect([code, err]).toEqual([1, '']);
  expect(JSON.parse(out).properties).toMatchObject({ ExactlyOnce: 'violated' });
  expect(fitted(sharded, 'done-twice', { plan: files['plan.txt'] }).servers).toEqual(['n1', 'n2', 'n3']);
});

const PARTITIONED_CLIENTS =
  'partition-siblings shopping-cart sloppy-stale strict-refuses hints-count names-reused dropped-early';

test.each<[RunOptions, string]>([
  [{ settings: { tokens: 8 } }, ''],
  [{ servers: 4 }, 'serve-unready joining-not-written replicas-down'],
  [{ servers: 6 }, ''],
  [{ servers: 9 }, ''],
  [{ servers: Array.from('abcdefg') }, ''],
  [{ servers: 3, plan: '100ms request c1 put y 1' }, ''],
  [{ clients: 1 }, PARTITIONED_CLIENTS],
  [{ clients: ['ann', 'bo'] }, ''],
])('with %j, the ring refuses only “%s”', { tags: 'slow' }, (options, refused) => {
  expect(refusedScenarios(ring, options)).toBe(refused);
});

test.each<[RunOptions, string]>([
  [{ settings: { groups: 2 } }, 'skipped-config'],
  [{ settings: { groups: 3 } }, 'hasty-abort'],
  [{ settings: { groups: 4 } }, 'hasty-abort'],
  [{ settings: { replicas: 2 } }, 'hasty-abort'],
  [{ settings: { replicas: 3 } }, 'second-join leave ring-join needless-moves skipped-config'],
  [{ servers: 4 }, 'controller-partition old-map hasty-abort'],
  [{ servers: 7 }, ''],
  [{ clients: 1 }, ''],
])('with %j, the sharded store refuses only “%s”', { tags: 'slow' }, (options, refused) => {
  expect(refusedScenarios(sharded, options)).toBe(refused);
});

test('more groups or replicas get more servers, and a fault stays in its group', () => {
  expect(fitted(sharded, 'transfer', { settings: { groups: 3 } }).servers).toHaveLength(4);
  const replicated = { settings: { replicas: 3 } };
  expect(fitted(sharded, 'move-waits', replicated).servers).toHaveLength(7);
  expect(linesOf(sharded, 'move-waits', replicated)).toContain('290ms cut n2>n5');
  const { properties } = playRun(sharded, { scenario: 'done-twice', settings: { groups: 3 } });
  expect(properties['ExactlyOnce']).toBe('violated');
});

test.each([{}, { servers: 7 }])('with %j, a number of replicas that does not fit is refused', (options) => {
  expect(() => fitted(sharded, 'second-join', { ...options, settings: { replicas: 3 } })).toThrow(
    /^replicas cannot be 3, .* at most 2\.$/,
  );
});

test('the servers that the user gives are never added to', () => {
  const options = { servers: 3, settings: { groups: 3, ownServers: true } };
  expect(() => fitted(sharded, 'transfer', options)).toThrow('needs at least 4 servers');
});

test('one client sends the requests of both', () => {
  const { operations } = playRun(sharded, { scenario: 'two-groups', clients: 1 });
  expect(operations.map(({ client, outcome }) => `${client} ${outcome}`)).toEqual(['c1 ok', 'c1 ok']);
  expect(() => fitted(ring, 'shopping-cart', { clients: 1 })).toThrow('plan is written for 2 clients');
});

test('tokens replace the scenario’s positions, but not those that the user gives', () => {
  const configWith = (settings: RunOptions['settings']) => fitted(ring, 'put-and-get', { settings }).config;
  expect(configWith({ tokens: 8 })).toMatchObject({ tokens: 8, positions: '' });
  expect(configWith({ tokens: 8, positions: 'n1:10' })).toMatchObject({ tokens: 8, positions: 'n1:10' });
  expect(configWith({ tokens: 1 })).toEqual(configWith({}));
});

test('a smaller ring loses its unused spare servers before its members', () => {
  expect(fitted(ring, 'clockwise-write', { servers: 6 }).config['members']).toBe('n1 n2 n3 n4 n5');
  expect(fitted(ring, 'add-a-server', { servers: 4 }).config['members']).toBe('n1 n2 n3');
  expect(linesOf(ring, 'add-a-server', { servers: 4 })[0]).toBe('100ms request c1>n4 join n4');
});

test('a smaller ring keeps the racks of its remaining servers', () => {
  const racksOf = (options: RunOptions) => String(fitted(ring, 'preference-lists', options).config['racks']).split(' ');
  expect(racksOf({ servers: 3 })).toEqual(racksOf({}).filter((entry) => /^n[123]:/.test(entry)));
});

test('the plan and the settings use the user’s names', () => {
  const options = { servers: Array.from('abcdef'), clients: ['ann'] };
  expect(fitted(ring, 'add-a-server', options).config['members']).toBe('a b c d e');
  expect(linesOf(ring, 'add-a-server', options)[0]).toBe('100ms request ann>f join f');
});

test('in Raft, a line follows the leader, and another follower stands in for one that is gone', () => {
  expect(linesOf(raft, 'new-leader', { servers: 7 })).toContain('2000ms restart n4');
  expect(playRun(raft, { scenario: 'new-leader', servers: 7 }).withoutEffect).toEqual([]);
  expect(linesOf(raft, 'snapshot', { servers: 3 })).toContain('500ms crash n2');
});

test.each([
  ['ring --scenario put-and-get --b-set tokens=8', { tokens: 8, positions: '' }],
  ['sharded --scenario transfer --b-set groups=3', { groups: 3, ownServers: true }],
])('compare %s fits B alone', { tags: 'slow' }, async (line, config) => {
  const { link } = JSON.parse((await commandLine(`compare ${line} --json`, { plugins })).out);
  const [name, , id] = line.split(' ');
  const plugin = name === 'ring' ? ring : sharded;
  expect((await decodeLink(plugins, link)).shared!.trace.scenario.config).toEqual(fitted(plugin, id!, {}).config);
  expect((await secondRunIn(link)!.open(plugins)).shared!.trace.scenario.config).toMatchObject(config);
});

test.each([ring, sharded])(
  'random tests of $protocol.name vary today’s scenarios, and every one starts',
  { tags: 'slow' },
  async (plugin) => {
    const [tests, off] = [await plugin.randomTests(), [plugin.rules[0]!.id]];
    const first = plugin.scenarios.find(({ isStory }) => !isStory)!;
    expect(runOf(plugin, tests, 1, off).scenario).toEqual({ ...first.scenario, off });
    for (let seed = 1; seed < 1_000; seed += 2)
      expect(startProblem({ plugin, scenario: runOf(plugin, tests, seed, off).scenario })).toBeNull();
  },
);

test('--on switches a scenario’s rule back on', async () => {
  const run = (flags: string) => commandLine(`run raft reordered-append ${flags}`, { plugins });
  expect((await run('')).code).toBe(1);
  expect(await run('--on keep-matching-suffix')).toMatchObject({ code: 0, err: '' });
  expect(await run('--on vote-once --off vote-once')).toMatchObject({ code: 2, out: '' });
});
