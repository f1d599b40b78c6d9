import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { signature } from '#app/share/signature.ts';
import { Session } from '#cli/commands/attach/session.ts';
import { replay } from '#kernel/replay.ts';
import { parse, print } from '#model/text.ts';
import { inPlaceSetup, onTestClock, type ProgramCode } from '#testing/attach/in-place.ts';
import { numberedBroadcast } from '#testing/attach/numbered-broadcast.ts';
import { choicesAfter, commands, greeting, startedSession } from '#testing/attach/session.ts';
import { topologyOf } from './greetings.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const broadcast = numberedBroadcast({ hasMistake: false });
const pass = (millis: number) => vi.advanceTimersByTimeAsync(millis);
const notes = ({ live }: Session) =>
  live.branch.moments.flatMap(({ effects }) => effects.flatMap((e) => (e.type === 'note' ? [[e.note, e.with]] : [])));

/** Records the lines that each process reads, in order. */
function overheard(code: ProgramCode) {
  const lines: { src: string; dest: string; body: { type: string } }[] = [];
  const heard: ProgramCode = (system) => {
    const receive = code(system);
    return (line) => {
      lines.push(JSON.parse(line));
      receive(line);
    };
  };
  const typesAt = (node: string) => lines.filter(({ dest }) => dest === node).map(({ body }) => body.type);
  return { heard, lines, typesAt };
}

describe('the bus', () => {
  test('a held message arrives only after its release, and a repetition is marked', { tags: 'slow' }, async () => {
    const { heard, typesAt } = overheard(broadcast);
    const session = await startedSession(heard);
    await commands(session, 'hold n0>n2 tell', 'request c1>n0 broadcast 1');
    await pass(1_200);
    expect(typesAt('n2')).toEqual(['init', 'topology']);
    const held = session.live.world.packets.filter((packet) => packet.held);
    expect(held.map(({ message }) => (message as { repeats?: string }).repeats)).toEqual([
      undefined,
      'n0>n2#2',
      'n0>n2#2',
    ]);
    await commands(session, 'release n0>n2 tell');
    await pass(10);
    expect(typesAt('n2')).toEqual(['init', 'topology', 'tell', 'tell', 'tell']);
    expect(session.standingFaults).toEqual([]);
  });

  test('clients are co-located with servers, but services are not', async () => {
    const code = greeting((system) => (line) => {
      if (line.includes('"c1"')) system.write('{"dest":"lin-tso","body":{"type":"ts","msg_id":7}}');
    });
    const { heard, lines } = overheard(code);
    const session = await startedSession(heard, '--latency', '100');
    await commands(session, 'request c1>n0 read');
    await pass(300);
    const times = session.live.branch.moments.flatMap(({ packet, world }) => (packet ? [world.now - packet.sent] : []));
    expect(times).toEqual([0, 100, 100]);
    expect(lines.at(-1)).toEqual({ id: 3, src: 'lin-tso', dest: 'n0', body: { type: 'ts_ok', ts: 0, in_reply_to: 7 } });
  });

  test.each([
    ['a program', 'n1', ['n0>n1', 'n1>c1']],
    ['a service', 'lin-kv', ['n0>linkv', 'linkv>c1']],
  ])('the reply to a request forwarded to %s under its client’s name goes to that client', async (_, next, links) => {
    const forwarding = greeting((system) => (line) => {
      const { src, dest, body } = JSON.parse(line);
      const reply = { src: dest, dest: src, body: { type: 'write_ok', in_reply_to: body.msg_id } };
      system.write(JSON.stringify(dest === 'n0' ? { src, dest: next, body } : reply));
    });
    const session = await startedSession(forwarding, '-w', 'lin-kv', '--latency', '10');
    await commands(session, 'request c1>n0 write 1 2');
    await pass(100);
    const { moments } = session.live.branch;
    expect(moments.flatMap(({ packet }) => (packet ? [`${packet.from}>${packet.to}`] : []))).toEqual([
      'c1>n0',
      ...links,
    ]);
    expect(moments.at(-1)!.effects).toContainEqual(expect.objectContaining({ type: 'reply', outcome: 'ok' }));
  });

  test.each(['n7', 'linkv', '', 7])(
    'a message whose src is %j, not a client or program, is attributed to the node that wrote it',
    async (src) => {
      const code = greeting((system) => (line) => {
        if (line.includes('"c1"')) system.write(JSON.stringify({ src, dest: 'n1', body: { type: 'tell' } }));
      });
      const { heard, lines } = overheard(code);
      await commands(await startedSession(heard, '--latency', '10'), 'request c1>n0 read');
      await pass(100);
      expect(lines.at(-1)).toMatchObject({ src: 'n0', dest: 'n1' });
    },
  );

  test(
    'the trace replays to the same worlds without the programs, also after a round trip through text',
    { tags: 'slow' },
    async () => {
      const session = await startedSession(broadcast, '--rate', '20');
      await commands(session, 'clients on');
      for (const line of [
        'pause n1',
        'stop',
        'step',
        'step',
        'go',
        'crash n2',
        'resume n1',
        'restart n2',
        'loss 20%',
      ]) {
        await pass(300);
        await commands(session, line);
      }
      await pass(1_000);
      session.close();
      const { live } = session;
      const { script, ...trace } = live.trace();
      const written = script.map(([seq, at, choice]) => [seq, at, parse(print(choice))] as const);
      const moments = replay(live.branch.plugin.protocol, { ...trace, script: written });
      expect(moments.length).toBeGreaterThan(200);
      expect(moments.map(({ world }) => signature(world))).toEqual(
        live.branch.moments.map(({ world }) => signature(world)),
      );
    },
  );

  test('the run ends with an explanation when too many messages are in flight', { tags: 'slow' }, async () => {
    const session = await startedSession(
      greeting((system) => () => {
        for (let n = 0; n < 2_100; n++) system.write(`{"dest":"n1","body":{"type":"more","n":${n}}}`);
      }),
    );
    await commands(session, 'request c1>n0 read');
    await pass(10);
    expect(await session.command('go')).toBe('the run reached its limit of 2,000 messages in flight');
  });
});

