/** The store's live picture: its layers and shards with their load, and what the monitor believes beside what is true. */
import { joinPhrases } from '#base/prose.ts';
import { inEachLanguage, type Language } from '#model/language.ts';
import type { LivePicture, PictureNode, SystemPicture } from '#model/load/live-picture.ts';
import type { Bucket } from '#model/load/load.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { workConfig } from '#protocols/shared/load/node/settings.ts';
import { storeConfig } from '#protocols/store/node/settings.ts';
import { MONITOR, shardOfNode, topologyOf } from '#protocols/store/node/topology.ts';
import { zoneOf } from '#protocols/store/node/zones.ts';
import { monitorCommandIn } from '#protocols/store/text/commands.ts';
import { describeSlowness } from '#protocols/store/view/nodes.ts';
import { nodeActions, systemActions, zoneAction } from './actions.ts';
import { frameOf, type StoreFrame } from './frame.ts';
import { conditionOf, misjudgedNodes, sceneOf, type Scene } from './scene.ts';
import { storeLiveStrings } from './strings/en.ts';
import { systemOf } from './system.ts';

/** What the monitor believes, and whether that is true. */
function describeMonitor(scene: Scene): string {
  const { monitor, states } = scene.strings;
  const [wrong, ...others] = misjudgedNodes(scene);
  const down = scene.frame.beliefs?.down ?? [];
  if (wrong === undefined) return down.length > 0 ? monitor.someDown(down) : monitor.allUp;
  return monitor.mistakes(
    wrong.id,
    states[wrong.believed!],
    states[wrong.actual],
    others.map(({ id }) => id),
  );
}

function nodeOf(scene: Scene, id: NodeId): PictureNode {
  const {
    scenario,
    frame,
    own,
    level,
    rate,
    strings: { states, details: names, work },
  } = scene;
  const { status, isLeader, actual, believed } = conditionOf(scene, id);
  const copies = topologyOf(scenario.config).shards[shardOfNode(id) ?? -1];
  const zone = storeConfig(scenario).zones > 1 ? zoneOf(id, scenario.config) : null;
  const { slowdown = 1, diskLatency = null } = frame.slowed[id] ?? {};
  const faults = describeSlowness(slowdown, diskLatency, scene);
  const belief = id === MONITOR && status !== 'down' ? describeMonitor(scene) : null;
  const busy = Math.min(100, Math.round(rate(id, 'busyMs') / 10));
  const details = [
    [names.actual, states[actual]],
    [names.believed, believed && states[believed]],
    [names.belief, belief],
    [names.zone, zone],
    [names.load, copies === undefined || status === 'down' ? null : work(busy, level(id, 'queue'))],
    [names.fault, joinPhrases(faults) || null],
  ] as const;
  const isOnlyLeader = actual === 'leader' && copies?.filter((copy) => level(copy, 'leader') === 1).length === 1;
  return {
    id,
    status,
    isLeader,
    description: joinPhrases([
      id,
      belief ?? states[actual],
      ...faults,
      ...(zone === null ? [] : [own.system.inZone(zone)]),
    ]),
    details: details.flatMap(([name, value]) => (value === null ? [] : [[name, value] as const])),
    actions: nodeActions(id, isOnlyLeader, scene),
  };
}

/** With fewer chunks per second, their share of duplicates would only flicker. */
const LEAST_CHUNK_RATE = 40;

function factsOf({ scenario, frame, strings: { facts }, rate, level }: Scene): readonly string[] {
  const stored = topologyOf(scenario.config).shards.reduce(
    (sum, copies) => sum + Math.max(...copies.map((id) => level(id, 'chunksStored'))),
    0,
  );
  const total = (gauge: string) => topologyOf(scenario.config).routers.reduce((sum, id) => sum + rate(id, gauge), 0);
  return [
    frame.cuts.length > 0 && facts.cuts,
    frame.task === 'add-shards' && facts.moving,
    stored > 0 && facts.chunks(stored),
    total('chunksPut') >= LEAST_CHUNK_RATE &&
      facts.duplicates(Math.round((total('duplicateChunks') * 100) / total('chunksPut'))),
    frame.backedUp > 0 && facts.backedUp(Math.round(frame.backedUp / 100) / 10),
  ].filter((text) => text !== false);
}

function draw(scenario: Scenario, recent: readonly Bucket[], language: Language): SystemPicture {
  const scene = sceneOf(scenario, recent, language);
  const system = systemOf(scene);
  return {
    system,
    nodes: [...scenario.clients, ...scenario.servers].map((id) => nodeOf(scene, id)),
    zoneActions: Object.fromEntries(system.zones.map((zone) => [zone.name, zoneAction(zone)])),
    facts: factsOf(scene),
    actions: systemActions(scene),
  };
}

function changesBetween(before: StoreFrame, after: StoreFrame, language: Language): readonly string[] {
  const strings = storeLiveStrings[language].changes;
  const [was, is] = before.beliefs && after.beliefs ? [before.beliefs.down, after.beliefs.down] : [[], []];
  const [suspected, heard] = [is.filter((id) => !was.includes(id)), was.filter((id) => !is.includes(id))];
  return [
    suspected.length > 0 && strings.suspects(suspected),
    heard.length > 0 && strings.hears(heard),
    before.layout >= 0 && after.layout > before.layout && strings.moved(after.shards),
    after.backedUp > before.backedUp && strings.backedUp,
    before.task === 'restore' && after.task !== 'restore' && strings.restored,
  ].filter((text) => text !== false);
}

/** Assumes that the leaders share the work evenly, and have half as much if something else serves the reads. */
function capacityOf(scenario: Scenario): number {
  const { serviceTime, workers } = workConfig(scenario);
  const { shards, cache, readFrom } = storeConfig(scenario);
  return (shards * workers * (cache || readFrom === 'any' ? 2 : 1) * 1000) / serviceTime;
}

export const storePicture: LivePicture = {
  frame: frameOf,
  capacity: capacityOf,
  changesDesign: (command) => monitorCommandIn(command)?.op === 'add-shards',
  views: inEachLanguage((language) => ({
    draw: (scenario, recent) => draw(scenario, recent, language),
    changes: (before: StoreFrame, after: StoreFrame) => changesBetween(before, after, language),
    wrongAnswers: storeLiveStrings[language].wrongAnswers,
  })),
};
