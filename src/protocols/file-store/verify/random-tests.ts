/**
 * Random tests. A period of commands and faults is followed by a calm one, which is long enough for the timed properties
 * to be checked. Some chunk servers stay down.
 */
import { Rng } from '#base/rng.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { allFaults } from '#model/deep-tests.ts';
import type { RandomTests } from '#model/random-test.ts';
import { parse } from '#model/text.ts';
import { DEFAULT_NETWORK, type Planned, type Scenario } from '#model/trace.ts';
import { linkId } from '#model/world.ts';
import { layoutOf, serversFor, type Layout } from '#protocols/file-store/node/settings.ts';
import { FAULT_NAMES, withFaults } from '#protocols/shared/kit/verify/faults.ts';
import { roughNetwork, someClients } from '#protocols/shared/kit/verify/random-tests.ts';
import { repairLimit } from './calm.ts';
import { fileStoreAudit } from './audit.ts';

/** Racks and servers per rack, with and without spare servers and enough racks. */
const CLUSTERS = {
  copies: ['1x3', '3x1', '4x1', '2x2', '2x3', '3x2', '3x3'],
  'rs-4-2': ['3x2', '2x4', '4x2', '3x3'],
  'rs-6-3': ['3x3', '5x2', '3x4', '4x3'],
} as const;

const FILES = ['a', 'b', 'c'];
const CONTENTS = ['sample 1 size 700', 'sample 2 size 300', 'zeros size 600', 'text', 'text x', 'md5-a', 'md5-b'];

function randomConfig(rng: Rng): Scenario['config'] {
  const redundancy = rng.pick(['copies', 'copies', 'rs-4-2', 'rs-6-3'] as const);
  const [racks, serversPerRack] = rng.pick<string>(CLUSTERS[redundancy]).split('x').map(Number) as [number, number];
  const heartbeat = rng.pick([50, 100, 200]);
  return {
    redundancy,
    racks,
    serversPerRack,
    metadataServers: rng.pick([1, 3, 3, 3, 3, 5]),
    chunker: rng.pick(['cdc', 'fixed']),
    chunkSize: rng.pick([256, 256, 512]),
    hash: rng.once(5) ? 'md5' : 'sha256',
    chunkHeartbeat: rng.pick([100, 200, 400]),
    missedHeartbeats: 1 + rng.below(4),
    scrubInterval: rng.pick([300, 1_000]),
    collectInterval: rng.pick([100, 500]),
    uploadTimeout: rng.pick([600, 2_000]),
    giveUpAfter: rng.pick([1_500, 3_000]),
    snapshotEvery: rng.pick([4, 64]),
    heartbeat,
    electionTimeout: 3 * heartbeat,
  };
}

function randomCommand(rng: Rng): string {
  const op = rng.pick(['upload', 'upload', 'upload', 'read', 'read', 'delete']);
  if (op !== 'upload') return `${op} ${rng.pick(FILES)}`;
  return `upload ${rng.pick(FILES)} ${rng.once(3) ? `${CONTENTS[0]} insert ${rng.below(700)}` : rng.pick(CONTENTS)}`;
}

/** The lines that start a storage fault, and those that end it. */
type StorageFault = (
  server: NodeId,
  rack: readonly NodeId[],
  clientLinks: readonly string[],
) => readonly (readonly string[])[];

const each = (servers: readonly NodeId[], line: string): readonly string[] =>
  servers.map((id) => line.replace('*', id));

