import { afterEach, expect, test, vi } from 'vitest';
import { formats } from '#app/site/exports/formats.ts';
import type { Context } from '#cli/command.ts';
import { lab } from '#cli/lab.ts';
import { replay } from '#library/index.ts';
import { numberedBroadcast } from '#testing/attach/numbered-broadcast.ts';
import { commands, startedSession } from '#testing/attach/session.ts';
import { saveRun } from './save.ts';

afterEach(() => void vi.useRealTimers());

test('a saved run replays without the programs in the command line and the library, and exports to every format', async () => {
  vi.useFakeTimers();
  const session = await startedSession(
    numberedBroadcast({ hasMistake: true }),
    '--latency',
    '50',
    '--faults',
    'delay n0>n2 tell#1 100ms',
  );
  await commands(session, 'request c1>n0 broadcast 1', 'request c2>n0 broadcast "a; <b> #2"');
  await vi.advanceTimersByTimeAsync(300);
  await commands(session, 'crash n1', 'request c3>n2 final read');
  session.close();
  vi.useRealTimers();
  let file = '';
  saveRun({ save: (_, text) => void (file = text) } as Context, session.live.branch, 'run.lab.json');
  const run = async (...args: readonly string[]) => {
    let text = '';
    const write = (piece: string) => void (text += piece);
    return {
      code: await lab(args, { plugins: [], write, log: () => undefined, read: () => file, save: () => undefined }),
      text,
    };
  };
  expect(await run('replay', 'run.lab.json')).toEqual({
    code: 1,
    text: expect.stringContaining('The final read of n2 (c3.1) is missing 1'),
  });
  expect((await replay(file)).properties).toMatchObject({ NothingLost: 'violated' });
  for (const format of [...Object.keys(formats), 'svg'])
    expect(await run('trace', 'run.lab.json', '--format', format), format).toEqual({
      code: 1,
      text: expect.stringContaining('broadcast'),
    });
});
