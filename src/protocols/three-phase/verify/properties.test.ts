/** Correct code never violates these properties, so the tests plant faults in a valid event. */
import { append, replace } from '#base/sequence.ts';
import { checkMoment, initialCheckState, type CheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Effect, NodeId } from '#model/protocol.ts';
import type { Packet, World } from '#model/world.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { runAndCheck } from '#testing/runs/run-and-check.ts';
import { expect, test } from 'vitest';
import type { ThreePhaseObserved } from './observer.ts';
import threePhase from '#protocols/three-phase/index.ts';
import { THREE_PHASE_PROPERTIES, type PropertyParams, type ThreePhaseProperty } from './properties.ts';
import type { ScenarioId } from '#protocols/three-phase/scenarios/scenarios.ts';
import type { SiteMoment, SiteWorld } from './records.ts';
import type {
  Durable,
  DecisionRecord,
  Message,
  SiteDurable,
  SiteMessage,
  SiteState,
} from '#protocols/three-phase/node/state.ts';

interface Good {
  readonly moment: SiteMoment;
  readonly checkState: CheckState;
}

/** All three participants vote yes, and nothing goes wrong. */
const UNDISTURBED: Scenario = {
  ...threePhase.scenarios.find(({ id }) => id === 'three-phases')!.scenario,
  servers: servers(4),
  plan: parsePlan('10ms request c1>n1 put x 1; put y 2; put z 3'),
};

/** The last event of a scenario up to a given time. A null id selects a fault-free transaction. */
function goodAt(id: ScenarioId | null, until: number, config = {}): Good {
  const usual = id === null ? UNDISTURBED : threePhase.scenarios.find((each) => each.id === id)!.scenario;
  const scenario = { ...usual, config: { ...usual.config, ...config } };
  let checkState = initialCheckState(threePhase, scenario);
  let last: SiteMoment | null = null;
  for (const moment of play(threePhase.protocol, scenario, clockScheduler(scenario), 10_000)) {
    if (moment.world.now > until) break;
    if (last !== null) checkState = checkMoment(threePhase, checkState, moment, last.world as World);
    last = moment as SiteMoment;
  }
  return { moment: last!, checkState };
}

/** n1 has all votes, and the pre-commit has reached no site. */
const VOTED = goodAt(null, 45);
/** All sites are committable, and the last acknowledgement is in flight to n1. */
const READY = goodAt(null, 55);
/** All sites have committed. */
const DONE = goodAt(null, 200);

function site({ moment }: Good, node: NodeId): SiteState {
  return moment.world.nodes[node]!.state as SiteState;
}

interface Change {
  readonly state?: Partial<SiteState>;
  readonly disk?: Partial<SiteDurable>;
  readonly effects?: readonly Effect<Message, Durable>[];
  readonly packet?: Packet<Message>;
  readonly at?: number;
}

/** Builds the next event, with the given changes to this site's state and disk. */
function after(good: Good, node: NodeId, { state = {}, disk = {}, effects = [], packet, at }: Change): SiteMoment {
  const { world } = good.moment;
  const durable = { ...site(good, node).disk, ...disk };
  const record = { ...world.nodes[node]!, state: { ...site(good, node), ...state, disk: durable }, durable };
  const next = {
    ...world,
    seq: world.seq + 1,
    now: at ?? world.now,
    nodes: { ...world.nodes, [node]: record },
  } as SiteWorld;
  return {
    ...good.moment,
    choice: { type: 'deliver', packet: packet?.id ?? 'n1>n2#99' },
    node,
    packet: packet ?? null,
    effects,
    losses: [],
    world: next,
  };
}

function verdict<L extends ThreePhaseProperty>(property: L, good: Good, moment: SiteMoment): PropertyParams[L] | null {
  const observed = threePhase.observer.observe(
    good.checkState.observed,
    moment,
    good.moment.world,
  ) as ThreePhaseObserved;
  return THREE_PHASE_PROPERTIES.find(({ name }) => name === property)!.check(moment, good.moment.world, observed) as
    | PropertyParams[L]
    | null;
}

function says(to: NodeId, message: SiteMessage): Effect<Message, Durable> {
  return { type: 'send', to, message };
}

/** A change in which this site decides c1.1 with the given outcome. */
function ending(
  good: Good,
  node: NodeId,
  outcome: DecisionRecord['outcome'],
  why: DecisionRecord['why'] = null,
): Change {
  const { endings, live } = site(good, node);
  const { 'c1.1': _, ...rest } = live;
  const one: DecisionRecord = { tid: 'c1.1', outcome, reads: {}, why };
  const next = endings.length > 0 ? replace(endings, 0, one) : append(endings, one);
  return { state: { endings: next, live: rest }, disk: { endings: next, entries: {} } };
}

