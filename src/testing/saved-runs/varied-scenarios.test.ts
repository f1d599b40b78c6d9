/**
 * Most of the ring's scenarios had three hashed tokens per server until 1.8.0, and the sharded store's had overlapping
 * groups until 1.9.0. Whatever varies them must behave as it did.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { resizeRun } from '#app/play/scenarios/resize-run.ts';
import { scenarioIdOf } from '#app/site/address/scenario-id.ts';
import { runOf } from '#checks/fuzz/fuzzer.ts';
import { run } from '#library/index.ts';
import { scenarioOf } from '#library/run.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { baseForChanges, presetNamed } from '#model/scenario-preset.ts';
import { printPlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import ring from '#protocols/ring/index.ts';
import sharded from '#protocols/sharded/index.ts';
import { commandLine } from '#testing/command-line.ts';
import { transcribe } from '#testing/guide-transcript.ts';
import { idleLab } from '#testing/idle-lab.ts';
import { sample } from '#testing/sample.ts';

const SUBJECTS: { readonly [name: string]: ProtocolPlugin } = { ring, sharded };
const convertedIn = ({ scenarios }: ProtocolPlugin) => scenarios.filter(({ variesFormer }) => variesFormer);
/** The plugin as it was before. */
const formerOf = (plugin: ProtocolPlugin): ProtocolPlugin => ({
  ...plugin,
  scenarios: plugin.scenarios.map(baseForChanges).map(({ variesFormer: _, ...preset }) => preset),
});
const PLAN = '100ms request c1 put y 1';

test('only the scenarios that need virtual nodes have them', () => {
  const ids = ring.scenarios.filter(({ scenario }) => scenario.config['tokens'] !== 1).map(({ id }) => id);
  expect(ids.toSorted().join(' ')).toBe(
    'join joining-not-written leave older-ring permanent-loss preference-lists smart-client',
  );
});

test('only the scenarios that need a replicated controller have overlapping groups', () => {
  const ids = sharded.scenarios.filter(({ scenario }) => scenario.config['ownServers'] !== true).map(({ id }) => id);
  expect(ids).toEqual(['controller-partition', 'old-map']);
});

test.each(Object.entries(SUBJECTS))('old links of %s keep their names', (_, plugin) => {
  const converted = convertedIn(plugin);
  expect(converted.map(({ formerly }) => scenarioIdOf(plugin, formerly!))).toEqual(converted.map(({ id }) => id));
});

test('the guides of sharded reach every stop in old links', async () => {
  for (const [id, guide] of Object.entries((await sharded.guides!()).en))
    expect([id, transcribe(sharded, baseForChanges(presetNamed(sharded, id)!), guide).faults]).toEqual([id, []]);
});

test.each([
  'run ring put-and-get --set tokens=8',
  'run ring put-and-get --set positions=n1:10',
  'run ring put-and-get --servers 6',
  'run ring serve-unready --servers 4',
  'run ring put-and-get --plan plan.txt',
  'compare ring --scenario put-and-get --b-set tokens=8',
  'compare ring --scenario put-and-get --b-plan plan.txt',
  'run sharded transfer --plan plan.txt',
  'run sharded second-join --servers 7',
  'run sharded skipped-config --set groups=4',
  'run sharded two-groups --set groups=3',
  'run sharded hasty-abort --clients 1',
  'compare sharded --scenario transfer --b-plan plan.txt',
])('“%s” uses the former scenario, and says so', async (line) => {
  const source = plugins.find(({ name }) => name === line.split(' ')[1])!;
  const outputOf = (plugin: ProtocolPlugin) =>
    commandLine(`${line} --json`, { plugins: [{ ...source, load: async () => plugin }], files: { 'plan.txt': PLAN } });
  const { out, err } = await outputOf(SUBJECTS[source.name]!);
  expect(JSON.parse(out)).toHaveProperty('link');
  expect(JSON.parse(out)).toEqual(JSON.parse((await outputOf(formerOf(SUBJECTS[source.name]!))).out));
  expect(err).toContain('your changes apply to the former version of the scenario');
});

test.each([
  ['second-join --set shards=5', '6 servers instead of 4, another plan and another value for ownServers;'],
  ['transfer --plan "900ms crash n3"', '6 servers instead of 3 and other values for groups, ownServers;'],
  ['second-join --servers 7', 'another plan and other values for ownServers, shards;'],
])('the warning for “%s” names what differs from the page', async (line, differences) => {
  expect((await commandLine(`run sharded ${line} --events 1`, { plugins })).err).toContain(`which has ${differences}`);
});

