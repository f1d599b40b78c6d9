/** Replays every scenario to its end and checks the claims in its description. */
import { items } from '#base/sequence.ts';
import type { Plain } from '#model/protocol.ts';
import { ballotOf } from '#protocols/shared/ballots/node/ballot.ts';
import {
  answersTo,
  expectVerdict,
  namesOf,
  notesIn,
  replayScenario,
  type ScenarioExpectations,
  type ScenarioRun,
} from '#testing/runs/scenario-run.ts';
import { describe, expect, test } from 'vitest';
import { expectedCost } from '#protocols/multi-paxos/view/panels.ts';
import type { PaxosObserved } from '#protocols/multi-paxos/verify/observer.ts';
import { recordAt } from '#protocols/multi-paxos/verify/observer.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import type { ScenarioId } from './scenarios.ts';
import type { NoteParams } from '#protocols/multi-paxos/node/notes.ts';
import type { ServerState } from '#protocols/multi-paxos/node/state.ts';
import { sweep } from '#testing/vitest/sweep.ts';

type Run = ScenarioRun<PaxosObserved>;

const runs = new Map<string, Run>();

function replayed(id: string): Run {
  const run = runs.get(id) ?? replayScenario<PaxosObserved>(multiPaxos, id);
  runs.set(id, run);
  return run;
}

const notes = notesIn<NoteParams>();

/** Returns a server's state as the command line reports it. */
function server({ world }: Run, id: string) {
  return multiPaxos.report(world.nodes[id]!, id) as unknown as {
    role: string;
    ballot: string;
    promised: string;
    commitUpTo: number;
    applied: number;
    accepted: Record<string, { ballot: string; value: string }>;
    decided: Record<string, string>;
    stateMachine: Record<string, string>;
    configuration: string;
    snapshot: Plain;
  };
}

/** Returns the slots that a server applied, in the order in which it applied them. */
function appliedAt({ moments }: Run, id: string): readonly number[] {
  return moments
    .filter(({ node }) => node === id)
    .flatMap(({ effects }) =>
      effects.flatMap((effect) =>
        effect.type === 'fact' && effect.fact.type === 'claims' && effect.fact.claim === 'applies'
          ? [effect.fact.with['slot'] as number]
          : [],
      ),
    );
}

/** What was chosen in each slot: `1.1 put x 1`. */
function chosen({ observed }: Run): readonly string[] {
  return items(observed.slots).map(({ chosen: truth }) => truth?.value ?? '–');
}

const answers = (run: Run, client: string) => answersTo(multiPaxos, run, client);

function sent({ moments }: Run, type: string): number {
  return moments.reduce(
    (count, { effects }) =>
      count +
      effects.filter((effect) => effect.type === 'send' && (effect.message as { type: string }).type === type).length,
    0,
  );
}

/** Returns the messages, rounds and fsyncs per command, and the client latency. */
function costOf(id: ScenarioId) {
  const { messages, prepares, accepts, forcedWrites, commands, waited, answers: answered } = replayed(id).observed.cost;
  return {
    messages: messages / commands,
    rounds: (prepares + accepts) / commands,
    writes: forcedWrites / commands,
    wait: waited / answered,
    commands,
  };
}

const FIVE = ['n1', 'n2', 'n3', 'n4', 'n5'];
const FIRST = ballotOf(1, 'n1', FIVE);