describe('stopping and stepping', () => {
  test('programs write nothing while stopped, and their timers fire once in the next turn', async () => {
    const session = await startedSession(broadcast);
    await commands(session, 'stop', 'request c1>n0 broadcast 1', 'step');
    const { seq, now } = session.live.world;
    await pass(60_000);
    expect([session.live.world.seq, session.live.now()]).toEqual([seq, now]);
    await commands(session, 'request c2>n0 read', 'deliver c2>n0#1');
    expect(choicesAfter(session, seq + 2)).toEqual([
      'say n0 {"dest":"n1","body":{"type":"tell","number":1,"message":1},"repeats":"n0>n1#1"}',
      'say n0 {"dest":"n2","body":{"type":"tell","number":1,"message":1},"repeats":"n0>n2#2"}',
      'say n0 {"dest":"c2","body":{"type":"read_ok","in_reply_to":1,"messages":[1]}}',
    ]);
  });

  test('with no message in flight, a step lets the programs’ timers fire, and reports if nothing happens', async () => {
    const code = greeting((system) => {
      system.after(2_000, () => system.log('timeout'));
      return () => undefined;
    });
    const session = await startedSession(code, '--nodes', '1');
    await commands(session, 'stop');
    expect(await onTestClock(session.command('step'))).toMatch(/^no event is due/);
    await pass(2_000);
    const { seq } = session.live.world;
    await commands(session, 'step');
    expect(choicesAfter(session, seq)).toEqual(['say n0 # timeout']);
  });

  test('the run stops when the clients have finished', async () => {
    const session = await startedSession(broadcast, '--time-limit', '1s');
    await commands(session, 'clients on');
    await pass(900);
    expect(session.live.isStopped).toBe(false);
    await pass(3_000);
    expect([session.clients, session.live.isStopped]).toEqual(['finished', true]);
  });

  test('stepping advances to the clients’ next operation', async () => {
    const session = await startedSession(broadcast);
    await commands(session, 'stop', 'clients on', 'step');
    expect(session.live.branch.moments.some(({ choice }) => choice?.type === 'request')).toBe(true);
  });
});

