/**
 * Shows one transaction on its own time axis: how long each site was in doubt and when it forced each record. The lines
 * below explain why each undecided site cannot decide, or what it may decide.
 */
import { at } from '#base/sequence.ts';
import type { Lane, LanesPanel, Severity, Span, Statement } from '#model/panels/panels.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { statement } from '#protocols/shared/kit/view/panels.ts';
import { waitsFor } from '#protocols/shared/transactions/node/locks.ts';
import { operationsText } from '#protocols/shared/transactions/node/operation-text.ts';
import { ruleOn } from '#protocols/three-phase/node/rules.ts';
import { isBlocked } from '#protocols/three-phase/verify/blocked.ts';
import type { ThreePhaseObserved } from '#protocols/three-phase/verify/observer.ts';
import { memoryOf, isOperational, writtenOf, type SiteWorld } from '#protocols/three-phase/verify/records.ts';
import { isOver, EMPTY_LANE, wasDown, type SeenTransaction } from '#protocols/three-phase/verify/seen.ts';
import { countsVotes, decidesAlone, quorumsOf } from '#protocols/three-phase/node/settings.ts';
import type { StateLetter, ActiveTransaction, SiteState } from '#protocols/three-phase/node/state.ts';
import type { ViewStrings } from '#protocols/three-phase/strings/en-view.ts';
import { commandLabel } from '#model/strings/en-phrases.ts';

/** How long a finished transaction is shown after its end. */
const TAIL_MS: Millis = 40;

export function lanesPanel(
  seen: SeenTransaction,
  { firsts }: ThreePhaseObserved,
  world: SiteWorld,
  strings: ViewStrings,
): LanesPanel {
  const { tid, sites, began, number, ops, lanes } = seen;
  const over = isOver(seen);
  const changes = Object.values(lanes).flatMap(({ spans }) => spans.map(({ from }) => from));
  const to = over ? Math.min(world.now, Math.max(0, ...changes) + TAIL_MS) : world.now;
  const first = at(firsts, number - 1) ?? null;
  return {
    type: 'lanes',
    id: `lanes-${tid}`,
    tab: strings.panels.lanes.title,
    title: strings.lanes.title(commandLabel(operationsText(ops))),
    from: began,
    to,
    lanes: sites.map((site) => laneOf(site, seen, world, to, strings)),
    decision: first && { at: first.at, outcome: first.outcome, text: strings.lanes.decided(first.outcome, first.by) },
    blocked: sites.some((site) => isBlocked(world, site, tid)),
    lines: over ? [] : linesOf(seen, world, strings),
  };
}

export const KINDS: { readonly [L in StateLetter]: Span['kind'] } = {
  q: 'working',
  w: 'inDoubt',
  p: 'committable',
  pa: 'abortable',
  c: 'committed',
  a: 'aborted',
};

function laneOf(
  node: NodeId,
  { tid, sites, lanes }: SeenTransaction,
  { nodes }: SiteWorld,
  to: Millis,
  strings: ViewStrings,
): Lane {
  const { spans, marks, locks } = lanes[node] ?? EMPTY_LANE;
  const { roles, lanes: says } = strings;
  const record = nodes[node];
  const active = memoryOf(record)?.live[tid];
  const leads = active?.leader === node && !active.recovering;
  const [role, tone] =
    node === sites[0]
      ? ([roles.coordinator, 'leading'] as const)
      : leads
        ? ([roles.elected, 'seeking'] as const)
        : ([roles.participant, 'following'] as const);
  const unknown = memoryOf(record) === null && writtenOf(record) === null;
  return {
    node,
    role,
    tone: record?.status === 'down' || unknown ? 'down' : tone,
    spans: spans
      .filter(({ from }) => from <= to)
      .map(({ letter, status, ...span }) => ({
        ...span,
        kind: status === 'down' ? 'down' : KINDS[letter],
        label: says.label(letter, status),
        text: says.span(letter, status),
      })),
    locks: locks.filter(({ from }) => from <= to).map(({ key, ...lock }) => ({ ...lock, label: key, text: '' })),
    marks: marks
      .filter((mark) => mark.at <= to)
      .map(({ letter, ...mark }) => ({
        ...mark,
        label: says.markLabel(mark.kind, letter),
        text: says.mark(mark.kind, letter),
      })),
  };
}

/**
 * The explanations under a transaction's lanes. Violations are not included, because the Agreement panel shows them.
 */
