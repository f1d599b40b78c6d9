/** The oracles of primary-backup, multi-primary and the sharded store. */
import { toObject } from '#base/key-table.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import type { NodeId } from '#model/protocol.ts';
import { runningAmong } from '#model/reach.ts';
import type { World } from '#model/world.ts';
import type { ServerDurable as Copies } from '#protocols/multi-primary/node/state.ts';
import type { ServerDurable, ServerState } from '#protocols/primary-backup/node/state.ts';
import type { FailoverExpectation } from '#protocols/primary-backup/story/outlook.ts';
import type { ServerState as ShardServer } from '#protocols/sharded/node/state.ts';
import type { WriteExpectation } from '#protocols/shared/client/story/writable.ts';
import { foldStates, storedAt, type Evidence } from '#testing/clicks/evidence.ts';
import { Future } from '#testing/narration/outlook-check.ts';
import { failoverComesTrue, writesComeTrue } from '#testing/narration/write-probe.ts';
import type { Oracle } from './oracle.ts';

const futureOf = <S>({ leg: { branch }, world }: Evidence) => new Future<S>(branch.plugin, branch.scenario, world);
const serversOf = ({ leg }: Evidence): readonly NodeId[] => leg.branch.scenario.servers;
const allOf = ({ text, facts }: Conclusion): string => [text, ...facts.map((fact) => fact.text)].join(' ');

function leads(world: World, node: NodeId): number | null {
  const stored = storedAt<ServerDurable | null>(world, node);
  return stored?.role === 'primary' ? stored.epoch : null;
}

function isOnPrimary({ op }: { readonly op: string }, evidence: Evidence): boolean {
  const { world } = evidence;
  const [primary] = serversOf(evidence).toSorted((a, b) => (leads(world, b) ?? 0) - (leads(world, a) ?? 0));
  const { log, waiting = [] } = storedAt<ServerDurable & Partial<ServerState>>(world, primary!);
  return log.entries.some((entry) => entry.op === op && !waiting.some(({ index }) => index === entry.index));
}

export const primaryBackupOracle: Oracle<FailoverExpectation> = {
  // A silent connection is closed after a minute, which no timer shows in advance.
  quietMs: ({ nodes, links }) =>
    Object.values(nodes).some(({ status }) => status !== 'up') || Object.values(links).some(({ cut }) => cut)
      ? 75_000
      : 1_000,
  hopes: [],
  leads,
  comesTrue: (expects, evidence) => failoverComesTrue(expects, futureOf(evidence)),
  hasTakenEffect: isOnPrimary,
  *conclusion(conclusion, evidence) {
    const text = allOf(conclusion);
    const primaries = runningAmong(evidence.world, serversOf(evidence)).filter((node) => leads(evidence.world, node));
    const isLost = conclusion.writes.some((write) => write.told === 'ok' && !isOnPrimary(write, evidence));
    yield [`“${text}” tells of two primaries`, /split brain|act as the primary/i.test(text), primaries.length > 1];
    yield [`“${text}” tells of no primary`, /cannot write|No primary/.test(text), primaries.length === 0];
    yield [`“${text}” tells of a loss`, /acknowledged write.* lost|current primary n\d does not/.test(text), isLost];
  },
};

const storesOf = (evidence: Evidence) =>
  serversOf(evidence).map((node) => storedAt<Copies | null>(evidence.world, node)?.store ?? null);
const versionsIn = (store: Copies['store']): readonly string[] =>
  JSON.stringify(toObject(store))
    .match(/c\d\.\d+(?=@)/g)
    ?.toSorted() ?? [];

export const multiPrimaryOracle: Oracle<WriteExpectation> = {
  quietMs: () => 1_000,
  hopes: ['writable'],
  comesTrue: (expects, evidence) => writesComeTrue(expects, futureOf(evidence)),
  hasTakenEffect: ({ op }, evidence) => storesOf(evidence).flatMap(versionsIn).includes(op),
  *conclusion(conclusion, evidence) {
    const text = allOf(conclusion);
    const agree = new Set(storesOf(evidence).map((store) => versionsIn(store).join())).size === 1;
    yield [`“${text}” says that the copies agree`, /All servers agree|No server has any/.test(text), agree];
  },
};

const executedBy = foldStates<ShardServer, readonly string[]>([], (known, { groups }) => {
  const shards = Object.values(groups).flatMap(({ machine }) =>
    machine.kind === 'group' ? Object.values(machine.shards) : [],
  );
  const answered = shards.flatMap(({ sessions }) =>
    Object.entries(sessions).map(([client, { seq }]) => `${client}.${seq}`),
  );
  return [...new Set([...known, ...answered])];
});

export const shardedOracle: Oracle<WriteExpectation> = {
  quietMs: () => 1_000,
  hopes: [],
  comesTrue: (expects, evidence) => writesComeTrue(expects, futureOf(evidence)),
  hasTakenEffect: ({ op }, evidence) => executedBy(evidence).includes(op),
  *conclusion(conclusion, evidence) {
    const text = allOf(conclusion);
    // Without the controller, the answer depends on whether the client has a shard map.
    if (evidence.hasReplacedDisk || text.includes('controller')) return;
    for (const key of ['a', 'b']) {
      const isNamed = new RegExp(String.raw`\(keys? [^)]*\b${key}\b[^)]*\) \w+ unavailable`).test(text);
      yield [
        `“${text}” calls ${key} unavailable`,
        isNamed,
        writesComeTrue({ kind: 'unwritable', keys: [key] }, futureOf(evidence)),
      ];
    }
  },
};
