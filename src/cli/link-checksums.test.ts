/**
 * A link has a checksum wherever it comes from, so that a replay never diverges silently.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { decodeLink } from '#app/share/codec.ts';
import { replayWithMoments } from '#app/share/replaying.ts';
import { link, run } from '#library/index.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

async function expectChecksum(text: string): Promise<void> {
  const { plugin, shared } = await decodeLink(plugins, /#s=[^"\s]+/.exec(text)![0]);
  expect(replayWithMoments(plugin!, shared!).loadError).toBeNull();
  const { trace } = shared!;
  const otherSeed = { ...trace, scenario: { ...trace.scenario, seed: trace.scenario.seed + 1 } };
  expect(shared!.checksum).toMatch(/^[\da-f]{8}$/);
  expect(replayWithMoments(plugin!, { ...shared!, trace: otherSeed }).loadError).not.toBeNull();
}

test.each(['fuzz', 'explore'])('the link of %s', async (command) => {
  await expectChecksum((await commandLine(`${command} paxos --off adopt-reported-value --json`, { plugins })).out);
});

test('the library’s link to a trace', async () => {
  await expectChecksum(await link(run('raft', { until: 500 }).trace));
});
