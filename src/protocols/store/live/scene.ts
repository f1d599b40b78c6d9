/** One instant of a measured run, with the averages of the buckets before it, and what is true of each node then. */
import type { Language } from '#model/language.ts';
import { BUCKET_MS, type Bucket } from '#model/load/load.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { storeConfig } from '#protocols/store/node/settings.ts';
import { MONITOR } from '#protocols/store/node/topology.ts';
import { wordsIn } from '#protocols/store/view/nodes.ts';
import { initialFrame, type StoreFrame } from './frame.ts';
import { storeLiveStrings } from './strings/en.ts';

export function sceneOf(scenario: Scenario, recent: readonly Bucket[], language: Language) {
  const frame = (recent.at(-1)?.frame as StoreFrame | undefined) ?? initialFrame(storeConfig(scenario).shards);
  const perSecond = (count: (bucket: Bucket) => number) =>
    Math.round((recent.reduce((sum, one) => sum + count(one), 0) * 1000) / (Math.max(1, recent.length) * BUCKET_MS));
  return {
    ...wordsIn(language),
    scenario,
    frame,
    language,
    time: (recent.at(-1)?.at ?? -BUCKET_MS) + BUCKET_MS,
    strings: storeLiveStrings[language],
    offered: perSecond(({ begun }) => begun),
    level: (node: NodeId, gauge: string) => recent.at(-1)?.gauges[node]?.[gauge] ?? 0,
    rate: (node: NodeId, gauge: string) => perSecond(({ gauges }) => gauges[node]?.[gauge] ?? 0),
    calls: (router: NodeId) =>
      Math.max(0, (frame.calls[router] ?? 0) - ((recent[0]?.frame as StoreFrame | undefined)?.calls[router] ?? 0)),
  };
}

export type Scene = ReturnType<typeof sceneOf>;

/** `believed` is null if the monitor is down or does not watch the node. */
export function conditionOf({ scenario, frame, level }: Scene, id: NodeId) {
  const status = frame.troubles[id] ?? 'up';
  const isLeader = level(id, 'leader') === 1;
  const actual = status === 'up' && isLeader ? 'leader' : status;
  const beliefs = id === MONITOR || scenario.clients.includes(id) ? null : frame.beliefs;
  const believed = beliefs && (beliefs.down.includes(id) ? 'down' : beliefs.leaders.includes(id) ? 'leader' : 'up');
  return { id, status, isLeader, actual, believed, isMisjudged: believed !== null && believed !== actual } as const;
}

export type Condition = ReturnType<typeof conditionOf>;

/** A node that has failed comes before a new leader that the monitor has yet to hear from. */
export function misjudgedNodes(scene: Scene): readonly Condition[] {
  return scene.scenario.servers
    .map((id) => conditionOf(scene, id))
    .filter(({ isMisjudged }) => isMisjudged)
    .toSorted((a, b) => Number(a.status === 'up') - Number(b.status === 'up'));
}
