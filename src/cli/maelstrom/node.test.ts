/** Tests a single node: its replies, their order, and its handling of invalid input. */
import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { completeSettings } from '#kernel/initial-world.ts';
import type { Plain } from '#model/protocol.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { NodeProcess } from '#testing/maelstrom/node-process.ts';
import { LAB } from '#testing/command-line/lab-program.ts';
import { storeRequestOf } from './lin-kv.ts';
import type { Body, Envelope } from './messages.ts';
import { MaelstromNode, type Settings } from './node.ts';
import { LIMITS } from './proxies.ts';

const started: MaelstromNode[] = [];
afterEach(() => {
  for (const node of started.splice(0)) node.stop();
});

/**
 * An in-process node with a frozen clock. `said` records its output, and `order` records the order of disk and network
 * writes.
 */
function node(config: Settings['config'] = {}, plugin = raft) {
  const said: Envelope[] = [];
  const order: string[] = [];
  const errors: string[] = [];
  const failures: unknown[] = [];
  const clock = { reads: 0 };
  const subject = new MaelstromNode(
    {
      plugin,
      config: completeSettings(plugin.protocol, {
        diskLatency: 0,
        electionTimeout: 20,
        heartbeat: 10,
        giveUpAfter: 150,
        retryAfter: 50,
        ...config,
      }),
      off: [],
      barrier: plugin === zab,
    },
    {
      disk: () => ({
        read: () => null,
        write: (_durable, forced) => {
          order.push(forced ? 'forced' : 'written');
        },
      }),
      write: (text) => {
        const lines = text
          .trimEnd()
          .split('\n')
          .map((line) => JSON.parse(line) as Envelope);
        said.push(...lines);
        order.push(...lines.map(({ body }) => body.type));
      },
      log: (line) => {
        errors.push(line);
      },
      trace: null,
      now: () => clock.reads,
      today: () => Date.now(),
      chance: () => Math.random(),
      failed: (error) => {
        failures.push(error);
      },
    },
  );
  started.push(subject);
  const send = (...bodies: readonly object[]): void =>
    subject.receive(bodies.map((body) => JSON.stringify({ src: 'c1', dest: 'n0', body })));
  /** Sends the requests and returns their replies in the same order. */
  const answers = async (...bodies: readonly Body[]): Promise<readonly Body[]> => {
    const first = 1_000 + said.length;
    send(...bodies.map((body, index) => ({ ...body, msg_id: first + index })));
    const answer = (id: number): Body | undefined => said.find(({ body }) => body.in_reply_to === id)?.body;
    await vi.waitFor(() => expect(bodies.every((_, index) => answer(first + index) !== undefined)).toBe(true), {
      timeout: 10_000,
      interval: 5,
    });
    return bodies.map((_, index) => answer(first + index)!);
  };
  return { subject, said, order, errors, failures, clock, send, answers };
}

const init = (...node_ids: readonly string[]): Body => ({ type: 'init', msg_id: 1, node_id: 'n0', node_ids });

/** Starts a single-node cluster, in which the node is the leader. */
async function alone(config: Settings['config'] = {}, plugin = raft) {
  const one = node(config, plugin);
  one.send(init('n0'));
  await vi.waitFor(
    async () =>
      expect(await one.answers({ type: 'write', key: 'ready', value: 1 })).toMatchObject([{ type: 'write_ok' }]),
    { timeout: 10_000 },
  );
  return one;
}

test.each<[string, object, object]>([
  ['a request before init', { type: 'read', key: 1 }, { type: 'error', code: 11 }],
  ['init without names', { type: 'init', node_id: 'n0' }, { type: 'error', code: 12 }],
  ['init for somebody else', { type: 'init', node_id: 'n0', node_ids: ['n1'] }, { type: 'error', code: 12 }],
  ['a read without a key', { type: 'read' }, { type: 'error', code: 12, text: 'read is missing key' }],
  ['a write without a value', { type: 'write', key: 1 }, { type: 'error', code: 12, text: 'write is missing value' }],
  [
    'a cas without a new value',
    { type: 'cas', key: 1, from: 2 },
    { type: 'error', code: 12, text: 'cas is missing to' },
  ],
  [
    'a cas that creates',
    { type: 'cas', key: 1, from: 2, to: 3, create_if_not_exists: true },
    { type: 'error', code: 10 },
  ],
  [
    'a request of another workload',
    { type: 'txn', txn: [] },
    { type: 'error', code: 10, text: "unknown request type 'txn'" },
  ],
  ['a name that every object has', { type: 'constructor' }, { type: 'error', code: 10 }],
  ['the body has no type', { key: 1 }, { type: 'error', code: 12 }],
  ['echo', { type: 'echo', echo: [1, 'x'] }, { type: 'echo_ok', echo: [1, 'x'] }],
])('%s', (_case, asked, answer) => {
  const { send, said } = node();
  send({ ...asked, msg_id: 7 });
  expect(said).toMatchObject([{ src: 'n0', dest: 'c1', body: { ...answer, in_reply_to: 7 } }]);
});

