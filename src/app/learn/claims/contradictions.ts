/** Finds the myths that an event disproves: the event at which a card's run opens, or a similar event in any run. */
import type { Branch } from '#app/run/branch.ts';
import { firstEvent } from '#app/run/first-event.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Params } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { Evidence } from './claim.ts';
import { CLAIM_IDS, runsOf, type ClaimId } from './claims.ts';
import { scenarioOf } from './scenario.ts';

type Sign = (branch: Branch, seq: number) => boolean;

const note =
  (name: string, holds: (params: Params, branch: Branch, seq: number) => boolean = () => true): Sign =>
  (branch, seq) =>
    branch.moments[seq]!.effects.some(
      (effect) => effect.type === 'note' && effect.note === name && holds(effect.with, branch, seq),
    );

/** Counts the servers named in a list or a string. */
const count = (names: unknown): number => new Set(JSON.stringify(names ?? '').match(/\bn\d+\b/g)).size;

/**
 * Events that disprove a myth, by protocol. They count only with all rules on, because a modified protocol proves
 * nothing about the real one.
 */
const SIGNS: { readonly [protocol: string]: { readonly [id in ClaimId]?: Sign } } = {
  raft: {
    'random-leader': note('election-won', ({ votes }) => count(votes) > 1),
    'all-followers': note('committed', ({ holders }, { plugin, moments }, seq) => {
      const { node, world } = moments[seq]!;
      return count(holders) < count(plugin.report(world.nodes[node!]!, node!)['configuration']);
    }),
    'last-entry': note('log-truncated'),
  },
  paxos: {
    'all-acceptors': note(
      'learned',
      ({ accepts }, { scenario: { config, servers } }) =>
        count(accepts) > 0 && count(accepts) < (count(config['acceptors']) || servers.length),
    ),
    'own-value': note('value-forced', ({ own, value }) => own !== null && own !== value),
    'largest-value': note(
      'value-forced',
      ({ own, value }) => typeof own === 'string' && own.localeCompare(value as string, 'en', { numeric: true }) > 0,
    ),
  },
  zab: {
    'zab-is-raft': note('sync-chosen'),
    'protocols-are-models': ({ monitors }, seq) => monitors[seq]?.wrong?.seq === seq,
  },
  'two-phase': { 'two-phase-cost': note('asks-for-votes') },
};

export function claimsContradictedAt(branch: Branch, seq: number): readonly ClaimId[] {
  if (seq === 0) return [];
  const { protocol, off } = branch.scenario;
  const signs = off.length === 0 ? SIGNS[protocol] : undefined;
  return CLAIM_IDS.filter(
    (id) => signs?.[id]?.(branch, seq) === true || runsOf(id).some(([, evidence]) => opensAt(evidence, branch, seq)),
  );
}

function opensAt(evidence: Evidence, branch: Branch, seq: number): boolean {
  const { plugin, scenario, script } = branch;
  return (
    'protocol' in evidence &&
    evidence.protocol === scenario.protocol &&
    firstEvent(branch, evidence.at, seq - 1, seq) !== null &&
    script.every(([before]) => before >= seq) &&
    textOf(plugin, scenario) === textOf(plugin, scenarioOf(plugin, evidence)) &&
    firstEvent(branch, evidence.at, 0, seq) === seq
  );
}

/** Returns a comparable form of a scenario. Defaults are filled in, because links omit them. */
function textOf(
  { protocol }: ProtocolPlugin,
  { servers, clients, seed, off, disks, config, network, plan }: Scenario,
): string {
  const settings = protocol.settings.map(({ key, value }) => config[key] ?? value);
  const lines = plan.map(([at, choice]) => [at, print(choice)]);
  const { latency, loss, duplicate, reorder } = network;
  return JSON.stringify([servers, clients, seed, off, disks, settings, lines, latency, loss, duplicate, reorder]);
}
