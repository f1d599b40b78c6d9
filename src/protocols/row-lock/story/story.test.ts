/** @module-tag slow */
import { expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import plugin from '#protocols/row-lock/index.ts';
import type { DatabaseState } from '#protocols/row-lock/node/state.ts';
import { testLockStory } from '#testing/subjects/lock-story.ts';
import { tell } from '#testing/narration/story.ts';

testLockStory<DatabaseState>(plugin, [
  [
    String.raw`gives x to (c\d) with token (\d+)`,
    ({ during }, client, token) =>
      during('n1', ({ rows }) => rows['x']?.owner?.client === client && rows['x']?.token === +token),
  ],
  [
    String.raw`the row x belongs to (c\d)`,
    ({ during }, owner) => during('n1', ({ rows }) => rows['x']?.owner?.client === owner),
  ],
  ['frees the row x', ({ during }) => during('n1', ({ rows }) => rows['x']?.owner === null)],
]);

async function conclusionAfterCrash(at: string, expiry: string): Promise<string> {
  const plan = [
    '0s request c1 lock x',
    '1s request c1 unlock x',
    `${at} crash n1`,
    '2s restart n1',
    '3s request c2 lock x',
  ];
  const parts = { servers: 2, clients: 2, network: { latency: '10ms' }, plan };
  const { scenario } = assemble(plugin, { ...parts, settings: { synchronousCommit: false, expiry } });
  return JSON.stringify((await tell(plugin, scenario, 6_000)).ending);
}

test('the conclusion says that a lost unlock keeps the row locked', async () => {
  const conclusion = await conclusionAfterCrash('1100ms', 'never');
  expect(conclusion).toContain(
    'c2 is still waiting for x after 3 s, because the service forgot that c1’s grant had ended.',
  );
  expect(conclusion).toContain('The service lists c1 as the holder of x again.');
  expect(conclusion).not.toContain('No client holds x');
});

test('the conclusion says that a lost unlock delayed the next client', async () => {
  expect(await conclusionAfterCrash('1100ms', 'unchanged')).toContain(
    'c2 got x after 1 s, because the service forgot that c1’s grant had ended.',
  );
});

test('neither a flushed unlock nor the start of the run delays anyone', async () => {
  const conclusion = await conclusionAfterCrash('1300ms', 'never');
  expect(conclusion).toContain('c2 holds x');
  expect(conclusion).not.toContain('because');
});
