import { expect, test } from 'vitest';
import { matchName } from './names.ts';
import { nearestName } from './nearest-name.ts';

const FLAGS = ['--servers', '--clients', '--seed', '--set', '--until'];

test.each([
  ['--server', '--servers'],
  ['--sevrers', '--servers'],
  ['--Seeds', '--seed'],
  ['--untill', '--until'],
  ['--fast', null],
  ['', null],
])('%s probably means %s', (typed, meant) => {
  expect(nearestName(typed, FLAGS)).toBe(meant);
});

test('matching ignores case, unless two names differ only in case', () => {
  expect(matchName('RAFT', ['raft', 'zab'])).toBe('raft');
  expect(matchName('electiontimeout', ['electionTimeout'])).toBe('electionTimeout');
  expect(matchName('A', ['a', 'A'])).toBe('A');
  expect(matchName('Ab', ['ab', 'AB'])).toBe('Ab');
  expect(matchName('paxos', ['raft'])).toBe('paxos');
});
