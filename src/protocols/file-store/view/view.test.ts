import { expect, test } from 'vitest';
import type { ChunksPanel, PanelAction } from '#model/panels/chunks-panel.ts';
import { print } from '#model/text.ts';
import plugin from '#protocols/file-store/index.ts';
import { runFiles } from '#testing/subjects/file-store-run.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { sample } from '#testing/vitest/sample.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { chunkLabel } from './contents.ts';

const view = plugin.views.en;
const UPLOAD = '1ms fire m1 election\n100ms request c1 upload v1 sample 1';

function pictureAt(until: number, plan = '') {
  const run = runFiles(until, `${UPLOAD}\n${plan}`, { config: { redundancy: 'copies', serversPerRack: 2 } });
  const panel = view.panels(run.moments.at(-1)!, run.observed)[0] as ChunksPanel;
  const servers = panel.racks.flatMap((rack) => rack.servers);
  const states = servers.map(({ copies }) => [...new Set(copies.map(({ state }) => state))].join());
  return { ...panel, servers, states, status: panel.files[0]?.status.text };
}

/** The plan lines of a menu item. */
function click(actions: readonly PanelAction[], label: string): string {
  const { choices } = actions.find((action) => action.label.startsWith(label))!;
  return choices.map((choice) => `300ms ${print(choice)}`).join('\n');
}

const PRESETS = sample('file store views', plugin.scenarios, { oneIn: 4 });

test.each(PRESETS)('every node, message and panel of $id has its texts', { tags: 'slow' }, async ({ id }) => {
  const stageView = (await plugin.stageView!()).en;
  const { moments, checkStates } = playedBranch(plugin, id);
  const shown = moments.map((moment, seq) => {
    const { node, packet, world } = moment;
    const { observed } = checkStates[seq]!;
    const record = world.nodes[node ?? 's1']!;
    const looks = [view.node(record, node ?? 's1'), stageView.server(record, node ?? 's1', observed)];
    return [
      looks,
      packet && [view.message(packet.message), stageView.message(packet.message)],
      view.panels(moment, observed),
    ];
  });
  expect(JSON.stringify(shown)).not.toMatch(/undefined|NaN|\[object/);
});

test('chunks are pending during an upload, and garbage between a deletion and its collection', { tags: 'slow' }, () => {
  expect(pictureAt(145)).toMatchObject({ status: 'uploading', states: Array(6).fill('pending') });
  expect(pictureAt(195).files).toHaveLength(1);
  const deletion = click(pictureAt(250).files[0]!.actions, 'Delete');
  for (const until of [400, 600]) expect(pictureAt(until, deletion).states).toEqual(Array(6).fill('garbage'));
  expect(pictureAt(800, deletion)).toMatchObject({ files: [], states: Array(6).fill('') });
});

test('an upload’s chunks are on their way only until the servers have them', { tags: 'slow' }, () => {
  const chunksAt = (until: number) => {
    const { status, states, files } = pictureAt(until);
    return [status, ...new Set(states), ...new Set(files[0]!.chunks.map(({ state }) => state))];
  };
  expect(chunksAt(145)).toEqual(['uploading', 'pending', 'pending']);
  expect(chunksAt(165)).toEqual(['uploading', 'stored', 'stored']);
});

sweep([
  ['Corrupt', 'corrupt,stored'],
  ['Destroy', 'missing'],
  ['Crash', 'stored'],
])('the menu item “%s” of a server costs the file one failure', (label, state) => {
  const { states, status, summary } = pictureAt(350, click(pictureAt(250).servers[0]!.actions, label));
  expect([states[0], status, summary.mood]).toEqual([state, 'survives 1 more failure', 'warn']);
});

test(
  'a file whose copies share a rack is flagged, and is unreadable or lost when that rack fails',
  { tags: 'slow' },
  () => {
    const off = ['rack-awareness'] as const;
    const config = { redundancy: 'copies', serversPerRack: 3 };
    const panelAfter = (plan: string) => {
      const { moments, observed } = runFiles(350, `${UPLOAD}\n${plan}`, { config, off });
      return view.panels(moments.at(-1)!, observed)[0] as ChunksPanel;
    };
    const { actions } = panelAfter('').racks[0]!;
    const statuses = ['', click(actions, 'Cut'), click(actions, 'Destroy')].map(
      (plan) => panelAfter(plan).files[0]!.status.text,
    );
    expect(statuses).toEqual(['survives 2 servers, not a rack', 'unreadable', 'lost']);
  },
);

sweep([
  ['300ms crash m1', 'survives 2 more failures', 2],
  ['300ms crash m1\n300ms crash m2', 'unreadable', -1],
  [['m1', 'm2', 'm3'].map((node) => `300ms crash ${node}\n310ms restart ${node} empty`).join('\n'), 'lost', -1],
])('a file needs its metadata: after %j, its status is “%s”', (plan, status, servers) => {
  expect(pictureAt(350, plan)).toMatchObject({ status, summary: { mood: servers < 0 ? 'bad' : 'good' } });
  const { observed, world } = runFiles(350, `${UPLOAD}\n${plan}`, { config: { redundancy: 'copies' } });
  expect(plugin.measurements!(observed, world, 'en')).toMatchObject({ values: { files: [{ survives: { servers } }] } });
});

test('every upload in the menu is stored', { tags: 'slow' }, () => {
  const { uploads } = pictureAt(250);
  const { files } = pictureAt(1_000, uploads.map(({ label }) => click(uploads, label)).join('\n'));
  expect(files.map(({ name, status }) => `${name} ${status.mood}`)).toEqual([
    'v1 good',
    'v2 good',
    'other good',
    'a good',
    'b good',
  ]);
});

test('chunks whose hashes begin alike get longer labels', () => {
  const hashes = ['a4fc11', 'a40022', '935333'];
  expect(hashes.map((hash) => chunkLabel(hash, hashes))).toEqual(['a4fc', 'a400', '93']);
});
