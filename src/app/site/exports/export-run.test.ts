import { expect, test } from 'vitest';
import { extend, firstBranch } from '#app/run/branch.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { gossipPlugin, gossipSource } from '#testing/toy-protocols/gossip-plugin.ts';
import { gossipScenario } from '#testing/toy-protocols/gossip.ts';
import { exportRun, exportNames } from './export-run.ts';

test('a branch can be exported in every format that its protocol supports', async () => {
  const branch = firstBranch(gossipPlugin, gossipScenario);
  for (const moment of play(gossipPlugin.protocol, gossipScenario, clockScheduler(gossipScenario), 30))
    if (moment.choice !== null) extend(branch, moment);
  const names = exportNames([gossipSource], 'gossip');
  expect(names).toEqual(expect.arrayContaining(['ndjson', 'edn', 'json']));
  const files = await Promise.all(names.map((name) => exportRun([gossipSource], branch, name, 'en')));
  expect(files.every((file) => file !== null && file.text.endsWith('\n'))).toBe(true);
  expect(files[names.indexOf('ndjson')]).toMatchObject({
    name: 'gossip-30-events.ndjson',
    text: expect.stringMatching(/^(?:.*\n){30}$/),
  });
  expect(files[names.indexOf('edn')]!.name).toBe('gossip-30-events.edn');
  expect(await exportRun([gossipSource], branch, 'svg', 'en')).toBeNull();
});
