/**
 * Runs that write many keys.
 * @module-tag slow
 */
import { afterEach, describe, expect, test } from 'vitest';
import type { Branch } from '#app/run/branch.ts';
import { runOf } from '#app/site/exports/events.ts';
import { formats } from '#app/site/exports/formats.ts';
import { DEFAULT_MAX_SMALL_KEYS, setMaxSmallKeys } from '#base/key-table.ts';
import { lostWrites } from '#checks/lost-writes.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parsePlan } from '#model/text.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import multiPrimary from '#protocols/multi-primary/index.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import zab from '#protocols/zab/index.ts';

const SERVERS = ['n1', 'n2', 'n3'];
const START_MS = 2_000;
const INTERVAL_MS = 60;

const pairsOf = (count: number) => Array.from({ length: count }, (_, at) => [`k${count - at}`, `v${at}`] as const);

function write(plugin: ProtocolPlugin, count: number, others: readonly string[] = []): Branch {
  const lines = pairsOf(count).map(
    ([key, value], at) => `${START_MS + at * INTERVAL_MS}ms request c1 put ${key} ${value}`,
  );
  const plan = parsePlan([...lines, ...others].join('\n'));
  const network = { ...plugin.scenarios[0]!.scenario.network, latency: [1, 2] } as const;
  const changes = { plan, network, servers: SERVERS, disks: {}, config: {}, until: plan.at(-1)![0] + 3_000 };
  return playedBranch(plugin, plugin.scenarios[0]!.id, changes);
}

/** The number of fields in all objects, of which shared ones count once. */
function fieldsIn(root: object): number {
  const objects = new Set([root]);
  let count = 0;
  for (const object of objects)
    for (const part of Object.values(object) as unknown[]) {
      count += 1;
      if (typeof part === 'object' && part !== null) objects.add(part);
    }
  return count;
}

afterEach(() => setMaxSmallKeys(0));

describe.each([
  ['raft', raft, 'stateMachine', 'InstallSnapshot', []],
  ['multi-paxos', multiPaxos, 'stateMachine', 'InstallSnapshot', []],
  ['zab', zab, 'stateMachine', 'SNAP', []],
  ['primary-backup', primaryBackup, 'store', 'Snapshot', ['15s request n2 rebuild']],
] as const)('%s', (_, plugin, field, snapshotType, repairs) => {
  test('a server that has missed 200 keys gets them in a snapshot that holds an ordinary object', () => {
    setMaxSmallKeys(DEFAULT_MAX_SMALL_KEYS);
    const { moments, writes, monitors } = write(plugin, 200, ['100ms crash n2', '14500ms restart n2', ...repairs]);
    const { world } = moments.at(-1)!;
    for (const id of SERVERS) {
      const report = plugin.report(world.nodes[id]!, id) as { readonly [field: string]: unknown };
      expect(JSON.stringify(report[field]), id).toBe(JSON.stringify(Object.fromEntries(pairsOf(200))));
    }
    const sent = moments.flatMap(({ effects }) => effects.flatMap((one) => (one.type === 'send' ? [one.message] : [])));
    const snapshot = sent.findLast((message) => (message as { readonly type: string }).type === snapshotType);
    expect(JSON.stringify(snapshot)).toContain('"store":{"k200":"v0","k199":"v1",');
    expect(lostWrites(writes.at(-1)!, SERVERS, world)).toEqual([]);
    expect(monitors.at(-1)).toMatchObject({ pending: [], wrong: null, lost: null });
  });

  test('the servers and the checkers keep about as much for a late write as for an early one', () => {
    const [short, long] = [150, 600].map((count) => {
      const { moments, checkStates, writes, monitors } = write(plugin, count);
      return [moments, checkStates, writes, monitors].map(fieldsIn);
    });
    for (const [part, count] of long!.entries()) expect(count / short![part]!, `part ${part}`).toBeLessThan(5);
  });
});

describe.each([
  ['ring', ring],
  ['multi-primary', multiPrimary],
] as const)('%s', (_, plugin) => {
  test('a server that has missed 200 keys catches up through anti-entropy', () => {
    setMaxSmallKeys(DEFAULT_MAX_SMALL_KEYS);
    const { moments, checkStates } = write(plugin, 200, ['100ms crash n3', '20s restart n3']);
    const { world } = moments.at(-1)!;
    for (const id of SERVERS)
      expect(plugin.report(world.nodes[id]!, id)['store'], id).toEqual(Object.fromEntries(pairsOf(200)));
    expect(checkStates.at(-1)!.violated).toEqual([]);
  });

  test.each([
    ['all servers are up', []],
    ['a server is down', ['100ms crash n3']],
  ])('a late write keeps about as much as an early one while %s', (_title, faults) => {
    const [short, long] = [75, 300].map((count) => {
      const { moments, checkStates } = write(plugin, count, faults);
      return [moments, checkStates].map(fieldsIn);
    });
    for (const [part, count] of long!.entries()) expect(count / short![part]!, `part ${part}`).toBeLessThan(5);
  });
});

test('exports show the vectors and sets in multi-primary’s messages as ordinary objects', () => {
  const { moments, scenario } = write(multiPrimary, 2, ['2500ms request c1 add cart milk']);
  const text = [...formats.ndjson(runOf(multiPrimary, scenario, moments, 'en'))].join('\n');
  expect(text).toMatch(/"type":"SyncRequest","vectors":\{"k2":\{"n\d":1\},"k1":\{"n\d":1\}\}/);
  expect(text).toContain('"copy":{"type":"set","elements":{"milk":{');
  expect(text).not.toContain('\\u0000');
});
