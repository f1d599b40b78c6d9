/** Tests the client's commands and the resource, using the simplest lock service. */
import { parsePlan } from '#model/text.ts';
import { lockCommands } from '#protocols/shared/locks/text/commands.ts';
import rowLock from '#protocols/row-lock/index.ts';
import { answersTo, notesIn, replayScenario } from '#testing/runs/scenario-run.ts';
import { expect, test } from 'vitest';
import type { CycleNotes } from './notes.ts';

const notes = notesIn<CycleNotes>();

function run(plan: string, changes = {}) {
  return replayScenario(rowLock, 'paused-holder', { plan: parsePlan(plan), ...changes });
}

test('a cycle reuses a lock that the client already holds, and keeps it afterwards', () => {
  const commands = ['lock x', 'cycle x', 'cycle x', 'lock x', 'unlock x', 'unlock x'];
  const played = run(commands.map((command) => `100 request c1 ${command}`).join('\n'));
  expect(answersTo(rowLock, played, 'c1')).toEqual([
    'lock x → 1',
    'cycle x → null',
    'cycle x → c1.2',
    'lock x → fail',
    'unlock x → null',
    'unlock x → fail',
  ]);
});

test('a client gives up waiting, and its request leaves nothing behind', () => {
  const plan = '100 request c1 lock x\n200 request c2 cycle x\n1000 request c1 unlock x\n1100 request c2 cycle x';
  const played = run(plan, { config: { giveUpAfter: 500 } });
  expect(answersTo(rowLock, played, 'c2')).toEqual(['cycle x → fail', 'cycle x → null']);
});

test('a pause between the check and the write defeats the client’s check', () => {
  const plan = '500 request c1 cycle x\n700 request c2 cycle x\n841 pause c1\n2900 resume c1';
  const played = run(plan);
  expect(notes(played, 'checks-lock')[0]).toMatchObject({ node: 'c1', at: 840 });
  expect(notes(played, 'writes-resource').at(-1)).toMatchObject({ node: 'c1', at: 2_900, with: { believes: true } });
  expect(played.sighted).toContain('Refused');
});

test('a partitioned holder that is not paused stops in time', () => {
  const played = run('500 request c1 cycle x\n650 cut c1-n1', { config: { work: 2_000 } });
  expect(notes(played, 'ends-cycle')).toMatchObject([{ with: { why: 'lost', written: 'no' } }]);
  expect(notes(played, 'writes-resource')).toEqual([]);
});

test('a write whose response is lost is resent and executed once, and its outcome is unknown if no response arrives', () => {
  const cutOff = '500 request c1 cycle x\n800 cut n2>c1';
  const healed = run(`${cutOff}\n1100 heal\n1500 request c2 cycle x`);
  expect(answersTo(rowLock, healed, 'c2')).toEqual(['cycle x → c1.1']);
  expect(answersTo(rowLock, run(`${cutOff}\n900 cut c1-n1`), 'c1')).toEqual(['cycle x → unknown']);
});

test('a single server runs the lock service, and a cycle fails because there is no resource', () => {
  const played = run('100 request c1 cycle x\n100 request c1 lock x', { servers: ['n1'] });
  expect(answersTo(rowLock, played, 'c1')).toEqual(['cycle x → fail', 'lock x → 1']);
  expect(notes(played, 'cannot-begin')[0]!.with.why).toBe('no-resource');
});

test('end-session works on a server and is refused by a client', () => {
  const played = run('100 request c1 lock x\n150 request c2 end-session c1\n200 request n1 end-session c1');
  expect(notes(played, 'command-refused')[0]!.with.why.en).toContain('request n1 end-session c1');
  expect(notes(played, 'lost-lock')).toMatchObject([{ node: 'c1' }]);
  expect(played.violated).toEqual([]);
});

test.each([
  ['put x 1', "'put' is not a command; use one of: cycle, lock, unlock, rlock, end-session, promote, workload"],
  ['lock', "wrong arguments for 'lock'; write lock x"],
  ['promote n2', "wrong arguments for 'promote'; write promote"],
  ['lock a/b', "'a/b' is not a valid lock name; use up to 24 letters, digits, - and _"],
  ['lock constructor', "'constructor' is a reserved word; choose another name for the lock"],
  ['end-session n1', "'n1' is not a client; write end-session c1"],
])('%s is refused with an explanation', (text, sentence) => {
  expect(() => lockCommands.parse(text)).toThrow(sentence);
});
