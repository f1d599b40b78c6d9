import { expect, test } from 'vitest';
import { paxosCommands } from '#protocols/paxos/text/commands.ts';
import { raftCommands } from '#protocols/raft/text/commands.ts';
import { ringCommands } from '#protocols/ring/text/commands.ts';
import { twoPhaseCommands } from '#protocols/two-phase/text/commands.ts';
import { guessCommand, typedCommand } from './typed-command.ts';

test.each([
  ['x = 5', 'put x 5', raftCommands],
  [' Write key=tea ', 'put key tea', raftCommands],
  ['set name Alice', 'put name Alice', raftCommands],
  ['write x 5', 'put x 5', raftCommands],
  ['del x', 'delete x', raftCommands],
  ['read x', 'get x', raftCommands],
  ['put x =5', 'put x =5', raftCommands],
  ['x = 1, y = 2', 'x = 1, y = 2', raftCommands],
  ['x = 1, y = 2; get z', 'put x 1; put y 2; get z', twoPhaseCommands],
  ['write x =', 'write x =', raftCommands],
  ['x = 2 blind', 'put x 2 blind', ringCommands],
  ['x = 5', 'x = 5', paxosCommands],
])('"%s" is read as "%s"', (typed, command, commands) => {
  expect(typedCommand(commands, typed)).toBe(command);
});

test.each([
  ['x = hello world', { problem: 'spaces', text: 'x = hello-world' }, raftCommands],
  ['hello', { problem: 'bareValue', text: 'x = hello' }, raftCommands],
  ['hello', { problem: 'bareValue', text: 'propose hello' }, paxosCommands],
  ['put', null, raftCommands],
])('the advice for "%s" is %j', (typed, guess, commands) => {
  expect(guessCommand(commands, typed)).toEqual(guess);
});