const CLAIMS: ScenarioExpectations<ScenarioId, Run> = {
  'one-write': (run) => {
    expect([sent(run, 'Prepare'), sent(run, 'Accept')]).toEqual([2, 2]);
    expect(answers(run, 'c1')).toEqual(['put x 1 → null']);
    expect(chosen(run)).toEqual(['put x 1']);
  },
  'steady-leader': (run) => {
    expect(notes(run, 'leads')).toMatchObject([{ node: 'n1', with: { ballot: FIRST } }]);
    expect(notes(run, 'leads')[0]!.at).toBeLessThanOrEqual(200);
    expect(notes(run, 'chosen').find(({ with: { value } }) => value === 'put x 1')!.at).toBeLessThanOrEqual(300);
    expect(sent(run, 'Prepare')).toBe(4);
    expect(answers(run, 'c1').length + answers(run, 'c2').length).toBeGreaterThan(12);
  },
  'rung-basic': (run) => {
    expect(new Set(notes(run, 'prepares').map(({ node }) => node)).size).toBeGreaterThanOrEqual(3);
    expect(notes(run, 'abandons').length).toBeGreaterThan(20);
    expect(costOf('rung-basic').messages).toBeGreaterThan(25);
  },
  'rung-leader': (run) => {
    expect(notes(run, 'abandons')).toEqual([]);
    expect(new Set(notes(run, 'proposes').map(({ node }) => node))).toEqual(new Set(['n1']));
    expect(costOf('rung-leader').messages).toBeCloseTo(20, 0);
    expect(costOf('rung-leader').rounds).toBeCloseTo(2, 1);
  },
  'rung-multi': (run) => {
    expect(sent(run, 'Prepare')).toBe(4);
    expect(costOf('rung-multi').messages).toBeCloseTo(12, 0);
    expect(costOf('rung-multi').rounds).toBeCloseTo(1, 1);
    expect(costOf('rung-multi').writes).toBeCloseTo(5, 0);
  },
  'rung-pipelined': (run) => {
    expect(
      Math.max(
        ...run.moments.map(
          ({ world }) => Object.keys((world.nodes['n1']!.state as ServerState | null)?.proposals ?? {}).length,
        ),
      ),
    ).toBe(3);
    expect(costOf('rung-pipelined').messages).toBeCloseTo(12, 0);
    expect(costOf('rung-pipelined').wait).toBeLessThan(costOf('rung-multi').wait * 0.8);
  },
  'rung-full': (run) => {
    expect(sent(run, 'Commit')).toBe(0);
    expect(costOf('rung-full').messages).toBeCloseTo(8, 0);
  },
  'rung-thrifty': (run) => {
    expect(costOf('rung-thrifty').messages).toBeCloseTo(4, 0);
    expect(sent(run, 'CatchUp')).toBeGreaterThan(5);
    for (const id of FIVE) expect(server(run, id).stateMachine).toEqual(server(run, 'n1').stateMachine);
  },
  'leader-crash': (run) => {
    const [first, second] = notes(run, 'leads');
    expect(second!.with.ballot).toBeGreaterThan(first!.with.ballot);
    expect(
      notes(run, 'proposes')
        .filter(({ node }) => node === second!.node)
        .map(({ with: { value } }) => value),
    ).toEqual(['put y 2']);
    expect(server(run, 'n1')).toMatchObject({ role: 'follower', stateMachine: { x: '1', y: '2' } });
    expect(answers(run, 'c1')).toEqual(['put x 1 → null', 'put y 2 → null']);
  },
  preemption: (run) => {
    expect(notes(run, 'preempted')).toMatchObject([{ node: 'n1', with: { role: 'leading' } }]);
    expect(notes(run, 'proposes-elsewhere')).toMatchObject([
      { node: 'n1', with: { slot: 1, value: 'put x 1', other: 'put y 2', leader: 'n3' } },
    ]);
    expect(chosen(run)).toEqual(['put y 2', 'put x 1']);
    expect(answers(run, 'c1')).toEqual(['put x 1 → null']);
  },
  pipelining: (run) => {
    const order = notes(run, 'chosen').map(({ with: { slot } }) => slot);
    expect(order).toEqual([2, 3, 1]);
    expect(chosen(run)).toEqual(['put x 1', 'put y 2', 'put z 3']);
    for (const id of ['n1', 'n2', 'n3'])
      expect(server(run, id)).toMatchObject({ applied: 3, stateMachine: { x: '1', y: '2', z: '3' } });
  },
  'pipelining-broken': (run) => {
    expect(appliedAt(run, 'n1')).toEqual([2, 3, 1]);
    expect(notes(run, 'chosen').map(({ with: { slot } }) => slot)).toEqual([2, 3, 1]);
  },
  hole: (run) => {
    expect(
      notes(run, 'proposes')
        .filter(({ node }) => node === 'n2')
        .map(({ with: { slot, why } }) => `${slot} ${why}`),
    ).toEqual(['1 hole', '2 adopted', '3 new']);
    expect(chosen(run)).toEqual(['no-op', 'put y 2', 'put z 3']);
    expect(server(run, 'n1').stateMachine).toEqual({ y: '2', z: '3' });
  },
  'hole-broken': (run) => {
    expect(chosen(run)).toEqual(['–', 'put y 2', 'put z 3']);
    for (const id of FIVE) expect(server(run, id)).toMatchObject({ applied: 0, stateMachine: {} });
    expect(answers(run, 'c1')).toEqual(['put z 3 → unknown']);
  },
  'stale-commit': (run) => {
    expect(notes(run, 'vote-is-of-another-ballot').find(({ with: { slot } }) => slot === 3)).toMatchObject({
      node: 'n3',
      with: { value: 'put x stale' },
    });
    expect(server(run, 'n3')).toMatchObject({ applied: 3, stateMachine: { x: 'fresh', y: '1' } });
  },
  'stale-commit-broken': (run) => {
    expect(server(run, 'n3').stateMachine['x']).toBe('stale');
    expect(server(run, 'n1').stateMachine['x']).toBe('fresh');
  },
  'truncated-promise': (run) => {
    expect(notes(run, 'promised').find(({ node, with: { to } }) => node === 'n2' && to === 'n3')!.with.snapshot).toBe(
      8,
    );
    expect(notes(run, 'snapshot-installed')).toMatchObject([{ node: 'n3', with: { from: 'n2', applied: 0 } }]);
    expect(server(run, 'n3').stateMachine).toEqual(server(run, 'n2').stateMachine);
    expect(answers(run, 'c1').at(-1)).toBe('put x 9 → null');
  },
  'truncated-promise-broken': (run) => {
    expect(notes(run, 'proposes').find(({ node, with: { slot } }) => node === 'n3' && slot === 1)).toMatchObject({
      with: { value: 'no-op', why: 'hole' },
    });
    expect(recordAt(run.observed, 1).learned!.value).toBe('register c1');
    expect(run.violated).toContain('LogAgreement');
    expect(server(run, 'n3').stateMachine).not.toEqual(server(run, 'n2').stateMachine);
  },
  'known-slots': (run) => {
    expect(notes(run, 'prepares').at(-1)).toMatchObject({ node: 'n3', with: { fromSlot: 1 } });
    expect(chosen(run)).toEqual(['put x 1', 'put y 2']);
    expect(server(run, 'n3').stateMachine).toEqual({ x: '1', y: '2' });
  },
  'known-slots-broken': (run) => {
    expect(notes(run, 'prepares').at(-1)).toMatchObject({ node: 'n3', with: { fromSlot: 3 } });
    expect(server(run, 'n3').decided['1']).toBe('no-op');
    expect(chosen(run)[0]).toBe('put x 1');
  },
  'promise-for-all': (run) => {
    expect(
      notes(run, 'accept-refused').find(
        ({ node, with: { from, slot } }) => node === 'n2' && from === 'n1' && slot === 2,
      ),
    ).toBeDefined();
    expect(chosen(run)[1]).toBe('put y 3');
  },
  'promise-for-all-broken': (run) => {
    const counted = notes(run, 'chosen')
      .filter(({ with: { slot } }) => slot === 2)
      .map(({ node, with: { value } }) => `${node} ${value}`);
    expect(counted).toEqual(['n1 put y 1', 'n3 put y 3']);
  },
  'duplicate-command': (run) => {
    expect(chosen(run).filter((value) => value === 'append x a')).toHaveLength(2);
    expect(
      notes(run, 'proposes')
        .filter(({ node, with: { value } }) => node === 'n3' && value === 'append x a')
        .map(({ with: { why } }) => why),
    ).toEqual(['adopted', 'new']);
    expect(notes(run, 'duplicate-skipped').length).toBeGreaterThan(2);
    expect(answers(run, 'c1').at(-1)).toBe('get x → a');
  },
  'duplicate-command-broken': (run) => expect(answers(run, 'c1').at(-1)).toBe('get x → aa'),
  'ballot-reuse': (run) => {
    expect(
      notes(run, 'prepares')
        .filter(({ node }) => node === 'n1')
        .map(({ with: { ballot } }) => ballot),
    ).toEqual([FIRST, ballotOf(2, 'n1', FIVE)]);
    for (const id of ['n1', 'n2', 'n3']) expect(server(run, id).stateMachine).toEqual({ x: '2' });
  },
  'ballot-reuse-broken': (run) => {
    expect(notes(run, 'prepares').map(({ with: { ballot } }) => ballot)).toEqual([FIRST, FIRST]);
    expect(server(run, 'n2').decided['1']).toBe('put x 1');
    expect(server(run, 'n1').decided['1']).toBe('put x 2');
  },
  duel: (run) => {
    expect(notes(run, 'abandons').length).toBeGreaterThan(0);
    expect([...chosen(run)].toSorted()).toEqual(['put x 1', 'put y 2']);
    expect([answers(run, 'c1'), answers(run, 'c2')]).toEqual([['put x 1 → null'], ['put y 2 → null']]);
  },
  'duel-broken': (run) => {
    expect(chosen(run)).toEqual(['–']);
    expect(notes(run, 'abandons').length).toBeGreaterThan(200);
  },
  reconfiguration: (run) => {
    const [change] = notes(run, 'reconfigures');
    expect(change).toMatchObject({ node: 'n1', with: { members: ['n1', 'n4', 'n5'], slot: 5, from: 9 } });
    const counted = notes(run, 'chosen');
    for (const {
      with: { slot, acks },
    } of counted)
      for (const id of acks) expect(slot < change!.with.from ? ['n1', 'n2', 'n3'] : ['n1', 'n4', 'n5']).toContain(id);
    expect(counted.filter(({ at }) => at >= change!.at && at < change!.at + 200).length).toBeGreaterThan(2);
    expect(answers(run, 'c2').at(-1)).toBe('put y 4 → null');
    expect(server(run, 'n5').stateMachine).toEqual({ x: '1', y: '4', z: '3' });
  },
  'reconfiguration-broken': (run) => expect(run.violated[0]).toBe('ConfigWindow'),
  window: (run) => {
    expect(notes(run, 'window-full').length).toBeGreaterThan(0);
    const change = notes(run, 'chosen').find(({ with: { slot } }) => slot === 1)!;
    for (const {
      at,
      with: { slot, acks },
    } of notes(run, 'chosen').filter(({ with: { slot } }) => slot >= 3)) {
      expect(at).toBeGreaterThan(change.at);
      expect(acks.filter((id) => ['n1', 'n4', 'n5'].includes(id)).length, `slot ${slot}`).toBeGreaterThanOrEqual(2);
    }
  },
  'window-broken': (run) => {
    const change = notes(run, 'chosen').find(({ with: { slot } }) => slot === 1)!;
    const early = notes(run, 'chosen').filter(({ at, with: { slot } }) => at < change.at && slot >= 3);
    expect(early.map(({ with: { slot } }) => slot)).toEqual(expect.arrayContaining([3, 4]));
    for (const {
      with: { acks },
    } of early)
      expect(acks).not.toContain('n4');
  },
  snapshot: (run) => {
    expect(notes(run, 'snapshot-installed')).toMatchObject([{ node: 'n5', with: { from: 'n1' } }]);
    expect(server(run, 'n5').stateMachine).toEqual(server(run, 'n1').stateMachine);
  },
  'stale-read': (run) => {
    expect(answers(run, 'c2')).toEqual(['put x 2 → null']);
    expect(answers(run, 'c1').at(-1)).toBe('get x local → 1');
    expect(server(run, 'n1').role).toBe('leading');
  },
  'read-round': (run) => {
    expect(notes(run, 'read-round-began').some(({ node }) => node === 'n1')).toBe(true);
    expect(answers(run, 'c1').at(-1)).toBe('get x read-index → 2');
  },
  lease: (run) => {
    expect(notes(run, 'prepare-refused-lease').map(({ node, with: { from, leader } }) => [node, from, leader])).toEqual(
      [
        ['n3', 'n2', FIRST],
        ['n4', 'n2', FIRST],
        ['n5', 'n2', FIRST],
      ],
    );
    expect(notes(run, 'read-by-lease').filter(({ node }) => node === 'n1').length).toBeGreaterThanOrEqual(2);
    expect(notes(run, 'lease-expired').some(({ node, at }) => node === 'n1' && at > 1_100)).toBe(true);
    expect(answers(run, 'c1')).toEqual(['put x 1 → null', 'get x → 1', 'get x → 1', 'get x → 2']);
    expect(answers(run, 'c2')).toEqual(['put x 2 → null']);
  },
  'lease-broken': (run) => {
    expect(notes(run, 'leads').map(({ node }) => node)).toEqual(['n1', 'n2']);
    expect(answers(run, 'c2')).toEqual(['put x 2 → null']);
    expect(answers(run, 'c1').at(-1)).toBe('get x → 1');
  },
  'lease-pause': (run) => {
    const expired = notes(run, 'lease-expired').find(({ node, at }) => node === 'n1' && at >= 1_450);
    expect(expired).toBeDefined();
    expect(notes(run, 'leads').map(({ node }) => node)).toEqual(['n1', 'n3']);
    expect(notes(run, 'read-by-lease').every(({ node, at }) => node !== 'n1' || at < 600)).toBe(true);
    expect([answers(run, 'c1'), answers(run, 'c2')]).toEqual([['put x 1 → null', 'get x → 1'], ['put x 2 → null']]);
  },
  'lease-clock-skew': (run) => {
    expect(notes(run, 'leads').length).toBe(2);
    expect(answers(run, 'c2')).toEqual(['put x 2 → null']);
    expect(answers(run, 'c1').at(-1)).toBe('get x → 1');
  },
};

describe('each scenario ends as its description says', () => {
  sweep(namesOf(multiPaxos))('%s', (id) => {
    const run = replayed(id);
    expectVerdict(multiPaxos, id, run);
    CLAIMS[id]!(run);
  });
});

test('every scenario has a description of at least one full sentence', () => {
  for (const { id } of multiPaxos.scenarios)
    expect(multiPaxos.strings.en.scenarios[id]!.watch).toMatch(/^[A-Z].{30,}\.$/);
});

sweep([
  ['leader', false],
  ['multi', false],
  ['pipelined', false],
  ['full', false],
  ['full', true],
] as const)('the measured cost of %s matches the theory (thrifty: %s)', (variant, thrifty) => {
  const { messages, rounds, writes } = costOf(thrifty ? 'rung-thrifty' : `rung-${variant}`);
  const theory = expectedCost(variant, 5, thrifty);
  expect(Math.abs(messages - theory.messages)).toBeLessThan(0.5);
  expect(Math.abs(rounds - theory.roundTrips)).toBeLessThan(0.05);
  expect(Math.abs(writes - theory.forcedWrites)).toBeLessThan(0.3);
});
