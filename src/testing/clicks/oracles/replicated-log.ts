/** The parts of the oracle that Raft and ZAB share. */
import type { LogPanel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import type { MajorityExpectation } from '#protocols/shared/kit/story/majority-outlook.ts';
import {
  allSucceed,
  eventually,
  newRequests,
  noneSucceedsAt,
  type Evidence,
  type Truth,
} from '#testing/clicks/evidence.ts';
import type { Comparison } from './oracle.ts';

/** `leads` returns the epoch in which a server leads, or null. */
export function majorityComesTrue(
  expects: MajorityExpectation,
  evidence: Evidence,
  leads: (world: World, node: NodeId) => number | null,
): Truth {
  if (expects.kind === 'steps-down')
    return eventually(evidence, (world) => leads(world, expects.node) !== expects.epoch);
  const { kind, nodes } = expects;
  if (kind === 'elects' || expects.isDelayed === true)
    return eventually(evidence, (world) => nodes.some((node) => leads(world, node) !== null));
  const writes = newRequests(evidence).filter(({ command }) => command.op === 'put');
  if (kind === 'no-commit') return noneSucceedsAt(nodes, writes);
  return allSucceed(
    evidence,
    writes.filter(({ attempts }) => nodes.includes(attempts[0]!.to)),
  );
}

/** The entries that any server has applied, each named by its term or zxid, and whether two servers have disagreed. */
export interface Applied {
  readonly entries: readonly string[];
  readonly hasDiverged: boolean;
}

export const NOTHING_APPLIED: Applied = { entries: [], hasDiverged: false };

export function withApplied(known: Applied, entries: readonly string[]): Applied {
  if (entries.some((entry, index) => entry !== (known.entries[index] ?? entry))) return { ...known, hasDiverged: true };
  return entries.length > known.entries.length ? { ...known, entries } : known;
}

const epochWonIn = ({ effects }: Moment): number =>
  Math.max(0, ...effects.map((one) => (one.type === 'fact' && one.fact.type === 'leads' ? one.fact.epoch : 0)));

/** The log of the highest epoch's latest leader, unless it has lost its disk since. */
function latestLeadersLog(
  { leg, world }: Evidence,
  logOf: (node: NodeId) => readonly string[],
): readonly string[] | null {
  const past = leg.branch.moments.slice(0, world.seq + 1);
  const election = past
    .filter((moment) => epochWonIn(moment) > 0)
    .toSorted((a, b) => epochWonIn(a) - epochWonIn(b))
    .at(-1);
  if (election === undefined) return null;
  const isErased = past
    .slice(election.world.seq)
    .some(({ node, choice }) => node === election.node && choice?.type === 'restart' && choice.disk !== undefined);
  return isErased ? null : logOf(election.node!);
}

/** Every row shows its server's log, and marks exactly the right entries as committed or lost. */
export function* compareRows(
  { rows }: LogPanel,
  evidence: Evidence,
  applied: Applied,
  logOf: (node: NodeId) => readonly string[],
): Iterable<Comparison> {
  const { leg, world, hasReplacedDisk } = evidence;
  const leaders = hasReplacedDisk ? latestLeadersLog(evidence, logOf) : null;
  for (const node of leg.branch.scenario.servers) {
    const row = rows.find((one) => one.node === node);
    const [log, cells] = [logOf(node), row?.cells ?? []];
    yield [`the log of ${node}`, cells.map(({ corner, epoch }) => corner ?? String(epoch)), log];
    yield [`${node} is down`, (row?.tone ?? 'down') === 'down', world.nodes[node]!.status === 'down'];
    for (const [place, { index, state, isLostCommit }] of applied.hasDiverged ? [] : cells.entries()) {
      const decided = applied.entries[index - 1];
      const isOverruled = leaders !== null && decided !== undefined && leaders[index - 1] !== decided;
      const hasWon = isOverruled && leaders[index - 1] === log[place];
      yield [
        `entry ${index} of ${node} is lost`,
        state === 'doomed',
        decided !== undefined && decided !== log[place] && !hasWon,
      ];
      if (isLostCommit)
        yield [`the committed entry ${index} of ${node} is lost`, true, isOverruled && decided === log[place]];
      if (state === 'committed' || state === 'applied') yield [`committed entry ${index}`, log[place], decided];
    }
  }
}