test('the node accepts init only once, and ignores replies, errors and invalid lines', () => {
  const { subject, send, said, errors } = node();
  send(init('n0', 'n1', 'n2'));
  send({ ...init('n0'), msg_id: 2 });
  const before = said.length;
  subject.receive([
    'not json',
    '[1]',
    '{"src":"c1"}',
    '{"src":"c1","dest":"n0","body":7}',
    '',
    '{"src":"c1","dest":"n0","body":{"type":"error","in_reply_to":3}}',
    '{"src":"c1","dest":"n0","body":{"type":"read_ok","in_reply_to":3}}',
    '{"src":"n1","dest":"n0","body":{"type":"lab","via":"pigeon"}}',
  ]);
  expect(said.slice(before)).toEqual([]);
  expect(errors).toHaveLength(5);
  send({ type: 'echo', echo: 1 });
  expect(said.map(({ body }) => [body.type, body.in_reply_to, body['code']])).toEqual([
    ['init_ok', 1, undefined],
    ['error', 2, 22],
    ['echo_ok', undefined, undefined],
  ]);
});

test('the reply goes to the original sender, even if another node forwarded the request', () => {
  const { subject, said } = node();
  subject.receive(['{"src":"c9","dest":"n0","body":{"type":"frob","msg_id":4}}']);
  expect(said[0]).toMatchObject({ src: 'n0', dest: 'c9' });
});

test('raft: read, write and cas get Maelstrom’s reply types and error codes', async () => {
  const { answers } = await alone();
  expect(await answers({ type: 'read', key: 1 })).toMatchObject([{ type: 'error', code: 20 }]);
  expect(await answers({ type: 'cas', key: 1, from: 1, to: 2 })).toMatchObject([{ type: 'error', code: 20 }]);
  expect(await answers({ type: 'write', key: 1, value: 5 })).toMatchObject([{ type: 'write_ok' }]);
  expect(await answers({ type: 'cas', key: 1, from: 4, to: 6 })).toMatchObject([{ type: 'error', code: 22 }]);
  expect(await answers({ type: 'cas', key: 1, from: 5, to: 6 })).toMatchObject([{ type: 'cas_ok' }]);
  expect(await answers({ type: 'read', key: 1 }, { type: 'read', key: '1' })).toMatchObject([
    { type: 'read_ok', value: 6 },
    { type: 'error', code: 20 },
  ]);
});

test('zab: reads follow a barrier command and get the same replies', async () => {
  const { answers } = await alone({ tickTime: 20, finalizeWait: 10 }, zab);
  expect(await answers({ type: 'write', key: 1, value: 5 })).toMatchObject([{ type: 'write_ok' }]);
  expect(await answers({ type: 'read', key: 1 }, { type: 'read', key: 2 })).toMatchObject([
    { type: 'read_ok', value: 5 },
    { type: 'error', code: 20 },
  ]);
  expect(storeRequestOf({ type: 'read', key: 1 }, true)).toMatchObject({
    commands: ['cas 1 - -', 'get 1'],
    sameServer: true,
  });
});

test('keys and values of any JSON type round-trip', async () => {
  const { answers } = await alone();
  const sampled = (await fc.sample(fc.tuple(fc.jsonValue(), fc.jsonValue()), {
    numRuns: 40,
  })) as unknown as readonly (readonly [Plain, Plain])[];
  const odd = [
    ['a b\u00a0c', ' d\ne '],
    ['__proto__', 0],
    [null, null],
    [1.5e300, '-'],
  ] as const;
  const all = [...new Map([...sampled, ...odd].map((pair) => [JSON.stringify(pair[0]), pair])).values()];
  const written = await answers(...all.map(([key, value]) => ({ type: 'write', key, value })));
  expect(new Set(written.map(({ type }) => type))).toEqual(new Set(['write_ok']));
  expect((await answers(...all.map(([key]) => ({ type: 'read', key })))).map(({ value }) => value)).toEqual(
    all.map(([, value]) => JSON.parse(JSON.stringify(value)) as Plain),
  );
});

test('requests beyond the number of proxies are queued, and those beyond the queue limit are rejected', async () => {
  const { answers } = await alone();
  const busy = await answers(
    ...Array.from({ length: 3 * LIMITS.proxies }, (_, key) => ({ type: 'write', key, value: key })),
  );
  expect(new Set(busy.map(({ type }) => type))).toEqual(new Set(['write_ok']));
  const cut = node();
  cut.send(init('n0', 'n1', 'n2'));
  cut.send(
    ...Array.from({ length: LIMITS.proxies + LIMITS.waiting + 2 }, (_, index) => ({
      type: 'write',
      key: 1,
      value: index,
      msg_id: 10 + index,
    })),
  );
  expect(cut.said.filter(({ body }) => body['code'] === 11).map(({ body }) => body.in_reply_to)).toEqual([
    LIMITS.proxies + LIMITS.waiting + 10,
    LIMITS.proxies + LIMITS.waiting + 11,
  ]);
});

