import { expect, test } from 'vitest';
import { DEFAULT_SETTINGS, EXPERIMENTS, sampleOf, settingsOf } from './experiments.ts';
import { decodePipelineQuery, encodePipelineQuery, type Addressed } from './pipeline-address.ts';

test.each(EXPERIMENTS)('the experiment %s has a short address', (experiment) => {
  const state = { experiment, settings: settingsOf(experiment), source: sampleOf(experiment) };
  expect(encodePipelineQuery(state)).toBe(experiment === 'edit' ? '' : `experiment=${experiment}`);
  expect(decodePipelineQuery(`experiment=${experiment}`)).toEqual(state);
});

test('every setting survives the address, in which servers count from 1', () => {
  const query =
    'sample=inserted-byte&order=compress,chunk,encrypt,deduplicate&chunker=fixed&chunkSize=256&hash=md5&compression=none&encryption=none&redundancy=rs-4-2&failed=1,6';
  const state = decodePipelineQuery(query) as Addressed;
  expect(state).toMatchObject({ experiment: null, settings: { chunkSize: 256, failed: [0, 5] } });
  expect(encodePipelineQuery(state)).toBe(query);
});

test('settings override an experiment, and a server can fail only once and only if it exists', () => {
  expect(decodePipelineQuery('experiment=collision&hash=sha256')).toEqual({
    source: 'collision',
    settings: DEFAULT_SETTINGS,
    experiment: null,
  });
  for (const query of ['experiment=failures&redundancy=copies', 'failed=1,1,'])
    expect(decodePipelineQuery(query)).toMatchObject({ settings: { failed: [0] } });
});

test.each([
  ['experiment=nope', 'experiment', 'nope'],
  ['sample=files', 'sample', 'files'],
  ['chunkSize=1e3', 'chunkSize', '1e3'],
  ['order=chunk,chunk,compress,encrypt', 'order', 'chunk,chunk,compress,encrypt'],
  ['order=', 'order', ''],
  ['redundancy=copies&failed=4', 'failed', '4'],
  ['constructor=1', 'constructor', null],
  [`hash=${'x'.repeat(500)}`, 'hash', 'x'.repeat(40)],
])('the bad address %# names the parameter and its value', (query, name, value) => {
  expect(decodePipelineQuery(query)).toMatchObject({ kind: 'address', name, value });
});
