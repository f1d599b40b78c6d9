/** Tests the parsing and printing of the ring's commands. */
import { expect, test } from 'vitest';
import { ringSemantics, ringSpec, workloadCommand } from '#protocols/ring/node/commands.ts';
import { ringCommands } from './commands.ts';

test('every example parses and prints unchanged', () => {
  for (const text of ringCommands.examples) expect(ringCommands.print(ringCommands.parse(text))).toBe(text);
});

test.each([
  ['', 'a command is missing; expected one of: get, put, delete, join, leave, remove'],
  ['move x', "'move' is not a command; expected one of: get, put, delete, join, leave, remove"],
  ['put x', 'expected put x 1, or put x 1 blind to ignore what the client has read'],
  ['put x 1 2', 'expected put x 1, or put x 1 blind to ignore what the client has read'],
  ['delete', 'expected delete x, or delete x blind to ignore what the client has read'],
  ['get x y', 'expected a key, for example get x'],
  ['join', 'expected one server, for example join n3'],
  ['remove n1 n2', 'expected one server, for example remove n3'],
])('“%s”: %s', (text, why) => {
  expect(() => ringCommands.parse(text)).toThrow(why);
});

test('a write is sent only once, but a read may be retried', () => {
  const effect = (text: string) => ringSemantics.effect(ringCommands.parse(text), {} as never);
  expect(['put x 1', 'delete x', 'get x', 'join n1'].map(effect)).toEqual(['changes', 'changes', 'none', 'idempotent']);
});

test('a steady load writes every value once', () => {
  const values = Array.from({ length: 200 }, (_, n) => workloadCommand('c1', n)).flatMap((command) =>
    command.op === 'put' ? [command.value] : [],
  );
  expect(new Set(values).size).toBe(values.length);
  expect(values.length).toBeGreaterThan(60);
});

test('the initial disks determine the initial store, unless they disagree', () => {
  expect(ringSpec.given!({ n1: { store: { x: 1, y: '2' } }, n2: { store: { x: '1' } }, n3: {} })).toEqual({
    x: '1',
    y: '2',
  });
  expect(ringSpec.given!({ n1: { store: { x: '1' } }, n2: { store: { x: '2' } } })).toBeNull();
});