test('a valid event violates no property', () => {
  for (const good of [VOTED, READY, DONE]) {
    expect(good.checkState.violated).toEqual([]);
    for (const { name, kind } of THREE_PHASE_PROPERTIES)
      if (kind === 'always') expect(verdict(name as ThreePhaseProperty, good, after(good, 'n2', {}))).toBeNull();
  }
});

test('AC1 catches a second decision that differs from the first', () => {
  const waiting = goodAt(null, 65);
  expect(verdict('AC1', waiting, after(waiting, 'n2', ending(waiting, 'n2', 'abort', 'told')))).toEqual({
    tid: 'c1.1',
    site: 'n2',
    outcome: 'abort',
    first: 'n1',
    firstOutcome: 'commit',
    assumed: true,
    misjudged: [],
  });
  expect(verdict('AC1', waiting, after(waiting, 'n2', ending(waiting, 'n2', 'commit')))).toBeNull();
});

test('AC2 catches a commit with missing votes', () => {
  const early = goodAt(null, 25);
  expect(verdict('AC2', early, after(early, 'n1', ending(early, 'n1', 'commit')))).toEqual({
    tid: 'c1.1',
    site: 'n1',
    missing: ['n2', 'n3', 'n4'],
    said: 'nothing',
  });
});

test('AC3 catches an abort when all voted yes and nothing failed', () => {
  const calm = goodAt('steady', 150);
  expect(calm.checkState.violated).toEqual([]);
  // The start of a scenario counts as a fault, so move the last fault far into the past.
  const settled = {
    ...VOTED,
    checkState: {
      ...VOTED.checkState,
      observed: { ...(VOTED.checkState.observed as ThreePhaseObserved), lastFault: -10_000 },
    },
  };
  expect(verdict('AC3', settled, after(settled, 'n1', ending(settled, 'n1', 'abort', 'vote-timeout')))).toEqual({
    tid: 'c1.1',
    site: 'n1',
    sites: ['n1', 'n2', 'n3', 'n4'],
  });
  expect(verdict('AC3', VOTED, after(VOTED, 'n1', ending(VOTED, 'n1', 'abort', 'vote-timeout')))).toBeNull();
});

test('AC3 does not require a commit when votes are delayed behind duplicates', { tags: 'slow' }, () => {
  const copied = (reorder: boolean) =>
    runAndCheck(
      threePhase,
      {
        ...UNDISTURBED,
        servers: servers(3),
        clients: ['c1', 'c2', 'c3'],
        seed: 7,
        network: { latency: [20, 45], loss: 0, duplicate: 1, reorder },
        plan: parsePlan('10ms request c1 workload 20ms\n11ms request c2 workload 20ms\n12ms request c3 workload 20ms'),
      },
      1_600,
    );
  const [inOrder, free] = [copied(false), copied(true)];
  expect(inOrder.violated).toEqual([]);
  expect((inOrder.observed as ThreePhaseObserved).slowUntil).toBeGreaterThan(1_000);
  // If messages can overtake a delayed duplicate, it delays nothing and the property still applies.
  expect((free.observed as ThreePhaseObserved).slowUntil).toBe(0);
});

test('AC4 catches a reversed decision', () => {
  expect(verdict('AC4', DONE, after(DONE, 'n2', ending(DONE, 'n2', 'abort', 'told')))).toEqual({
    tid: 'c1.1',
    site: 'n2',
    was: 'commit',
    is: 'abort',
  });
});

test('AC5 and NB catch a transaction that stays undecided without faults', () => {
  const late = after(READY, 'n2', { at: 60_000, state: { live: { ...site(READY, 'n2').live } } });
  expect(verdict('AC5', READY, late)).toMatchObject({ tid: 'c1.1', site: 'n2', state: 'p' });
  expect(verdict('NB', READY, late)).toMatchObject({ tid: 'c1.1', site: 'n2', up: ['n1', 'n2', 'n3', 'n4'] });
  expect(verdict('AC5', READY, after(READY, 'n2', { at: 3_000 }))).toBeNull();
});

test('NB1 and NB2 catch a commit while another site is uncertain', () => {
  expect(verdict('NB1', VOTED, after(VOTED, 'n1', ending(VOTED, 'n1', 'commit')))).toEqual({
    tid: 'c1.1',
    site: 'n1',
    uncertain: 'n2',
  });
  expect(verdict('NB2', VOTED, after(VOTED, 'n1', ending(VOTED, 'n1', 'commit')))).toEqual({
    tid: 'c1.1',
    site: 'n1',
    other: 'n2',
    state: 'w',
  });
  expect(verdict('NB2', READY, after(READY, 'n1', ending(READY, 'n1', 'commit')))).toBeNull();
});