const STORAGE_FAULTS: readonly StorageFault[] = [
  (server) => [[`request ${server} corrupt`]],
  (server) => [[`request ${server} corrupt all`]],
  (server) => [[`request ${server} destroy`], [`restart ${server}`]],
  (server) => [[`crash ${server}`], [`restart ${server} empty`]],
  (server) => [[`crash ${server} lose 3`], [`restart ${server}`]],
  (server) => [[`backup ${server}`], [`crash ${server}`, `restart ${server} from backup`]],
  (server, rack) => [[`request ${server} fail-rack`], each(rack, 'restart *')],
  (server, rack) => [[`request ${server} destroy-rack`], each(rack, 'restart *')],
  (_server, rack) => [each(rack, 'crash * lose 3'), each(rack, 'restart *')],
  () => [['request leader collect']],
  // A client's old requests then arrive after its newer ones.
  (_server, _rack, links) => [each(links, 'slow * 1-1500ms'), each(links, 'slow * off')],
];

const linesAt = (at: Millis, lines: readonly string[]): readonly Planned[] => lines.map((line) => [at, parse(line)]);

function storageFaults(rng: Rng, layout: Layout, clients: readonly NodeId[], until: Millis): readonly Planned[] {
  const kinds = STORAGE_FAULTS.filter(() => rng.once(2));
  const every = rng.pick([300, 1_000, 2_500]);
  const plan: Planned[] = [];
  for (let at = 500 + rng.below(every); at < until && kinds.length > 0; at += 1 + rng.below(2 * every)) {
    const server = rng.pick(layout.chunkServers);
    const client = rng.pick(clients);
    const links = [server, ...layout.metadataNodes].map((to) => linkId(client, to));
    const [begins = [], ends = []] = rng.pick(kinds)(server, layout.rackServers[layout.rackOf[server]!]!, links);
    plan.push(...linesAt(at, begins), ...linesAt(Math.min(until, at + 30 + rng.below(2_500)), ends));
  }
  return plan;
}

export const fileStoreTests: RandomTests = (seed, off) => {
  const rng = new Rng(seed * 7_919 + 3);
  const config = randomConfig(rng);
  const layout = layoutOf(config);
  const [servers, clients] = [serversFor(config), someClients(rng)];
  const stormMs = rng.pick([2_000, 4_000, 8_000]);
  const faultEvery = rng.pick([150, 400, 1_000]);
  const calmAt = stormMs + 4 * faultEvery + 1;
  const until = calmAt + 1_500 + repairLimit(layout) + 2 * layout.collectInterval + (rng.once(4) ? 5_000 : 0);
  const plan = [...storageFaults(rng, layout, clients, stormMs)];
  for (let at = 200; at < until; at += 1 + rng.below(at < stormMs ? 400 : 2_000))
    plan.push(...linesAt(at, [`request ${rng.pick(clients)} ${randomCommand(rng)}`]));
  if (rng.once(3)) {
    const [at, client] = [rng.below(stormMs), rng.pick(clients)];
    plan.push(...linesAt(at, [`crash ${client}`]), ...linesAt(at + rng.below(500), [`restart ${client}`]));
  }
  const returning = servers.filter((id) => layout.metadataNodes.includes(id) || !rng.once(3));
  plan.push(...linesAt(calmAt, ['heal', 'loss 0%', 'latency 8-20ms', ...each(returning, 'restart *')]));
  // These two rules matter only if files share a chunk, and if corruption outlasts the faults.
  if (off.includes('count-references')) plan.push(...linesAt(100, each(FILES, 'request c1 upload * text x')));
  if (off.includes('scrub')) plan.push(...linesAt(calmAt, ['request s1 corrupt all']));
  const network = rng.once(2) ? DEFAULT_NETWORK : roughNetwork(rng, 60, 0.05, 0.1);
  const scenario = { protocol: 'file-store', servers, clients, config, off, seed, network, plan, disks: {} };
  return {
    scenario: withFaults(scenario, seed, { faults: FAULT_NAMES, every: faultEvery, until: stormMs, commands: [] }),
    until,
    tears: seed % 3 === 0 ? 300 : 0,
    tearsUntil: stormMs,
  };
};
fileStoreTests.audit = fileStoreAudit;
fileStoreTests.deep = { faults: allFaults, earlyTimers: ['election'] };
