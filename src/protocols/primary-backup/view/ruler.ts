/** The main picture: every server's log on one ruler, and what a failover would lose. */
import { items } from '#base/sequence.ts';
import type { LogRulerEntry } from '#model/panels/log-ruler.ts';
import type { LogRulerPanel, Statement, Tone } from '#model/panels/panels.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import { isKeyValue, keyValueLabel, keyValueText } from '#protocols/shared/client/node/key-value.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { statement } from '#protocols/shared/kit/view/panels.ts';
import { commonIndex, lastIndex, positionsOf } from '#protocols/primary-backup/node/log.ts';
import type { Log, ServerState } from '#protocols/primary-backup/node/state.ts';
import type { ViewStrings } from '#protocols/primary-backup/strings/en-view.ts';
import { forecastOf, writesInFlight, type FailoverForecast } from '#protocols/primary-backup/verify/forecast.ts';
import { hasEntry, type Position } from '#protocols/primary-backup/verify/guarantees.ts';
import type { ClusterWorld, Lost, Observed } from '#protocols/primary-backup/verify/observer.ts';
import { syncStateOf } from './sync-state.ts';

type Row = LogRulerPanel['rows'][number];

/** The most rows of lost writes, and the most lines about them. The State tab lists them all. */
const MAX_LOST = 2;
/** A stale read is mentioned until this many later reads have returned. */
const RECENT_READS = 5;

const keyOf = ({ index, branch }: Position): string => `${index} ${branch}`;

export function toneOf({ role, campaign, blocked }: ServerState): Tone {
  if (role === 'primary') return 'leading';
  return campaign !== null ? 'seeking' : role === 'monitor' ? 'learning' : blocked === null ? 'following' : 'blocked';
}

export function rulerPanel(world: ClusterWorld, observed: Observed, strings: ViewStrings): LogRulerPanel {
  const { policy, current, writes } = observed;
  const panel = { type: 'log-ruler', id: 'logs', title: strings.logs } as const;
  if (policy === null)
    return { ...panel, summary: statement('muted', strings.forecast.notStarted), rows: [], lines: [] };
  const forecast = forecastOf(world, observed, policy);
  const keys = (list: readonly Position[]) => new Set(list.map(keyOf));
  const acknowledged = keys([...items(writes.all), ...writesInFlight(world, observed)]);
  const [lost, atRisk] = [keys(writes.lost), keys(endangered(forecast))];
  const reference = latestOf(world.nodes[current?.node ?? ''])?.log;
  const isRunning = memoryOf(world.nodes[current?.node ?? ''])?.role === 'primary';
  const entryOf = (
    entry: Position & { readonly epoch: number; readonly command: Plain; readonly op: string | null },
  ): LogRulerEntry => {
    const { index, epoch, command, op } = entry;
    const key = keyOf(entry);
    const isDivergent = reference !== undefined && (isRunning || epoch < current!.epoch) && !hasEntry(reference, entry);
    return {
      index,
      epoch,
      label: isKeyValue(command) ? keyValueLabel(command) : 'no-op',
      text: isKeyValue(command) ? strings.entry(keyValueText(command), op) : strings.emptyEntry,
      acknowledged: acknowledged.has(key),
      fate: lost.has(key) ? 'lost' : isDivergent ? 'divergent' : atRisk.has(key) ? 'at-risk' : null,
    };
  };
  const servers = policy.members.flatMap((node): readonly Row[] => {
    const [server, state] = [latestOf(world.nodes[node]), memoryOf(world.nodes[node])];
    if (server === null) return [];
    return [
      {
        owner: { node, tone: state === null ? 'down' : toneOf(state), epoch: server.epoch },
        status: state === null ? strings.roles.down : statusOf(state, reference, world, observed, strings),
        snapshot: server.log.base.index,
        entries: server.log.entries.map(entryOf),
        progress: positionsOf(server),
      },
    ];
  });
  const gone = writes.lost.filter((write) => !policy.members.some((id) => isShown(world, id, write)));
  const lostRows = packed(gone.map(entryOf)).map((entries) => ({
    owner: strings.lost,
    status: '',
    snapshot: 0,
    entries,
    progress: null,
  }));
  return {
    ...panel,
    summary: summaryOf(forecast, observed, strings),
    rows: [...servers, ...lostRows],
    lines: writes.lost.length > 0 ? lossLines(writes.lost, strings) : staleReadLines(observed, strings),
  };
}

