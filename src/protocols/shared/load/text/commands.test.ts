import { expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import { loadedServer } from '#testing/toy-protocols/loaded-server.ts';
import { loadCommands, parseSlowdown } from './commands.ts';

test.each([
  ...loadCommands.examples,
  'load 0.5 over 2s',
  'users 3',
  'users 1 at 100/s',
  'workload 400ms',
  'workload off',
  'get /a from 10.0.0.7',
])('"%s" is parsed and printed back', (text) => {
  const command = loadCommands.parse(text);
  expect(loadCommands.parse(loadCommands.print(command))).toEqual(command);
});

test.each([
  ['', 'missing command'],
  ['constructor 1', "'constructor' is not a command"],
  ['load', "expected a command like 'load 60/s'"],
  ['load 60/s for 1s', "'load 200/s over 5s'"],
  ['load -1', "'-1' is not a rate"],
  ['load 10001/s', 'above the limit of 10,000 requests per second'],
  ['burst 5/s', "'burst 500/s for 2s'"],
  ['users 1e9', 'from 0 to 10,000'],
  ['users 5 think soon', "'soon' is not a time"],
  ['workload 0ms', 'from 1ms'],
  ['get cart', "'get /cart'"],
  ['get / from 10.0.0.256', 'not an IPv4 address'],
])('"%s" is refused with "%s"', (text, message) => {
  expect(() => loadCommands.parse(text)).toThrow(message);
});

test('a slowdown needs a factor, and a plan reports a bad one before the run', () => {
  expect(['slowdown 3', 'slowdown 0.5x', 'slowdown off', 'drain s1'].map(parseSlowdown)).toEqual([3, 0.5, 1, null]);
  const { loadErrors } = assemble(loadedServer, { servers: ['s1'], plan: ['1s request s1 slowdown 0'] });
  expect(loadErrors).toMatchObject([
    { kind: 'bad-plan', detail: { en: expect.stringContaining("expected 'slowdown 3'") } },
  ]);
});

test('a protocol can have more nodes, derive them from its settings, and accept fractions', () => {
  expect(assemble(loadedServer, { servers: 12, settings: { rate: '2.5/s' } })).toMatchObject({
    loadErrors: [],
    scenario: { config: { rate: 2.5 } },
  });
  const protocol = {
    ...loadedServer.protocol,
    nodes: ({ workers }: { readonly [key: string]: unknown }) => ({ servers: [`w${String(workers)}`] }),
  };
  const { scenario } = assemble({ ...loadedServer, protocol }, { servers: 3, clients: 2, settings: { workers: 4 } });
  expect([scenario.servers, scenario.clients]).toEqual([['w4'], ['c1', 'c2']]);
});
