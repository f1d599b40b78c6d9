/** Replays every scenario to the end and checks the claims in its description. */
import { items } from '#base/sequence.ts';
import {
  expectVerdict,
  namesOf,
  replayScenario,
  type ScenarioExpectations,
  type ScenarioRun,
} from '#testing/runs/scenario-run.ts';
import { describe, expect, test } from 'vitest';
import type { TwoPhaseObserved } from '#protocols/two-phase/verify/observer.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import type { ScenarioId } from './scenarios.ts';
import type { NoteParams } from '#protocols/two-phase/node/notes.ts';
import type { Message } from '#protocols/two-phase/node/state.ts';
import { sweep } from '#testing/vitest/sweep.ts';

type Run = ScenarioRun<TwoPhaseObserved>;

/** When and where a note was emitted, as in `390 n2`, optionally for one transaction only. */
function noted(run: Run, note: keyof NoteParams, tid: string | null = null): readonly string[] {
  return run.moments.flatMap(({ node, effects, world }) =>
    effects.flatMap((effect) =>
      effect.type === 'note' && effect.note === note && (tid === null || effect.with['tid'] === tid)
        ? [`${world.now} ${node}`]
        : [],
    ),
  );
}

function nodesThat(run: Run, note: keyof NoteParams, tid: string | null = null): readonly string[] {
  return noted(run, note, tid).map((line) => line.split(' ')[1]!);
}

/** How many commit protocol messages a transaction needed, from PREPARE to ACK. */
function strings({ moments }: Run, tid: string): number {
  return moments.flatMap(({ effects }) =>
    effects.filter(
      (effect) =>
        effect.type === 'send' &&
        ['PREPARE', 'VOTE', 'COMMIT', 'ABORT', 'ACK'].includes((effect.message as Message).type) &&
        (effect.message as { tid: string }).tid === tid,
    ),
  ).length;
}

/** The coordinator's log records for a transaction. `!` marks a forced record. */
function records({ moments }: Run, tid: string): readonly string[] {
  return moments.flatMap(({ effects }) =>
    effects.flatMap((effect) => {
      if (effect.type !== 'fact' || effect.fact.type !== 'claims' || effect.fact.claim !== 'logs') return [];
      const { role, record, forced, tid: of } = effect.fact.with;
      return role === 'coordinator' && of === tid ? [`${String(record)}${forced === true ? '!' : ''}`] : [];
    }),
  );
}

/** The contents of all stores, as the command line reports them. */
function stores({ world }: Run): Record<string, string> {
  return Object.assign(
    {},
    ...Object.entries(world.nodes).map(([id, record]) => twoPhase.report(record, id)['store'] ?? {}),
  ) as Record<string, string>;
}

function inDoubt({ world }: Run): readonly string[] {
  return Object.entries(world.nodes)
    .filter(([id, record]) => ((twoPhase.report(record, id)['inDoubt'] as string[] | undefined) ?? []).length > 0)
    .map(([id]) => id);
}

/** The outcome of each operation. */
function answers({ history }: Run): readonly string[] {
  return items(history.operations).map(
    ({ op, returned }) =>
      `${op} ${returned === null ? '…' : returned.outcome === 'ok' ? JSON.stringify(returned.result) : returned.outcome}`,
  );
}

function outcome({ observed }: Run, tid = 'c1.1') {
  return observed.transactions.find((known) => known.tid === tid)!.outcome;
}

const ALL = { x: '1', y: '2', z: '3' };

