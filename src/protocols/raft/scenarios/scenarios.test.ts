/** Replays every scenario to its end and checks the claims in its description. */
import { items } from '#base/sequence.ts';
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
import type { RaftObserved } from '#protocols/raft/verify/observer.ts';
import raft from '#protocols/raft/index.ts';
import type { ScenarioId } from './scenarios.ts';
import type { NoteParams } from '#protocols/raft/node/notes.ts';
import { sweep } from '#testing/vitest/sweep.ts';

type Run = ScenarioRun<RaftObserved>;

const notes = notesIn<NoteParams>();

/** Returns a server's state as the command line reports it. */
function server({ world }: Run, id: string) {
  const report = raft.report(world.nodes[id]!, id) as unknown as {
    role: string;
    currentTerm: number;
    log: { term: number; command: string }[];
    commitIndex: number;
    stateMachine: Record<string, string>;
    configuration: string;
  };
  return { ...report, log: report.log.map(({ term, command }) => `${term} ${command}`) };
}

function leader({ observed }: Run): { readonly term: number; readonly node: string } {
  const term = Math.max(...Object.keys(observed.leaders).map(Number));
  return { term, node: observed.leaders[term]! };
}

function committed({ observed }: Run): readonly string[] {
  return items(observed.committed).map((entry) => entry?.value ?? '');
}

const answers = (run: Run, client: string) => answersTo(raft, run, client);

