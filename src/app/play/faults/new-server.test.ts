import { describe, expect, test } from 'vitest';
import { loadSource } from '#app/play/diagram/source.ts';
import { carryOver } from '#app/play/repeat/carry-over.ts';
import { firstBranch, type Branch } from '#app/run/branch.ts';
import { playAction, playOn } from '#app/run/simulate.ts';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { exportNames, exportRun } from '#app/site/exports/export-run.ts';
import { printSvg } from '#app/site/exports/svg.ts';
import { freeServerName } from '#model/server-names.ts';
import { print } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { withSize } from '#testing/app/resized.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { stepsToAdd, suggestServer } from './new-server.ts';
import { serverActions } from './server-actions.ts';

const SITES = { servers: { Frankfurt: ['fra-1', 'fra-2'], Dublin: ['dub-1'] }, roundTrips: '10ms' };

/** The run at 1 s, after the first server has been elected. */
function runOf(faults: readonly string[], parts: ScenarioParts = { servers: 3 }): Branch {
  const [first] = assemble(raft, parts).scenario.servers;
  const { scenario } = assemble(raft, { ...parts, plan: [`0s fire ${first} election`, ...faults] });
  return playOn(firstBranch(raft, scenario), 1_000);
}

function stepsFor(run: Branch, replaced: string | null) {
  const seq = run.moments.length - 1;
  return stepsToAdd(run, seq, suggestServer(run, seq, replaced));
}

function replace(run: Branch, replaced: string | null): Branch {
  for (const choice of stepsFor(run, replaced).steps.flat()) playAction(run, [1_000, choice]);
  return playOn(run, 3_000);
}

const reportOf = ({ moments }: Branch, node: string) => raft.report(moments.at(-1)!.world.nodes[node]!, node);

describe('a new server', { tags: 'slow' }, () => {
  test.each([
    ['joins', 3, [], null, 'n4', 'n1,n2,n3,n4'],
    ['joins while there is no leader', 3, ['990ms crash n1'], null, 'n4', 'n1,n2,n3,n4'],
    ['replaces a dead member', 3, ['500ms crash n3'], 'n3', 'n4', 'n1,n2,n4'],
    ['replaces an isolated member without its cuts', 3, ['500ms isolate n3'], 'n3', 'n4', 'n1,n2,n4'],
    ['replaces the leader', 3, [], 'n1', 'n4', 'n2,n3,n4'],
    ['replaces the only server', 1, [], 'n1', 'n2', 'n2'],
  ])('%s', (_, servers, faults, replaced, name, configuration) => {
    const run = runOf(faults, { servers });
    expect(stepsFor(run, replaced).hasMajority).toBe(true);
    expect(reportOf(replace(run, replaced), name)).toMatchObject({ configuration });
  });

  test('replaces a leader that has just crashed, even if clients have no sessions', () => {
    const run = replace(runOf(['990ms crash n1'], { servers: 3, settings: { sessions: false } }), 'n1');
    expect(reportOf(run, 'n4')).toMatchObject({ configuration: 'n2,n3,n4' });
  });

  test('takes the site of the member that it replaces', () => {
    const run = replace(runOf(['500ms crash dub-1'], SITES), 'dub-1');
    expect(run.moments.at(-1)!.world.network.zones!.of['dub-2']).toBe('Dublin');
    expect(reportOf(run, 'dub-2')).toMatchObject({ configuration: 'fra-1,fra-2,dub-2' });
  });

  test.each([
    [['500ms crash n2,n3'], 'n3'],
    [['500ms crash n3'], 'n2'],
  ])('has no majority after %s if it replaces %s', (faults, replaced) => {
    expect(stepsFor(runOf(faults), replaced).hasMajority).toBe(false);
  });

  test('gets a free name in a larger cluster, and later steps follow it', async () => {
    const run = replace(runOf(['500ms crash n3']), 'n3');
    playAction(run, [3_000, { type: 'crash', node: 'n4' }]);
    const { repeated } = await carryOver(playOn(run, 3_100), runOf(['500ms crash n3'], { servers: 5 }));
    expect(repeated.flatMap(({ choices }) => choices.map(print))).toEqual([
      'server n6 at n1',
      'request c1>n1 remove n3',
      'request c1 add n6',
      'crash n6',
    ]);
  });

  test('of a plan gets a free name in a larger cluster too', async () => {
    const resized = await withSize(raft, presetOf(raft, 'replace-member').scenario, 5);
    const lines = 'plan' in resized ? resized.plan.map(([, line]) => print(line)) : [];
    expect(lines).toEqual(expect.arrayContaining(['server n6 at n1', 'request c1>n1 add n6']));
  });

  test('is in every export that names servers, and in the diagram', async () => {
    const run = replace(runOf(['500ms crash n3']), 'n3');
    for (const format of exportNames(plugins, 'raft').filter((name) => !['edn', 'json', 'etcd-raft'].includes(name)))
      expect((await exportRun(plugins, run, format, 'en'))!.text, format).toContain('n4');
    const source = await loadSource(run, 'en');
    expect(await printSvg(source, { first: 1, last: source.rounds.length })).toContain('>n4<');
  });
});

test('only a server without a majority offers to force a new cluster', () => {
  const run = runOf(['500ms isolate n3']);
  const offers = (node: string) =>
    serverActions(run, run.moments.length - 1, node).some(({ kind }) => kind === 'force');
  expect(['n1', 'n2', 'n3'].filter(offers)).toEqual(['n3']);
});

test.each([
  ['n1 n2 n3', 'n1', 'n4'],
  ['zk01.prod zk02.prod', 'zk02.prod', 'zk03.prod'],
  ['alpha beta', 'beta', 'beta-2'],
  [`${'a'.repeat(32)} n1`, 'a'.repeat(32), 'n2'],
])('among %s, the name suggested for %s is %s', (names, model, expected) => {
  expect(freeServerName(assemble(raft, { servers: names.split(' ') }).scenario, model)).toBe(expected);
});
