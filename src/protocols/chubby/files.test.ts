/**
 * Tests the scenarios for handles, events, ephemeral files, ACLs and sequencers, and checks that their properties catch
 * planted faults.
 */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Effect } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import { answersTo, notesIn, replayScenario } from '#testing/runs/scenario-run.ts';
import type { LockRun } from '#testing/subjects/lock-service.ts';
import { expect, test } from 'vitest';
import chubby from './index.ts';
import type { CellObserved } from './verify/observer.ts';
import { RIGHTS, type Message } from './node/messages.ts';
import type { NoteParams } from './node/notes.ts';

type Run = LockRun<CellObserved>;

const run = (id: string, changes = {}, plugin: ProtocolPlugin = chubby): Run => replayScenario(plugin, id, changes);
/** Runs a custom plan. `id` must name a scenario that lasts long enough. */
const planned = (id: string, lines: readonly string[], changes = {}, plugin: ProtocolPlugin = chubby) =>
  run(id, { plan: parsePlan(lines.join('\n')), ...changes }, plugin);
const answers = (played: Run, client: string) => answersTo(chubby, played, client);
const notes = notesIn<NoteParams>();
const events = (played: Run, client: string) =>
  notes(played, 'event-received').flatMap((one) => (one.node === client ? [`${one.with.kind} ${one.with.file}`] : []));
const refusals = (played: Run) => notes(played, 'call-refused').map((one) => one.with.why);

/** Returns a faulty Chubby whose servers misread messages or produce altered effects. */
function faulty(
  misread: (message: Message) => Message,
  change = (effect: Effect<unknown, unknown>) => effect,
): ProtocolPlugin {
  const step: ProtocolPlugin['protocol']['step'] = (state, input) => {
    const read = input.type === 'message' ? { ...input, message: misread(input.message as Message) } : input;
    const [next, effects] = chubby.protocol.step(state, read);
    return [next, effects.map(change)];
  };
  return { ...chubby, protocol: { ...chubby.protocol, step } };
}

test('TryAcquire fails in one round trip, and events notify both clients', () => {
  const played = run('try-acquire');
  expect(answers(played, 'c2')).toEqual(['open x events → read write acl', 'lock x try → fail', 'get x → c1']);
  expect(events(played, 'c2')).toEqual(['lock-acquired x', 'contents-changed x']);
  expect(events(played, 'c1')).toEqual(['conflicting-request x', 'contents-changed x']);
  expect(notes(played, 'lock-released')).toEqual([]);
});

test(
  'a holder is notified once of a waiting request, and an unsubscribed handle gets no events',
  { tags: 'slow' },
  () => {
    const played = planned('ephemeral-file', [
      '500 request c1 open x events',
      '500 request c1 lock x',
      '600 request c2 open x',
      '700 request c2 lock x',
      '2500 request c1 unlock x',
    ]);
    expect([events(played, 'c1'), events(played, 'c2')]).toEqual([['conflicting-request x', 'lock-acquired x'], []]);
  },
);

test('TryAcquire fails during a lock-delay, but can join existing readers', { tags: 'slow' }, () => {
  const played = planned('own-lock-delay', [
    '500 request c1 lock x',
    '500 request c3 rlock y',
    '900 crash c1',
    '3000 request c2 lock x try',
    '3000 request c2 rlock y try',
  ]);
  expect([refusals(played), answers(played, 'c2')]).toEqual([['lock-delay'], ['lock x try → fail', 'rlock y try → 1']]);
});

test(
  'an ephemeral file is deleted when its client’s session ends, which raises a directory event',
  { tags: 'slow' },
  () => {
    const played = run('ephemeral-file');
    expect(events(played, 'c2')).toEqual(['child-added e', 'child-changed e', 'child-removed e']);
    expect(notes(played, 'ephemeral-deleted')[0]!.at - notes(played, 'ends-session')[0]!.at).toBe(40);
  },
);

const SHARED = ['500 request c1 open e ephemeral', '500 request c1 set e a', '700 request c2 open e'];
const CLOSED = [...SHARED, '800 request c1 close e', '900 request c1 get e', '1000 request c2 close e'];

test(
  'an ephemeral file is deleted when its last handle is closed and the caches are invalidated',
  { tags: 'slow' },
  () => {
    const played = planned('ephemeral-file', [...CLOSED, '1200 request c1 get e']);
    expect(notes(played, 'ephemeral-deleted')).toMatchObject([{ at: 1_050 }]);
    expect(answers(played, 'c1').slice(-2)).toEqual(['get e → a', 'get e → null']);
  },
);

test('a new master recreates handles and deletes an ephemeral file that no client refreshes', { tags: 'slow' }, () => {
  const played = run('handles-after-fail-over');
  expect(notes(played, 'handle-recreated').map((one) => one.with.file)).toEqual(['e', 'x']);
  expect(answers(played, 'c1').at(-1)).toBe('set x 1 → null');
  const began = notes(played, 'keeps-ephemerals')[0]!.at;
  expect(notes(played, 'deletes-ephemeral')).toMatchObject([{ at: began + 6_000, with: { file: 'f' } }]);
});

