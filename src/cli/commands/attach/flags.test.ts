import { expect, test } from 'vitest';
import type { Context } from '#cli/command.ts';
import { splitArgs } from './flags.ts';
import { setupOf } from './setup.ts';

const split = (line: string) => splitArgs(line.split(' '));

test('the lab’s flags may come before or after the program, and other arguments go to the program', () => {
  expect(split('-w echo python3 -u node.py --verbose --test --RUNS=20')).toEqual({
    flags: { workload: 'echo', test: true, runs: '20' },
    command: ['python3', '-u', 'node.py', '--verbose'],
    warnings: [],
  });
  expect(split('--seed -3 -- ./node --seed 4')).toEqual({
    flags: { seed: '-3' },
    command: ['./node', '--seed', '4'],
    warnings: [],
  });
  expect(() => split('--nodse 3 ./node')).toThrow(/--nodes/);
});

test('Maelstrom’s flags are not passed to the program, except for names that programs commonly use', () => {
  expect(split('./echo --nemesis-interval 3 --log-stderr -n 4 --password x')).toEqual({
    flags: { 'nemesis-interval': '3', 'log-stderr': true },
    command: ['./echo', '-n', '4', '--password', 'x'],
    warnings: [],
  });
});

test('--bin names a file, as in Maelstrom', () => {
  const commands = ['--bin echo.py', '--bin demo/echo.py', '--bin /bin/echo'].map((line) => split(line).command);
  expect(commands).toEqual([['./echo.py'], ['demo/echo.py'], ['/bin/echo']]);
});

test('a Maelstrom command line keeps its meaning, and the run stores no paths or arguments', async () => {
  const { flags, command } = split(
    '-w Broadcast --bin /home/me/bin/node --node-count 25 --concurrency 2n --time-limit 20 --rate 100 --latency 100 --topology tree4 -- --key=secret',
  );
  const { scenario, load } = await setupOf(flags, command, {} as Context);
  expect([scenario.servers.length, scenario.clients.length, scenario.network.latency]).toEqual([
    25 + 4,
    50,
    [100, 100],
  ]);
  expect(scenario.config).toMatchObject({ workload: 'broadcast', topology: 'tree4', program: 'node' });
  expect(load).toMatchObject({ rate: 100, timeLimit: 20_000 });
});