function isShown({ nodes }: ClusterWorld, node: NodeId, write: Position): boolean {
  const log = latestOf(nodes[node])?.log;
  return log !== undefined && write.index > log.base.index && hasEntry(log, write);
}

/** Lost writes of different primaries can have the same position, and then need separate rows. */
function packed(entries: readonly LogRulerEntry[]): readonly (readonly LogRulerEntry[])[] {
  const rows: LogRulerEntry[][] = [];
  for (const entry of entries.toSorted((a, b) => a.index - b.index)) {
    const row = rows.find((other) => other.at(-1)!.index < entry.index);
    if (row === undefined) rows.push([entry]);
    else row.push(entry);
  }
  return rows.slice(0, MAX_LOST);
}

function endangered(forecast: FailoverForecast): readonly Position[] {
  if (forecast.kind === 'stuck') return forecast.unreplicated;
  return forecast.kind === 'failover' ? forecast.outlooks.flatMap(({ possible }) => possible) : [];
}

/** The lag in time is the age of the oldest acknowledged write that the replica has not applied. */
function statusOf(
  state: ServerState,
  reference: Log | undefined,
  { now, nodes }: ClusterWorld,
  observed: Observed,
  strings: ViewStrings,
) {
  const { role, env, degraded, blocked, log, applied } = state;
  if (role === 'primary')
    return env.self !== observed.current?.node
      ? strings.roles.oldPrimary
      : degraded
        ? strings.degraded
        : strings.roles.primary;
  if (blocked !== null || reference === undefined)
    return blocked === null ? strings.roles.replica : strings.blocked[blocked];
  const reached = Math.min(applied, commonIndex(reference, log.history, lastIndex(log)));
  const oldest = items(observed.writes.all).find((write) => write.index > reached && hasEntry(reference, write));
  const syncState = syncStateOf(memoryOf(nodes[observed.current!.node]), env.self);
  return strings.lag(lastIndex(reference) - reached, oldest === undefined ? 0 : now - oldest.at, syncState);
}

function summaryOf(forecast: FailoverForecast, { writes }: Observed, { forecast: strings }: ViewStrings): Statement {
  if (forecast.kind === 'stuck')
    return statement('warn', strings.stuck(forecast.primary, forecast.unreplicated.length));
  const losses = forecast.outlooks.map(({ node, certain, possible }) => ({
    node,
    least: certain.length,
    most: possible.length,
  }));
  const isAtRisk = losses.some(({ most }) => most > 0);
  if (forecast.kind === 'split-brain') return statement(isAtRisk ? 'bad' : 'warn', strings.splitBrain(losses));
  const hasLost = writes.lost.length > 0;
  const mood = isAtRisk ? 'warn' : hasLost ? 'plain' : 'good';
  return statement(mood, strings.failover(forecast.primary, losses, hasLost));
}

/** The latest read that a replica answered without a write that had already been acknowledged. */
function staleReadLines({ reads, writes }: Observed, strings: ViewStrings): readonly Statement[] {
  const all = items(writes.all);
  for (const { command, weakness, node, index, at } of items(reads.all).slice(-RECENT_READS).toReversed()) {
    if (weakness !== 'replica-read' || !isKeyValue(command)) continue;
    const newer = all.findLast(
      (one) => one.at < at && one.index > index && isKeyValue(one.command) && one.command.key === command.key,
    );
    if (newer !== undefined) return [statement('warn', strings.staleRead(node, command.key, at, index, newer.index))];
  }
  return [];
}

/** One line for each group of writes that were lost in the same way, for the latest groups. The rest are counted. */
function lossLines(lost: readonly Lost[], strings: ViewStrings): readonly Statement[] {
  const groups = new Map<string, Lost[]>();
  for (const write of lost) {
    const key = `${write.node} ${write.primary} ${write.cause === 'no-copy'} ${write.reason} ${write.fault?.node}`;
    groups
      .set(key, groups.get(key) ?? [])
      .get(key)!
      .push(write);
  }
  const earlier = [...groups.values()].slice(0, -MAX_LOST).flat();
  const lines = [...groups.values()].slice(-MAX_LOST).map((group) =>
    statement(
      'bad',
      strings.loss(
        group.map(({ command }) => keyValueText(command)),
        group[0]!,
      ),
    ),
  );
  return earlier.length === 0 ? lines : [...lines, statement('bad', strings.otherLosses(earlier.length))];
}