const CLAIMS: ScenarioExpectations<ScenarioId, Run> = {
  'first-election': (run) => {
    const [won] = notes(run, 'election-won');
    expect(won).toMatchObject({ node: 'n3', with: { term: 1 } });
    expect(notes(run, 'asks-for-votes')).toHaveLength(1);
    expect(answers(run, 'c1')).toEqual(['put x 1 → null']);
    expect(committed(run)[1]).toBe('put x 1');
    expect(Object.keys(run.observed.leaders)).toEqual(['1']);
  },
  'election-and-write': (run) => {
    expect(notes(run, 'asks-for-votes')).toHaveLength(1);
    expect(committed(run)).toEqual(['no-op', 'put x 1']);
    expect(answers(run, 'c1')).toEqual(['put x 1 → null']);
  },
  'new-leader': (run) => {
    expect(run.observed.leaders).toEqual({ 1: 'n3', 2: 'n1' });
    expect(server(run, 'n3')).toMatchObject({ role: 'follower', stateMachine: { x: '1', y: '2' } });
  },
  'figure-8-panels': (run) => {
    expect(run.observed.leaders).toEqual({ 2: 'n1', 3: 'n5', 4: 'n1', 5: 'n5', 7: 'n2' });
    const waits = notes(run, 'commit-waits-for-own-term').find(({ with: { index } }) => index === 2);
    expect(waits).toMatchObject({ node: 'n1', with: { entryTerm: 2, currentTerm: 4 } });
    expect(committed(run)).toEqual(['put x 1', 'put x 3', 'put x 5']);
  },
  replication: (run) => {
    expect(committed(run).slice(2)).toEqual(['put x 1', 'put y 2', 'append x 3']);
    for (const id of ['n1', 'n5'])
      expect(server(run, id)).toMatchObject({ commitIndex: 5, stateMachine: { x: '13', y: '2' } });
    // The slow server is never part of the first majority.
    expect(
      notes(run, 'committed')
        .slice(1)
        .every(({ with: { holders } }) => holders.length >= 3 && !holders.includes('n5')),
    ).toBe(true);
  },
  'leader-crash': (run) => {
    expect(run.observed.leaders[1]).toBe('n1');
    expect(leader(run)).toMatchObject({ term: 2 });
    expect(server(run, 'n1')).toMatchObject({ role: 'follower', currentTerm: 2, stateMachine: { x: '1', y: '2' } });
    expect(answers(run, 'c1')).toEqual(['put x 1 → null', 'put y 2 → null']);
  },
  'split-vote': (run) => {
    const votes = (candidate: string) =>
      notes(run, 'vote-granted')
        .filter(({ with: { term, candidate: who } }) => term === 1 && who === candidate)
        .map(({ node }) => node);
    expect([votes('n1'), votes('n2')]).toEqual([['n3'], ['n4']]);
    expect(notes(run, 'election-lost').map(({ node, with: { term } }) => `${node} ${term}`)).toEqual(['n1 1', 'n2 1']);
    expect(run.observed.leaders[1]).toBeUndefined();
    expect(leader(run).term).toBe(2);
  },
  'minority-leader': (run) => {
    expect(
      notes(run, 'log-truncated')
        .map(({ node }) => node)
        .toSorted(),
    ).toEqual(['n1', 'n2']);
    expect(committed(run)).toEqual(['no-op', 'put x 1', 'no-op', 'put x 3']);
    expect(server(run, 'n1').log).toEqual(server(run, 'n4').log);
  },
  'cut-off-leader': (run) => {
    expect(notes(run, 'steps-down-no-quorum')).toMatchObject([{ node: 'n1', with: { heard: ['n1', 'n2'] } }]);
    expect(notes(run, 'log-truncated').some(({ node }) => node === 'n1')).toBe(true);
    const rewritten = server(run, 'n1').log;
    expect(rewritten).toContain('3 put y 9');
    expect(rewritten).not.toContain('1 put z 4');
    expect(rewritten).toEqual(server(run, 'n3').log);
  },
  'disruptive-server': (run) => {
    const campaigns = notes(run, 'asks-for-votes').filter(({ node, at }) => node === 'n5' && at > 600 && at < 2_200);
    expect(campaigns.length).toBeGreaterThan(4);
    expect(server(run, 'n1').role).toBe('follower');
    expect(leader(run).term).toBeGreaterThan(campaigns.length);
  },
  'disruptive-server-cured': (run) => {
    expect(notes(run, 'asks-for-pre-votes').filter(({ node }) => node === 'n5').length).toBeGreaterThan(4);
    expect(leader(run)).toEqual({ term: 1, node: 'n1' });
    expect(server(run, 'n5')).toMatchObject({ role: 'follower', currentTerm: 1 });
  },
  'figure-7': (run) => {
    expect(leader(run)).toEqual({ term: 8, node: 'n1' });
    const [won] = notes(run, 'election-won');
    expect(won!.with.votes).not.toContain('n4');
    expect(won!.with.votes).not.toContain('n5');
    expect(notes(run, 'asks-for-pre-votes')).toEqual([]);
    expect(notes(run, 'backs-up').length).toBeGreaterThan(3);
    const terms = server(run, 'n1').log.map((entry) => Number(entry.split(' ')[0]));
    expect(terms).toEqual([1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8, 8, 8]);
    for (const id of ['n2', 'n3', 'n4', 'n5', 'n6', 'n7']) expect(server(run, id).log).toEqual(server(run, 'n1').log);
  },
  'figure-8': (run) => {
    const [waits] = notes(run, 'commit-waits-for-own-term');
    expect(waits).toMatchObject({ node: 'n1', with: { index: 2, entryTerm: 2, currentTerm: 4 } });
    expect(leader(run)).toEqual({ term: 5, node: 'n5' });
    expect(committed(run)).toEqual([]);
    expect(server(run, 'n1').log).toEqual(['1 put x 1.1', '3 put x 3.2']);
  },
  'figure-8-broken': (run) => {
    expect(committed(run)[1]).toBe('put x 2.2');
    expect(leader(run)).toEqual({ term: 5, node: 'n5' });
    expect(server(run, 'n1').log).toEqual(['1 put x 1.1', '3 put x 3.2']);
  },
  'stale-read': (run) => {
    expect(answers(run, 'c2')).toEqual(['put x 2 → null']);
    expect(answers(run, 'c1').at(-1)).toBe('get x local → 1');
    expect(server(run, 'n1').role).toBe('leader');
    expect(leader(run)).toEqual({ term: 2, node: 'n2' });
  },
  'read-index': (run) => {
    expect(notes(run, 'read-round-began').some(({ node }) => node === 'n1')).toBe(true);
    expect(answers(run, 'c1').at(-1)).toBe('get x read-index → 2');
  },
  lease: (run) => {
    expect(notes(run, 'read-by-lease').map(({ node }) => node)).toEqual(['n1', 'n1', leader(run).node]);
    expect(answers(run, 'c1')).toEqual(['put x 1 → null', 'get x → 1', 'get x → 1', 'get x → 2']);
  },
  'lease-clock-skew': (run) => {
    expect(leader(run)).toEqual({ term: 2, node: 'n2' });
    expect(answers(run, 'c2')).toEqual(['put x 2 → null']);
    expect(answers(run, 'c1').at(-1)).toBe('get x → 1');
  },
  'lease-across-terms': (run) => {
    expect(answers(run, 'c2')).toEqual(['put x 2 → null']);
    expect(answers(run, 'c1').at(-1)).toBe('get x → 1');
    expect(leader(run).node).toBe('n3');
  },
  'lease-across-terms-cured': (run) => {
    const refusals = notes(run, 'pre-vote-refused-leader-alive').map(({ node, with: params }) => ({ node, ...params }));
    expect(refusals).toMatchObject([
      { node: 'n2', term: 3, leader: 'n1' },
      { node: 'n2', term: 3, leader: null },
    ]);
    const lease = notes(run, 'read-by-lease').at(-1)!;
    expect(notes(run, 'election-won').at(-1)!.at).toBeGreaterThan(lease.with.until);
    expect(answers(run, 'c1').at(-1)).toBe('get x → 1');
  },
  'lease-pause': (run) => {
    expect(answers(run, 'c2')).toEqual(['put x 2 → null']);
    expect(answers(run, 'c1').at(-1)).toBe('get x → 1');
  },
  'lease-pause-cured': (run) => {
    expect(answers(run, 'c2')).toEqual(['put x 2 → null']);
    expect(notes(run, 'lease-expired')[0]).toMatchObject({ node: 'n1', with: { asker: 'c1' } });
    expect(answers(run, 'c1')).not.toContain('get x → 1');
  },
  snapshot: (run) => {
    expect(notes(run, 'snapshot-sent').at(-1)).toMatchObject({ node: 'n1', with: { to: 'n5', index: 16 } });
    const [installed] = notes(run, 'snapshot-installed');
    expect(installed).toMatchObject({ node: 'n5', with: { from: 'n1', keptLog: false } });
    expect(server(run, 'n5').stateMachine).toEqual(server(run, 'n1').stateMachine);
  },
  'duplicate-request': (run) => {
    expect(committed(run).filter((value) => value === 'append x a')).toHaveLength(2);
    expect(notes(run, 'duplicate-skipped').length).toBeGreaterThan(2);
    expect(answers(run, 'c1').at(-1)).toBe('get x → a');
  },
  'duplicate-request-broken': (run) => expect(answers(run, 'c1').at(-1)).toBe('get x → aa'),
  'single-server-change': (run) => {
    expect(notes(run, 'catch-up-round')[0]).toMatchObject({ node: 'n1', with: { nodes: ['n4'] } });
    expect(notes(run, 'steps-down-removed')).toMatchObject([{ node: 'n1' }]);
    expect(['n2', 'n3', 'n4']).toContain(leader(run).node);
    expect(server(run, 'n4').configuration).toBe('n2,n3,n4');
    expect(answers(run, 'c1').at(-1)).toBe('put y 2 → null');
  },
  'joint-consensus': (run) => {
    expect(committed(run)).toContain('config n1,n2,n3 -> n3,n4,n5');
    expect(committed(run)).toContain('config n3,n4,n5');
    const between = notes(run, 'config-committed').find(({ with: { old } }) => old !== null)!;
    expect(
      notes(run, 'config-in-force').find(({ with: { voters, old } }) => old === null && voters.includes('n5'))!.at,
    ).toBeGreaterThanOrEqual(between.at);
    expect(answers(run, 'c1').at(-1)).toBe('put y 2 → null');
  },
  'new-voter-waits': (run) => expect(leader(run)).toEqual({ term: 1, node: 'n1' }),
  'new-voter-waits-cured': (run) => {
    expect(leader(run).node).toBe('n3');
    expect(server(run, 'n2').configuration).toBe('n1,n2,n3');
  },
  'bug-of-2015': (run) => {
    expect(committed(run)).toContain('config n2,n3,n4');
    expect(leader(run)).toEqual({ term: 3, node: 'n1' });
    expect(server(run, 'n1').configuration).toBe('n1,n2,n3,n4,n5');
  },
  'bug-of-2015-cured': (run) => {
    expect(notes(run, 'config-waits-own-term')).toMatchObject([{ node: 'n2', with: { commitIndex: 1 } }]);
    expect(committed(run)).not.toContain('config n2,n3,n4');
  },
  'leadership-transfer': (run) => {
    expect(notes(run, 'timeout-now-obeyed')).toMatchObject([{ node: 'n3', with: { from: 'n1', term: 1 } }]);
    expect(leader(run)).toEqual({ term: 2, node: 'n3' });
    expect(answers(run, 'c1')).toEqual(['put x 1 → null', 'transfer n3 → null', 'put y 2 → null']);
  },
  'leader-leaves': (run) => {
    expect(leader(run)).toEqual({ term: 2, node: 'n3' });
    expect(notes(run, 'stopped')).toMatchObject([{ node: 'n1', with: { leader: 'n3' } }]);
    expect(run.world.nodes['n1']!.status).toBe('down');
    expect(answers(run, 'c1').at(-1)).toBe('put y 2 → null');
    expect(notes(run, 'committed').find(({ with: { term } }) => term === 2)!.at).toBeLessThan(700);
  },
  'lost-writes': (run) => {
    expect(notes(run, 'answered-before-sync')[0]).toMatchObject({ node: 'n2' });
    expect(answers(run, 'c1')).toEqual(['put x 1 → null']);
    expect(leader(run)).toEqual({ term: 2, node: 'n2' });
    expect(server(run, 'n2').log).toEqual([]);
  },
  'lost-writes-cured': (run) => {
    expect(answers(run, 'c1')).toEqual(['put x 1 → null']);
    expect(leader(run)).toEqual({ term: 2, node: 'n2' });
    expect(server(run, 'n2').stateMachine).toEqual({ x: '1' });
  },
  'double-vote': (run) => {
    expect(['n1', 'n2'].map((id) => server(run, id)).map(({ role, currentTerm }) => `${role} ${currentTerm}`)).toEqual([
      'leader 1',
      'leader 1',
    ]);
    expect(
      notes(run, 'vote-granted').map(({ node, with: { candidate, term } }) => `${node} ${candidate} ${term}`),
    ).toEqual(['n3 n1 1', 'n3 n2 1']);
  },
  'reordered-append': (run) => {
    expect(committed(run)).toEqual(['no-op', 'put x 1', 'put y 2']);
    expect(server(run, 'n2').log).toEqual(['1 no-op', '1 put x 1']);
  },
  'reordered-append-cured': (run) => expect(server(run, 'n2').log).toEqual(['1 no-op', '1 put x 1', '1 put y 2']),
  'pre-vote-standoff': (run) => {
    expect(new Set(notes(run, 'pre-vote-refused-standing').map(({ node }) => node))).toEqual(new Set(['n2', 'n3']));
    expect(run.observed.leaders).toEqual({});
  },
  'pre-vote-standoff-cured': (run) => expect(leader(run).node).toBe('n3'),
  'pre-vote-migration': (run) => {
    expect(notes(run, 'newer-term').find(({ node }) => node === 'n2')).toMatchObject({
      with: { from: 'n3', term: 9 },
    });
    expect(leader(run)).toEqual({ term: 10, node: 'n2' });
  },
  'pre-vote-log-behind': (run) => {
    expect(run.observed.leaders).toEqual({});
    const campaigns = notes(run, 'asks-for-votes').filter(({ node }) => node === 'n2');
    expect(campaigns.length).toBeGreaterThan(5);
    expect(notes(run, 'vote-refused-log-behind').every(({ node }) => node === 'n3')).toBe(true);
  },
  'pre-vote-last-leader': (run) => {
    expect(leader(run)).toEqual({ term: 1, node: 'n1' });
    expect(server(run, 'n1').role).not.toBe('leader');
    const refusals = notes(run, 'pre-vote-refused-last-leader');
    expect(refusals.length).toBeGreaterThan(5);
    expect(refusals[0]).toMatchObject({ node: 'n3', with: { candidate: 'n1' } });
  },
  'empty-disk': (run) => {
    expect(leader(run)).toEqual({ term: 2, node: 'n3' });
    expect(answers(run, 'c1')).toEqual(['put x 1 → null', 'get x → null']);
  },
  'stuck-disk': (run) => {
    const wait = run.moments.findIndex(({ choice }) => choice?.type === 'sync');
    expect(run.moments[wait]!.choice).toMatchObject({ node: 'n3' });
    expect(run.moments.slice(wait).filter(({ node }) => node === 'n3')).toEqual([]);
    expect(run.observed.leaders).toEqual({ 1: 'n3', 2: 'n1' });
    expect(answers(run, 'c1')).toEqual(['put x 1 → null', 'put x 2 → null']);
  },
  'different-members': (run) => {
    expect(['n1', 'n3'].map((id) => server(run, id))).toMatchObject(Array(2).fill({ role: 'leader', currentTerm: 1 }));
    expect(answers(run, 'c2')).toEqual(['get x → null']);
  },
  'replace-member': (run) => {
    expect(answers(run, 'c1')).toEqual(['put x 1 → null', 'remove n3 → null', 'add n4 → null', 'put y 2 → null']);
    expect(notes(run, 'catch-up-round')).toMatchObject([{ node: 'n1', with: { nodes: ['n4'] } }]);
    expect(notes(run, 'committed').at(-1)).toMatchObject({ with: { holders: ['n1', 'n4'] } });
    expect(server(run, 'n4').configuration).toBe('n1,n2,n4');
  },
  'forced-recovery': (run) => {
    expect(leader(run)).toEqual({ term: 2, node: 'n3' });
    expect(answers(run, 'c1')).toEqual(['put x 1 → null', 'put x 2 → null', 'get x → 1']);
    expect(run.observed.forced).toMatchObject([{ node: 'n3', missed: ['c1.2'] }]);
  },
  'three-regions': (run) => {
    expect(run.observed.leaders).toEqual({ 1: 'dub-1', 2: 'fra-2' });
    expect(['dub-1', 'dub-2'].map((id) => run.world.nodes[id]!.status)).toEqual(['down', 'down']);
    expect(answers(run, 'c1')).toEqual(['put x 1 → null', 'put x 2 → null']);
  },
  'two-data-centres': (run) => {
    expect(committed(run)).toEqual(['no-op', 'put x 1']);
    expect(notes(run, 'committed').find(({ with: { index } }) => index === 2)!.at).toBeLessThan(400);
    expect(run.observed.leaders).toEqual({ 1: 'main-1' });
  },
  'far-leader': (run) => {
    expect(run.observed.leaders).toEqual({ 1: 'fra-1', 2: 'iad-1' });
    expect(committed(run).filter((value) => value === 'put x 1')).toHaveLength(2);
  },
  'refused-append': (run) => {
    expect(notes(run, 'append-refused-too-short').every(({ node }) => node === 'n3')).toBe(true);
    expect(notes(run, 'steps-down-for-leader')[0]).toMatchObject({ node: 'n3', with: { leader: 'n1' } });
    expect(leader(run)).toEqual({ term: 2, node: 'n1' });
  },
  'leader-leaves-in-vain': (run) => {
    expect(notes(run, 'timeout-now-asks-first')).toMatchObject([{ node: 'n3', with: { from: 'n1' } }]);
    expect(notes(run, 'stopped')).toMatchObject([{ node: 'n1', with: { leader: null, waited: true } }]);
    expect(notes(run, 'election-won').at(-1)!.at).toBeGreaterThan(580 + 2 * 150);
  },
};

describe('each scenario ends as its description says', () => {
  sweep(namesOf(raft))('%s', (id) => {
    const run = replayScenario<RaftObserved>(raft, id);
    expectVerdict(raft, id, run);
    CLAIMS[id]!(run);
  });
});

test('every scenario has a description of at least one full sentence', () => {
  for (const { id } of raft.scenarios) expect(raft.strings.en.scenarios[id]!.watch).toMatch(/^[A-Z].{30,}\.$/);
});
