/** Every checker catches a planted fault, and no exemption covers more than it should. */
import { sweep } from '#testing/vitest/sweep.ts';
import { describe, expect, test } from 'vitest';
import { searchViolation, setupFor } from '#checks/explore/plugin/find.ts';
import { Fuzzer } from '#checks/fuzz/fuzzer.ts';
import { Shrink } from '#checks/fuzz/shrink.ts';
import type { Input, Protocol } from '#model/protocol.ts';
import plugin from '#protocols/file-store/index.ts';
import type { FileStoreRule } from '#protocols/file-store/node/notes.ts';
import type { Message, State } from '#protocols/file-store/node/state.ts';
import { runFiles } from '#testing/subjects/file-store-run.ts';
import type { FileStoreProperty } from './properties.ts';

const config = { redundancy: 'copies', racks: 3, serversPerRack: 2, metadataServers: 1 };
/** The file's only chunk goes to s1, s3 and s5. */
const UPLOAD = '400ms request c1 upload a text tea';

const each = (servers: string, line: string): string =>
  servers
    .split(' ')
    .map((server) => `\n${line.replace('*', server)}`)
    .join('');

type Case = readonly [property: FileStoreProperty, until: number, plan: string, settings?: object];

const WITHOUT: { readonly [rule in FileStoreRule]: Case } = {
  'store-before-commit': ['FilesSurvive', 600, `${UPLOAD}${each('s1 s3 s5', '0ms hold c1>*')}`],
  'sync-before-ack': ['FilesSurvive', 700, `${UPLOAD}${each('s1 s3 s5', '600ms crash * lose 1')}`],
  'count-references': ['ReferenceCountsCorrect', 700, `${UPLOAD}\n400ms request c1 upload b text tea`],
  'protect-uploads': [
    'FilesSurvive',
    900,
    `${UPLOAD}\n600ms request c2 upload b text tea\n615ms hold c2>m1\n620ms request c1 delete a
    700ms request leader collect\n750ms heal`,
  ],
  'index-atomically': ['ChunksStoredOnce', 600, `${UPLOAD}\n400ms request c2 upload b text tea`],
  'rack-awareness': ['FilesAvailable', 700, `${UPLOAD}\n600ms request s1 fail-rack`, { serversPerRack: 3 }],
  'one-part-per-server': [
    'FilesAvailable',
    2_600,
    `0ms crash s4\n1200ms request c1 upload a sample 1\n1400ms restart s4\n2000ms request c1 upload b text tea
    2500ms crash s4`,
    { racks: 1, serversPerRack: 4 },
  ],
  repair: ['RedundancyRestored', 4_200, `${UPLOAD}\n600ms request s1 destroy`],
  'copy-before-remove': ['FilesSurvive', 1_800, `${UPLOAD}${each('s1 s3 s5', '600ms crash *')}`],
  'verify-checksums': [
    'CorruptionDoesNotSpread',
    1_800,
    `${UPLOAD}\n600ms request s1 corrupt\n600ms request s5 destroy`,
  ],
  scrub: ['RedundancyRestored', 4_200, `${UPLOAD}\n600ms request s1 corrupt`],
};

sweep(Object.keys(WITHOUT) as FileStoreRule[])('a property is violated only without %s', (rule) => {
  const [property, until, plan, settings] = WITHOUT[rule];
  const options = { config: { ...config, ...settings } };
  expect(runFiles(until, plan, { ...options, off: [rule] }).failures[property]).toBe('violated');
  expect(Object.values(runFiles(until, plan, options).failures)).not.toContain('violated');
  expect(plugin.rules.find(({ id }) => id === rule)!.guards).toContain(property);
});

/** A faulty protocol, whose nodes ignore some of their inputs. */
function ignoring(isIgnored: (input: Input<Message>, node: string) => boolean): Protocol {
  const { protocol } = plugin;
  return {
    ...protocol,
    step: (state, input) =>
      isIgnored(input as Input<Message>, (state as State).env.self) ? [state, []] : protocol.step(state, input),
  };
}

const ignoringMessage = (type: Message['type'], only?: string): Protocol =>
  ignoring((input, node) => input.type === 'message' && input.message.type === type && (only ?? node) === node);

describe('planted faults', () => {
  test('servers that never delete anything violate GarbageCollected', () => {
    const protocol = ignoringMessage('DeleteCopies');
    const { failures } = runFiles(5_200, `${UPLOAD}\n400ms request c1 delete a`, { config, protocol });
    expect(failures).toEqual({ GarbageCollected: 'violated' });
  });

  test('a surplus copy that stays on disk violates GarbageCollected', () => {
    const protocol = ignoringMessage('DeleteCopies');
    const { failures } = runFiles(6_800, `${UPLOAD}\n600ms crash s1\n2000ms restart s1`, { config, protocol });
    expect(failures).toEqual({ GarbageCollected: 'violated' });
  });

  test('an abandoned upload that never expires violates GarbageCollected', () => {
    const protocol = ignoring((input) => input.type === 'timer' && input.timer === 'collect');
    const { failures } = runFiles(12_200, `${UPLOAD}\n415ms crash c1`, { config, protocol });
    expect(failures).toEqual({ GarbageCollected: 'violated' });
  });

  test('servers that never answer a read violate RequestsSucceed', () => {
    const protocol = ignoringMessage('ReadCopies');
    const { failures } = runFiles(7_200, `${UPLOAD}\n2000ms request c1 read a`, { config, protocol });
    expect(failures).toEqual({ RequestsSucceed: 'violated' });
  });

  test('a corrupt copy that reaches a client violates ReadsReturnWrittenBytes', () => {
    const plan = `${UPLOAD}\n600ms request s1 corrupt\n600ms request c1 read a`;
    const { results, failures } = runFiles(800, plan, { config, off: ['verify-checksums'] });
    expect([results[1], failures]).toEqual(['uea', { ReadsReturnWrittenBytes: 'violated' }]);
  });

  test('a file that would not survive a rack violates RedundancyRestored before any rack fails', () => {
    const options = { config: { ...config, serversPerRack: 3 }, off: ['rack-awareness'] } as const;
    expect(runFiles(4_200, UPLOAD, options).failures).toEqual({ RedundancyRestored: 'violated' });
  });
});

