/** Reads a headline as a user would, and compares each of its claims with the nodes' state and the clients' history. */
import { keyCount, valueAt, type KeyTable } from '#base/key-table.ts';
import { items } from '#base/sequence.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import type { Operation } from '#model/operation.ts';
import { print } from '#model/text.ts';
import type { World } from '#model/world.ts';
import { nodesIn } from '#testing/narration/story.ts';
import { canTalk } from './evidence.ts';
import type { Leg } from './visit.ts';

const MOST_PRESSES = 30;

/** The fields of the five core subjects' servers that headlines speak of. */
interface Server {
  readonly role?: string;
  readonly phase?: string;
  readonly currentTerm?: number;
  readonly currentEpoch?: number;
  readonly commitIndex?: number;
  readonly lastCommitted?: number;
  readonly config?: { readonly voters: readonly string[] };
  readonly log?: { readonly entries?: readonly unknown[]; readonly txns?: readonly { readonly zxid: number }[] };
  readonly vVal?: string | null;
  readonly chosen?: { readonly value: string } | null;
  readonly participating?: Record<string, { readonly phase: string }>;
  readonly store?: KeyTable<unknown>;
  readonly hints?: unknown;
}

interface Run {
  readonly world: World;
  readonly past: readonly World[];
  readonly servers: readonly string[];
  readonly operations: readonly Operation[];
}

const stateOf = ({ nodes }: World, node: string) => (nodes[node]!.state ?? {}) as Server;
const diskOf = ({ nodes }: World, node: string) => (nodes[node]!.durable ?? {}) as Server;
const mentions = (data: unknown, value: string): boolean => JSON.stringify(data ?? null).includes(`"${value}"`);
const stores = (world: World, node: string, key: string, value: string) =>
  mentions(valueAt(diskOf(world, node).store, key), value);

function epochLedBy(world: World, node: string): number | null {
  const { role, phase, currentTerm, currentEpoch } = stateOf(world, node);
  if (world.nodes[node]!.status !== 'up') return null;
  return role === 'leader' ? currentTerm! : role === 'LEADING' && phase === 'BROADCAST' ? currentEpoch! : null;
}

function wasCommitted({ past, servers }: Run, value: string): boolean {
  const hasIt = ({ log, commitIndex, lastCommitted }: Server): boolean =>
    mentions(log?.entries?.slice(0, commitIndex) ?? log?.txns?.filter(({ zxid }) => zxid <= lastCommitted!), value);
  return [...new Set(past.flatMap((world) => servers.map((node) => stateOf(world, node))))].some(hasIt);
}

const isPrepared = (world: World, node: string): boolean =>
  Object.values(stateOf(world, node).participating ?? {}).some(({ phase }) => phase === 'prepared');

