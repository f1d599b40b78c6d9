/** Compares the forecast with what happens when the primary really crashes and a replica takes over. */
import { expect, test } from 'vitest';
import { items } from '#base/sequence.ts';
import { apply } from '#kernel/kernel.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, clockSchedulerUntil } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import type { Log } from '#protocols/primary-backup/node/state.ts';
import { primaryBackup } from '#protocols/primary-backup/primary-backup.ts';
import { forecastOf, type FailoverForecast } from './forecast.ts';
import { hasEntry } from './guarantees.ts';
import { claimed, observer, type ClusterMoment, type ClusterWorld, type Observed } from './observer.ts';
import { primaryBackupTests } from './random-tests.ts';

/** The number of events between two crashes, and how long an automatic failover may take. */
const [STRIDE, FAILOVER_MS] = [83, 3_000];

/** A copy of a run that continues without its plan. */
class Fork {
  world: ClusterWorld;
  observed: Observed;
  /** The first server that was promoted in the copy, with its log at that moment. */
  promoted: { readonly node: NodeId; readonly log: Log } | null = null;
  private readonly scenario: Scenario;

  constructor(scenario: Scenario, world: ClusterWorld, observed: Observed) {
    this.scenario = { ...scenario, plan: scenario.plan.slice(0, world.planned) };
    this.world = world;
    this.observed = observed;
  }

  take(choice: Choice, at = this.world.now): void {
    const moment = apply(primaryBackup, this.scenario, this.world, choice, at);
    this.observed = observer.observe(this.observed, moment, this.world);
    this.world = moment.world;
    if (claimed(moment, 'promoted').length > 0)
      this.promoted ??= { node: moment.node!, log: memoryOf(this.world.nodes[moment.node!])!.log };
  }

  /** Runs for this long, or until a promotion. */
  run(duration: Millis): void {
    const [schedule, end] = [clockScheduler(this.scenario), this.world.now + duration];
    for (let next = schedule(this.world); next !== null && next[0] <= end; next = schedule(this.world)) {
      if (this.promoted !== null) return;
      this.take(next[1], next[0]);
    }
  }
}

const opsOf = (writes: readonly { readonly op: OpId }[]) => writes.map(({ op }) => op);

/** Crashes the primary and tries every replica, both at once and after the messages in flight have arrived. */
function failovers(start: () => Fork, forecast: Exclude<FailoverForecast, { kind: 'split-brain' }>): readonly Fork[] {
  const crashed = () => {
    const fork = start();
    if (forecast.primary !== null) fork.take({ type: 'crash', node: forecast.primary });
    return fork;
  };
  const first = crashed();
  const { failover, members } = first.observed.policy!;
  if (failover !== 'operator') {
    first.run(FAILOVER_MS);
    return [first];
  }
  const replicas = members.filter((id) => first.world.nodes[id]!.status === 'up');
  return replicas.flatMap((node) =>
    [0, 600].map((wait) => {
      const fork = crashed();
      if (wait > 0) fork.run(wait);
      fork.take({ type: 'request', node, command: 'promote' });
      return fork;
    }),
  );
}

/** Returns the number of failovers that it has compared. */
function compare(scenario: Scenario, { world }: ClusterMoment, observed: Observed): number {
  const forecast = forecastOf(world, observed, observed.policy!);
  if (forecast.kind === 'split-brain') return 0;
  const forks = failovers(() => new Fork(scenario, world, observed), forecast);
  const lostBefore = opsOf(observed.writes.lost);
  const where = `event ${world.seq}`;
  return forks.filter(({ promoted, observed: after }) => {
    if (promoted === null) return false;
    if (forecast.kind === 'stuck') expect.fail(`${where}: ${promoted.node} took over after all`);
    const lost = opsOf(items(after.writes.all).filter((write) => !hasEntry(promoted.log, write)));
    const added = lost.filter((op) => !lostBefore.includes(op));
    // An automatic failover may pick a replica that is not listed, but then it loses no more than a listed one.
    const own = forecast.outlooks.filter(({ node }) => node === promoted.node);
    const outlooks = own.length > 0 ? own : forecast.outlooks;
    expect(opsOf(outlooks.flatMap(({ possible }) => possible)), where).toEqual(expect.arrayContaining(added));
    expect(added, where).toEqual(expect.arrayContaining(opsOf(outlooks[0]!.certain)));
    return true;
  }).length;
}

test.each(['hold n1>n2', 'cut n1-n2'])('after %s, a write that has not arrived is certain to be lost', (fault) => {
  const plan = parsePlan(`300ms ${fault}\n400ms request c1 put x 1`);
  const scenario = {
    ...primaryBackupTests(1, []).scenario,
    servers: ['n1', 'n2'],
    config: {},
    network: DEFAULT_NETWORK,
    plan,
  };
  const moments = [...play(primaryBackup, scenario, clockSchedulerUntil(scenario, 600), 1_000)];
  const observed = moments
    .slice(1)
    .reduce((known, moment, i) => observer.observe(known, moment, moments[i]!.world), observer.initial(scenario));
  expect(forecastOf(moments.at(-1)!.world, observed, observed.policy!)).toMatchObject({
    outlooks: [{ node: 'n2', certain: [{ op: 'c1.1' }] }],
  });
});

const SEEDS = 12;

test.each(Array.from({ length: SEEDS }, (_, i) => i + 1))(
  'seed %i: real failovers lose what the forecast says',
  { tags: 'slow' },
  (seed) => {
    const { scenario } = primaryBackupTests(seed, []);
    let [observed, compared] = [observer.initial(scenario), 0];
    let was: ClusterWorld | null = null;
    for (const moment of play(primaryBackup, scenario, clockSchedulerUntil(scenario, 7_000), 2_500)) {
      if (was !== null) observed = observer.observe(observed, moment, was);
      was = moment.world;
      if (was.seq % STRIDE === STRIDE - 1) compared += compare(scenario, moment, observed);
    }
    expect(compared).toBeGreaterThan(0);
  },
);
