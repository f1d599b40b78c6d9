import { expect, test } from 'vitest';
import type { Effect, Env, NodeId, Plain } from '#model/protocol.ts';
import { bootClient, stepClient, type ClientDurable, type ClientState } from './client.ts';
import { keyValueCommands } from '#protocols/shared/client/text/key-value.ts';
import { commandReader } from '#protocols/shared/client/text/reader.ts';
import { keyValueSemantics } from './service.ts';
import { CLIENT_SETTINGS } from './settings.ts';
import type { ClientAnswer, ClientCall } from './wire.ts';
import { withWorkload } from '#protocols/shared/client/text/workload.ts';

const defaults = Object.fromEntries(CLIENT_SETTINGS.map(({ key, value }) => [key, value]));
const language = withWorkload(keyValueCommands);

/** Drives a client directly and returns its effects as short lines. */
function client(config: { readonly [key: string]: Plain } = {}, durable: ClientDurable | null = null) {
  const env: Env = {
    self: 'c1',
    servers: ['n1', 'n2', 'n3'],
    clients: ['c1'],
    config: { ...defaults, ...config },
    off: [],
  };
  let [state, effects] = bootClient<ClientAnswer>(env, durable, 0) as [
    ClientState,
    readonly Effect<ClientAnswer | ClientCall, ClientDurable>[],
  ];
  const step = (input: Parameters<typeof stepClient<ClientAnswer>>[1]) => {
    [state, effects] = stepClient<ClientAnswer>(state, input, { ...commandReader(language), ...keyValueSemantics });
    return lines(effects);
  };
  return {
    booted: lines(effects),
    state: () => state,
    ask: (command: string, to: NodeId | null = null) => step({ type: 'request', command, to, clock: 0 }),
    fire: (timer: string) => step({ type: 'timer', timer, clock: 0 }),
    hear: (from: NodeId, message: ClientAnswer) => step({ type: 'message', from, message, clock: 0 }),
  };
}

function lines(effects: readonly Effect<ClientAnswer | ClientCall, ClientDurable>[]): string[] {
  return effects.flatMap((effect) => {
    switch (effect.type) {
      case 'send': {
        const call = effect.message as ClientCall;
        return [
          call.type === 'RegisterClient'
            ? `${effect.to} register`
            : `${effect.to} ${call.session}/${call.seq} ${language.print(call.command)}`,
        ];
      }
      case 'invoke':
        return [`invoke ${effect.op}`];
      case 'reply':
        return [`reply ${effect.op} ${effect.outcome} ${JSON.stringify(effect.result)}`];
      case 'persist':
        return [`persist ${effect.durable.operations}`];
      case 'setTimer':
        return [`timer ${effect.timer} ${effect.after.join('-')}`];
      case 'cancelTimer':
        return [`no timer ${effect.timer}`];
      default:
        return [];
    }
  });
}

const ok = (seq: number, result: Plain = null): ClientAnswer => ({ type: 'ClientReply', seq, status: 'ok', result });
const redirect = (seq: number, leader: NodeId | null): ClientAnswer => ({
  type: 'ClientReply',
  seq,
  status: 'redirect',
  leader,
});

test('opens a session in advance, so that the first command is sent at once', () => {
  const c1 = client();
  expect(c1.booted).toEqual(['timer retry 150-300']);
  expect(c1.fire('retry')).toEqual(['timer retry 300-300', 'n1 register']);
  expect(c1.hear('n1', redirect(0, 'n3'))).toEqual(['timer retry 300-300', 'n3 register']);
  expect(c1.hear('n3', { type: 'ClientRegistered', session: 2 })).toEqual(['no timer retry']);
  expect(c1.ask('put x 1')).toEqual([
    'persist 1',
    'invoke c1.1',
    'timer deadline 5000-5000',
    'timer retry 300-300',
    'n3 2/1 put x 1',
  ]);
  expect(c1.hear('n3', ok(1))).toEqual(['no timer retry', 'no timer deadline', 'reply c1.1 ok null']);
});

test('a write waits for the session to open, but a read does not', () => {
  const c1 = client();
  expect(c1.ask('put x 1')).toEqual([
    'persist 1',
    'invoke c1.1',
    'timer deadline 5000-5000',
    'timer retry 300-300',
    'n1 register',
  ]);
  expect(c1.hear('n1', { type: 'ClientRegistered', session: 2 })).toEqual(['timer retry 300-300', 'n1 2/1 put x 1']);
  expect(client().ask('get x local')).toContain('n1 null/1 get x local');
});

test('a retry keeps its sequence number and goes to the next server', () => {
  const c1 = client();
  c1.ask('put x 1');
  c1.hear('n1', { type: 'ClientRegistered', session: 2 });
  expect(c1.fire('retry')).toEqual(['timer retry 300-300', 'n2 2/1 put x 1']);
  expect(c1.hear('n2', redirect(1, 'n3'))).toEqual(['timer retry 300-300', 'n3 2/1 put x 1']);
  expect(c1.hear('n3', ok(7))).toEqual([]);
  expect(c1.hear('n1', ok(1))).toContain('reply c1.1 ok null');
  expect(c1.hear('n3', ok(1))).toEqual([]);
});

