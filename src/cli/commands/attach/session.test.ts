import { expect, onTestFinished, test, vi } from 'vitest';
import { neighboursOf } from '#kernel/cuts.ts';
import { numberedBroadcast } from '#testing/attach/numbered-broadcast.ts';
import { commands, startedSession } from '#testing/attach/session.ts';

test('the console’s `reconnect` undoes `isolate`, and leaves other isolated nodes alone', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const session = await startedSession(numberedBroadcast({ hasMistake: false }));
  onTestFinished(() => session.close());
  const nodes = Object.keys(session.live.world.nodes);
  await commands(session, ...nodes.slice(0, -1).map((id) => `isolate ${id}`), 'reconnect n1');
  expect(neighboursOf(session.live.world, 'n1')).toEqual(nodes.slice(-1));
  await commands(session, `reconnect ${nodes.join()}`);
  expect(session.live.world.links).toEqual({});
  expect(await session.command('reconnect n1,n9')).toContain('n9');
});
