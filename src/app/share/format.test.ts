/** A fix is a rule or setting added in a later format. New runs have it, and saved runs replay without it. */
import { describe, expect, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { gossipPlugin, gossipSource } from '#testing/toy-protocols/gossip-plugin.ts';
import { runManually, shared } from '#testing/toy-protocols/shared-gossip.ts';
import { decodeLink, encodeLink } from './codec.ts';
import { readFile, writeFile } from './file.ts';
import { NEWEST_FORMAT } from './format.ts';
import { asOfFormatOf } from './older-formats.ts';
import { assemble } from './scenario.ts';
import type { Shared } from './shared.ts';

const corrected: ProtocolPlugin = {
  ...gossipPlugin,
  protocol: {
    ...gossipPlugin.protocol,
    settings: [
      ...gossipPlugin.protocol.settings,
      { key: 'patience', kind: 'number', value: 200, min: 0, max: 1_000, unit: 'ms', later: { since: 2, before: 0 } },
    ],
  },
  rules: [...gossipPlugin.rules, { id: 'correction', source: '', guards: [], since: 2 }],
};
const sources = [{ ...gossipSource, load: async () => corrected }];

const run = shared(runManually([3, 11, 20], 40), 20);
const inScenario = (change: object) => ({
  ...run,
  trace: { ...run.trace, scenario: { ...run.trace.scenario, ...change } },
});

const NEWEST = `s=${NEWEST_FORMAT}.`;

/** The gossip protocol has no later fixes, so only the number differs from what the first release wrote. */
async function inFirstFormat(saved: Shared) {
  const { fragment } = await encodeLink(gossipPlugin, saved);
  const file = JSON.stringify({ ...JSON.parse(writeFile(gossipPlugin, saved)), consensusLab: 1 });
  return { link: fragment.replace(NEWEST, 's=1.'), file };
}

test('a run of format 1 lacks later fixes, also when it is shared again in the newest format', async () => {
  const { link, file } = await inFirstFormat(run);
  const { shared: old } = await decodeLink(sources, link);
  const [newLink, newFile] = [(await encodeLink(corrected, old!)).fragment, writeFile(corrected, old!)];
  expect(newLink).toContain(NEWEST);
  expect(JSON.parse(newFile)).toMatchObject({ consensusLab: NEWEST_FORMAT, off: ['correction'] });
  const links = [link, newLink].map((one) => decodeLink(sources, one));
  for (const opened of await Promise.all([...links, ...[file, newFile].map((one) => readFile(sources, one))]))
    expect(opened).toMatchObject({
      loadError: null,
      shared: { trace: { scenario: { off: ['correction'], config: { patience: 0 } } } },
      omittedFixes: {
        fileFormat: null,
        rules: ['correction'],
        settings: [{ key: 'patience', value: 0, current: 200 }],
      },
    });
});

test.each([
  ['with it', { off: [], config: { ...run.trace.scenario.config, patience: 200 } }],
  ['with its rule alone', { off: [], config: { ...run.trace.scenario.config, patience: 0 } }],
  ['with its setting alone', { off: ['correction'], config: { ...run.trace.scenario.config, patience: 70 } }],
  ['without it', { off: ['correction'], config: { ...run.trace.scenario.config, patience: 0 } }],
])('a run %s survives a round trip', async (_, change) => {
  const saved = inScenario(change);
  const { fragment } = await encodeLink(corrected, saved);
  expect(fragment).toContain(NEWEST);
  expect((await decodeLink(sources, fragment)).shared!.trace).toEqual(saved.trace);
  expect((await readFile(sources, writeFile(corrected, saved))).shared!.trace).toEqual(saved.trace);
});

test('the note on a link never suggests editing a file, even if the run has no events', async () => {
  const empty = { ...run, trace: { ...run.trace, script: [], length: 0 }, position: 0 };
  const { link, file } = await inFirstFormat(empty);
  expect(await decodeLink(sources, link)).toMatchObject({ omittedFixes: { fileFormat: null } });
  expect(await readFile(sources, file)).toMatchObject({ omittedFixes: { fileFormat: 1 } });
});

test('a new run includes the fix', () => {
  expect(assemble(corrected, {}).scenario).toMatchObject({ off: [], config: { patience: 200 } });
});

test('a lesson or exercise is compared with a saved run as it was in the run’s format', () => {
  const [own, old] = [assemble(corrected, {}).scenario, assemble(corrected, {}, 1).scenario];
  expect(asOfFormatOf(corrected, old, own).config).toEqual(old.config);
  expect(asOfFormatOf(corrected, { ...own, config: old.config }, own).config).toEqual(own.config);
  expect(asOfFormatOf(corrected, old, { ...own, config: { patience: 70 } }).config).toEqual({ patience: 70 });
});

describe('corrections', () => {
  const corrections = { first: { since: 8, text: 'One.' }, second: { since: 8, text: 'Two.' } };
  const plugin = { ...gossipPlugin, protocol: { ...gossipPlugin.protocol, corrections } };
  const known = [{ ...gossipSource, load: async () => plugin }];

  test('an old link lacks them, and lists them when it is shared again', async () => {
    const opened = await decodeLink(known, (await inFirstFormat(run)).link);
    expect(opened.shared!.trace.scenario.uncorrected).toEqual(['first', 'second']);
    expect(opened).not.toHaveProperty('omittedFixes');
    const { fragment } = await encodeLink(plugin, opened.shared!);
    expect(fragment).toContain(NEWEST);
    expect(await decodeLink(known, fragment)).toEqual(opened);
  });

  test.each([{}, { uncorrected: ['second'] }])('a run with %j survives a round trip', async (change) => {
    const saved = inScenario(change);
    expect((await decodeLink(known, (await encodeLink(plugin, saved)).fragment)).shared!.trace).toEqual(saved.trace);
    expect((await readFile(known, writeFile(plugin, saved))).shared!.trace).toEqual(saved.trace);
  });

  test('an unknown name is refused', () => {
    expect(assemble(plugin, { uncorrected: ['third'] }).loadErrors).toMatchObject([
      { detail: { en: expect.stringContaining('“third”') } },
    ]);
  });
});
