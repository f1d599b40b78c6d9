/** The limits of the sandbox, and what a user's code can and cannot reach. */
import { describe, expect, test, vi } from 'vitest';
import { signature } from '#app/share/signature.ts';
import { play, replay } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { playRun } from '#library/run.ts';
import { traceUntil } from '#model/trace.ts';
import { DRAWING, ownFile } from '#testing/own-protocols/own-files.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { loadOwnPlugin } from './load.ts';
import { openSandbox } from './sandbox.ts';

/** Runs `code` in line 5, as a timer of n1. Afterwards n2 runs the `second` timer in the same sandbox. */
async function fire(code: string, second = 'good') {
  const plugin = await loadOwnPlugin(
    ownFile(
      `start(node) { node.setTimer('bad', 1e6); node.setTimer('good', 1e6); }, messages: { Ping() {} }, timers: { good(node) { node.state.n = 1; }, bad(node) {\n${code}\n} },`,
      'let count = 0;',
    ),
  );
  const { scenario } = plugin.setUp({ plan: `1ms fire n1 bad\n2ms fire n2 ${second}` }, false);
  const moments = [...play(plugin.protocol, scenario, clockSchedulerUntil(scenario, 2), Infinity)];
  const { nodes } = moments.at(-1)!.world;
  const logged = moments.flatMap(({ effects }) =>
    effects.flatMap((one) => (one.type === 'note' && one.note === 'log' ? [one.with['text']] : [])),
  );
  return { error: nodes['n1']!.error, other: plugin.report(nodes['n2']!, 'n2'), logged };
}

const ENDLESS = /^The code ran for too long\. Is there an endless loop in this function\? \(line [45], column \d+\)$/;
const MEMORY = /^The code needs more than 64 MB of memory/;

sweep([
  ['an exception', 'node.state.missing.field', /^cannot read property 'field' of undefined \(line 5, column \d+\)$/],
  ['an endless loop', 'while (true);', ENDLESS],
  ['an endless loop that catches errors', 'for (;;) try { while (true); } catch {}', ENDLESS],
  [
    'a loop around a slow built-in function',
    'const big = new Array(1000000).fill(1); for (;;) big.indexOf(2);',
    ENDLESS,
  ],
  [
    'a misspelt method',
    "const a: string = '😀'; node.presist()",
    /^node\.presist is not a function \(line 5, column 25\)$/,
  ],
  ['a replaced method of all objects', 'Object.prototype.toString = () => 1', /^'toString' is read-only/],
  ['a replaced method of a global', 'Math.toString = () => 1', /^Globals and built-in objects cannot be changed/],
  ['an endless recursion', 'const f = (n) => f(n + 1) + 1; f(0)', /endless recursion\? \(line 5, column \d+\)$/],
  ['endless allocation', 'const all = []; for (;;) all.push(new ArrayBuffer(1000000))', MEMORY],
  ['a string that keeps growing', "let text = 'x'; for (;;) { text += text; text.indexOf('y'); }", MEMORY],
  ['a slow regular expression', "/(a+)+$/.test('a'.repeat(40) + 'b')", ENDLESS],
  ['a deeply nested state', 'let o = node.state; for (let i = 0; i < 50000; i++) o = o.next = {}', /nested too deeply/],
  ['a huge state', "node.state.text = 'x'.repeat(2000000)", /larger than 1 MB$/],
  ['a Set in the state', 'node.state.data.votes = [new Set()]', /^state\.data\.votes\[0\] is a Set\. Use only objects/],
  ['NaN in the state', 'node.state.n += node.state.missing', /^state\.n is NaN\./],
  [
    'a function in a message',
    "node.send('n2', { type: 'Ping', f() {} })",
    /^Ping\.f is a function\..*\(line 5, column \d+\)$/,
  ],
  ['a cycle', 'node.state.self = node.state', /contains itself/],
  ['replacing the state', 'node.state = {}', /^node\.state cannot be replaced.*\(line 5, column \d+\)$/],
  ['an unknown message', "node.send('n2', { type: 'Pong' })", /^messages\.Pong is not defined \(line 5, column \d+\)$/],
  ['an inherited name', "node.send('n2', { type: 'constructor' })", /^messages\.constructor is not defined/],
  ['an unknown server', "node.send('n7', { type: 'Ping' })", /^There is no server n7 \(line 5, column \d+\)$/],
  ['an unknown client', "node.reply({ client: 'n2', seq: 1 })", /^There is no client n2$/],
  [
    'a flood in one step',
    "for (;;) node.send('n2', { type: 'Ping' })",
    /more than 1000 times.*\(line 5, column \d+\)$/,
  ],
  ['a flood to itself', "for (;;) node.send(node.id, { type: 'Ping' })", /sent itself more than 100 messages/],
  ['a negative timeout', "node.setTimer('good', -1)", /^setTimer needs times in ms/],
  ['an async handler', 'return (async () => {})()', /^Handlers cannot be async/],
  ['setTimeout', 'setTimeout(() => {}, 1)', /^Use node\.setTimer.*\(line 5, column \d+\)$/],
  ['new Date', 'new Date()', /^Use Date\.now\(\).*\(line 5, column \d+\)$/],
  ['a global variable', 'globalThis.count = 1', /^Globals and built-in objects cannot be changed/],
  ['a changed prototype', 'Array.prototype.seen = 1', /^Globals and built-in objects cannot be changed/],
  ['a forged answer', "Object.defineProperty(node.state, 'toJSON', { value: () => 7 })", /cannot read/],
  ['a thrown object', 'throw { get message() { for (;;); } }', /\S/],
] as const)('%s crashes only its server, with a readable message', async (_, code, message) => {
  const { error, other } = await fire(code);
  expect(error).toMatch(message);
  expect(other).toMatchObject({ status: 'up', n: 1 });
});

