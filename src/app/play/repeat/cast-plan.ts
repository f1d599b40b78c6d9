/**
 * Adapts a scenario's plan to a resized cluster. A plan says `crash n3` where it means the leader, and another server may
 * lead there. Both runs are therefore played side by side, and each line is given to the servers with the same roles.
 */
import { keepValidLines } from '#app/play/start/resize.ts';
import { nextMoment } from '#app/run/simulate.ts';
import { isSymbolic } from '#app/share/step-lines.ts';
import type { Miss, StepNote } from '#app/share/steps.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { leaderOf, withLeaderName } from '#kernel/plan.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { nodesOf } from '#model/choice-nodes.ts';
import { CATEGORY, LEADER, type Choice } from '#model/choice.ts';
import { possibleNamesIn } from '#model/name-syntax.ts';
import type { Millis } from '#model/protocol.ts';
import { isPlacement } from '#model/servers.ts';
import { withPlannedNodes } from '#model/planned-nodes.ts';
import { printPlan } from '#model/text.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { LIMITS, type World } from '#model/world.ts';
import { Cast, LEADER_WAIT_MS } from './cast.ts';
import type { Setup, Situation } from './counterpart.ts';
import { followRepair } from './follow-fault.ts';
import { recast, type Casting } from './recast.ts';
import { keysNote, notesOn, type Occurrence } from './step-notes.ts';

/** What became of a line. If `miss` is set, `line` is the original one, and the new plan lacks it. */
export interface CastLine {
  readonly line: Planned;
  readonly miss: Miss | null;
  readonly notes: readonly StepNote[];
}

/** While a line waits for a leader, it is tried again this often. */
const RETRY_MS = 10;

/** Yields after each event. The plan of `resized` is ignored. */
export function* castPlan(original: Setup, resized: Scenario): Generator<undefined, readonly CastLine[]> {
  const from = new PlannedRun(original);
  const to = new PlannedRun({ plugin: original.plugin, scenario: resized });
  const cast = new Cast();
  const lines: CastLine[] = [];
  let delay = 0;
  for (const line of original.scenario.plan) {
    const [at, choice] = line;
    const dependsOnRoles = namesServers(choice, from) || nodesOf(choice).includes(LEADER);
    const found = dependsOnRoles ? yield* findLine(line, delay, from, to, cast) : ([at + delay, choice] as const);
    from.add(line);
    if ('kind' in found || !to.accepts(found)) {
      lines.push({ line, miss: 'kind' in found ? found : { kind: 'not-understood' }, notes: [] });
      continue;
    }
    to.add(found);
    const waited = found[0] - at - delay;
    delay += waited;
    const notes: StepNote[] = waited > 0 ? [{ kind: 'waited', by: waited, source: 'plan' }] : [];
    if (dependsOnRoles) {
      const was = yield* from.playLastLine();
      const now = yield* to.playLastLine();
      notes.push(...notesOn(was, now, (id) => cast.partnerOf(id) ?? id));
      if (lines.every((one) => one.notes.every(({ kind }) => kind !== 'keys'))) notes.push(...keysNote(was, now));
    }
    lines.push({ line: found, miss: null, notes });
  }
  return lines;
}

/** Gives each repair in another protocol's version of a plan to the server that the fault has hit there. */
export function withFollowingRepairs(original: Setup, other: Setup): Scenario {
  const { plan } = other.scenario;
  if (!plan.some(([, choice]) => CATEGORY[choice.type] === 'fault' && isSymbolic(choice, other))) return other.scenario;
  const from = new PlannedRun(original);
  const to = new PlannedRun(other);
  const ahead = [...original.scenario.plan];
  for (const [at, choice] of plan) {
    if (CATEGORY[choice.type] === 'repair') {
      while (ahead[0] !== undefined && ahead[0][0] < at) from.add(ahead.shift()!);
      runToEnd(from.playUntil(at));
      runToEnd(to.playUntil(at));
    }
    to.add([at, followRepair(choice, from, to)]);
  }
  return printPlan(to.scenario.plan) === printPlan(plan) ? other.scenario : to.scenario;
}

