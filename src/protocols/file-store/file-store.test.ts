/**
 * The file store's mechanisms, with all rules on.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { MD5_COLLISION } from '#chunking/samples.ts';
import { runFiles, type FileRun } from '#testing/subjects/file-store-run.ts';
import { byteCount, contentBytes, summarise } from './node/content.ts';
import { copiesOn, inspectFiles, toleratedFailures } from './verify/health.ts';

const SAMPLE = summarise(contentBytes({ kind: 'sample', seed: 1, size: 2_000, insert: null }));
const UPLOAD = '400ms request c1 upload v1 sample 1';
const COPIES = { redundancy: 'copies', racks: 3, serversPerRack: 2 };

const destroy = (at: number, servers: readonly string[]): string =>
  servers.map((server) => `${at}ms request ${server} destroy`).join('\n');
const diskBytes = ({ world }: FileRun): number => byteCount(Object.values(world.nodes).flatMap(copiesOn));
const filesOf = ({ world, observed }: FileRun) => inspectFiles(world, observed.metadata, observed.layout);
const toleranceOf = (run: FileRun) => toleratedFailures(filesOf(run)[0]!, run.observed.layout);

describe('uploads', () => {
  test.each([
    ['copies', 6_000, { servers: 2, racks: 2 }],
    ['rs-4-2', 3_006, { servers: 2, racks: 1 }],
    ['rs-6-3', 3_006, { servers: 3, racks: 1 }],
  ])('with %s, a file takes %i bytes and is read back', (redundancy, bytes, tolerance) => {
    const run = runFiles(1_000, `${UPLOAD}\n400ms request c1 read v1`, { config: { redundancy } });
    expect([run.results, run.failures]).toEqual([['ok', SAMPLE], {}]);
    expect([diskBytes(run), toleranceOf(run)]).toEqual([bytes, tolerance]);
  });

  test.each([
    ['cdc', [5, 1, 0]],
    ['fixed', [8, 8, 0]],
  ])('with %s chunks, only the missing ones are sent', (chunker, sent) => {
    const plan = `${UPLOAD}\n400ms request c1 upload v2 sample 1 insert 100\n400ms request c1 upload v3 sample 1`;
    const run = runFiles(1_200, plan, { config: { ...COPIES, chunker } });
    expect(run.observed.activity.uploads.map(({ newChunks }) => newChunks)).toEqual(sent);
    expect([run.observed.activity.bytesUploaded, run.failures]).toEqual([diskBytes(run), {}]);
  });

  test('empty files, repeated chunks and names that objects have are stored like any other', () => {
    const commands = ['upload constructor text', 'read constructor', 'upload z zeros size 1024', 'read toString'];
    const plan = commands.map((command) => `400ms request c1 ${command}`).join('\n');
    const run = runFiles(1_200, plan, { config: { ...COPIES, chunker: 'fixed' } });
    expect([run.results, run.failures]).toEqual([['ok', '0 B, SHA-256 e3b0c442', 'ok', 'ok'], {}]);
    expect([run.observed.metadata.chunks.map(({ references }) => references), diskBytes(run)]).toEqual([[4], 768]);
  });

  test('two clients that upload the same file at once store it once', () => {
    const run = runFiles(1_000, `${UPLOAD}\n400ms request c2 upload v2 sample 1`, { config: COPIES });
    expect([run.results, run.failures, diskBytes(run)]).toEqual([['ok', 'ok'], {}, 6_000]);
  });

  test('an upload moves on from a server that has died', () => {
    const run = runFiles(2_000, `390ms crash s1\n${UPLOAD}`, { config: COPIES });
    expect([run.results, run.failures, toleranceOf(run).servers]).toEqual([['ok'], {}, 2]);
  });

  test('an upload is refused while there are fewer servers than parts', () => {
    const run = runFiles(1_600, '100ms request s1 fail-rack\n1400ms request c1 upload v1 sample 1');
    expect([run.results, run.failures]).toEqual([['too-few-servers'], { RequestsSucceed: 'too-few-servers' }]);
  });

  test('the thirteenth file is refused, but a file can still be replaced', () => {
    const plan = [...Array(13).keys(), 0].map((name) => `400ms request c1 upload f${name} text x`).join('\n');
    const run = runFiles(2_200, plan, { config: COPIES });
    expect([run.results.slice(11), run.failures]).toEqual([['ok', 'too-many-files', 'ok'], {}]);
  });

  test.each(Array.from({ length: 16 }, (_, step) => 402 + 10 * step))(
    'the leader can crash at %i ms of an upload',
    (at) => {
      const run = runFiles(2_500, `${UPLOAD}\n400ms request c1 read v1\n${at}ms crash leader lose 1`, {
        config: COPIES,
      });
      expect([run.results, run.failures, diskBytes(run)]).toEqual([['ok', SAMPLE], {}, 6_000]);
    },
  );

  test.each([
    ['sha256', MD5_COLLISION[1], undefined],
    ['md5', MD5_COLLISION[0], 'md5-collision'],
  ])('with %s, the second of the two MD5 texts is read as %s', (hash, text, cause) => {
    const plan = ['upload a md5-a', 'upload b md5-b', 'read b'].map((command) => `400ms request c1 ${command}`);
    const { results, failures } = runFiles(1_000, plan.join('\n'), { config: { ...COPIES, hash } });
    expect([results[2], failures['ReadsReturnWrittenBytes'], failures['FilesSurvive']]).toEqual([text, cause, cause]);
    expect(Object.values(failures)).not.toContain('violated');
  });
});

test('a deletion that arrives again after a later upload has no effect', () => {
  const commands = ['delete a', 'upload a text tea'].map((command) => `400ms request c1 ${command}`).join('\n');
  const plan = `${commands}\n405ms delay c1>m1#1 600ms\n1100ms request c1 read a`;
  const run = runFiles(1_300, plan, { config: { ...COPIES, metadataServers: 1 } });
  expect([run.results, run.notes('file-deleted').length]).toEqual([['ok', 'ok', 'tea'], 1]);
});

describe('garbage collection', () => {
  test('deleting a file frees only the chunks that no other file uses', () => {
    const plan = `${UPLOAD}\n400ms request c1 upload v2 sample 1 insert 100\n400ms request c1 delete v1`;
    const run = runFiles(1_800, plan, { config: COPIES });
    expect([run.notes('chunks-collected')[0]!.hashes.length, diskBytes(run), run.failures]).toEqual([1, 3 * 2_001, {}]);
  });

  test('the chunks of a client that crashed are freed after the upload timeout', () => {
    const plan = `390ms hold s1>c1\n${UPLOAD}\n600ms crash c1`;
    expect(diskBytes(runFiles(2_000, plan, { config: COPIES }))).toBe(6_000);
    const run = runFiles(3_800, plan, { config: COPIES });
    expect([run.notes('upload-expired').length, diskBytes(run)]).toEqual([1, 0]);
  });

  test('an upload that has expired cannot be committed', () => {
    const plan = `390ms hold s1>c1\n${UPLOAD}\n600ms pause c1\n3500ms heal\n3500ms resume c1`;
    const run = runFiles(4_000, plan, { config: COPIES });
    expect([run.results, run.observed.metadata.files]).toEqual([['upload-expired'], []]);
  });
});

describe('failures', () => {
  test('the default cluster returns a file after three servers are destroyed, and then restores its redundancy', () => {
    const run = runFiles(2_500, `${UPLOAD}\n${destroy(700, ['s1', 's5', 's9'])}\n710ms request c1 read v1`);
    expect([run.results, run.failures, toleranceOf(run).servers]).toEqual([['ok', SAMPLE], {}, 3]);
    expect(run.notes('assembles-file')[0]!.decoded).toBeGreaterThan(0);
    expect(run.notes('redundancy-restored')).toHaveLength(1);
  });

  test('a fourth destroyed server of nine loses the file, and uploading it again restores it', () => {
    const lost = ['s1', 's2', 's4', 's7'];
    const again = `${lost.map((id) => `1700ms restart ${id}`).join('\n')}\n2400ms request c1 upload v2 sample 1`;
    const plan = `${UPLOAD}\n${destroy(700, lost)}\n1600ms request c1 read v1\n${again}\n2400ms request c1 read v1`;
    const run = runFiles(3_000, plan, { config: { serversPerRack: 3 } });
    expect(run.results).toEqual(['ok', 'unreadable', 'ok', SAMPLE]);
    const cause = 'too-many-failures';
    expect(run.failures).toEqual({ FilesSurvive: cause, FilesAvailable: cause, RequestsSucceed: cause });
  });

  test.each([
    ['copies', 1],
    ['rs-4-2', 4],
    ['rs-6-3', 6],
  ])('with %s, a repair sends %i bytes per byte that it rebuilds', (redundancy, factor) => {
    const lost = byteCount(copiesOn(runFiles(700, UPLOAD, { config: { redundancy } }).world.nodes['s1']));
    const run = runFiles(2_200, `${UPLOAD}\n${destroy(700, ['s1'])}`, { config: { redundancy } });
    expect(lost).toBeGreaterThan(0);
    expect(run.observed.activity.repair).toMatchObject({ bytesRebuilt: lost, bytesSent: factor * lost });
  });

  test('when a rack returns, the surplus copies go and the racks are even again', () => {
    const plan = `${UPLOAD}\n700ms request s1 fail-rack\n2200ms restart s1\n2200ms restart s2`;
    expect(toleranceOf(runFiles(2_100, plan, { config: COPIES }))).toEqual({ servers: 2, racks: 1 });
    const run = runFiles(3_400, plan, { config: COPIES });
    expect([diskBytes(run), toleranceOf(run), run.failures]).toEqual([6_000, { servers: 2, racks: 2 }, {}]);
  });

  test('a file that was uploaded during an outage moves into the rack that returns', () => {
    const plan = '50ms request s1 fail-rack\n1400ms request c1 upload v1 sample 1\n1800ms restart s1';
    const run = runFiles(3_400, plan, { config: COPIES });
    expect([diskBytes(run), toleranceOf(run), run.failures]).toEqual([6_000, { servers: 2, racks: 2 }, {}]);
  });

  test('a server that was declared dead can return with the last copy', () => {
    const plan = `400ms request c1 upload a text tea\n700ms crash s1\n${destroy(2_200, ['s2', 's3', 's5'])}
      2300ms restart s1\n3000ms request c1 read a`;
    const run = runFiles(4_000, plan, { config: COPIES });
    expect([run.results, run.failures]).toEqual([['ok', 'tea'], { FilesAvailable: 'too-many-failures' }]);
  });

  test.each([
    ['a read', '710ms request c1 read v1', false],
    ['a scrub', '', true],
  ])('%s finds a corrupt copy, which is then rebuilt', (_, read, isScrub) => {
    const run = runFiles(1_500, `${UPLOAD}\n700ms request s1 corrupt\n${read}`);
    expect(run.notes('checksum-mismatch')).toMatchObject([{ isScrub }]);
    expect([run.results.at(-1), run.failures, toleranceOf(run).servers]).toEqual([isScrub ? 'ok' : SAMPLE, {}, 3]);
  });
});

describe('toleratedFailures', () => {
  const subsets = <T>(list: readonly T[], size: number): readonly (readonly T[])[] =>
    size === 0 ? [[]] : list.flatMap((one, at) => subsets(list.slice(at + 1), size - 1).map((rest) => [one, ...rest]));

  test.each([
    ['three copies, one of them corrupt', { ...COPIES, serversPerRack: 1 }, '600ms request s2 corrupt', 1, 1],
    ['three copies in two racks', { ...COPIES, racks: 2 }, '', 2, 1],
    ['4+2', { redundancy: 'rs-4-2', serversPerRack: 2 }, '', 2, 1],
    ['6+3 after one failure', { serversPerRack: 3 }, '600ms request s5 destroy', 2, 0],
  ] as const)('is exact for %s', (_, settings, fault, servers, racks) => {
    const [config, plan] = [{ ...settings, metadataServers: 1 }, `${UPLOAD}\n${fault}`];
    const before = runFiles(650, plan, { config });
    expect(toleranceOf(before)).toEqual({ servers, racks });
    const isReadable = (groups: readonly (readonly string[])[]): boolean => {
      const running = groups.flat().filter((id) => before.world.nodes[id]!.status === 'up');
      return (
        runFiles(1_150, `${plan}\n${destroy(650, running)}\n660ms request c1 read v1`, { config }).results[1] === SAMPLE
      );
    };
    const { chunkServers, rackServers } = before.observed.layout;
    for (const [domains, count] of [
      [chunkServers.map((id) => [id]), servers],
      [rackServers, racks],
    ] as const) {
      expect(subsets(domains, count).every(isReadable)).toBe(true);
      expect(subsets(domains, count + 1).every(isReadable)).toBe(false);
    }
  });
});
