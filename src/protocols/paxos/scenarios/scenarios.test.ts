/** Replays every scenario to its end and checks the claims in its description. */
import { items } from '#base/sequence.ts';
import { ballotText } from '#protocols/shared/ballots/node/ballot.ts';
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
import type { PaxosObserved } from '#protocols/paxos/verify/observer.ts';
import paxos from '#protocols/paxos/index.ts';
import type { ScenarioId } from './scenarios.ts';
import type { NoteParams } from '#protocols/paxos/node/notes.ts';
import { sweep } from '#testing/vitest/sweep.ts';

type Run = ScenarioRun<PaxosObserved>;

const notes = notesIn<NoteParams>();

/** Notes that can be summarised as node, ballot and value, for example `n3 1.2 tea`. */
type Voted =
  | 'accepted'
  | 'accepted-below-promise'
  | 'accept-refused'
  | 'value-forced'
  | 'value-free'
  | 'value-ignored'
  | 'learned';

function lines(run: Run, note: Voted): readonly string[] {
  return notes(run, note).map(({ node, with: params }) => `${node} ${ballotText(params.ballot)} ${params.value}`);
}

/** What quorums have chosen, ballot by ballot: `1.2 tea`. */
function chosen({ observed }: Run): readonly string[] {
  return items(observed.ballots)
    .filter((record) => record.chosen !== null)
    .map((record) => `${ballotText(record.ballot)} ${record.chosen}`);
}

/** Returns a server's state as the command line reports it. */
function server({ world }: Run, id: string) {
  return paxos.report(world.nodes[id]!, id) as unknown as {
    role: string;
    promised: string | null;
    vBal: string | null;
    vVal: string | null;
    phase: string;
    ballot: string | null;
    chosen: { ballot: string; value: string } | null;
  };
}

const answers = (run: Run, client: string) => answersTo(paxos, run, client);

