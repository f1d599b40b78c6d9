/** A fix is a rule or setting added in a later format. New runs have it, and saved runs replay without it. */
import { describe, expect, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { traceUntil } from '#model/trace.ts';
import { gossipPlugin, gossipSource } from '#testing/gossip-plugin.ts';
import { runManually, shared } from '#testing/shared-gossip.ts';
import { decodeLink, encodeLink } from './codec.ts';
import { readFile, writeFile } from './file.ts';
import { asOfFormatOf, formatOfSettings, withRulesOff } from './format.ts';
import { assemble } from './scenario.ts';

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

test('a format 1 link or file replays without later fixes and is written back unchanged', async () => {
  const { fragment } = await encodeLink(gossipPlugin, run);
  const file = writeFile(gossipPlugin, run);
  expect([fragment, file]).toEqual([expect.stringMatching(/^s=1\./), expect.stringContaining('"consensusLab": 1')]);
  for (const opened of [await decodeLink(sources, fragment), await readFile(sources, file)]) {
    expect(opened).toMatchObject({ loadError: null });
    expect(opened.shared!.trace.scenario).toMatchObject({ off: ['correction'], config: { patience: 0 } });
    expect((await encodeLink(corrected, opened.shared!)).fragment).toBe(fragment);
    expect(writeFile(corrected, opened.shared!)).toBe(file);
  }
});

test.each([
  ['with it', { off: [], config: { ...run.trace.scenario.config, patience: 200 } }, 2],
  ['with its rule alone', { off: [], config: { ...run.trace.scenario.config, patience: 0 } }, 2],
  ['with its setting alone', { off: ['correction'], config: { ...run.trace.scenario.config, patience: 70 } }, 2],
  ['without it', { off: ['correction'], config: { ...run.trace.scenario.config, patience: 0 } }, 1],
])('a run %s survives a round trip', async (_, change, format) => {
  const saved = inScenario(change);
  const { fragment } = await encodeLink(corrected, saved);
  expect(fragment).toMatch(new RegExp(`^s=${format}\\.`));
  expect((await decodeLink(sources, fragment)).shared!.trace).toEqual(saved.trace);
  expect((await readFile(sources, writeFile(corrected, saved))).shared!.trace).toEqual(saved.trace);
});

test('a fix that the user switched off keeps its format in a copy, a link and a file', async () => {
  const old = assemble(corrected, {}, 1).scenario;
  const chosen = withRulesOff(corrected, withRulesOff(corrected, old, []), old.off);
  expect([old, chosen, structuredClone(chosen)].map((one) => formatOfSettings(corrected, one))).toEqual([1, 2, 2]);
  const saved = { trace: traceUntil(chosen, [], 0), position: 0, checksum: null };
  const { fragment } = await encodeLink(corrected, saved);
  for (const opened of [await decodeLink(sources, fragment), await readFile(sources, writeFile(corrected, saved))])
    expect((await encodeLink(corrected, opened.shared!)).fragment).toBe(fragment);
  expect(assemble(corrected, { off: ['correction'] }).scenario).not.toHaveProperty('chosenRules');
});

test('the note on a link never suggests editing a file, even if the run has no events', async () => {
  const empty = { ...run, trace: { ...run.trace, script: [], length: 0 }, position: 0 };
  const { fragment } = await encodeLink(gossipPlugin, empty);
  expect(await decodeLink(sources, fragment)).toMatchObject({ omittedFixes: { isScenario: false } });
  expect(await readFile(sources, writeFile(gossipPlugin, empty))).toMatchObject({ omittedFixes: { isScenario: true } });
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

  test('an old link lacks them and is written back unchanged, and a new one differs only in its format', async () => {
    const { fragment } = await encodeLink(gossipPlugin, run);
    const opened = await decodeLink(known, fragment);
    expect(opened.shared!.trace.scenario.uncorrected).toEqual(['first', 'second']);
    expect(opened).not.toHaveProperty('omittedFixes');
    expect((await encodeLink(plugin, opened.shared!)).fragment).toBe(fragment);
    expect((await encodeLink(plugin, run)).fragment).toBe(fragment.replace('s=1.', 's=8.'));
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