test('a saved copy of the current version takes the same plan without a warning', async () => {
  const { out: file, err } = await commandLine('run sharded transfer --seed 2 --events 0 --save -', { plugins });
  const given = { plugins, files: { 'saved.json': file } };
  const changed = await commandLine('run saved.json --plan "900ms crash n3" --until 1s --save -', given);
  expect(err + changed.err).not.toContain('former version');
  expect(JSON.parse(changed.out)).toMatchObject({ servers: ['n1', 'n2', 'n3'], plan: ['900ms crash n3'] });
});

test('sharded accepts one client wherever it did, and the library warns of the former version', () => {
  const oneClient = (plugin: ProtocolPlugin, scenario: string) => scenarioOf(plugin, { scenario, clients: 1 });
  const ids = convertedIn(sharded)
    .filter(({ formerly }) => !printPlan(formerly!.plan).includes('c2'))
    .map(({ id }) => id);
  expect(ids.filter((id) => oneClient(sharded, id).warning !== null)).toHaveLength(4);
  expect(run('sharded', { scenario: 'hasty-abort', clients: 1, events: 1 }).warnings).toEqual([
    expect.stringContaining("the former version of the scenario 'hasty-abort'"),
  ]);
});

test.each(convertedIn(sharded))('$id accepts every number of groups and replicas that it did', ({ id }) => {
  const starts = (plugin: ProtocolPlugin, settings: { readonly [key: string]: number }): boolean => {
    try {
      return scenarioOf(plugin, { scenario: id, settings }).scenario.servers.length > 0;
    } catch {
      return false;
    }
  };
  const changes = ['groups', 'joined', 'replicas'].flatMap((key) => [1, 2, 3, 4].map((value) => ({ [key]: value })));
  const accepted = changes.filter((settings) => starts(formerOf(sharded), settings));
  expect(accepted.length).toBeGreaterThan(0);
  expect(accepted.filter((settings) => !starts(sharded, settings))).toEqual([]);
});

test('the library uses the former ring for its own plan, servers or tokens, but not for another seed', () => {
  const configOf = (options: object) => scenarioOf(ring, { scenario: 'put-and-get', ...options }).scenario.config;
  for (const options of [{ plan: PLAN }, { servers: 5 }, { settings: { tokens: 8 } }])
    expect(configOf(options)).toHaveProperty('positions', '');
  expect(configOf({ seed: 2 })).toHaveProperty('tokens', 1);
});

test.each([
  ['ring', 'write-quorum'],
  ['sharded', 'session-table'],
])('random tests of %s without %s vary the former scenarios', async (name, rule) => {
  const plugin = SUBJECTS[name]!;
  const tests = await plugin.randomTests();
  for (let seed = 1; seed <= 80; seed++)
    expect(runOf(plugin, tests, seed, [rule]).scenario).toEqual(runOf(formerOf(plugin), tests, seed, [rule]).scenario);
});

async function resizedOutcome(plugin: ProtocolPlugin, id: string, size: number) {
  const preset = plugin.scenarios.find((one) => one.id === id)!;
  const lab = await idleLab(plugin, preset.scenario);
  await lab.run.restartFrom(preset.scenario, { scenarioId: id, scenario: preset.scenario });
  await resizeRun(lab, size);
  const { scenario } = lab.store.getState().branch;
  const { laws, operations } = run('ring', {
    scenario: id,
    servers: scenario.servers,
    settings: scenario.config,
    plan: printPlan(scenario.plan),
    until: preset.until,
  });
  const results = operations.map(({ outcome, result }) => [outcome, result]);
  return { config: scenario.config, point: { plan: scenario.plan, results, laws } };
}

const SAMPLED = sample(
  'resized rings',
  convertedIn(ring).map(({ id }) => id),
  { oneIn: 8 },
);
const RESIZED = [...new Set(['names-reused', 'put-and-get', ...SAMPLED])].flatMap((id) =>
  [3, 5, 7].map((size) => ({ id, size })),
);

test.each(RESIZED)(
  '$id with $size servers has the same plan, responses and verdicts as before',
  async ({ id, size }) => {
    expect((await resizedOutcome(ring, id, size)).point).toEqual(
      (await resizedOutcome(formerOf(ring), id, size)).point,
    );
  },
);

test('a resized scenario about one key still has one token per server', async () => {
  const { config } = await resizedOutcome(ring, 'hinted-handoff', 5);
  expect(config).toMatchObject({ tokens: 1, positions: expect.stringMatching(/^n3:124 n4:196 n2:268 \S+ \S+$/) });
});