test(
  'without a quorum, a read definitely fails, and so does a write that never got a session',
  { tags: 'slow' },
  async () => {
    const { send, answers } = node();
    send(init('n0', 'n1', 'n2'));
    expect(await answers({ type: 'read', key: 1 }, { type: 'write', key: 1, value: 1 })).toMatchObject([
      { type: 'error', code: 11 },
      { type: 'error', code: 11 },
    ]);
  },
);

test('a late reply is not sent, because the client has given up', { tags: 'slow' }, async () => {
  const { send, said, clock, answers } = node();
  send(init('n0', 'n1', 'n2'), { type: 'read', key: 1, msg_id: 77 });
  clock.reads = 60_000;
  // The next request starts later and times out later, so it still gets a reply.
  expect(await answers({ type: 'read', key: 1 })).toMatchObject([{ code: 11 }]);
  expect(said.filter(({ body }) => body.in_reply_to === 77)).toEqual([]);
});

test('a write that was sent but never acknowledged has an unknown outcome', () => {
  const asked = storeRequestOf({ type: 'write', key: 1, value: 2 }, false);
  if (asked === null || 'type' in asked) throw new Error('a write is a request');
  expect(asked.answer('unknown', null)).toMatchObject({ type: 'error', code: 0 });
});

test('the disk is synced before any message that depends on it is sent', async () => {
  const { order, answers } = await alone();
  const before = order.length;
  await answers({ type: 'write', key: 1, value: 2 });
  const said = order.slice(before);
  expect(said.indexOf('forced')).toBeGreaterThanOrEqual(0);
  expect(said.indexOf('forced')).toBeLessThan(said.indexOf('write_ok'));
  const candidate = node({ preVote: false });
  candidate.send(init('n0', 'n1', 'n2'));
  await vi.waitFor(() => expect(candidate.order).toContain('lab'), { timeout: 10_000 });
  expect(candidate.order.slice(0, 3)).toEqual(['init_ok', 'forced', 'lab']);
});

test('a peer message that makes the protocol throw ends the node', () => {
  const { subject, send, failures } = node();
  send(init('n0', 'n1', 'n2'));
  subject.receive([
    '{"src":"n1","dest":"n0","body":{"type":"lab","via":"datagram","from":"n1","to":"n0","message":null}}',
  ]);
  expect(failures).toHaveLength(1);
});

/** The test timeout in ms, which allows for a busy machine. */
const BUSY = 60_000;

function spawned(lab: readonly string[], ...args: readonly string[]) {
  const lines: string[] = [];
  const logs: string[] = [];
  const process = new NodeProcess(
    lab,
    args,
    (line) => {
      lines.push(line);
    },
    (line) => {
      logs.push(line);
    },
  );
  return { process, lines, logs };
}

const INIT = '{"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}';
const INIT_OK = '{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}';

test(
  'the real program warns on stderr about an invalid line, and exits at the end of stdin or on SIGTERM',
  { tags: 'slow', timeout: BUSY },
  async () => {
    const [ended, stopped, wrong] = [spawned(LAB, 'raft'), spawned(LAB, 'multi-paxos'), spawned(LAB, 'paxos')];
    ended.process.write('nonsense');
    ended.process.write(INIT);
    stopped.process.write(INIT);
    await vi.waitFor(() => expect([ended.lines, stopped.lines]).toEqual([[INIT_OK], [INIT_OK]]), { timeout: BUSY });
    expect(await Promise.all([ended.process.end(), stopped.process.kill('SIGTERM'), wrong.process.ended])).toEqual([
      0, 0, 2,
    ]);
    expect([ended.logs, stopped.logs, wrong.logs]).toEqual([
      ['consensus-lab node: not JSON: nonsense'],
      [],
      ['consensus-lab node: paxos has no key-value store that Maelstrom could use'],
    ]);
  },
);

test.skipIf(process.platform === 'win32')(
  'the executable for Maelstrom works from any folder (skipped on Windows)',
  { tags: 'slow', timeout: BUSY },
  () => {
    const executable = fileURLToPath(new URL('../../setup/node.mjs', import.meta.url));
    const { status, stdout, stderr } = spawnSync(executable, ['zab'], {
      cwd: tmpdir(),
      input: `${INIT}\n`,
      encoding: 'utf8',
    });
    expect([status, stdout.trimEnd(), stderr]).toEqual([0, INIT_OK, '']);
  },
);