const CLAIMS: ScenarioExpectations<ScenarioId, Run> = {
  'all-or-nothing': (run) => expect([outcome(run), stores(run)]).toEqual(['commit', ALL]),
  'participant-crashes': (run) => {
    expect(nodesThat(run, 'recovers-in-doubt')).toEqual(['n3']);
    expect(nodesThat(run, 'commits')).toEqual(['n2', 'n4', 'n3']);
    expect(stores(run)).toEqual(ALL);
  },
  'blocked-participants': (run) => {
    expect(nodesThat(run, 'aborts')).toEqual(['n2', 'n3', 'n4']);
    expect(noted(run, 'aborts').filter((line) => Number(line.split(' ')[0]) < 600)).toEqual([]);
    expect([stores(run), answers(run)]).toEqual([{}, ['c1.1 fail']]);
  },
  'one-transaction': (run) => {
    expect(nodesThat(run, 'votes-yes')).toEqual(['n2', 'n3']);
    expect([nodesThat(run, 'decides-commit'), nodesThat(run, 'commits')]).toEqual([['n1'], ['n2', 'n3']]);
    expect(stores(run)).toEqual({ x: '1', y: '2' });
  },
  transactions: (run) => {
    expect(Number(noted(run, 'decides-commit')[0]!.split(' ')[0])).toBeLessThan(300);
    expect(run.observed.transactions.length).toBeGreaterThan(12);
    expect(run.sighted).toEqual(expect.arrayContaining(['Committed', 'Aborted']));
    expect(inDoubt(run)).toEqual([]);
  },
  'presumed-nothing': (run) => {
    expect([outcome(run), outcome(run, 'c1.2')]).toEqual(['commit', 'abort']);
    expect(noted(run, 'ack-counted').length).toBe(3 + 2);
    expect([strings(run, 'c1.1'), strings(run, 'c1.2')]).toEqual([12, 10]);
    expect(records(run, 'c1.2')).toEqual(['abort!', 'end']);
  },
  'presumed-abort': (run) => {
    expect([outcome(run), outcome(run, 'c1.2')]).toEqual(['commit', 'abort']);
    expect([noted(run, 'ack-counted', 'c1.1').length, noted(run, 'ack-counted', 'c1.2').length]).toEqual([3, 0]);
    expect([records(run, 'c1.1'), records(run, 'c1.2')]).toEqual([['commit!', 'end'], []]);
  },
  'presumed-commit': (run) => {
    expect([outcome(run), outcome(run, 'c1.2')]).toEqual(['commit', 'abort']);
    expect([noted(run, 'ack-counted', 'c1.1').length, noted(run, 'ack-counted', 'c1.2').length]).toEqual([0, 2]);
    expect([records(run, 'c1.1'), records(run, 'c1.2')]).toEqual([
      ['collecting!', 'commit!'],
      ['collecting!', 'end'],
    ]);
  },
  'read-only-vote': (run) => {
    expect(nodesThat(run, 'votes-read-only', 'c1.1')).toEqual(['n2', 'n3']);
    expect(nodesThat(run, 'commits')).toEqual(['n4']);
    expect(answers(run)).toEqual(['c1.1 {"x":"10","y":"10"}', 'c1.2 {"x":"10","y":"10","z":"11"}']);
  },
  'no-vote': (run) => {
    expect(nodesThat(run, 'votes-no')).toEqual(['n2']);
    expect(nodesThat(run, 'aborts')).toEqual(['n3', 'n4']);
    expect(answers(run)).toEqual(['c1.1 fail', 'c1.2 {"x":"10","y":"10","z":"10"}']);
  },
  'lock-wait': (run) => {
    expect(noted(run, 'waits-for-locks').length).toBeGreaterThanOrEqual(2);
    expect(stores(run)).toEqual({ x: '4', y: '15', z: '11' });
    expect(answers(run)[2]).toBe('c3.1 {"x":"4","y":"15"}');
  },
  deadlock: (run) => {
    expect(nodesThat(run, 'gives-up-locks')).toEqual(['n2']);
    expect([outcome(run, 'c1.1'), outcome(run, 'c2.1')]).toEqual(['commit', 'abort']);
    expect(stores(run)).toMatchObject({ x: '5', y: '15' });
  },
  'coordinator-crash': (run) => {
    expect(run.sighted).toContain('Blocked');
    expect(noted(run, 'peer-knows-nothing').length).toBeGreaterThan(6);
    for (const line of noted(run, 'commits')) expect(Number(line.split(' ')[0])).toBeGreaterThan(1_600);
    expect(nodesThat(run, 'recovers-decision')).toEqual(['n1']);
    expect([stores(run), inDoubt(run)]).toEqual([ALL, []]);
  },
  'cooperative-succeeds': (run) => {
    expect(nodesThat(run, 'peer-tells')).toEqual(['n2', 'n2']);
    for (const line of noted(run, 'commits')) expect(Number(line.split(' ')[0])).toBeLessThan(500);
    expect(stores(run)).toEqual(ALL);
  },
  'cooperative-fails': (run) => {
    expect(run.sighted).toContain('Blocked');
    const late = noted(run, 'commits')
      .filter((line) => !line.endsWith('n2'))
      .map((line) => Number(line.split(' ')[0]));
    expect(late).toHaveLength(2);
    for (const at of late) expect(at).toBeGreaterThan(1_500);
    expect(run.world.nodes['n1']!.status).toBe('down');
  },
  'not-voted-peer': (run) => {
    expect(nodesThat(run, 'peer-aborts-itself')).toEqual(['n4']);
    expect(nodesThat(run, 'refuses-late-prepare')).toEqual(['n4']);
    expect([outcome(run), stores(run), inDoubt(run)]).toEqual(['abort', {}, []]);
  },
  'not-voted-peer-broken': (run) => {
    expect(nodesThat(run, 'votes-yes')).toContain('n4');
    expect([outcome(run), stores(run)]).toEqual(['commit', { z: '3' }]);
  },
  'crash-before-vote': (run) => {
    expect(nodesThat(run, 'votes-yes')).toEqual(['n3', 'n4']);
    expect(noted(run, 'decides-abort-timeout')).toEqual(['730 n1']);
    expect([stores(run), inDoubt(run)]).toEqual([{}, []]);
  },
  'participant-recovery': (run) => {
    expect(noted(run, 'recovers-in-doubt')).toEqual(['700 n3']);
    expect([stores(run), inDoubt(run)]).toEqual([ALL, []]);
  },
  'paxos-commit': (run) => {
    expect(nodesThat(run, 'takes-over')[0]).toBe('n2');
    expect(
      noted(run, 'commits')
        .map((line) => Number(line.split(' ')[0]))
        .every((at) => at < 800),
    ).toBe(true);
    expect(run.sighted).not.toContain('Blocked');
    expect([stores(run), answers(run)]).toEqual([ALL, ['c1.1 {}']]);
  },
  'slow-coordinator': (run) => {
    expect(nodesThat(run, 'takeover-decides')).toEqual(['n2']);
    expect([outcome(run), stores(run)]).toEqual(['commit', ALL]);
  },
  'slow-coordinator-broken': (run) => {
    expect(nodesThat(run, 'chooses-blindly')).toContain('n2');
    expect([outcome(run), stores(run)]).toEqual(['commit', {}]);
  },
  'late-vote': (run) => {
    expect(nodesThat(run, 'takeover-decides')[0]).toBe('n2');
    expect(nodesThat(run, 'acceptor-refuses-vote')).toEqual(expect.arrayContaining(['n2', 'n3']));
    expect([outcome(run), stores(run), inDoubt(run)]).toEqual(['abort', {}, []]);
  },
  'late-vote-broken': (run) => {
    expect(nodesThat(run, 'decides-commit')).toEqual(['n1']);
    expect(stores(run)).toEqual({});
  },
  'early-forget': (run) => {
    expect(noted(run, 'forgets-early')).toEqual(['170 n1']);
    expect(stores(run)).toEqual({ x: '1', z: '3' });
  },
  'early-forget-cured': (run) => {
    expect(nodesThat(run, 'resends-decision')).toContain('n1');
    expect(stores(run)).toEqual(ALL);
  },
  'commit-not-forced': (run) => {
    expect(nodesThat(run, 'presumes')).toEqual(['n1']);
    expect(stores(run)).toEqual({ x: '1', z: '3' });
  },
  'commit-forced': (run) => {
    expect(noted(run, 'recovers-decision')).toEqual(['300 n1']);
    expect(stores(run)).toEqual(ALL);
  },
  'collecting-not-forced': (run) => {
    expect(nodesThat(run, 'votes-no')).toEqual(['n4']);
    expect(stores(run)).toEqual({ x: '1', y: '2' });
  },
  'collecting-forced': (run) => {
    expect(noted(run, 'decides-abort-recovery')).toEqual(['300 n1']);
    expect([stores(run), inDoubt(run)]).toEqual([{}, []]);
  },
  'locks-lost': (run) => expect(stores(run)['x']).toBe('15'),
  'locks-retaken': (run) => {
    expect(nodesThat(run, 'waits-for-locks')).toEqual(['n2']);
    expect(stores(run)).toEqual({ x: '16', y: '15', z: '11' });
  },
  'prepared-in-memory': (run) => {
    expect(answers(run)).toEqual(['c1.1 {}']);
    expect(stores(run)).toEqual({ y: '2', z: '3' });
  },
  'prepared-on-disk': (run) => {
    expect(noted(run, 'recovers-in-doubt')).toEqual(['300 n2']);
    expect(stores(run)).toEqual(ALL);
  },
  'mind-changed': (run) => {
    expect(nodesThat(run, 'aborts')).toEqual(['n2', 'n3']);
    expect(noted(run, 'changes-its-mind')).toEqual(['840 n1']);
    expect(stores(run)).toEqual({ z: '3' });
  },
  'mind-kept': (run) => {
    expect(noted(run, 'vote-too-late')).toEqual(['840 n1']);
    expect([nodesThat(run, 'aborts'), stores(run)]).toEqual([['n2', 'n3', 'n4'], {}]);
  },
  'votes-doubled': (run) => {
    expect(outcome(run)).toBe('commit');
    expect(stores(run)).toEqual({ x: '1', y: '2', z: '10' });
  },
  'votes-counted-once': (run) => {
    expect(noted(run, 'vote-counted-before').length).toBeGreaterThan(0);
    expect([outcome(run), stores(run)]).toEqual(['abort', { x: '10', y: '10', z: '10' }]);
  },
  'majority-commits': (run) =>
    expect([nodesThat(run, 'votes-no'), nodesThat(run, 'commits')]).toEqual([['n4'], ['n2', 'n3']]),
  impatient: (run) => {
    expect(noted(run, 'aborts-alone-in-doubt')).toEqual(['390 n3']);
    expect(stores(run)).toEqual({ x: '1', z: '3' });
  },
  'late-prepare': (run) => {
    expect(nodesThat(run, 'prepares-unknown')).toEqual(['n4']);
    expect(stores(run)['z']).toBeUndefined();
  },
  'late-prepare-cured': (run) => {
    expect(nodesThat(run, 'refuses-late-prepare')).toEqual(['n4']);
    expect([outcome(run), stores(run)]).toEqual(['abort', {}]);
  },
  'recovery-aborts-live': (run) => {
    expect(nodesThat(run, 'inquiry-answered-from-log')).toContain('n1');
    expect(nodesThat(run, 'aborts')).toContain('n2');
    expect(outcome(run)).toBe('commit');
  },
  'recovery-skips-live': (run) => {
    expect(noted(run, 'inquiry-waits').length).toBeGreaterThan(0);
    expect(stores(run)).toEqual(ALL);
  },
  'tid-reuse': (run) => {
    expect(noted(run, 'begins', 'c1.1')).toHaveLength(2);
    expect(stores(run)).toEqual({});
  },
  'fresh-tid': (run) => {
    expect([outcome(run, 'c1.1'), outcome(run, 'c1.1/2')]).toEqual(['abort', 'commit']);
    expect([stores(run), answers(run)]).toEqual([ALL, ['c1.1 {}']]);
  },
  'two-coordinators': (run) => {
    expect([outcome(run, 'c1.1'), outcome(run, 'c2.1'), outcome(run, 'c2.2')]).toEqual(['commit', 'commit', 'abort']);
    expect(answers(run)).toEqual(['c1.1 {}', 'c2.1 {}', 'c2.2 fail', 'c2.3 {}']);
    expect(nodesThat(run, 'recovers-decision')).toEqual(['n1']);
    expect(stores(run)).toEqual({ x: '6', y: '2', z: '3', w: '4' });
  },
  'two-coordinators-deadlock': (run) => {
    expect(nodesThat(run, 'waits-for-locks')).toEqual(['n3', 'n4']);
    expect(nodesThat(run, 'gives-up-locks')).toEqual(['n3']);
    expect([outcome(run, 'c1.1'), outcome(run, 'c2.1')]).toEqual(['commit', 'abort']);
    expect(stores(run)).toMatchObject({ x: '5', y: '15' });
  },
  'asked-again': (run) => {
    expect(nodesThat(run, 'request-answered-again')).toEqual(['n1']);
    expect([nodesThat(run, 'begins'), answers(run)]).toEqual([['n1'], ['c1.1 {}']]);
  },
  'asked-elsewhere': (run) => {
    expect([nodesThat(run, 'begins'), answers(run)]).toEqual([['n1', 'n2'], ['c1.1 fail']]);
    expect(stores(run)).toEqual({ x: '5', y: '5' });
  },
  'request-forgotten': (run) => {
    expect(nodesThat(run, 'begins-again-fresh', 'c1.1/2')).toEqual(['n1']);
    expect(answers(run)).toEqual(['c1.1 fail', 'c1.2 {"x":"1","y":"2","z":"3"}']);
    expect(run.monitor!.wrong!.op).toBe('c1.2');
  },
  'heuristic-right': (run) => {
    expect(nodesThat(run, 'heuristic-decision')).toEqual(['n3']);
    expect(nodesThat(run, 'heuristic-was-right')).toEqual(['n3']);
    expect(stores(run)).toEqual(ALL);
  },
  'heuristic-wrong': (run) => {
    expect(nodesThat(run, 'heuristic-damage')).toEqual(['n3']);
    expect(stores(run)).toEqual({ x: '1', z: '3' });
  },
  'guess-told': (run) => {
    expect([nodesThat(run, 'heuristic-damage'), nodesThat(run, 'aborts')]).toEqual([['n3'], ['n2', 'n4']]);
    expect(stores(run)).toEqual({});
  },
};

describe('each scenario ends as its description says', () => {
  sweep(namesOf(twoPhase))('%s', (id) => {
    const run = replayScenario<TwoPhaseObserved>(twoPhase, id);
    expectVerdict(twoPhase, id, run);
    CLAIMS[id]!(run);
  });
});

test('a coordinator that forgets too early replies with the presumed outcome', () => {
  expect(nodesThat(replayScenario<TwoPhaseObserved>(twoPhase, 'early-forget'), 'presumes')).toContain('n1');
});
