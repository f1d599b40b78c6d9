/**
 * The rounds tell what a resumed server does with the messages that waited for it.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import zab from '#protocols/zab/index.ts';
import { tell } from '#testing/narration/story.ts';

const SUBJECTS = { raft, zab, multiPaxos, ring };
const WRITE_MS = 70;

/** Pauses n2 during some writes, and returns the text of the round after it resumes. */
async function afterResume(plugin: ProtocolPlugin, writes: number): Promise<string | undefined> {
  const { scenario } = openingScenario(plugin);
  const end = 2_100 + writes * WRITE_MS;
  const requests = Array.from({ length: writes }, (_, i) => `${2_001 + i * WRITE_MS}ms request c1>n3 put z ${i + 1}`);
  const plan = parsePlan(['2s pause n2', ...requests, `${end}ms resume n2`].join('\n'));
  const { rounds } = await tell(plugin, { ...scenario, plan: [...scenario.plan, ...plan] }, end + 100);
  return rounds[rounds.findIndex(({ name }) => name === 'Resume') + 1]?.text;
}

test.each([
  ['raft', 1, 'n2 stores entry 3 (z = 1) from n3.'],
  ['raft', 3, 'n2 stores entries 3 to 5'],
  ['zab', 1, 'n2 logs z = 1.'],
  ['zab', 3, 'n2 logs z = 1, z = 2 and z = 3.'],
  ['zab', 9, 'n2 logs z = 1, z = 2 and 7 more'],
  ['multiPaxos', 3, 'n2 accepts z = 3'],
  ['ring', 1, 'n2 stores z = 1'],
] as const)('in %s, a pause during %i writes ends with “%s”', async (name, writes, text) => {
  expect(await afterResume(SUBJECTS[name], writes)).toContain(text);
});