test('a subscription survives a fail-over but ends with the session', { tags: 'slow' }, () => {
  const played = planned('handles-after-fail-over', [
    '500 request c2 open x events',
    '700 crash n1',
    '2000 request c1 set x a',
    '2500 request leader end-session c2',
  ]);
  expect(events(played, 'c2')).toEqual(['master-failed-over x', 'contents-changed x', 'handle-invalid x']);
});

test('a delayed KeepAlive does not recreate a handle that was closed', () => {
  const played = planned(
    'handles-after-fail-over',
    [
      '500 request c1 open e ephemeral',
      '700 crash n1',
      '800 restart n1',
      '2000 slow c1>n1 1000ms',
      '3000 slow c1>n1 off',
      '3010 request c1 close e',
    ],
    { servers: ['n1', 'n2'], config: { refreshTime: 4_000 } },
  );
  expect(notes(played, 'handle-stays-closed')).not.toEqual([]);
  expect(notes(played, 'ephemeral-deleted')).toHaveLength(1);
});

test('a handle keeps its rights, and a call without one is checked against the ACL', () => {
  const played = run('access-control');
  expect(answers(played, 'c2').slice(1)).toEqual([
    'set x a → null',
    'close x → null',
    'set x b → fail',
    'lock x → fail',
    'get x → a',
  ]);
});

test('a new ACL invalidates caches, restricts new handles and controls changes to itself', () => {
  const played = planned('access-control', [
    '500 request c1 set x a',
    '550 request c2 get x',
    '600 request c1 acl x read c1',
    '600 request c1 acl x acl c1',
    ...['get x', 'open x', 'acl x read all', 'close x'].map((call) => `800 request c2 ${call}`),
    '1000 request c1 acl x write none',
    '1100 request c2 open x',
  ]);
  const results = answers(played, 'c2').map((answer) => answer.split(' → ')[1]);
  expect(results).toEqual(['a', 'fail', 'write', 'fail', 'null', 'fail']);
});

test('a handle is invalid for a later file with the same name', () => {
  const played = run('deleted-file');
  expect(events(played, 'c2')).toEqual(['handle-invalid x']);
  expect(refusals(played)).toEqual(['invalid-handle']);
  expect(answers(played, 'c2').at(-1)).toBe('get x → b');
});

test('invalid calls fail', () => {
  const calls = ['delete x', 'acl x read c1', 'close x', 'sequencer x', 'open x', 'open x', 'lock x', 'delete x'];
  const played = planned(
    'deleted-file',
    calls.map((call) => `500 request c1 ${call}`),
  );
  expect(refusals(played)).toEqual(['no-file', 'no-file', 'locked']);
  expect(notes(played, 'call-impossible').map((one) => one.with.op)).toEqual(['close', 'sequencer', 'open']);
});

test('a deletion whose reply is lost in a master crash is acknowledged by the next master', () => {
  const plan = ['500 request c1 set x a', '600 request c1 delete x', '615 cut n1>c1', '700 crash n1'];
  expect(answers(planned('ephemeral-file', plan), 'c1').at(-1)).toBe('delete x → null');
});

const CHECKS = [
  '500 request c1 lock x',
  '500 request c1 sequencer x',
  ...['1', '1 shared', '2'].map((rest) => `600 request c2 check x ${rest}`),
  '800 request c1 unlock x',
  '900 request c2 check x 1',
];

test('a sequencer is valid only while the lock is held in its mode and generation', () => {
  const played = planned('deleted-file', CHECKS);
  expect(answers(played, 'c1')[1]).toBe('sequencer x → x exclusive 1');
  expect(answers(played, 'c2').map((answer) => answer.endsWith('true'))).toEqual([true, false, false, false]);
});

test('CheckSequencer refuses a late write that the highest-generation check would accept', { tags: 'slow' }, () => {
  expect(run('check-sequencer').observed.counts).toMatchObject({ staleRefused: 1, staleAccepted: 0 });
  expect(run('check-sequencer', { config: {} }).observed.counts).toMatchObject({ staleRefused: 0, staleAccepted: 1 });
});

test('CheckSequencer protects a resource that has no check of its own', { tags: 'slow' }, () => {
  const played = run('paused-holder', { config: { checkSequencers: true }, off: ['fence-writes', 'fence-reads'] });
  expect([played.violated, played.observed.counts]).toMatchObject([[], { staleRefused: 1, cycles: 1 }]);
});

test('a client can choose its lock-delay, up to the cell’s limit', { tags: 'slow' }, () => {
  const [x, y] = run('own-lock-delay').observed.ledger.grants.slice(2);
  expect([x!.lock, y!.from - x!.from]).toEqual(['x', 800]);
  const played = planned('own-lock-delay', ['500 request c1 lock x 9s', '500 request c1 lock y 0ms', '900 crash c1']);
  expect(notes(played, 'lock-delayed')).toMatchObject([{ with: { file: 'x', delay: 1_000 } }]);
});

