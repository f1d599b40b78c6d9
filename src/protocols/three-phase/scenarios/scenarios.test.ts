/** Replays every scenario to the end and checks the claims in its description. */
import { items } from '#base/sequence.ts';
import {
  expectVerdict,
  namesOf,
  notesIn,
  replayScenario,
  type ScenarioExpectations,
  type ScenarioRun,
} from '#testing/runs/scenario-run.ts';
import { describe, expect } from 'vitest';
import type { ThreePhaseObserved } from '#protocols/three-phase/verify/observer.ts';
import threePhase from '#protocols/three-phase/index.ts';
import type { ScenarioId } from './scenarios.ts';
import type { NoteParams } from '#protocols/three-phase/node/notes.ts';
import { sweep } from '#testing/vitest/sweep.ts';

type Run = ScenarioRun<ThreePhaseObserved>;

const notes = notesIn<NoteParams>();

/** Lists decisions on c1.1, such as `n1 commit`, in the order in which they were made, up to `until`. */
function endings({ moments }: Run, until = Infinity): readonly string[] {
  const known = new Map<string, string>();
  for (const {
    world: { nodes, now },
  } of moments) {
    if (now > until) break;
    for (const id of Object.keys(nodes)) {
      const report = threePhase.report(nodes[id]!, id) as {
        readonly decided?: readonly { readonly tid: string; readonly outcome: string }[];
      };
      const ending = report.decided?.find(({ tid }) => tid === 'c1.1');
      if (ending !== undefined) known.set(id, ending.outcome);
    }
  }
  return [...known].map(([id, outcome]) => `${id} ${outcome}`);
}

function store({ world }: Run, id: string): unknown {
  return threePhase.report(world.nodes[id]!, id)['store'];
}

function undecided({ world }: Run): readonly string[] {
  return Object.keys(world.nodes).filter((id) => {
    const { undecided: list } = threePhase.report(world.nodes[id]!, id);
    return Array.isArray(list) && list.length > 0;
  });
}

/** The outcome of each operation of a client. */
function answers({ history }: Run, client = 'c1'): readonly string[] {
  return items(history.operations)
    .filter((operation) => operation.client === client)
    .map(({ returned }) =>
      returned === null
        ? '…'
        : returned.outcome === 'ok'
          ? JSON.stringify(returned.result)
          : `${returned.outcome} ${String(returned.result)}`,
    );
}

const all = (outcome: string, ...sites: readonly string[]) => sites.map((site) => `${site} ${outcome}`);

