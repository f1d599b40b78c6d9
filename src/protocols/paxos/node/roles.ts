/**
 * Role assignment ("Paxos Made Simple" §2.1: one process may play several roles) and quorums. The two phases may have
 * different quorums, as long as every phase 1 quorum overlaps every phase 2 quorum ("Flexible Paxos", Howard, Malkhi,
 * Spiegelman 2016). In a grid, rows are phase 1 quorums and columns are phase 2 quorums.
 */
import type { Env, NodeId } from '#model/protocol.ts';
import type { SettingNames } from '#model/setting-names.ts';
import { settingErrors } from '#protocols/shared/kit/node/setting-error.ts';
import { ruleOn } from './rules.ts';
import { numberSetting } from './settings.ts';

/** The possible problems with a setting. Their messages are in `strings/en-errors.ts`. */
export interface SettingProblems {
  notAServer(key: string, word: string, servers: readonly NodeId[], names: SettingNames): string;
  namedTwice(key: string, text: string, names: SettingNames): string;
  noGrid(acceptors: number, columns: number): string;
}

const problem = settingErrors<SettingProblems>();

export type Phase = 1 | 2;

/** A quorum is either a number of acceptors or any one of the listed groups. */
export type QuorumRule = number | readonly (readonly NodeId[])[];

export interface Roles {
  readonly proposers: readonly NodeId[];
  readonly acceptors: readonly NodeId[];
  readonly learners: readonly NodeId[];
  readonly phase1: QuorumRule;
  readonly phase2: QuorumRule;
  /** The number of columns in the grid, or null if there is no grid. */
  readonly columns: number | null;
}

/** Throws a TextError that says what is wrong with the scenario's settings. */
export function assignRoles(env: Env): Roles {
  const [acceptors, proposers, learners] = [named(env, 'acceptors'), named(env, 'proposers'), named(env, 'learners')];
  return { proposers, acceptors, learners, ...quorumsOf(env, acceptors) };
}

/** Parses a list like `n1,n2`. An empty setting means all servers. */
function named(env: Env, key: 'proposers' | 'acceptors' | 'learners'): readonly NodeId[] {
  const text = String(env.config[key] ?? '').trim();
  if (text === '') return env.servers;
  const nodes = text.split(',').map((word) => word.trim());
  const odd = nodes.find((node) => !env.servers.includes(node));
  if (odd !== undefined) throw problem('notAServer', key, odd, env.servers);
  if (new Set(nodes).size < nodes.length) throw problem('namedTwice', key, text);
  return nodes;
}

type Quorums = Pick<Roles, 'phase1' | 'phase2' | 'columns'>;

/** Every phase 1 quorum must overlap every phase 2 quorum. Majorities always do. */
function quorumsOf(env: Env, acceptors: readonly NodeId[]): Quorums {
  const intersect = ruleOn(env, 'quorums-intersect');
  const { quorums } = env.config;
  const count = acceptors.length;
  if (quorums === 'grid') return gridOf(env, acceptors);
  const half = Math.floor(count / 2);
  const majority = intersect ? half + 1 : Math.max(1, half);
  if (quorums !== 'custom') return { phase1: majority, phase2: majority, columns: null };
  const phase2 = Math.min(count, numberSetting(env, 'phase2'));
  const phase1 = Math.min(count, numberSetting(env, 'phase1'));
  // Raise phase 1 above the number of acceptors outside a phase 2 quorum, so that the two always overlap.
  return { phase1: intersect ? Math.max(phase1, count + 1 - phase2) : phase1, phase2, columns: null };
}

/** Rows are the quorums of phase 1, and columns those of phase 2. Every row crosses every column. */
function gridOf(env: Env, acceptors: readonly NodeId[]): Quorums {
  const columns = numberSetting(env, 'gridColumns');
  const count = acceptors.length;
  if (count % columns !== 0) throw problem('noGrid', count, columns);
  const rows = Array.from({ length: count / columns }, (_, row) => acceptors.slice(row * columns, (row + 1) * columns));
  const across = Array.from({ length: columns }, (_, column) => rows.map((row) => row[column]!));
  return { phase1: rows, phase2: ruleOn(env, 'quorums-intersect') ? across : rows, columns };
}

/** §2.2: a quorum is a majority of the acceptors, unless the scenario sets other sizes or a grid. */
export function isQuorum({ acceptors, phase1, phase2 }: Roles, phase: Phase, has: (id: NodeId) => boolean): boolean {
  const need = phase === 1 ? phase1 : phase2;
  if (typeof need !== 'number')
    // @why learned vote-heard promise-counted accept-counted
    return need.some((group) => group.every(has));
  let count = 0;
  for (const acceptor of acceptors) if (has(acceptor)) count += 1;
  // @why learned vote-heard promise-counted accept-counted @as number
  return count >= need;
}

/** The roles of a node, for its label on the screen. */
export function rolesOf({ proposers, acceptors, learners }: Roles, node: NodeId) {
  return { proposer: proposers.includes(node), acceptor: acceptors.includes(node), learner: learners.includes(node) };
}