test('Rank catches a reply to a superseded coordinator', () => {
  const { moment } = READY;
  const packet = {
    id: 'n1>n2#50',
    from: 'n1',
    to: 'n2',
    message: { type: 'StateReq', tid: 'c1.1', rank: 10, after: null },
    sent: 0,
    seq: 0,
    due: 0,
    held: false,
  } as const;
  const state = says('n1', { type: 'State', tid: 'c1.1', rank: 10, reported: { state: 'p', attempt: 10, reads: {} } });
  const observed = READY.checkState.observed as ThreePhaseObserved;
  const seen = { ...observed.seen[0]!, obeyed: { n2: 12 } };
  const good = { moment, checkState: { ...READY.checkState, observed: { ...observed, seen: [seen] } } };
  expect(verdict('Rank', good, after(good, 'n2', { packet, effects: [state] }))).toEqual({
    tid: 'c1.1',
    site: 'n2',
    message: 'StateReq',
    from: 'n1',
    rank: 10,
    obeyed: 12,
  });
  expect(verdict('Rank', READY, after(READY, 'n2', { packet, effects: [state] }))).toBeNull();
});

test('Quorum catches a commit or abort without enough votes', () => {
  const voted = goodAt(null, 45, { variant: 'quorum' });
  expect(verdict('Quorum', voted, after(voted, 'n1', ending(voted, 'n1', 'commit')))).toEqual({
    tid: 'c1.1',
    site: 'n1',
    outcome: 'commit',
    need: 3,
    have: ['n1'],
  });
  expect(verdict('Quorum', voted, after(voted, 'n2', ending(voted, 'n2', 'abort', 'pre-aborted')))).toMatchObject({
    outcome: 'abort',
    need: 2,
    have: [],
  });
  const ready = goodAt(null, 55, { variant: 'e3pc' });
  expect(verdict('Quorum', ready, after(ready, 'n1', ending(ready, 'n1', 'commit')))).toBeNull();
});

test('WAL catches a message whose record is not on disk', () => {
  const { moment } = VOTED;
  const bare = { state: {}, disk: { entries: {} } };
  const was = { ...VOTED, moment: after(VOTED, 'n2', bare) };
  const missing = (message: SiteMessage) =>
    verdict('WAL', was, { ...after(was, 'n2', { effects: [says('n1', message)] }) })?.missing;
  expect(missing({ type: 'Yes', tid: 'c1.1', reads: {} })).toBe('yes');
  expect(missing({ type: 'Ack', tid: 'c1.1', rank: 10, state: 'p' })).toBe('pre-commit');
  expect(missing({ type: 'StateReq', tid: 'c1.1', rank: 12, after: null })).toBe('rank');
  expect(missing({ type: 'DoCommit', tid: 'c1.1', reads: {} })).toBe('decision');
  expect(missing({ type: 'Elect', tid: 'c1.1' })).toBeUndefined();
  expect(moment.world.now).toBe(40);
});

test('InDoubtLocks catches a lock that is released too early', () => {
  expect(verdict('InDoubtLocks', VOTED, after(VOTED, 'n3', { state: { locks: {} } }))).toEqual({
    tid: 'c1.1',
    site: 'n3',
    state: 'w',
    key: 'y',
  });
});

test('the expected outcomes of a run are observed', () => {
  const sighted = ({ checkState }: Good) => checkState.sighted.map(({ property }) => property);
  expect(sighted(DONE)).toEqual(expect.arrayContaining(['Committed', 'Answered']));
  expect(sighted(goodAt('crash-uncertain', 700))).toEqual(expect.arrayContaining(['Aborted', 'Terminated']));
});

test.each([
  ['coordinator-crash', false],
  ['crash-uncertain', false],
  ['split-brain', false],
  ['split-quorum', true],
  ['total-failure', true],
] as const)('Blocked in %s: %s', (id, blocked) => {
  expect(goodAt(id, 1_400).checkState.sighted.some(({ property }) => property === 'Blocked')).toBe(blocked);
});

test('a false suspicion excuses NB1 only if it concerns the uncertain site or one that has committed', () => {
  const moment = after(VOTED, 'n1', ending(VOTED, 'n1', 'commit'));
  const observed = threePhase.observer.observe(
    VOTED.checkState.observed,
    moment,
    VOTED.moment.world,
  ) as ThreePhaseObserved;
  const property = THREE_PHASE_PROPERTIES.find(({ name }) => name === 'NB1')!;
  const exemptionAfter = (site: NodeId) => {
    const seen = observed.seen.map((known) => ({ ...known, misjudged: [{ by: 'n3', site, at: 0 }] }));
    return property.exemption!({ tid: 'c1.1', site: 'n3', uncertain: 'n2' }, { ...observed, seen }, moment)?.kind;
  };
  expect(['n1', 'n2', 'n4'].map(exemptionAfter)).toEqual(['false-suspicion', 'false-suspicion', undefined]);
});
