/** The store in the commands that all protocols share. */
import { expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const call = (line: string) => commandLine(line, { plugins, files: {} });

test('compare names the replication of each run', { tags: 'slow' }, async () => {
  const { out } = await call('compare store --b-set replication=zab --until 10ms');
  expect(out).toMatch(/^A .* Replication: Raft\nB .* Replication: ZAB\n/);
});

test('compare explains why a smaller protocol cannot take the store’s servers', async () => {
  expect(await call('compare store raft')).toMatchObject({ code: 2, err: expect.stringContaining('use --b-set') });
});

test.each(['store', 'file-store'])('run %s warns that it ignores --servers', async (protocol) => {
  expect((await call(`run ${protocol} --servers 5 --until 10ms`)).err).toContain('--servers has no effect here');
});

test('run uses the chosen log’s word for an epoch, and check says how to check the run', async () => {
  const { out } = await call('run store --set shards=1 --set replication=zab --until 1s');
  expect(out).toMatch(/leaders +s1. \(epoch 1\)/);
  const link = /#s=\S+/.exec(out)![0];
  expect(await call(`check ${link}`)).toMatchObject({ code: 2, err: expect.stringContaining('--model key-value') });
});