describe('a user’s code', () => {
  test('finds only the language’s own globals and the lab’s replacements', async () => {
    const { logged } = await fire(
      `console.log(Object.getOwnPropertyNames(globalThis).filter((name) => /^[a-z]|^Web|^XML|^Weak(Ref)|Worker/.test(name)).sort().join(' '));
       console.log(new Function('return typeof fetch + typeof process + typeof document + typeof postMessage')())`,
    );
    expect(logged.slice(0, 2)).toEqual([
      'console decodeURI decodeURIComponent encodeURI encodeURIComponent escape eval globalThis isFinite isNaN parseFloat parseInt setInterval setTimeout structuredClone undefined unescape',
      'undefined'.repeat(4),
    ]);
  });

  test('keeps no top-level variable from one step to the next', async () => {
    expect((await fire('console.log(++count)', 'bad')).logged).toEqual(['1', '1']);
  });

  test('cannot keep data in any object that outlives a step', { tags: 'slow' }, async () => {
    const { logged } = await fire(
      `const makers = [[].values(), [].values().map((x) => x), Iterator.from({ next() {} }), new Map().keys(), ''.matchAll(/./g), (function* () {})(), (async function* () {})(), async () => {}, new Error(), new Uint8Array(), node.send];
       const chain = (value) => (value === null ? [] : [value, ...chain(Object.getPrototypeOf(value))]);
       const shared = makers.flatMap((value) => chain(value).slice(value.throw ? 2 : 1));
       console.log([...shared, keyValue, keyValue.initial, protocol, require, Math.random, console.log, Date.now, console.assert, console.table, Error.captureStackTrace, Error.captureStackTrace.prototype, ({}).toString, [].toString, Error.prototype.toString, ''.localeCompare, structuredClone, Object.getOwnPropertyDescriptor(Error.prototype, 'name').set].filter((one) => !Object.isFrozen(one)).length)`,
    );
    expect(logged[0]).toBe('0');
  });

  test('is stopped after two seconds, however few operations it has used', { tags: 'slow' }, async () => {
    const code = 'for (let i = 0; i < 50000; i++); node.state.n = Date.now();';
    expect((await fire(code)).error).toBeNull();
    let now = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 1_000));
    const { error } = await fire(code).finally(() => clock.mockRestore());
    expect(error).toMatch(ENDLESS);
  });

  test('fails in the same way when a call that ran out of time is repeated', async () => {
    const { guest } = await openSandbox(ownFile('properties: { Slow() { for (let i = 0; i < 50000; i++); } },'));
    const check = () => guest('check', '["Slow",0]', '{}');
    let now = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 1_000));
    expect(check).toThrow('ran for too long');
    clock.mockRestore();
    expect(check).toThrow('ran for too long');
  });

  test('draws the same numbers as in a browser', async () => {
    const plugin = await loadOwnPlugin(DRAWING.source);
    expect(signature(replay(plugin.protocol, traceUntil(plugin.scenarios[0]!.scenario, [], 50)).at(-1)!.world)).toBe(
      DRAWING.checksum,
    );
    expect(playRun(plugin, { scenario: 'first-run' }).violation).toBe(`Drawn: ${DRAWING.drawn}`);
  });
});
