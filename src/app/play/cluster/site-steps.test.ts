/** What the user's steps mean in another layout. */
import { expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { changeRun } from '#app/play/compare/change-run.ts';
import { resizeRun } from '#app/play/compare/resize-run.ts';
import { typedLine } from '#app/play/faults/typed-line.ts';
import { commandFor } from '#app/play/steps/command-text.ts';
import { planOf } from '#app/play/steps/plan-text.ts';
import { groupsOf, isCut } from '#app/run/sides.ts';
import { decodeLink, encodeLink } from '#app/share/codec.ts';
import { signature } from '#app/share/signature.ts';
import { sharedRun } from '#app/site/address/address.ts';
import { leaderOf } from '#kernel/plan.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { branchOf, listedActions, listedRows, submitStep } from '#testing/app/edited-steps.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { labWithSites, submitCluster, typedForm } from '#testing/app/own-cluster.ts';
import { reloadedLab } from '#testing/app/reloaded-lab.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { withoutSites } from './form.ts';

const LARGER = 'Frankfurt: fra-1 fra-2\nDublin: dub-1 dub-2 dub-3\nVirginia: iad-1';
const RENAMED = 'Paris: par-1 par-2\nLondon: lon-1 lon-2\nOhio: cmh-1';
const WITH_TOKYO = {
  text: 'Frankfurt: fra-1 fra-2\nDublin: dub-1 dub-2\nVirginia: iad-1\nTokyo: nrt-1',
  roundTrips: { '0-3': '80', '1-3': '80', '2-3': '80' },
};
const ISOLATE_DUBLIN = {
  type: 'partition',
  groups: [['zone:Dublin'], ['zone:Frankfurt', 'zone:Virginia']],
  keepsCuts: true,
} as const;

const worldOf = (lab: Lab) => branchOf(lab).moments.at(-1)!.world;
const downIn = (lab: Lab) => branchOf(lab).scenario.servers.filter((id) => worldOf(lab).nodes[id]!.status === 'down');
const clicksIn = (lab: Lab) => listedRows(lab).filter((row) => !row.includes('(script)'));
const sidesIn = (lab: Lab) =>
  groupsOf(branchOf(lab).scenario.servers, (a, b) => isCut(worldOf(lab).links, a, b)).map((side) => side.join(' '));

/** The lines are clicked 100 ms apart, after the first write. */
async function labAfter(...lines: readonly (string | typeof ISOLATE_DUBLIN)[]): Promise<Lab> {
  const lab = await labWithSites(raft);
  for (const [index, line] of lines.entries())
    expect(await lab.choose(typeof line === 'string' ? parse(line) : line, 3000 + 100 * index)).toBe(true);
  return lab;
}

async function throughLink(lab: Lab): Promise<Lab> {
  const { fragment } = await encodeLink(raft, sharedRun(lab));
  const link = await decodeLink(plugins, `#${fragment}`);
  if (link.plugin === null || link.loadError !== null) throw new Error(JSON.stringify(link.loadError));
  expect(link.shared.steps).toBeDefined();
  const opened = await idleLab(raft, raft.scenarios[0]!.scenario);
  expect(await opened.openShared(raft, link.shared, null)).toBeNull();
  return opened;
}

sweep([
  ['on the same page', (lab: Lab) => Promise.resolve(lab)],
  ['after a reload', reloadedLab],
  ['in a link', throughLink],
] as const)('"Crash Dublin" follows its site through several layouts %s', async (_, reopen) => {
  let lab = await labAfter('crash zone:Dublin');
  const first = signature(worldOf(lab));
  const { text } = typedForm(lab);
  for (const [layout, row, down] of [
    [LARGER, '3000 Crash Dublin', ['dub-1', 'dub-2', 'dub-3']],
    [RENAMED, '3000 Crash London', ['lon-1', 'lon-2']],
    [text, '3000 Crash Dublin', ['dub-1', 'dub-2']],
  ] as const) {
    lab = await reopen(lab);
    await submitCluster(lab, { text: layout });
    expect([clicksIn(lab), downIn(lab)]).toEqual([[row], down]);
  }
  expect(signature(worldOf(lab))).toBe(first);
});

test('a step that was made in a later layout keeps its meaning in the first', { tags: 'slow' }, async () => {
  const lab = await labAfter();
  const { text } = typedForm(lab);
  await submitCluster(lab, { text: RENAMED });
  await lab.choose(parse('crash zone:Ohio'), 3000);
  const opened = await throughLink(lab);
  await submitCluster(opened, { text });
  expect([clicksIn(opened), downIn(opened)]).toEqual([['3000 Crash Virginia'], ['iad-1']]);
});

sweep([
  ['Isolate', ISOLATE_DUBLIN],
  ['a drawn line', 'partition fra-1,fra-2,iad-1,c1 | dub-1,dub-2'],
] as const)('%s also cuts Dublin off from a new site, and takes its new server along', async (_, line) => {
  const lab = await labAfter(line);
  await submitCluster(lab, { ...WITH_TOKYO, text: WITH_TOKYO.text.replace('dub-2', 'dub-2 dub-3') });
  expect(sidesIn(lab)).toEqual(['fra-1 fra-2 iad-1 nrt-1', 'dub-1 dub-2 dub-3']);
});

test('a cut between two sites covers the links of a new server', async () => {
  const lab = await labAfter('cut zone:Frankfurt-zone:Dublin');
  await submitCluster(lab, { text: LARGER });
  expect(clicksIn(lab)).toEqual(['3000 Cut the link Frankfurt–Dublin']);
  expect(Object.values(worldOf(lab).links).filter(({ cut }) => cut)).toHaveLength(2 * 3 * 3);
});

test('a step on a site that was removed is listed as not done, and comes back with the site', async () => {
  const lab = await labAfter('crash zone:Virginia');
  const form = typedForm(lab);
  await submitCluster(lab, { text: 'Frankfurt: fra-1 fra-2\nDublin: dub-1 dub-2' });
  expect(downIn(lab)).toEqual([]);
  expect(clicksIn(lab)).toEqual([expect.stringMatching(/^3000 Crash Virginia Not done/)]);
  await submitCluster(lab, form);
  expect(downIn(lab)).toEqual(['iad-1']);
});

test('without sites, a step on a site acts on the servers that it had', async () => {
  const lab = await labAfter('crash zone:Virginia', ISOLATE_DUBLIN);
  await submitCluster(lab, withoutSites(typedForm(lab)));
  const opened = await throughLink(lab);
  expect([downIn(opened), sidesIn(opened)]).toEqual([['iad-1'], ['fra-1 fra-2 iad-1', 'dub-1 dub-2']]);
});

sweep(['fra-1', 'fra-2', 'dub-1', 'dub-2', 'iad-1'])('a crash of %s keeps its name if a site grows', async (id) => {
  const lab = await labAfter(`crash ${id}`);
  await submitCluster(lab, { text: LARGER.replace('fra-1', 'fra-0 fra-1') });
  expect(downIn(lab)).toEqual([id]);
});

test('a crash of the leader keeps its role if the names change', async () => {
  const lab = await labAfter('latency 1ms');
  await lab.choose({ type: 'crash', node: leaderOf(raft.protocol, worldOf(lab))! }, 3100);
  await submitCluster(lab, { text: 'A: a1\nB: b1\nC: w1' });
  expect(clicksIn(lab).at(-1)).toMatch(/^3100 Crash (?:a1|b1|w1) \(leader\)$/);
});

test('a setting that names a server follows it, and a size follows the layout', { tags: 'slow' }, async () => {
  const lab = await labAfter('crash zone:Virginia');
  await changeRun(lab, ({ config }) => ({ config: { ...config, learners: 'dub-2' } }));
  await submitCluster(lab, { text: RENAMED });
  await resizeRun(lab, 6);
  expect(branchOf(lab).scenario.config['learners']).toBe('lon-2');
  expect(downIn(await throughLink(lab))).toEqual(['cmh-1', 'cmh-2']);
});

test('the Action field, the plan and the command name the sites', async () => {
  const lab = await labAfter('crash zone:Virginia', ISOLATE_DUBLIN, 'cut zone:Frankfurt>zone:Virginia');
  expect(await submitStep(lab, null, { time: '3300', action: 'reconnect Dublin' })).toBeNull();
  expect(await submitStep(lab, null, { time: '3400', action: 'restart Virginia' })).toBeNull();
  const actions = [
    'crash Virginia',
    'isolate Dublin',
    'cut Frankfurt>Virginia',
    'reconnect Dublin',
    'restart Virginia',
  ];
  expect(listedActions(lab).slice(1)).toEqual(actions);
  const { lines, isExact } = await planOf(branchOf(lab));
  expect([lines.slice(1), isExact]).toEqual([actions.map((line, index) => `${3000 + 100 * index}ms ${line}`), true]);
  expect((await commandFor(lab))!.text).toContain(lines.join('\n'));
});

test.each([
  ['crash Dublin', { type: 'crash', node: 'zone:Dublin' }],
  ['4s cut Frankfurt-Dublin', { type: 'cut', links: ['zone:Frankfurt>zone:Dublin', 'zone:Dublin>zone:Frankfurt'] }],
  ['write city = Dublin', { type: 'request', command: 'put city Dublin' }],
])('the search reads "%s" as an action', async (text, choice) => {
  const lab = await labAfter('latency 1ms');
  expect(typedLine(lab.store.getState(), text)).toMatchObject({ choice });
});
