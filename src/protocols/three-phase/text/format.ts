/**
 * Parses a site's starting disk from a scenario: `{ store: { x: '5' }, undecided: [{ tid: 'c1.1', state: 'p', sites:
 * ['n1', 'n2'], ops: 'put x 1' }], decided: { 'c1.1': 'commit' } }`. An undecided transaction is in state w, p or pa.
 * `attempt` and `elected` are ranks such as '1.2'. `up` lists the sites considered up, and defaults to all of them.
 */
import { tableOf } from '#base/key-table.ts';
import { sequence } from '#base/sequence.ts';
import type { Env, NodeId, Plain } from '#model/protocol.ts';
import { ballotFrom, NO_BALLOT } from '#protocols/shared/ballots/node/ballot.ts';
import { isRecord, type Fields } from '#protocols/shared/kit/text/disk.ts';
import { execute, type Store } from '#protocols/shared/transactions/node/operations.ts';
import { numberOf } from '#protocols/shared/transactions/node/placement.ts';
import { parseTransaction } from '#protocols/shared/transactions/text/commands.ts';
import { firstRank, type Entry, type Rank, type SiteDurable } from '#protocols/three-phase/node/state.ts';
import { withItemAt } from '#protocols/three-phase/node/turn.ts';
import { threePhaseError, type DiskProblem } from '#protocols/three-phase/strings/errors.ts';

/** Throws a TextError that describes the problem unless `right` is true. `known` lists the valid values. */
function check(
  right: boolean,
  problem: DiskProblem,
  value: Plain | undefined,
  known: readonly string[] = [],
): asserts right {
  if (!right) throw threePhaseError((strings) => strings[problem](JSON.stringify(value ?? null), known));
}

function onlyFields(value: Fields, known: readonly string[]): void {
  const odd = Object.keys(value).find((key) => !known.includes(key));
  if (odd !== undefined) throw threePhaseError((strings) => strings.noField(odd, known));
}

export function format(disk: Plain, env: Env): SiteDurable {
  check(isRecord(disk), 'notADisk', disk);
  onlyFields(disk, ['store', 'undecided', 'decided']);
  const { store = {}, undecided = [], decided = {} } = disk;
  check(isRecord(store) && Object.values(store).every((held) => typeof held === 'string'), 'notAStore', store);
  check(Array.isArray(undecided), 'notAList', undecided);
  const entries = (undecided as readonly Plain[]).map((item) => readEntry(item, store as Store, env));
  check(isRecord(decided), 'notEndings', decided);
  let endings: SiteDurable['endings'] = sequence();
  for (const [name, outcome] of Object.entries(decided)) {
    const tid = readTid(name, env);
    check(outcome === 'commit' || outcome === 'abort', 'notEndings', outcome);
    const ending = { tid, outcome, reads: {}, why: outcome === 'abort' ? 'told' : null } as const;
    endings = withItemAt(endings, numberOf(tid, env.clients) - 1, ending);
  }
  return {
    kind: 'server',
    entries: Object.fromEntries(entries.map((entry) => [entry.tid, entry])),
    endings,
    store: tableOf(store as Store),
  };
}

function readTid(value: Plain | undefined, { clients }: Env): string {
  check(typeof value === 'string' && numberOf(value, clients) > 0, 'notATransaction', value, clients);
  return value;
}

function readEntry(item: Plain, store: Store, env: Env): Entry {
  check(isRecord(item), 'notAnEntry', item);
  onlyFields(item, ['tid', 'state', 'sites', 'ops', 'attempt', 'elected', 'up']);
  const { state, ops: text = '' } = item;
  check(state === 'w' || state === 'p' || state === 'pa', 'notAState', state);
  const sites = readSites(item['sites'] ?? [...env.servers], env);
  const ops = typeof text === 'string' && text.trim() !== '' ? parseTransaction(text).ops : [];
  const done = execute(tableOf(store), ops);
  const { writes, reads } = done.how === 'executed' ? done : { writes: {}, reads: {} };
  const elected = readRank(item['elected'], env, firstRank(env));
  const tid = readTid(item['tid'], env);
  const attempt = readRank(item['attempt'], env, state === 'w' ? NO_BALLOT : elected);
  return { tid, sites, ops, state, writes, reads, elected, attempt, up: readSites(item['up'] ?? [...sites], env) };
}

function readSites(value: Plain, { servers }: Env): readonly NodeId[] {
  const named = Array.isArray(value) ? (value as readonly Plain[]) : null;
  check(named?.every((site) => servers.includes(site as NodeId)) === true, 'notSites', value, servers);
  return servers.filter((site) => named!.includes(site));
}

/** Parses a rank. `1.2` means round 1, second server. */
function readRank(value: Plain | undefined, { servers }: Env, usual: Rank): Rank {
  const rank = value === undefined ? usual : ballotFrom(value, servers);
  check(rank !== null, 'notARank', value);
  return rank;
}