const CLAIMS: ScenarioExpectations<ScenarioId, Run> = {
  steady: (run) => {
    expect(answers(run)[0]).toBe('{}');
    expect(notes(run, 'all-acknowledged')[0]!.at).toBeLessThan(300);
    expect(notes(run, 'all-acknowledged').length).toBeGreaterThan(10);
    expect(notes(run, 'votes-no').length).toBeGreaterThan(1);
    expect(notes(run, 'waits-for-locks').length).toBeGreaterThan(0);
    expect(answers(run, 'c2').length).toBeGreaterThan(5);
  },
  'three-phases': (run) => {
    expect(endings(run)).toEqual(all('commit', 'n1', 'n2', 'n3'));
    expect(notes(run, 'committable').map(({ node }) => node)).toEqual(['n2', 'n3']);
    expect([store(run, 'n2'), store(run, 'n3')]).toEqual([{ x: '1' }, { y: '2' }]);
    expect(answers(run)).toEqual(['{}']);
  },
  'one-no': (run) => {
    expect(notes(run, 'votes-no')).toMatchObject([{ node: 'n2', with: { operation: 'add x -9', found: '5' } }]);
    expect(answers(run)).toEqual(['{}', 'fail vote-no']);
    expect([store(run, 'n2'), store(run, 'n3'), store(run, 'n4')]).toEqual([{ x: '5' }, {}, {}]);
  },
  deadlock: (run) => {
    expect(notes(run, 'waits-for-locks').map(({ node, with: { tid, blockers } }) => [node, tid, blockers[0]])).toEqual([
      ['n2', 'c2.1', 'c1.1'],
      ['n3', 'c1.1', 'c2.1'],
    ]);
    expect(notes(run, 'gives-up-locks')).toMatchObject([{ node: 'n2', with: { tid: 'c2.1' } }]);
    expect([answers(run), answers(run, 'c2')]).toEqual([['{}'], ['fail lock-timeout']]);
  },
  'coordinator-crash': (run) => {
    expect(notes(run, 'tr4-pre-commit')).toMatchObject([
      { node: 'n2', with: { committable: ['n2', 'n3', 'n4'], uncertain: [] } },
    ]);
    expect(endings(run, 600)).toEqual(all('commit', 'n2', 'n3', 'n4'));
    expect(endings(run)).toContain('n1 commit');
    expect(answers(run)).toEqual(['{}']);
  },
  'crash-uncertain': (run) => {
    expect(notes(run, 'tr3-abort')).toMatchObject([{ node: 'n2', with: { uncertain: ['n2', 'n3', 'n4'] } }]);
    expect(endings(run, 600)).toEqual(all('abort', 'n2', 'n3', 'n4'));
    expect(endings(run)).toContain('n1 abort');
    expect(answers(run)).toEqual(['fail all-uncertain']);
  },
  'participant-crash': (run) => {
    expect(notes(run, 'takes-for-crashed')).toMatchObject([{ node: 'n1', with: { missing: ['n4'] } }]);
    expect(endings(run, 600)).toEqual(all('commit', 'n1', 'n2', 'n3'));
    expect(endings(run)).toContain('n4 commit');
    expect(store(run, 'n4')).toEqual({ z: '3' });
  },
  'participant-crash-waits': (run) => {
    expect(notes(run, 'asks-again').length).toBeGreaterThan(30);
    expect(endings(run)).toEqual([]);
    expect(threePhase.report(run.world.nodes['n2']!, 'n2')['locks']).toMatchObject({ x: { held: ['c1.1'] } });
  },
  'split-brain': (run) => {
    expect(endings(run)).toEqual([...all('commit', 'n1', 'n2'), ...all('abort', 'n3', 'n4', 'n5')]);
    expect(run.observed.seen[0]!.misjudged.map(({ by, site }) => `${by} ${site}`)).toContain('n1 n3');
    // Only half of the transaction was applied.
    expect(answers(run)[1]).toBe('{"x":"1","y":null,"z":null,"w":null}');
  },
  'split-quorum': (run) => {
    expect(notes(run, 'blocked').some(({ node, at }) => node === 'n1' && at < 200)).toBe(true);
    expect(endings(run, 1_100)).toEqual(all('abort', 'n3', 'n4', 'n5'));
    expect(endings(run).toSorted()).toEqual(all('abort', 'n1', 'n2', 'n3', 'n4', 'n5'));
  },
  'split-quorum-uncounted': (run) => {
    expect(endings(run)).toEqual([...all('commit', 'n1', 'n2'), ...all('abort', 'n3', 'n4', 'n5')]);
    expect(run.violated).toContain('Quorum');
  },
  'split-e3pc': (run) => {
    expect(notes(run, 'weighs-attempts').find(({ node }) => node === 'n3')).toMatchObject({
      with: { committable: false, here: 3 },
    });
    expect(endings(run, 1_100)).toEqual(all('abort', 'n3', 'n4', 'n5'));
    expect(endings(run).toSorted()).toEqual(all('abort', 'n1', 'n2', 'n3', 'n4', 'n5'));
  },
  'false-suspicion': (run) => {
    expect(run.moments.flatMap(({ losses }) => losses)).toEqual([]);
    expect(endings(run)).toEqual([...all('commit', 'n1'), ...all('abort', 'n2', 'n3', 'n4')]);
    expect(notes(run, 'decisions-differ').length).toBeGreaterThan(0);
  },
  tr4: (run) => {
    expect(notes(run, 'tr4-pre-commit').map(({ node }) => node)).toEqual(['n2', 'n3']);
    expect(endings(run).toSorted()).toEqual(all('commit', 'n2', 'n3', 'n4'));
  },
  'tr4-shortcut': (run) => {
    expect(notes(run, 'tr4-shortcut')).toMatchObject([
      { node: 'n2', with: { committable: ['n2'], uncertain: ['n3', 'n4'] } },
    ]);
    expect(notes(run, 'tr3-abort')).toMatchObject([{ node: 'n3' }]);
    expect(endings(run).toSorted()).toEqual(['n2 commit', ...all('abort', 'n3', 'n4')]);
  },
  'skipped-acks': (run) => {
    expect(notes(run, 'commits-unacknowledged')).toMatchObject([{ node: 'n1', at: 40 }]);
    expect(run.violated).toContain('NB2');
  },
  'recovered-asks': (run) => {
    expect(notes(run, 'recovers')).toMatchObject([{ node: 'n2', with: { state: 'p' } }]);
    expect(endings(run).toSorted()).toEqual(all('abort', 'n2', 'n3', 'n4'));
  },
  'recovered-decides': (run) => {
    expect(notes(run, 'decides-by-log')).toMatchObject([{ node: 'n2', with: { outcome: 'commit' } }]);
    expect(endings(run).toSorted()).toEqual(['n2 commit', ...all('abort', 'n3', 'n4')]);
  },
  'recovered-stays-out': (run) => {
    expect(notes(run, 'tr3-abort')).toMatchObject([{ node: 'n2' }, { node: 'n3', with: { uncertain: ['n3'] } }]);
    expect(endings(run).toSorted()).toEqual(all('abort', 'n2', 'n3', 'n4'));
  },
  'recovered-joins': (run) => {
    expect(notes(run, 'tr4-pre-commit')).toMatchObject([{ node: 'n3', with: { committable: ['n4'] } }]);
    expect(endings(run).toSorted()).toEqual(['n2 abort', ...all('commit', 'n3', 'n4')]);
  },
  'old-coordinator': (run) => {
    expect(notes(run, 'ignores-older').map(({ node }) => node)).toEqual(expect.arrayContaining(['n3', 'n4']));
    expect(notes(run, 'stands-down').map(({ node }) => node)).toContain('n1');
    expect(endings(run).toSorted()).toEqual(all('abort', 'n1', 'n2', 'n3', 'n4'));
  },
  'old-coordinator-obeyed': (run) => {
    expect(run.violated).toContain('Rank');
    expect(endings(run)).toEqual(expect.arrayContaining(['n1 commit', 'n2 abort']));
  },
  'naive-crash': (run) => {
    expect(notes(run, 'decides-by-timeout').map(({ node, with: { outcome } }) => `${node} ${outcome}`)).toEqual(
      all('commit', 'n2', 'n3', 'n4'),
    );
    expect(endings(run)).toContain('n1 commit');
  },
  'naive-torn': (run) => expect(endings(run)).toEqual(['n2 commit', ...all('abort', 'n3', 'n4')]),
  'naive-torn-cured': (run) => expect(endings(run)).toEqual(all('commit', 'n2', 'n3', 'n4')),
  'naive-partition': (run) => expect(endings(run)).toEqual([...all('commit', 'n1', 'n2'), ...all('abort', 'n3', 'n4')]),
  'total-failure': (run) => {
    expect(endings(run, 1_499)).toEqual([]);
    expect(notes(run, 'total-failure')).toMatchObject([{ node: 'n3', with: { group: ['n3', 'n4'] } }]);
    expect(endings(run).toSorted()).toEqual(all('abort', 'n2', 'n3', 'n4'));
  },
  'total-failure-impatient': (run) => expect(endings(run)).toEqual(expect.arrayContaining(['n3 abort', 'n2 commit'])),
  'pre-commit-on-disk': (run) => {
    expect(notes(run, 'total-failure')).toMatchObject([{ node: 'n3', with: { group: ['n3', 'n4'] } }]);
    expect(endings(run)).toEqual(all('commit', 'n1', 'n3', 'n4'));
  },
  'pre-commit-lost': (run) => expect(endings(run)).toEqual(['n1 commit', ...all('abort', 'n3', 'n4')]),
  'late-yes': (run) => {
    expect(notes(run, 'votes-missing')).toMatchObject([{ node: 'n1', with: { missing: ['n4'] } }]);
    expect(notes(run, 'vote-not-counted')).toMatchObject([{ node: 'n1', with: { from: 'n4', vote: 'yes' } }]);
    expect(endings(run)).toEqual(all('abort', 'n1', 'n2', 'n3', 'n4'));
  },
  'late-yes-counted': (run) => {
    expect(endings(run, 500)).toContain('n1 abort');
    expect(endings(run)).toContain('n1 commit');
  },
  'merge-quorum': (run) => {
    const counts = notes(run, 'counts').filter(({ with: { p, pa } }) => p.length === 2 && pa.length === 2);
    expect(counts.length).toBeGreaterThan(0);
    expect(endings(run, 2_599)).toEqual(['n3 abort']);
    expect(endings(run).toSorted()).toEqual(all('abort', 'n1', 'n2', 'n3', 'n4', 'n5'));
  },
  'merge-e3pc': (run) => {
    expect(endings(run, 2_500).toSorted()).toEqual(all('abort', 'n1', 'n2', 'n3', 'n4', 'n5'));
  },
  'merge-e3pc-broken': (run) =>
    expect(endings(run).toSorted()).toEqual([...all('commit', 'n1', 'n2'), 'n3 abort', ...all('commit', 'n4', 'n5')]),
};

const STUCK: readonly string[] = ['participant-crash-waits'];

describe('scenarios', () => {
  sweep(namesOf(threePhase))('%s', (id) => {
    const run = replayScenario<ThreePhaseObserved>(threePhase, id);
    expectVerdict(threePhase, id, run);
    expect(
      Object.values(run.world.nodes)
        .map(({ error }) => error)
        .filter((error) => error !== null),
    ).toEqual([]);
    const open = undecided(run).filter((node) => run.world.nodes[node]!.status === 'up');
    if (id !== 'steady') expect(open).toEqual(STUCK.includes(id) ? ['n1', 'n2', 'n3'] : []);
    CLAIMS[id]!(run);
  });
});
