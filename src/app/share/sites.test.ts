import { describe, expect, test } from 'vitest';
import { printPlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import { THREE_REGIONS } from '#testing/subjects/sites.ts';
import { decodeLink, encodeLink } from './codec.ts';
import { readFile, writeFile } from './file.ts';
import { assemble, type ScenarioParts } from './scenario.ts';
import { parseRoundTrips, parseSiteList } from './site-text.ts';
import { explain } from './strings/strings.ts';

const errorsOf = (parts: ScenarioParts, plugin = raft) =>
  assemble(plugin, parts).loadErrors.map((error) => explain(error, 'en'));
const { scenario } = assemble(raft, THREE_REGIONS);
const TWO = { A: ['a1'], B: ['b1'] };

test('a scenario has the site of each node and the round trip of each pair', () => {
  expect(scenario.servers).toEqual(['fra-1', 'fra-2', 'dub-1', 'dub-2', 'iad-1']);
  expect(scenario.network.latency).toEqual([1, 1]);
  expect(scenario.sites).toMatchObject({
    of: { 'dub-2': 'Dublin', c1: 'Frankfurt' },
    roundTrips: { 'Frankfurt>Dublin': 25, 'Frankfurt>Virginia': 90, 'Dublin>Virginia': 70 },
  });
});

test.each<[ScenarioParts, string]>([
  [{ servers: TWO }, 'the round trip between A and B is missing'],
  [{ servers: TWO, roundTrips: 'fast' }, 'between A and B is “fast”'],
  [{ servers: TWO, roundTrips: { 'A-C': 5 } }, '“A-C” is not a pair of sites'],
  [{ servers: TWO, roundTrips: { 'A-B': 5, 'B-A': 6 } }, 'two different values'],
  [{ servers: 3, roundTrips: 5 }, 'list the servers of at least two sites'],
  [{ servers: { A: ['a1'] }, roundTrips: 5 }, 'list the servers of at least two sites'],
  [{ servers: 3, clients: { A: ['c1'] } }, 'list the servers of at least two sites'],
  [{ servers: { ...TWO, C: [] }, roundTrips: 5 }, 'the site C has no server and no client'],
  [{ servers: { ...TWO, a1: ['x'] }, roundTrips: 5 }, 'a site and a node are both called “a1”'],
  [{ servers: { ...TWO, leader: ['x'] }, roundTrips: 5 }, 'has that role'],
  [{ servers: { ...TWO, C: ['c'], D: ['d'], E: ['e'], F: ['f'] }, roundTrips: 5 }, 'at most 5 sites'],
  [{ ...scenario, plan: [], servers: 7 }, 'n1 is in no site'],
])('refuses %j', (parts, message) => {
  expect(errorsOf(parts)).toEqual([expect.stringContaining(message)]);
});

test('six subjects take sites, and the others say which do', async () => {
  const all = await Promise.all(plugins.map(({ load }) => load()));
  const takes = all.filter((plugin) => !errorsOf(THREE_REGIONS, plugin).join().includes('can run in sites'));
  const names = takes.map(({ protocol }) => protocol.name);
  expect(names.toSorted()).toEqual(['multi-paxos', 'paxos', 'raft', 'ring', 'two-phase', 'zab']);
});

describe('the parts of another scenario', () => {
  const change = (parts: ScenarioParts) => assemble(raft, { ...scenario, plan: [], ...parts }).scenario;

  test('keep its sites', () => {
    expect(change({})).toEqual(scenario);
    expect(change({ clients: 2 }).sites!.of['c2']).toBe('Frankfurt');
  });

  test('can change one round trip', () => {
    expect(Object.values(change({ roundTrips: { 'Virginia-Dublin': '1s' } }).sites!.roundTrips)).toEqual([
      25, 90, 1000,
    ]);
  });

  test('can lose the client’s site', () => {
    expect(change({ servers: { Dublin: ['d'], Virginia: ['v'] } }).sites).toEqual({
      of: { d: 'Dublin', v: 'Virginia', c1: 'Dublin' },
      roundTrips: { 'Dublin>Virginia': 70 },
    });
  });

  test('keep a site that has only a client', () => {
    const office = assemble(raft, { servers: TWO, clients: { Office: ['c1'] }, roundTrips: 9 }).scenario;
    expect(assemble(raft, { ...office, plan: [] }).scenario.sites!.of['c1']).toBe('Office');
  });
});

test('the ring’s racks are its sites', () => {
  const first = assemble(ring, { servers: { A: ['a1', 'a2'], B: ['b1'] }, roundTrips: 4 }).scenario;
  expect(first.config['racks']).toBe('a1:A a2:A b1:B');
  const moved = assemble(ring, { ...first, plan: [], settings: first.config, servers: { A: ['a1'], B: ['a2', 'b1'] } });
  expect([moved.scenario.config['racks'], moved.loadErrors]).toEqual(['a1:A a2:B b1:B', []]);
  expect(errorsOf({ ...THREE_REGIONS, settings: { racks: 'fra-1:x' } }, ring).join()).toContain('the sites decide');
});

test.each([
  ['crash Frankfurt', 'crash zone:Frankfurt'],
  ['cut Frankfurt-Dublin', 'cut zone:Frankfurt-zone:Dublin'],
  ['slow Frankfurt>fra-1 100ms', 'slow zone:Frankfurt>fra-1 100ms'],
  ['partition Frankfurt | Dublin,Virginia', 'partition zone:Frankfurt | zone:Dublin,zone:Virginia'],
  ['client c2 at Dublin', 'client c2 at zone:Dublin'],
  ['write Dublin = Virginia', 'request c1 put Dublin Virginia'],
])('a plan can say “%s”', (typed, saved) => {
  const read = assemble(raft, { ...THREE_REGIONS, plan: [`1s ${typed}`] });
  expect(read.loadErrors).toEqual([]);
  expect(printPlan(read.scenario.plan)).toContain(saved);
});

test.each([
  THREE_REGIONS,
  { servers: { 'us-east': ['e'], 'eu-west-1': ['w'] }, clients: { office: ['c2'], 'us-east': ['c1'] }, roundTrips: 80 },
])('links and files keep the sites of %j', async (parts) => {
  const [site, other] = Object.keys(parts.servers);
  const read = assemble(raft, { ...parts, plan: [`1s cut ${site}-${other}`, `2s isolate ${other}`] });
  expect(read.loadErrors).toEqual([]);
  const trace = { version: 1, scenario: read.scenario, script: [], length: 0 } as const;
  const shared = { trace, checksum: null, position: 0 };
  const fromLink = await decodeLink(plugins, (await encodeLink(raft, shared)).fragment);
  const fromFile = await readFile(plugins, writeFile(raft, shared));
  for (const opened of [fromLink, fromFile]) expect(opened.shared?.trace.scenario).toEqual(read.scenario);
});

test('typed lists of sites and round trips', () => {
  expect(parseSiteList(' A: a1, a2;B:b1\nA: a3;')).toEqual({ A: ['a1', 'a2', 'a3'], B: ['b1'] });
  expect(() => parseSiteList('A: a1, B: b1')).toThrow('is not a site with its nodes');
  expect(parseRoundTrips('25 ms')).toBe('25ms');
  expect(parseRoundTrips('A-B 25ms; A-C=90 ms')).toEqual({ 'A-B': '25ms', 'A-C': '90ms' });
  expect(() => parseRoundTrips('A-B 1ms; A-B 2ms')).toThrow('two different values');
});