function linesOf(seen: SeenTransaction, world: SiteWorld, strings: ViewStrings): readonly Statement[] {
  const { tid, sites, endings, lanes } = seen;
  const each = sites.flatMap((site): readonly Statement[] => {
    const record = world.nodes[site];
    const state = memoryOf(record);
    const live = state?.live[tid];
    const entry = record?.status === 'down' ? writtenOf(record)?.entries[tid] : undefined;
    if (endings[site] !== undefined) return [];
    // It has its locks, and votes with the next batch.
    if (state !== null && live?.wait === 'locks' && waitsFor(state.locks, tid).length === 0) return [];
    if (state !== null && live !== undefined)
      return [lineOf(site, live, state, { crashed: wasDown(lanes[site]), world }, strings)];
    return state === null && entry !== undefined
      ? [statement('warn', strings.lines.down(site, strings.states[entry.state]), 'BHG §7.5, recovery', site)]
      : [];
  });
  return [...survivors(seen, world, strings), ...each];
}

/** What the remaining sites would decide now without the coordinator (BHG §7.5, TR1 to TR4). */
function survivors(
  { tid, sites, letters }: SeenTransaction,
  { nodes }: SiteWorld,
  { lines, rules }: ViewStrings,
): readonly Statement[] {
  const env = sites.flatMap((site) => memoryOf(nodes[site])?.env ?? [])[0];
  if (env === undefined || countsVotes(env) || decidesAlone(env) || isOperational(nodes[sites[0]!], tid)) return [];
  const up = sites.filter((site) => isOperational(nodes[site], tid));
  const by = (letter: StateLetter) => up.filter((site) => letters[site] === letter);
  const may = (rule: string, source: string) => [statement('good', lines.canDecide(up, rule), `BHG §7.5, ${source}`)];
  if (by('a').length > 0) return may(rules.tr1, 'TR1');
  if (by('c').length > 0) return may(rules.tr2, 'TR2');
  if (up.length === 0) return [statement('bad', lines.totalFailure(), 'BHG §7.5, total failure')];
  if (by('q').length > 0) return [];
  return by('p').length > 0
    ? may(rules.tr4(by('p'), ruleOn(env, 'tr4-precommits-first')), 'TR4')
    : may(rules.tr3(by('w')), 'TR3');
}

function lineOf(
  site: NodeId,
  live: ActiveTransaction,
  { env, locks }: SiteState,
  { crashed, world }: { readonly crashed: boolean; readonly world: SiteWorld },
  strings: ViewStrings,
): Statement {
  const { lines, states } = strings;
  const { wait, leader, said, reported, recovering, entry } = live;
  const { tid, sites, up, state } = entry;
  const line = (mood: Severity, text: string, source: string) => statement(mood, text, source, site);
  const silent = (all: readonly NodeId[]) => all.filter((other) => !said.includes(other));
  if (recovering) {
    const others = up.filter((other) => other !== site);
    return line('warn', lines.recovering(site, crashed, others), 'BHG §7.5, recovery');
  }
  if (wait === 'locks') return line('warn', lines.waitsForLocks(site, waitsFor(locks, tid)), 'BHG §3.2');
  if (wait === 'votes') return line('plain', lines.awaitsVotes(site, silent(sites)), 'BHG §7.5, step 3');
  if (wait === 'acks') return line('plain', lines.awaitsAcks(site, silent(up)), 'BHG §7.5, step 4');
  if (wait === 'states') {
    const missing = up.filter((other) => reported[other] === undefined);
    return line('warn', lines.asksStates(site, missing), 'BHG §7.5, termination');
  }
  if (wait === 'retry' || wait === 'blocked') {
    const { commit, abort, votes } = quorumsOf(env, sites.length);
    return line('bad', lines.blocked(site, commit, abort, votes), 'Skeen ’82');
  }
  // For a waiting participant, explain what its own state allows.
  if (state === 'q') return line('plain', lines.mayAbort(site), 'BHG §7.4');
  if (decidesAlone(env)) return line('warn', lines.byTimeout(site, state === 'p' ? 'commit' : 'abort'), 'Skeen §5');
  // Every participant is uncertain for a moment. That deserves a warning only if the coordinator has stopped.
  const isLeaderUp = world.nodes[leader]?.status === 'up';
  if (state === 'w') return line(isLeaderUp ? 'plain' : 'warn', lines.uncertain(site, leader), 'BHG §7.4');
  return line('plain', lines.waitsForCoordinator(site, leader, states[state]), 'BHG §7.5');
}