describe('exemptions', () => {
  test('a loss is a violation if the store caused any part of it', () => {
    const plan = `0ms hold c1>s1\n${UPLOAD}\n600ms request s3 destroy\n600ms request s5 destroy`;
    expect(runFiles(620, plan, { config, off: ['store-before-commit', 'repair'] }).failures['FilesSurvive']).toBe(
      'violated',
    );
  });

  test('replacing the disk of a chunk server excuses nothing else', () => {
    const [property, until, plan] = WITHOUT['protect-uploads'];
    const { failures } = runFiles(until, `100ms crash s1\n110ms restart s1 empty\n${plan}`, {
      config,
      off: ['protect-uploads'],
    });
    expect(failures[property]).toBe('violated');
  });

  test('an MD5 collision excuses only the chunks that collide', () => {
    const plan = `${UPLOAD}\n400ms request c1 upload x md5-a\n400ms request c1 upload y md5-b
      800ms request s1 corrupt\n800ms request c1 read a`;
    const { failures } = runFiles(900, plan, { config: { ...config, hash: 'md5' }, off: ['verify-checksums'] });
    expect(failures).toMatchObject({ FilesSurvive: 'md5-collision', ReadsReturnWrittenBytes: 'violated' });
  });

  test.each([
    ['FilesSurvive', 'too-many-failures', 700, each('s1 s3 s5', '600ms request * corrupt'), {}],
    ['FilesSurvive', 'too-few-racks', 700, '600ms request s1 destroy-rack', { racks: 1, serversPerRack: 3 }],
    ['FilesSurvive', 'empty-disk', 700, '600ms crash m1\n610ms restart m1 empty', {}],
    ['FilesAvailable', 'too-many-failures', 700, each('s1 s3 s5', '600ms pause *'), {}],
    ['FilesAvailable', 'no-metadata-majority', 700, '600ms crash m1', {}],
    [
      'FilesAvailable',
      'placed-during-outage',
      2_200,
      `100ms request s4 fail-rack${each('s4 s5 s6', '2090ms restart *')}\n2100ms request s1 fail-rack`,
      { racks: 2, serversPerRack: 3 },
    ],
    ['RedundancyRestored', 'too-few-servers', 4_200, '600ms crash s1', { serversPerRack: 1 }],
    ['RedundancyRestored', 'ongoing-faults', 4_200, '600ms request s1 destroy\n600ms cut m1-s3\n600ms cut m1-s5', {}],
    ['RequestsSucceed', 'ongoing-faults', 1_200, '600ms cut c1-m1\n600ms request c1 read a', { giveUpAfter: 500 }],
  ])('%s fails but is not guaranteed: %s', (property, cause, until, faults, settings) => {
    const { failures } = runFiles(until, `${UPLOAD}\n${faults}`, { config: { ...config, ...settings } });
    expect(failures[property]).toBe(cause);
    expect(Object.values(failures)).not.toContain('violated');
  });

  test('the checkers of Raft see the metadata log', () => {
    const wipe = `${each('m1 m2 m3', '800ms crash *')}${each('m1 m2 m3', '810ms restart * empty')}`;
    const plan = `${UPLOAD}${wipe}\n1200ms request c1 delete a`;
    const { failures } = runFiles(1_800, plan, { config: { ...config, metadataServers: 3 } });
    expect(failures).toMatchObject({ StateMachineSafety: 'empty-disk', FilesSurvive: 'empty-disk' });
  });
});

describe('searches', { tags: 'slow' }, () => {
  test.each(['store-before-commit', 'sync-before-ack', 'protect-uploads', 'count-references', 'index-atomically'])(
    'the model checker finds a violation without %s',
    (rule) => expect(searchViolation(plugin, rule, 30_000)).not.toBeNull(),
  );

  test('the model checker finds none in a space where the rule is on', () => {
    const setup = setupFor(plugin, ['protect-uploads']);
    const withRule = { ...setup, scenario: { ...setup.scenario, off: [] } };
    expect(searchViolation(plugin, 'protect-uploads', 30_000, withRule)).toBeNull();
  });

  test('random tests exercise every property and violate none', async () => {
    const fuzzer = new Fuzzer(plugin, await plugin.randomTests(), { off: [], from: 1, step: 1 });
    fuzzer.last = 10;
    expect(fuzzer.advance(Infinity)).toBeNull();
    expect(plugin.properties.map(({ name }) => name).filter((name) => !fuzzer.fired.has(name))).toEqual([]);
  });

  test('a violation that a random test finds shrinks to a few lines', async () => {
    const off = ['count-references'];
    const found = new Fuzzer(plugin, await plugin.randomTests(), { off, from: 2, step: 2 }).advance(100_000)!;
    const shrink = new Shrink(plugin, found.trace, found.verdict.property);
    while (!shrink.advance(20_000));
    expect(found.trace.scenario.plan.length).toBeGreaterThan(20);
    expect(shrink.trace.scenario.plan.length).toBeLessThan(5);
  });
});