const CLAIMS: ScenarioExpectations<ScenarioId, Run> = {
  'choosing-a-value': (run) => {
    expect(chosen(run)).toEqual(['1.1 tea']);
    expect(notes(run, 'learned')).toHaveLength(5);
    expect(answers(run, 'c1')).toEqual(['propose tea → tea']);
  },
  'proposer-crashes': (run) => {
    expect(chosen(run)).toEqual(['1.1 tea', '1.2 tea']);
    expect(lines(run, 'learned')).toEqual(['n2 1.2 tea']);
    expect([answers(run, 'c1'), answers(run, 'c2')]).toEqual([['propose tea → tea'], ['propose cake → tea']]);
  },
  'duelling-proposers': (run) => {
    expect(chosen(run)).toEqual([]);
    expect(notes(run, 'prepares').length).toBeGreaterThan(50);
  },
  'one-proposer': (run) => {
    expect(notes(run, 'promised').map(({ node }) => node)).toEqual(['n1', 'n2', 'n3']);
    expect(notes(run, 'learned')).toMatchObject([{ node: 'n1', with: { accepts: ['n1', 'n2'] } }]);
    expect(answers(run, 'c1')).toEqual(['propose tea → tea']);
  },
  'three-wishes': (run) => {
    expect(lines(run, 'value-free')).toEqual(['n1 1.1 tea']);
    expect(lines(run, 'value-forced')).toEqual(['n5 1.5 tea', 'n3 2.3 tea']);
    expect(notes(run, 'value-forced').map(({ with: { from, own } }) => `${from} ${own}`)).toEqual([
      'n1 cake',
      'n1 soup',
    ]);
    expect(chosen(run)).toEqual(['2.3 tea']);
    expect(notes(run, 'learned').every(({ at }) => at < 250)).toBe(true);
    expect(
      notes(run, 'learned')
        .map(({ node }) => node)
        .sort(),
    ).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
    expect(['c1', 'c2', 'c3'].flatMap((client) => answers(run, client))).toEqual([
      'propose tea → tea',
      'propose cake → tea',
      'propose soup → tea',
    ]);
  },
  'accepted-value-loses': (run) => {
    expect(lines(run, 'accepted').filter((line) => line.endsWith('tea'))).toEqual(['n1 1.1 tea', 'n2 1.1 tea']);
    expect(lines(run, 'value-free')).toEqual(['n1 1.1 tea', 'n5 1.5 cake']);
    expect(lines(run, 'value-forced')).toEqual(['n1 2.1 cake']);
    expect(chosen(run)).toEqual(['1.5 cake', '2.1 cake']);
    expect(answers(run, 'c1')).toEqual(['propose tea → cake']);
  },
  roles: (run) => {
    expect(['n1', 'n3', 'n6'].map((id) => server(run, id).role)).toEqual(['proposer', 'acceptor', 'learner']);
    expect(chosen(run)).toEqual(['1.1 tea', '1.2 tea']);
    expect(
      notes(run, 'learned')
        .filter(({ with: { how } }) => how === 'told')
        .map(({ node, with: { from } }) => `${node} ${from}`),
    ).toEqual(['n6 n1', 'n7 n1']);
    expect(answers(run, 'c2')).toEqual(['propose cake → tea']);
  },
  duel: (run) => {
    expect(chosen(run)).toEqual([]);
    expect(run.observed.ballots.length).toBeGreaterThan(60);
    expect(new Set(items(run.observed.ballots).map(({ owner }) => owner))).toEqual(new Set(['n1', 'n2']));
    expect([answers(run, 'c1'), answers(run, 'c2')]).toEqual([['propose tea → …'], ['propose cake → …']]);
  },
  'duel-cured': (run) => {
    expect(chosen(run).length).toBe(1);
    expect(notes(run, 'backs-off').map(({ node }) => node)).toEqual(['n1', 'n2', 'n1', 'n2', 'n1', 'n2']);
    expect(answers(run, 'c1')[0]!.split(' → ')[1]).toBe(answers(run, 'c2')[0]!.split(' → ')[1]);
  },
  'below-promise': (run) => {
    expect(lines(run, 'accepted-below-promise')).toEqual(['n4 1.1 tea']);
    expect(chosen(run)).toEqual(['1.1 tea', '1.2 cake']);
    expect([answers(run, 'c1'), answers(run, 'c2')]).toEqual([['propose tea → tea'], ['propose cake → cake']]);
  },
  'below-promise-cured': (run) => {
    expect(lines(run, 'accept-refused')[0]).toBe('n4 1.1 tea');
    expect(chosen(run)).toEqual(['1.2 cake', '2.1 cake']);
    expect(answers(run, 'c1')).toEqual(['propose tea → cake']);
  },
  amnesia: (run) => {
    expect(
      notes(run, 'promised')
        .filter(({ node }) => node === 'n4')
        .map(({ with: { ballot } }) => ballotText(ballot)),
    ).toEqual(['1.1', '1.2']);
    expect(lines(run, 'accepted')).toContain('n4 1.1 tea');
    expect(chosen(run)).toEqual(['1.1 tea', '1.2 cake']);
  },
  'amnesia-cured': (run) => {
    expect(notes(run, 'restarted')).toMatchObject([{ node: 'n4', with: { promised: 11 } }]);
    expect(lines(run, 'accept-refused')).toContain('n4 1.1 tea');
    expect(chosen(run)).toEqual(['1.2 cake', '2.1 cake']);
  },
  'own-value': (run) => {
    expect(notes(run, 'value-ignored')).toMatchObject([
      { node: 'n2', with: { value: 'cake', reported: 'tea', from: 'n4' } },
    ]);
    expect(chosen(run)).toEqual(['1.1 tea', '1.2 cake']);
  },
  'own-value-cured': (run) => {
    expect(notes(run, 'value-forced')).toMatchObject([{ node: 'n2', with: { value: 'tea', own: 'cake', from: 'n4' } }]);
    expect(chosen(run)).toEqual(['1.1 tea', '1.2 tea']);
    expect(answers(run, 'c2')).toEqual(['propose cake → tea']);
  },
  'any-value': (run) => {
    expect(notes(run, 'value-not-highest')).toMatchObject([
      { node: 'n3', with: { value: 'tea', from: 'n4', higher: 'cake', higherFrom: 'n5' } },
    ]);
    expect(chosen(run)).toEqual(['1.2 cake', '1.3 tea']);
  },
  'any-value-cured': (run) => {
    expect(notes(run, 'value-forced')).toMatchObject([{ node: 'n3', with: { value: 'cake', from: 'n5' } }]);
    expect(chosen(run)).toEqual(['1.2 cake', '1.3 cake']);
  },
  'one-variable': (run) => {
    expect(notes(run, 'promised').at(-2)).toMatchObject({ node: 'n4', with: { ballot: 12, vBal: 12, vVal: 'tea' } });
    expect(chosen(run)).toEqual(['1.2 cake', '1.3 tea']);
  },
  'one-variable-cured': (run) => {
    expect(notes(run, 'promised').slice(-2)).toMatchObject([
      { node: 'n4', with: { vBal: 10, vVal: 'tea' } },
      { node: 'n5', with: { vBal: 11, vVal: 'cake' } },
    ]);
    expect(chosen(run)).toEqual(['1.2 cake', '1.3 cake']);
  },
  'unraised-promise': (run) => {
    expect(lines(run, 'accepted').filter((line) => line.startsWith('n6'))).toEqual([
      'n6 1.2 cake',
      'n6 1.1 tea',
      'n6 1.3 tea',
    ]);
    expect(chosen(run)).toEqual(['1.2 cake', '1.3 tea']);
  },
  'unraised-promise-cured': (run) => {
    expect(lines(run, 'accept-refused')).toContain('n6 1.1 tea');
    expect(lines(run, 'value-forced')).toEqual(['n3 1.3 cake']);
    expect(chosen(run)).toEqual(['1.2 cake', '1.3 cake']);
  },
  'ballot-reuse': (run) => {
    expect(lines(run, 'value-free')).toEqual(['n1 1.1 tea', 'n1 1.1 cake']);
    expect(items(run.observed.ballots)[0]!.votes.map(({ node, value }) => `${node} ${value}`)).toEqual([
      'n2 cake',
      'n3 cake',
      'n4 cake',
      'n2 tea',
      'n3 tea',
    ]);
  },
  'ballot-reuse-cured': (run) => {
    expect(lines(run, 'value-free')).toEqual(['n1 1.1 tea', 'n1 2.1 cake']);
    expect(lines(run, 'accept-refused')).toEqual(['n2 1.1 tea', 'n3 1.1 tea']);
    expect(chosen(run)).toEqual(['2.1 cake']);
  },
  'stale-promise': (run) => {
    expect(
      notes(run, 'promise-counted').find(({ node, with: { from }, at }) => node === 'n1' && from === 'n4' && at > 200),
    ).toMatchObject({ with: { ballot: 10, own: 20 } });
    expect(chosen(run)).toEqual(['1.2 cake', '2.1 tea']);
  },
  'stale-promise-cured': (run) => {
    expect(notes(run, 'promise-not-counted').find(({ node }) => node === 'n1')).toMatchObject({
      with: { from: 'n4', ballot: 10, own: 20 },
    });
    expect(lines(run, 'value-forced')).toEqual(['n1 2.1 cake']);
    expect(answers(run, 'c1')).toEqual(['propose tea → cake']);
  },
  'mixed-ballots': (run) => {
    expect(notes(run, 'learned')[0]).toMatchObject({
      node: 'n7',
      with: { value: 'tea', how: 'mixed', accepts: ['n6', 'n4'] },
    });
    expect(chosen(run)).toEqual(['2.1 cake']);
  },
  'mixed-ballots-cured': (run) => {
    expect(
      notes(run, 'vote-heard')
        .filter(({ with: { value } }) => value === 'tea')
        .map(({ with: { ballot } }) => ballotText(ballot)),
    ).toEqual(['1.1', '1.3']);
    expect(server(run, 'n7').chosen).toEqual({ ballot: '2.1', value: 'cake' });
  },
  'two-values': (run) => {
    expect(items(run.observed.ballots)[0]!.votes.map(({ node, value }) => `${node} ${value}`)).toEqual([
      'n1 tea',
      'n1 cake',
      'n2 tea',
      'n3 cake',
    ]);
    expect(notes(run, 'second-value')).toMatchObject([{ node: 'n1', with: { value: 'cake', first: 'tea' } }]);
  },
  'two-values-cured': (run) => {
    expect(chosen(run)).toEqual(['1.1 tea']);
    expect([answers(run, 'c1'), answers(run, 'c2')]).toEqual([['propose tea → tea'], ['propose cake → tea']]);
  },
  'unfinished-read': (run) => {
    expect(answers(run, 'c2')).toEqual(['read → tea', 'read → null']);
    expect(chosen(run)).toEqual([]);
  },
  'unfinished-read-cured': (run) => {
    expect(answers(run, 'c2')).toEqual(['read → tea', 'read → tea']);
    expect(chosen(run)).toEqual(['1.2 tea']);
  },
  'chosen-unknown': (run) => {
    expect(chosen(run)).toEqual(['1.1 tea']);
    expect(server(run, 'n1').role).toBe('down');
    expect(notes(run, 'learned')).toMatchObject([{ node: 'n5', at: 960, with: { accepts: ['n2', 'n3'] } }]);
  },
  failover: (run) => {
    expect(notes(run, 'leads-itself').map(({ node }) => node)).toEqual(['n1', 'n2']);
    expect(notes(run, 'value-forced')).toMatchObject([{ node: 'n2', with: { value: 'tea', own: null } }]);
    expect(chosen(run)).toEqual(['1.2 tea']);
    expect(answers(run, 'c1')).toEqual(['propose tea → tea']);
  },
  sizes: (run) => {
    expect(notes(run, 'learned')[0]).toMatchObject({ node: 'n1', at: 180, with: { accepts: ['n1', 'n2'] } });
    expect(
      notes(run, 'sends-again')
        .filter(({ node }) => node === 'n2')
        .map(({ with: { to } }) => to.join()),
    ).toEqual(['n4,n5', 'n4,n5']);
    expect(notes(run, 'value-forced')).toMatchObject([
      { node: 'n2', with: { value: 'tea', own: 'cake', promises: ['n2', 'n1', 'n3', 'n4'] } },
    ]);
    expect(notes(run, 'value-forced')[0]!.at).toBeGreaterThan(250);
    expect(answers(run, 'c2')).toEqual(['propose cake → tea']);
  },
  grid: (run) => {
    expect(chosen(run)).toEqual(['1.1 tea', '1.2 tea']);
    expect(notes(run, 'learned')[0]).toMatchObject({ with: { accepts: ['n4', 'n1'] } });
    expect(notes(run, 'value-forced')).toMatchObject([
      { node: 'n2', with: { value: 'tea', own: 'cake', promises: ['n2', 'n1', 'n3'] } },
    ]);
  },
  'split-grid': (run) => {
    expect(notes(run, 'value-free').map(({ node, with: { promises } }) => `${node} ${promises.join()}`)).toEqual([
      'n1 n1,n2,n3',
      'n4 n4,n5,n6',
    ]);
    expect(notes(run, 'learned').every(({ at }) => at > 250)).toBe(true);
    expect(new Set(chosen(run).map((line) => line.split(' ')[1])).size).toBe(1);
    expect(notes(run, 'learned').length).toBe(6);
  },
  'split-grid-broken': (run) => expect(chosen(run)).toEqual(['1.1 tea', '1.4 cake']),
};

describe('each scenario ends as its description says', () => {
  sweep(namesOf(paxos))('%s', (id) => {
    const run = replayScenario<PaxosObserved>(paxos, id);
    expectVerdict(paxos, id, run);
    CLAIMS[id]!(run);
  });
});

test('every scenario has a description of at least one full sentence', () => {
  for (const { id } of paxos.scenarios) expect(paxos.strings.en.scenarios[id]!.watch).toMatch(/^[A-Z].{30,}\.$/);
});