/** An operator's command can name servers too. */
export function namesServers(choice: Choice, { plugin, scenario }: Setup): boolean {
  const words = [...nodesOf(choice), ...(choice.type === 'request' ? possibleNamesIn(choice.command) : [])];
  const { servers } = withPlannedNodes(plugin.protocol, scenario);
  return choice.type === 'server' || words.some((word) => servers.includes(word));
}

/**
 * Plays both runs up to the line, and the resized one further if it has to wait for a leader. If no server gets the right
 * role, the line goes to the most similar one, because the rest of a script usually depends on it.
 */
function* findLine(
  [at, choice]: Planned,
  delay: Millis,
  from: PlannedRun,
  to: PlannedRun,
  cast: Cast,
): Generator<undefined, Planned | Miss> {
  yield* from.playUntil(at);
  yield* to.playUntil(at + delay);
  const casting = { from: from.situation, to: to.situation, cast };
  for (let waited = 0; waited <= LEADER_WAIT_MS; waited += RETRY_MS) {
    yield* to.playUntil(at + delay + waited);
    const found = recastLine(choice, { ...casting, to: to.situation });
    if (!('kind' in found)) return [at + delay + waited, found];
    if (found.kind !== 'no-leader') break;
  }
  to.world = casting.to.world;
  const similar = recastLine(choice, { ...casting, ignoresLeader: true });
  return 'kind' in similar ? similar : [at + delay, similar];
}

/** A name such as `leader` stays in the line, so that it still applies after other changes. */
function recastLine(choice: Choice, casting: Casting): Choice | Miss {
  const { from, to } = casting;
  const resolve = ({ plugin, scenario, world }: Situation): Choice =>
    withLeaderName(plugin.protocol, scenario, world, choice);
  const hasLeader = (at: Situation): boolean => !nodesOf(resolve(at)).includes(LEADER);
  // A request has its own ways of waiting.
  if (choice.type !== 'request' && hasLeader(from) && !hasLeader(to))
    return casting.ignoresLeader && !namesServers(choice, from) ? choice : { kind: 'no-leader' };
  if (!namesServers(choice, from)) return choice;
  if (choice.type !== 'partition' || !nodesOf(choice).includes(LEADER) || !hasLeader(from))
    return recast(choice, casting);
  const split = recast(resolve(from), casting);
  if ('kind' in split || split.type !== 'partition') return split;
  // In `partition leader | n1,n2,n3`, the leader leaves the group that also names it.
  const leader = leaderOf(to.plugin.protocol, to.world)!;
  const other = split.groups.find((group) => !group.includes(leader));
  const groups = split.groups.map((group) =>
    group === other ? [...group, leader] : group.map((id) => (id === leader ? LEADER : id)),
  );
  return { ...choice, groups };
}

/** A run whose plan grows line by line while it is played. */
class PlannedRun implements Situation {
  readonly plugin: Setup['plugin'];
  scenario: Scenario;
  world: World;

  constructor({ plugin, scenario }: Setup) {
    this.plugin = plugin;
    this.scenario = { ...scenario, plan: [] };
    this.world = initialWorld(plugin.protocol, scenario);
  }

  get situation(): Situation {
    return { plugin: this.plugin, scenario: this.scenario, world: this.world };
  }

  accepts(line: Planned): boolean {
    const placements = this.scenario.plan.filter(([, choice]) => isPlacement(choice));
    return keepValidLines(this.plugin, this.scenario, [...placements, line]).includes(line);
  }

  add(line: Planned): void {
    this.scenario = { ...this.scenario, plan: [...this.scenario.plan, line] };
  }

  /** Plays the whole plan, and every other event before `time`. */
  *playUntil(time: Millis): Generator<undefined, void> {
    const clock = clockScheduler(this.scenario);
    for (let next = clock(this.world); next !== null && this.world.seq < LIMITS.moments; next = clock(this.world)) {
      const isPlanDone = this.world.planned === this.scenario.plan.length && this.world.restOfLine === undefined;
      if (next[0] >= time && isPlanDone) return;
      this.world = nextMoment(this, this.world, next).world;
      yield;
    }
  }

  *playLastLine(): Generator<undefined, Occurrence> {
    const before = this.situation;
    const [at, line] = this.scenario.plan.at(-1)!;
    yield* this.playUntil(at);
    const choice = withLeaderName(this.plugin.protocol, this.scenario, before.world, line);
    return { ...before, choice, after: this.world };
  }
}