test('waits before retrying if servers know no leader or redirect in a loop', () => {
  const c1 = client();
  c1.ask('get x');
  expect(c1.hear('n1', redirect(1, null))).toEqual(['timer retry 150-300']);
  expect(c1.fire('retry')).toEqual(['timer retry 300-300', 'n2 null/1 get x']);
  const answers = [1, 2, 3, 4].map((n) => c1.hear(n % 2 === 1 ? 'n2' : 'n1', redirect(1, n % 2 === 1 ? 'n1' : 'n2')));
  expect(answers.at(-1)).toEqual(['timer retry 150-300']);
});

test('retries a busy server once, and then tries another', () => {
  const c1 = client();
  c1.ask('get x');
  expect(c1.hear('n1', { type: 'ClientReply', seq: 1, status: 'busy' })).toEqual(['timer retry 150-300']);
  expect(c1.fire('retry')).toEqual(['timer retry 300-300', 'n1 null/1 get x']);
  c1.hear('n1', { type: 'ClientReply', seq: 1, status: 'busy' });
  expect(c1.fire('retry')).toEqual(['timer retry 300-300', 'n2 null/1 get x']);
});

test('runs one operation at a time and queues the others', () => {
  const c1 = client();
  c1.ask('get x');
  expect(c1.ask('get y')).toEqual([]);
  expect(c1.hear('n1', ok(1, 'a'))).toEqual([
    'no timer retry',
    'no timer deadline',
    'reply c1.1 ok "a"',
    'persist 2',
    'invoke c1.2',
    'timer deadline 5000-5000',
    'timer retry 300-300',
    'n1 null/2 get y',
  ]);
});

test('sends the first attempt to the server that the user chose', () => {
  const c1 = client();
  expect(c1.ask('get x local', 'n3')).toContain('n3 null/1 get x local');
  expect(c1.fire('retry')).toContain('n1 null/1 get x local');
  const c2 = client();
  c2.ask('get x local', 'n3');
  c2.hear('n3', ok(1));
  expect(c2.ask('get y')).toContain('n1 null/2 get y');
});

test('stays with the server that replied and ignores late replies from others', () => {
  const c1 = client();
  c1.ask('get x');
  c1.fire('retry');
  c1.hear('n1', redirect(1, null));
  c1.hear('n2', ok(1));
  expect(c1.ask('get y')).toContain('n2 null/2 get y');
});

test('at the deadline, the outcome is unknown unless the operation cannot have had an effect', () => {
  const write = client();
  write.ask('put x 1');
  write.hear('n1', { type: 'ClientRegistered', session: 2 });
  expect(write.fire('deadline')).toContain('reply c1.1 unknown null');
  const unsent = client();
  unsent.ask('put x 1');
  expect(unsent.fire('deadline')).toContain('reply c1.1 fail null');
  const read = client();
  read.ask('get x');
  expect(read.fire('deadline')).toContain('reply c1.1 fail null');
});

test('a rejected operation definitely failed', () => {
  const c1 = client();
  c1.ask('get x');
  expect(c1.hear('n1', { type: 'ClientReply', seq: 1, status: 'refused', why: 'unknown-server' })).toContain(
    'reply c1.1 fail "unknown-server"',
  );
});

test('an expired session gives an unknown outcome, and the next command opens a new session', () => {
  const c1 = client();
  c1.ask('put x 1');
  c1.hear('n1', { type: 'ClientRegistered', session: 2 });
  expect(c1.hear('n1', { type: 'ClientReply', seq: 1, status: 'expired' })).toContain('reply c1.1 unknown null');
  expect(c1.ask('put x 2')).toContain('n1 register');
  expect(c1.hear('n1', { type: 'ClientRegistered', session: 9 })).toContain('n1 9/2 put x 2');
});

test('without sessions, the client does not register and never resends a write', () => {
  const c1 = client({ sessions: false });
  expect(c1.booted).toEqual([]);
  expect(c1.ask('put x 1')).toContain('n1 null/1 put x 1');
  expect(c1.hear('n1', redirect(1, 'n2'))).toContain('n2 null/1 put x 1');
  expect(c1.fire('retry')).toContain('reply c1.1 unknown null');
  expect(c1.ask('get x')).toContain('n3 null/2 get x');
  expect(c1.fire('retry')).toContain('n1 null/2 get x');
});

test('sequence numbers are not reused after a restart', () => {
  expect(client({}, { kind: 'client', operations: 7 }).ask('get x')).toContain('invoke c1.8');
});

test('a workload runs until it is switched off, and its queue stays bounded', () => {
  const c1 = client({ sessions: false });
  expect(c1.ask('workload 400ms')).toEqual(['timer workload 400-400']);
  expect(c1.fire('workload')).toContain('n1 null/1 put x c1.0');
  for (let n = 0; n < 10; n += 1) c1.fire('workload');
  expect(c1.state().queue).toHaveLength(3);
  expect(c1.ask('workload off')).toEqual(['no timer workload']);
  expect(c1.fire('workload')).toEqual([]);
});

test('an invalid command is not sent', () => {
  expect(client().ask('dance')).toEqual([]);
});

test.each([
  [true, ['n2', 'n3', 'n2', 'n3']],
  [false, ['n2', 'n2', 'n2', 'n2']],
])('with rotateServers %s, a client that is redirected to a silent leader turns to %j', (rotateServers, expected) => {
  const { ask, fire, hear, state } = client({ rotateServers, sessions: false });
  ask('get x');
  const asked = expected.map(() => {
    fire('retry');
    const server = state().server!;
    hear(server, { type: 'ClientReply', seq: 1, status: 'redirect', leader: 'n1' });
    return server;
  });
  expect(asked).toEqual(expected);
});