describe('process faults', () => {
  test('a paused program neither reads nor resends until it is resumed', async () => {
    const session = await startedSession(broadcast);
    await commands(session, 'cut n0>n1', 'request c1>n0 broadcast 1');
    await pass(10);
    await commands(session, 'pause n0');
    const { seq } = session.live.world;
    await pass(2_000);
    const ofN0 = () => choicesAfter(session, seq).filter((text) => /^say n0|^deliver \w+>n0/.test(text));
    expect(ofN0()).toEqual([]);
    await commands(session, 'resume n0');
    await pass(10);
    expect(ofN0()).toContain('deliver n2>n0#1');
    expect(ofN0().some((text) => text.includes('"repeats":"n0>n1#1"'))).toBe(true);
  });

  test('a restarted program has lost its memory, and receives init before any request', async () => {
    const { heard, typesAt } = overheard(broadcast);
    const session = await startedSession(heard, '--nodes', '1');
    await commands(session, 'request c1>n0 broadcast 1');
    await pass(10);
    await commands(session, 'crash n0', 'restart n0', 'request c1>n0 read');
    await pass(10);
    expect(typesAt('n0')).toEqual(['init', 'topology', 'broadcast', 'init', 'topology', 'read']);
    expect(choicesAfter(session, 0).at(-2)).toContain('"messages":[]');
  });

  test('faults that cannot be applied to a process are refused with a reason', async () => {
    const session = await startedSession(broadcast);
    const { seq } = session.live.world;
    const lines = [
      'say n0 # hello',
      'clock n0 rate 2',
      'crash n0 lose 1',
      'crash leader',
      'crash n7',
      'drop n0>n9 tell#1',
      'rerun 99',
    ];
    expect(await Promise.all(lines.map((line) => session.command(line)))).toEqual([
      '"say" cannot be triggered manually',
      'attached programs have their own clocks and timers, which the lab cannot control',
      'attached programs have their own disks, so the lab cannot crash them mid-step or discard their writes',
      'the lab cannot tell which program is the leader; specify a node',
      'there is no node n7',
      '"drop n0>n9 tell#1": unknown node n9; use one of: n0, n1, n2, linkv, seqkv, lwwkv, lintso, c1, c2, c3',
      'there is no event 99; the last event is 10',
    ]);
    expect(session.live.world.seq).toBe(seq);
  });
});

describe('programs that misbehave', () => {
  test('invalid, misaddressed and late messages become notes, and an exit counts as a crash', async () => {
    const code = greeting((system) => () => {
      for (const line of ['got read', '[1]', '{"dest":"n9","body":{}}', '{"dest":"c1","body":{"type":"read_ok"}}'])
        system.write(line);
      system.after(200, () => {
        system.write('{"dest":"c1","body":{"type":"read_ok","in_reply_to":1}}');
        system.log('out of memory');
        system.exit(3);
      });
    });
    const session = await startedSession(code, '--timeout', '100ms');
    await commands(session, 'request c1>n0 read');
    await pass(300);
    expect(notes(session)).toEqual([
      ['not-a-message', { text: 'got read' }],
      ['not-a-message', { text: '[1]' }],
      ['unknown-destination', { dest: 'n9' }],
      ['not-a-reply', { from: 'n0' }],
      ['timed-out', { op: 'c1.1', to: 'n0', outcome: 'fail' }],
      ['late-reply', { from: 'n0', op: 'c1.1' }],
      ['log', { text: 'out of memory' }],
      ['exit', { text: 'code 3' }],
    ]);
    expect(session.live.world.nodes['n0']!.status).toBe('down');
  });

  test('a flood of log lines is reduced to the first lines, the last lines and a count', async () => {
    const session = await startedSession(
      greeting((system) => () => {
        for (let line = 1; line <= 1_000; line++) system.log(`line ${line}`);
        system.exit(1);
      }),
    );
    await commands(session, 'request c1>n0 read');
    await pass(10);
    expect(notes(session)).toHaveLength(312);
    expect(notes(session).slice(299, 302)).toEqual([
      ['log', { text: 'line 300' }],
      ['log-skipped', { text: '690' }],
      ['log', { text: 'line 991' }],
    ]);
  });

  test('a program that never replies gets a hint after 5 s and times out after 20 s', async () => {
    const session = new Session(await inPlaceSetup((system) => () => system.write('hello'), []));
    const hints: string[] = [];
    await expect(onTestClock(session.start((line) => hints.push(line)))).rejects.toThrow(
      'n0, n1, n2 did not reply to init within 20 s; its last output was: hello',
    );
    expect(hints).toEqual([expect.stringContaining('flush standard output')]);
    expect(session.live.end).toBe('closed');
  });
});

test('topologies match Maelstrom’s', () => {
  const nodes = ['a', 'b', 'c', 'd', 'e'];
  const shown = (name: Parameters<typeof topologyOf>[0]) =>
    Object.values(topologyOf(name, nodes))
      .map((list) => list.join(''))
      .join(' ');
  expect(shown('grid')).toBe('bd ace b ae bd');
  expect(shown('line')).toBe('b ac bd ce d');
  expect(shown('total')).toBe('bcde acde abde abce abcd');
  expect(shown('tree2')).toBe('bc ade a b b');
  expect(shown('tree4')).toBe('bcde a a a a');
});
