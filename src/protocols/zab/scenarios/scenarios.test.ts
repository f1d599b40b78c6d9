/** Replays every scenario to the end and checks the claims in its description. */
import { expectVerdict, namesOf, replayScenario, type ScenarioExpectations } from '#testing/runs/scenario-run.ts';
import {
  answers,
  committed,
  leaders,
  notes,
  server,
  serving,
  synchronisations,
  type Run,
} from '#testing/subjects/zab-run.ts';
import { describe, expect, test } from 'vitest';
import type { ZabObserved } from '#protocols/zab/verify/observer.ts';
import zab from '#protocols/zab/index.ts';
import type { ScenarioId } from './scenarios.ts';
import { zxidText } from '#protocols/zab/node/zxid.ts';
import { sweep } from '#testing/vitest/sweep.ts';

const CLAIMS: ScenarioExpectations<ScenarioId, Run> = {
  'epoch-and-write': (run) => {
    expect(leaders(run)).toEqual(['1 n3']);
    expect(notes(run, 'connection-refused')).toEqual([]);
    expect(answers(run, 'c1')).toEqual(['put x 1 → null']);
  },
  'next-epoch': (run) => {
    expect(leaders(run)).toEqual(['1 n3', '2 n2']);
    expect(notes(run, 'connection-refused')).toEqual([]);
    expect(server(run, 'n3')).toMatchObject({ state: 'FOLLOWING', history: '1.1 2.1' });
  },
  'surviving-proposal': (run) => {
    expect(leaders(run)).toEqual(['1 n3', '2 n1']);
    expect(notes(run, 'connection-refused')).toEqual([]);
    expect(notes(run, 'committed').map(({ with: { value } }) => value)).toEqual(['x ← 1']);
    expect(synchronisations(run).at(-1)).toBe('n1 → n2 DIFF S3-diff 1.1');
    expect(answers(run, 'c1')).toEqual(['put x 1 → null', 'put x 2 → unknown', 'get x → 2']);
  },
  'skipped-proposal': (run) => {
    expect(leaders(run)).toEqual(['1 n3', '2 n2']);
    expect(notes(run, 'connection-refused')).toEqual([]);
    expect(synchronisations(run).at(-1)).toMatch(/^n2 → n3 TRUNC \S+ 1\.2$/);
    expect(answers(run, 'c1')).toEqual(['put x 1 → null', 'put x 2 → unknown']);
    for (const id of ['n1', 'n2', 'n3'])
      expect(server(run, id)).toMatchObject({ history: '1.1', stateMachine: { x: '1' } });
  },
  'one-write': (run) => {
    expect(leaders(run)).toEqual(['1 n3']);
    expect(answers(run, 'c1')).toEqual(['put x 1 → null']);
    for (const id of ['n1', 'n2', 'n3'])
      expect(server(run, id)).toMatchObject({ history: '1.1', stateMachine: { x: '1' } });
  },
  'first-epoch': (run) => {
    const votes = notes(run, 'elected');
    expect(votes.map(({ with: { leader } }) => leader)).toEqual(['n3', 'n3', 'n3', 'n3', 'n3']);
    expect(notes(run, 'better-vote').length).toBeGreaterThan(4);
    const [began] = notes(run, 'broadcast-begins');
    expect(began).toMatchObject({ node: 'n3', with: { epoch: 2 } });
    expect(began!.at).toBeLessThan(400);
    expect(synchronisations(run).toSorted()).toEqual([
      'n3 → n1 DIFF S3-diff 1.2',
      'n3 → n2 DIFF S3-diff 1.3',
      'n3 → n4 DIFF S3-diff 1.3',
      'n3 → n5 DIFF S3-diff 1.1',
    ]);
    expect(committed(run).slice(0, 5)).toEqual([
      '1.1 x ← 1.1',
      '1.2 x ← 1.2',
      '1.3 x ← 1.3',
      '1.4 x ← 1.4',
      '2.1 y ← 1',
    ]);
    const first = notes(run, 'committed').find(({ with: { value } }) => value === 'y ← 1')!;
    expect(first.at).toBeLessThan(700);
    expect(answers(run, 'c1').length).toBeGreaterThan(4);
    expect(answers(run, 'c1').slice(0, 2)).toEqual(['put y 1 → null', 'get x → 1.4']);
  },
  election: (run) => {
    expect(
      notes(run, 'elected')
        .filter(({ with: { round } }) => round === 1)
        .map(({ with: { leader, peerEpoch, zxid } }) => `${leader} ${peerEpoch} ${zxidText(zxid)}`),
    ).toEqual(Array(5).fill('n3 2 1.2'));
    expect(
      notes(run, 'truncated')
        .map(({ node, with: { removed } }) => `${node} ${removed.map(zxidText).join(' ')}`)
        .toSorted(),
    ).toEqual(['n2 1.3 1.4', 'n5 1.3']);
    expect(notes(run, 'newer-round')[0]).toMatchObject({ node: 'n3', with: { round: 2, ownRound: 1 } });
    expect(
      notes(run, 'elected')
        .filter(({ with: { round } }) => round === 2)
        .every(({ with: { leader } }) => leader === 'n5'),
    ).toBe(true);
    expect(leaders(run)).toEqual(['3 n3', '4 n5']);
    expect(serving(run, ['n1', 'n2', 'n3', 'n4', 'n5'])).toBe(true);
  },
  'epoch-first': (run) => {
    expect(
      notes(run, 'elected')
        .map(({ node, with: { leader } }) => `${node} ${leader}`)
        .slice(0, 2),
    ).toEqual(['n1 n2', 'n2 n2']);
    expect(synchronisations(run)[0]).toBe('n2 → n1 TRUNC S2 1.2');
    expect(committed(run)).toEqual(['1.1 x ← 1.1']);
    expect(leaders(run)).toEqual(['3 n2', '4 n2']);
    expect(server(run, 'n3').history).toBe('1.1');
  },
  'epoch-ignored': (run) => {
    expect(leaders(run)).toEqual(['3 n1', '4 n3']);
    expect(committed(run).slice(0, 2)).toEqual(['1.1 x ← 1.1', '1.2 x ← 1.2']);
    expect(server(run, 'n3').history).toBe('1.1 2.1');
    expect(server(run, 'n2').history).not.toContain('1.2');
  },
  'leader-crash': (run) => {
    expect(leaders(run)).toEqual(['1 n5', '2 n4']);
    expect(
      notes(run, 'gives-up-leader-gone')
        .map(({ node }) => node)
        .toSorted(),
    ).toEqual(['n1', 'n2', 'n3', 'n4']);
    expect(synchronisations(run)).toContain('n4 → n5 DIFF S3-diff 1.1');
    expect(server(run, 'n5')).toMatchObject({
      state: 'FOLLOWING',
      currentEpoch: 2,
      stateMachine: { x: '1', y: '2', z: '3' },
    });
    expect(answers(run, 'c1')).toEqual(['put x 1 → null', 'put y 2 → null', 'put z 3 → null']);
  },
  'diff-trunc-snap': (run) => {
    expect(synchronisations(run)).toEqual([
      'n5 → n1 DIFF S3-diff 2.1',
      'n5 → n3 SNAP S5 1.2',
      'n5 → n4 DIFF S1 2.3',
      'n5 → n2 TRUNC S2 2.4',
    ]);
    expect(notes(run, 'truncated')).toMatchObject([{ node: 'n2', with: { txns: 0 } }]);
    expect(server(run, 'n3')).toMatchObject({ snapshot: '2.1', history: '2.2 2.3 3.1' });
    for (const id of ['n1', 'n2', 'n4']) expect(server(run, id).history).toBe('1.1 1.2 1.3 1.4 2.1 2.2 2.3 3.1');
    for (const id of ['n1', 'n2', 'n3', 'n4', 'n5']) expect(server(run, id).stateMachine).toEqual({ x: '2.3', y: '1' });
  },
  'late-joiner': (run) => {
    expect(
      notes(run, 'elected')
        .filter(({ at }) => at > 600)
        .map(({ node, with: { leader, round } }) => `${node} ${leader} ${round}`),
    ).toEqual(['n2 n3 1', 'n1 n3 2', 'n3 n3 2']);
    expect(notes(run, 'joins-ensemble')).toMatchObject([
      { node: 'n1', with: { leader: 'n3', peerEpoch: 2, supporters: ['n2', 'n3'] } },
    ]);
    expect(serving(run, ['n1', 'n2', 'n3'])).toBe(true);
  },
  'zk-1732': (run) => {
    expect(notes(run, 'joins-ensemble')).toEqual([]);
    expect(server(run, 'n1').state).toBe('LOOKING');
    expect(serving(run, ['n2', 'n3'])).toBe(true);
  },
  'stale-read': (run) => {
    expect(answers(run, 'c1').at(-1)).toBe('put x 2 → null');
    expect(notes(run, 'read-local')).toMatchObject([{ node: 'n1', with: { client: 'c2', role: 'FOLLOWING' } }]);
    expect(answers(run, 'c2')).toEqual(['get x → 1']);
  },
  sync: (run) => {
    const [asked] = notes(run, 'sync-asked');
    const [read] = notes(run, 'read-after-sync');
    expect([asked!.node, read!.node]).toEqual(['n1', 'n1']);
    expect(read!.at - asked!.at).toBeGreaterThan(400);
    expect(answers(run, 'c2')).toEqual(['get x sync → 2']);
  },
  'sync-skipped': (run) => {
    expect(notes(run, 'sync-skipped')).toMatchObject([{ node: 'n1' }]);
    expect(answers(run, 'c2')).toEqual(['get x sync → 1']);
  },
  'commit-in-order': (run) => {
    const commits = notes(run, 'committed');
    expect(commits.map(({ with: { zxid } }) => zxidText(zxid))).toEqual(['1.1', '1.2']);
    expect(commits[0]!.at).toBe(commits[1]!.at);
    expect(committed(run)).toEqual(['1.1 x ← 1', '1.2 y ← 2']);
  },
  'commit-out-of-order': (run) => {
    expect(notes(run, 'committed').map(({ with: { zxid } }) => zxidText(zxid))).toEqual(['1.2', '1.1']);
    expect(notes(run, 'committed-out-of-order')).toMatchObject([{ node: 'n3' }]);
    expect(notes(run, 'commit-learned').map(({ node, with: { zxid } }) => `${node} ${zxidText(zxid)}`)).toEqual([
      'n2 1.2',
      'n2 1.1',
    ]);
  },
  'connection-lost': (run) => {
    expect(
      notes(run, 'connection-lost')
        .map(({ node, with: { peer } }) => `${node} ${peer}`)
        .toSorted(),
    ).toEqual(['n1 n3', 'n3 n1']);
    expect(notes(run, 'learner-left')).toMatchObject([{ node: 'n3', with: { learner: 'n1' } }]);
    expect(synchronisations(run).at(-1)).toMatch(/^n3 → n1 DIFF S3-diff/);
    expect(leaders(run)).toEqual(['1 n3']);
    expect(server(run, 'n1').stateMachine).toEqual({ x: '1', y: '2' });
  },
  'silent-link': (run) => {
    const ends = [...notes(run, 'gives-up-leader-silent'), ...notes(run, 'learner-silent')];
    expect(ends.map(({ node }) => node)).toEqual(['n1', 'n3']);
    for (const { at } of ends) expect(Math.abs(at - 1_700 - 1_000)).toBeLessThanOrEqual(120);
    expect(notes(run, 'connection-lost').filter(({ at }) => at < 3_600)).toEqual([]);
    expect(leaders(run)).toEqual(['1 n3']);
    expect(server(run, 'n1').stateMachine).toEqual({ x: '1', y: '2' });
  },
  abdication: (run) => {
    expect(
      notes(run, 'elected')
        .slice(0, 2)
        .map(({ node, with: { leader } }) => `${node} ${leader}`),
    ).toEqual(['n1 n2', 'n2 n2']);
    expect(notes(run, 'abdicates')).toMatchObject([{ node: 'n2', with: { learner: 'n3' } }]);
    expect(leaders(run)).toEqual(['3 n3']);
    for (const id of ['n1', 'n2', 'n3'])
      expect(server(run, id)).toMatchObject({ history: '1.1 1.2', zabState: 'BROADCAST' });
  },
  'no-abdication': (run) => {
    expect(notes(run, 'stays-behind-learner')).toMatchObject([{ node: 'n2', with: { learner: 'n3' } }]);
    expect(leaders(run)).toEqual(['2 n2']);
    expect(synchronisations(run)[0]).toBe('n2 → n3 TRUNC S2 1.2');
    expect(server(run, 'n3').history).toBe('1.1');
    expect(committed(run)).toEqual(['1.1 x ← 1.1']);
  },
  'no-quorum': (run) => {
    const [gaveUp] = notes(run, 'gives-up-no-quorum');
    expect(gaveUp).toMatchObject({ node: 'n3', with: { synced: ['n3'], needed: 2 } });
    expect(Math.abs(gaveUp!.at - 900 - 450)).toBeLessThanOrEqual(150);
    expect(leaders(run)).toEqual(['1 n3', '2 n2']);
    expect(answers(run, 'c2')).toEqual(['put x 2 → null']);
    expect(answers(run, 'c1')).toEqual(['put x 1 → null', 'get x → 2']);
    expect(serving(run, ['n1', 'n2', 'n3'])).toBe(true);
  },
  'no-quorum-stays': (run) => {
    expect(server(run, 'n3')).toMatchObject({ state: 'LEADING', currentEpoch: 1 });
    expect(server(run, 'n2')).toMatchObject({ state: 'LEADING', currentEpoch: 2, stateMachine: { x: '2' } });
    expect(answers(run, 'c1')).toEqual(['put x 1 → null', 'get x → 1']);
  },
  'unknown-outcome': (run) =>
    expect(answers(run, 'c1')).toEqual(['append x a → unknown', 'append x a → null', 'get x → aa']),
  'duplicate-request': (run) => {
    expect(notes(run, 'duplicate-not-proposed')).toMatchObject([{ node: 'n3', with: { client: 'c1', seq: 2 } }]);
    expect(committed(run).filter((value) => value.endsWith('x ← a'))).toHaveLength(1);
    expect(answers(run, 'c1').at(-1)).toBe('get x → a');
  },
  'duplicate-request-broken': (run) => {
    expect(notes(run, 'duplicate-proposed')).toMatchObject([{ node: 'n3', with: { client: 'c1', seq: 2 } }]);
    expect(answers(run, 'c1').at(-1)).toBe('get x → aa');
  },
  observers: (run) => {
    expect(
      notes(run, 'committed').every(({ with: { acks } }) => acks.every((id) => ['n1', 'n2', 'n3'].includes(id))),
    ).toBe(true);
    expect(notes(run, 'informed').map(({ node }) => node)).toContain('n4');
    expect(answers(run, 'c1')).toEqual(['put x 1 → null', 'put y 2 → null', 'put z 3 → unknown']);
    expect(notes(run, 'gives-up-no-quorum')).toMatchObject([{ node: 'n3', with: { synced: ['n3'], needed: 2 } }]);
  },
  'zk-2959': (run) => {
    expect(
      notes(run, 'epoch-established').map(({ node, with: { epoch, acks } }) => `${node} ${epoch} ${acks.join()}`),
    ).toEqual(['n3 1 n3,n4', 'n2 1 n2,n1']);
    expect(
      ['n2', 'n3'].map((id) => server(run, id)).map(({ state, currentEpoch }) => `${state} ${currentEpoch}`),
    ).toEqual(['LEADING 1', 'LEADING 1']);
  },
  'zk-2845': (run) => {
    expect(synchronisations(run).at(-1)).toBe('n2 → n1 DIFF S1 1.1');
    expect(server(run, 'n1').history).toBe('1.1 1.2 2.1');
    expect(server(run, 'n2').history).toBe('1.1 2.1');
  },
  'zk-2845-cured': (run) => {
    expect(notes(run, 'fast-forward')).toMatchObject([{ node: 'n1' }]);
    expect(synchronisations(run).at(-1)).toBe('n1 → n2 DIFF S3-diff 1.1');
    for (const id of ['n1', 'n2']) expect(server(run, id).history).toBe('1.1 1.2 2.1');
  },
  'zk-3911': (run) => {
    expect(notes(run, 'acked-before-disk')).toMatchObject([{ node: 'n1', with: { epoch: 2 } }]);
    expect(committed(run)).toEqual(['1.1 x ← 1.1', '1.2 x ← 1.2']);
    expect(server(run, 'n1')).toMatchObject({ state: 'LEADING', currentEpoch: 3, history: '1.1' });
  },
  'zk-3911-cured': (run) => {
    expect(server(run, 'n1')).toMatchObject({ state: 'LEADING', currentEpoch: 3, history: '1.1 1.2' });
    expect(server(run, 'n2').history).toBe('1.1 1.2');
  },
  'zk-4643': (run) => {
    expect(notes(run, 'restarted').filter(({ node, at }) => node === 'n1' && at === 1_500)).toMatchObject([
      { with: { currentEpoch: 2 } },
    ]);
    expect(committed(run)).toEqual(['1.1 x ← 1', '1.2 x ← 2']);
    expect(synchronisations(run).at(-1)).toBe('n1 → n2 TRUNC S2 1.2');
    expect(server(run, 'n1')).toMatchObject({ state: 'LEADING', history: '1.1' });
  },
  'zk-4643-cured': (run) => {
    expect(notes(run, 'restarted').filter(({ node, at }) => node === 'n1' && at === 1_500)).toMatchObject([
      { with: { acceptedEpoch: 2, currentEpoch: 2 } },
    ]);
    for (const id of ['n1', 'n2']) expect(server(run, id)).toMatchObject({ currentEpoch: 3, history: '1.1 1.2' });
  },
  'zk-1549': (run) => {
    expect(notes(run, 'snapshot-uncommitted')).toMatchObject([{ node: 'n3' }]);
    expect(synchronisations(run).at(-1)).toBe('n2 → n3 TRUNC S2 1.2');
    expect(server(run, 'n3')).toMatchObject({ snapshot: '1.2', history: '1.1 2.1', stateMachine: { x: '2', y: '3' } });
    expect(server(run, 'n2').stateMachine).toEqual({ x: '1', y: '3' });
  },
  'zk-1549-cured': (run) => {
    expect(synchronisations(run).at(-1)).toBe('n2 → n3 TRUNC S2 1.2');
    expect(server(run, 'n3')).toMatchObject({ snapshot: null, history: '1.1 2.1', stateMachine: { x: '1', y: '3' } });
  },
  'zk-1154': (run) => {
    expect(synchronisations(run).at(-1)).toBe('n2 → n3 DIFF S3-diff 1.2');
    expect(server(run, 'n3').history).toBe('1.1 1.2 2.1 2.2');
    expect(server(run, 'n2').history).toBe('1.1 2.1 2.2');
  },
  'zk-1154-cured': (run) => {
    expect(synchronisations(run).at(-1)).toBe('n2 → n3 SNAP S3-snap 1.2');
    expect(server(run, 'n3').stateMachine).toEqual(server(run, 'n2').stateMachine);
  },
  'zk-3642': (run) => {
    expect(notes(run, 'snapshot-not-persisted')).toMatchObject([{ node: 'n1' }]);
    expect(synchronisations(run)[0]).toBe('n3 → n1 SNAP S5 1.1');
  },
  'zk-3642-cured': (run) => {
    expect(synchronisations(run)[0]).toBe('n3 → n1 SNAP S5 1.1');
    expect(notes(run, 'restarted').at(-1)).toMatchObject({ node: 'n1' });
    expect(server(run, 'n1').stateMachine).toEqual({ x: '1.5', y: '1' });
  },
  'propose-to-synced': (run) => {
    expect(
      notes(run, 'proposal-gap').map(
        ({ node, with: { zxid, lastZxid } }) => `${node} ${zxidText(lastZxid)} ${zxidText(zxid)}`,
      ),
    ).toEqual(['n1 1.1 1.3']);
    expect(server(run, 'n1').history).toBe('1.1 1.3');
  },
  'propose-to-forwarding': (run) => {
    expect(notes(run, 'proposal-queued').map(({ node, with: { zxid } }) => `${node} ${zxidText(zxid)}`)).toEqual([
      'n1 1.2',
    ]);
    expect(server(run, 'n1').history).toBe('1.1 1.2 1.3');
  },
  'forgotten-promise': (run) => {
    expect(notes(run, 'epoch-established').map(({ node, with: { epoch } }) => `${node} ${epoch}`)).toEqual([
      'n3 1',
      'n2 1',
    ]);
    expect(
      ['n2', 'n3'].map((id) => server(run, id)).map(({ state, currentEpoch }) => `${state} ${currentEpoch}`),
    ).toEqual(['LEADING 1', 'LEADING 1']);
  },
  'kept-promise': (run) => {
    expect(leaders(run)).toEqual(['1 n3', '2 n2']);
  },
  'zk-1192': (run) => {
    expect(
      notes(run, 'epoch-established').map(({ node, with: { epoch, acks } }) => `${node} ${epoch} ${acks.join()}`),
    ).toEqual(['n3 1 n3', 'n2 1 n2']);
  },
  'zk-1192-cured': (run) => {
    expect(notes(run, 'proposes-epoch').map(({ node, with: { epoch } }) => `${node} ${epoch}`)).toEqual([
      'n3 1',
      'n2 1',
    ]);
    expect(leaders(run)).toEqual(['1 n2']);
    expect(server(run, 'n3').zabState).toBe('DISCOVERY');
  },
  'fuzzy-snapshot': (run) => {
    expect(notes(run, 'snapshot-taken').every(({ with: { fuzzy } }) => fuzzy)).toBe(true);
    expect(notes(run, 'restarted').at(-1)).toMatchObject({ node: 'n1' });
    for (const id of ['n1', 'n2', 'n3']) expect(server(run, id).stateMachine).toEqual({ x: '14', y: '2', z: '35' });
  },
  'fuzzy-snapshot-broken': (run) => {
    expect(server(run, 'n1').stateMachine['z']).toBe('355');
    expect(server(run, 'n3').stateMachine['z']).toBe('35');
  },
  'counter-rollover': (run) => {
    expect(notes(run, 'gives-up-counter-full')).toMatchObject([{ node: 'n3', with: { limit: 4 } }]);
    expect(leaders(run)).toEqual(['1 n3', '2 n3']);
    expect(server(run, 'n1').history).toBe('1.1 1.2 1.3 1.4 2.1');
    expect(answers(run, 'c1').slice(-2)).toEqual(['put x 5 → unknown', 'put x 6 → null']);
  },
  'zk-1277': (run) => {
    expect(leaders(run)).toEqual(['1 n3']);
    for (const id of ['n1', 'n2', 'n3'])
      expect(server(run, id)).toMatchObject({ currentEpoch: 1, history: '1.1 1.2 1.3 1.4 2.1 2.2' });
  },
};

describe('each scenario ends as its description says', () => {
  sweep(namesOf(zab))('%s', (id) => {
    const run = replayScenario<ZabObserved>(zab, id);
    expectVerdict(zab, id, run);
    CLAIMS[id]!(run);
  });
});

test('every scenario has a description in full sentences', () => {
  for (const { id } of zab.scenarios) expect(zab.strings.en.scenarios[id]!.watch).toMatch(/^\w.{29,}\.$/);
});