/** `NODES` stands for a list of servers. */
const CLAIMS: readonly (readonly [RegExp, (run: Run, ...parts: string[]) => boolean])[] = [
  [/(n\d) leads (?:term|epoch) (\d+)/, ({ world }, node, epoch) => epochLedBy(world, node) === Number(epoch)],
  [/(n\d) (?:\w+ acts as a leader|could not confirm)/, ({ world }, node) => epochLedBy(world, node) !== null],
  [/(n\d) stepped down/, ({ world }, node) => epochLedBy(world, node) === null],
  [
    /No running server is the leader/,
    ({ world, servers }) => servers.every((node) => epochLedBy(world, node) === null),
  ],
  [
    /(NODES) (?:is|are) (down|paused)/,
    ({ world }, nodes, status) => nodesIn(nodes).every((node) => world.nodes[node]!.status === status),
  ],
  [
    /(n\d) crashed/,
    ({ past }, node) => past.some(({ nodes }) => nodes[node]!.status === 'down' && nodes[node]!.boots > 0),
  ],
  [
    /(n\d) was cut off/,
    ({ past, servers }, node) =>
      past.some((world) => world.now > 0 && servers.some((other) => other !== node && !canTalk(world, node, other))),
  ],
  [
    /no new write can commit/,
    ({ world, servers }) =>
      servers.some((node) => servers.some((other) => other !== node && !canTalk(world, node, other))),
  ],
  [
    /only (\d) of (\d) servers w\w+ running/,
    ({ past, servers }, count, size) =>
      servers.length === Number(size) &&
      past.some(
        ({ now, nodes }) => now > 0 && servers.filter((id) => nodes[id]!.status === 'up').length === Number(count),
      ),
  ],
  [/\w = (\w+) (?:is committed|are committed|survive)/, wasCommitted],
  [
    /\w = (\w+) (?:is|are|was|were) (?:lost(?!,? because n\d was)|still open|never)/,
    (run, value) => !wasCommitted(run, value),
  ],
  [
    /\w = (\w+) (?:was|were) lost, because (n\d) was elected without/,
    (run, value, node) => wasCommitted(run, value) && !mentions(diskOf(run.world, node).log, value),
  ],
  [
    /(n\d) does not know that it was removed/,
    ({ world, servers }, node) =>
      servers.some((other) => stateOf(world, other).config?.voters.includes(node) === false),
  ],
  [
    /(c\d) read (?:a stale )?\w+ = (\w+)/,
    ({ operations }, client, value) =>
      operations.some((one) => one.client === client && mentions(one.returned?.result, value)),
  ],
  [
    /(c\d) found no value/,
    ({ operations }, client) =>
      operations.some(
        (one) =>
          one.client === client &&
          mentions(one.command, 'get') &&
          one.returned?.outcome === 'ok' &&
          one.returned.result === null,
      ),
  ],
  [
    /(c\d)’s (?:read|request)[^.]*? (succeeded|failed)/,
    ({ operations }, client, how) =>
      operations.some((one) => one.client === client && one.returned?.outcome === (how === 'failed' ? 'fail' : 'ok')),
  ],
  [
    /The value (\w+) is chosen/,
    ({ past, servers }, value) =>
      2 * servers.filter((node) => past.some((world) => stateOf(world, node).vVal === value)).length > servers.length,
  ],
  [
    /(?:No value|nothing) is chosen/,
    ({ world, servers }) => servers.every((node) => stateOf(world, node).chosen == null),
  ],
  [
    /(NODES) (?:is|are) (?:blocked|still in doubt|still undecided)/,
    ({ world }, nodes) => nodesIn(nodes).every((node) => isPrepared(world, node)),
  ],
  [
    /(NODES) (?:has|have) applied it/,
    ({ past }, nodes) => nodesIn(nodes).every((node) => past.some((world) => keyCount(stateOf(world, node).store) > 0)),
  ],
  [/transaction .*is aborted/, ({ operations }) => operations.some(({ returned }) => returned?.outcome !== 'ok')],
  [
    /(\w+) = (\w+) is on all (\d)/,
    ({ world, servers }, key, value, count) =>
      servers.filter((node) => stores(world, node, key, value)).length >= Number(count),
  ],
  [
    /(\w+) = (\w+) is (?:stored )?on (?:(?:its only|both|all \d) replicas?[,:] )?(NODES)/,
    ({ world }, key, value, nodes) => nodesIn(nodes).every((node) => stores(world, node, key, value)),
  ],
  [
    /(\w+) = (\w+) is on .* but not on (NODES)/,
    ({ world }, key, value, nodes) => !nodesIn(nodes).some((node) => stores(world, node, key, value)),
  ],
  [
    /(\w+) = (\w+) and \w+ = (\w+) conflict/,
    ({ world, servers }, key, ...values) =>
      values.every((value) =>
        servers.some((node) => stores(world, node, key, value) || mentions(diskOf(world, node).hints, value)),
      ),
  ],
  [
    /(n\d) keeps a hint(?: of \w+)?(?: for|, because) (n\d)/,
    ({ world }, node, home) => mentions(diskOf(world, node).hints, home),
  ],
];

/** What is wrong with the way in which a leg ends. The presses are counted from the last action, planned or not. */
export function headlineMistakes({ branch, stops }: Leg, { text, rank, event, facts }: Conclusion): readonly string[] {
  const { moments, scenario, script, histories, checkStates } = branch;
  const past = moments.slice(0, event + 1).map(({ world }) => world);
  const run = { world: past[event]!, past, servers: scenario.servers, operations: items(histories[event]!.operations) };
  const mistakes = CLAIMS.flatMap(([{ source }, isTrue]) =>
    [...text.matchAll(new RegExp(source.replace('NODES', String.raw`n\d(?:(?:, | and | or )n\d)*`), 'g'))]
      .filter(([, ...parts]) => !isTrue(run, ...parts))
      .map(([claim]) => `“${claim}” is false`),
  );
  const presses = stops.filter((stop) => moments[stop]!.world.planned === scenario.plan.length).length;
  if (presses > MOST_PRESSES) mistakes.push(`it takes ${presses} presses`);
  if (text === '') mistakes.push('there is no headline');
  // A duel is over once a proposer has stopped.
  if (checkStates[event]!.violated.some(({ property }) => property !== 'DecidedInTime') && rank !== 'harm')
    mistakes.push('a violation does not lead');
  if (facts.some((fact) => text.includes(fact.text))) mistakes.push('a fact is told twice');
  const plan = script.map(([, at, choice]) => `${at}ms ${print(choice)}`).join(' / ');
  return mistakes.map((mistake) => `${mistake}: “${text}” after ${plan}`);
}