const handle = { file: 'x', instance: 1, ephemeral: false, rights: RIGHTS, number: 0, epoch: 0, events: false };

test('a master that ignores an ACL is caught', () => {
  const { instance } = run('access-control').observed.own.database.metadata!['x']!;
  const allowsAll = faulty((one) => (one.type === 'SetContents' ? { ...one, handle: { ...handle, instance } } : one));
  expect(run('access-control', {}, allowsAll).violated).toEqual(['AccessChecked']);
});

test('a master that keeps a closed handle is caught', { tags: 'slow' }, () => {
  const closesOther = faulty((one) => (one.type === 'Close' ? { ...one, handle } : one));
  expect(planned('handles-after-fail-over', CLOSED, {}, closesOther).violated).toEqual(['EphemeralDeleted']);
});

test('a master that ignores a refresh is caught', { tags: 'slow' }, () => {
  const ignoresRefresh = faulty((one) => (one.type === 'KeepAlive' ? { ...one, handles: [] } : one));
  expect(run('handles-after-fail-over', {}, ignoresRefresh).violated).toEqual(['EphemeralKept']);
});

test('a master that shortens a chosen lock-delay is caught', { tags: 'slow' }, () => {
  const halvesDelay = faulty((one) => (one.type === 'Acquire' && one.lockDelay ? { ...one, lockDelay: 100 } : one));
  expect(run('own-lock-delay', {}, halvesDelay).violated).toEqual(['DelayHeld']);
});

test('a master that reports every sequencer as valid is caught', () => {
  const saysValid = faulty(
    (one) => one,
    (one) => (one.type === 'note' && 'valid' in one.with ? { ...one, with: { ...one.with, valid: true } } : one),
  );
  expect(planned('deleted-file', CHECKS, {}, saysValid).violated).toEqual(['SequencerTrue']);
});

test(
  'events are late without held KeepAlives, and a non-conservative fail-over deletes an open file',
  { tags: 'slow' },
  () => {
    const written = ['500 request c2 open x events', '600 request c1 set x a'];
    expect(planned('deleted-file', written, { off: ['keepalive-waits'] }).violated).toEqual(['PromptEvents']);
    const hasty = { config: { refreshTime: 1 }, off: ['conservative-fail-over'] };
    expect(run('handles-after-fail-over', hasty).violated).toContain('EphemeralKept');
    expect(run('handles-after-fail-over', { ...hasty, off: [] }).violated).toEqual([]);
  },
);

test('a client’s chip shows whether its cache is valid, dropped or off', { tags: 'slow' }, () => {
  const chips = (id: string, client: string) => {
    const all = run(id).moments.map(({ world }) => chubby.views.en.node(world.nodes[client]!, client).chip);
    return [...new Set(all.flatMap((chip) => chip ?? []))];
  };
  expect(chips('primary-election', 'c3')).toEqual(['cache: x = c1', 'cache: x dropped', 'cache: x = c2']);
  expect(chips('sleeping-cache', 'c2')).toContain('cache: off');
});

test('the handles panel shows which handles the new master knows about', { tags: 'slow' }, () => {
  const { moments, observed } = planned('ephemeral-file', [
    '500 request c1 open e ephemeral',
    '500 request c1 open x events',
    '500 request c1 open y',
    '800 crash n1',
  ]);
  const panel = chubby.views.en.panels(moments.at(-1)!, observed).find(({ id }) => id === 'handles');
  expect(panel).toMatchObject({
    rows: [
      { cells: ['c1', 'e', 'read, write, acl', { text: 'open' }, 'not subscribed'] },
      { cells: ['c1', 'x', 'read, write, acl', { text: 'open' }, 'master failed over'] },
      { cells: ['c1', 'y', 'read, write, acl', { text: 'unknown' }, 'not subscribed'] },
    ],
  });
});

test('commands survive a parse and print round trip, and invalid ones report the correct usage', () => {
  const { commands } = chubby;
  const again = (text: string) => commands.print(commands.parse(text));
  expect(commands.examples.map(again)).toEqual(commands.examples);
  expect(['rlock x try 0.5s', 'open e events ephemeral'].map(again)).toEqual([
    'rlock x try 500ms',
    'open e ephemeral events',
  ]);
  for (const text of [
    'open',
    'open / ephemeral',
    'lock x soon',
    'lock x try try',
    'acl x read',
    'acl x own c1',
    'check x 0',
  ])
    expect(() => commands.parse(text)).toThrow('wrong arguments');
  for (const text of ['delete /', 'lock /', 'open a/b'])
    expect(() => commands.parse(text)).toThrow('not a valid lock name');
  expect(() => commands.parse('open constructor')).toThrow('reserved');
  expect(() => commands.parse('stat x')).toThrow('sequencer');
});
