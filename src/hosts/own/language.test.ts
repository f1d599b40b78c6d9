/**
 * Ordinary TypeScript behaves in the sandbox as it does in Node, or is refused by name.
 * @module-tag slow
 */
import { runInThisContext } from 'node:vm';
import { transformWithOxc } from 'vite';
import { expect, test } from 'vitest';
import { unknownSettings } from '#app/share/format.ts';
import { replay } from '#kernel/replay.ts';
import { traceUntil } from '#model/trace.ts';
import { ownFile } from '#testing/own-protocols/own-files.ts';
import { loadOwnPlugin } from './load.ts';

/** Runs a function body in a handler, and returns its result as JSON or its error. */
async function inSandbox(body: string, format = 6): Promise<unknown> {
  try {
    const plugin = await loadOwnPlugin(
      ownFile('start(node) { node.state.n = JSON.stringify(main()); },', `function main() { ${body} }`),
    );
    const scenario = { ...plugin.scenarios[0]!.scenario, config: unknownSettings(plugin.protocol, format) };
    const record = replay(plugin.protocol, traceUntil(scenario, [], 1)).at(-1)!.world.nodes['n1']!;
    return record.error ?? plugin.report(record, 'n1')['n'];
  } catch (error) {
    return (error as Error).message;
  }
}

const WORDS =
  "['n10', 'n2', 'N2', 'n02', 'n', '', 'B', 'a', 'A', 'é', 'è', 'e', 'E', 'ef', 'a b', 'a-b', 'ab', 'c1.10', 'c1.9', ...Array.from({ length: 95 }, (_, i) => String.fromCharCode(32 + i))]";

test.each([
  "class Stale extends Error { constructor() { super('old'); this.name = 'Stale'; Error.captureStackTrace(this); } } return String(new Stale())",
  "const e = new RangeError(); e.message = 'm'; e.name = 'N'; return [String(e), new Error('a', { cause: 1 }).cause]",
  "const o: any = {}, a: any = [], f = () => 1; o.toString = a.toString = f.toString = () => 'x'; return `${o}${a}${f}`",
  "const o: any = {}; for (const key of ['constructor', 'valueOf', 'hasOwnProperty']) o[key] = 1; return Object.assign({}, o)",
  "function A() {} A.prototype = Object.create(Error.prototype); A.prototype.constructor = A; A.prototype.toString = () => 'a'; return String(new A())",
  ...[
    '',
    'numeric: true',
    "sensitivity: 'base'",
    "sensitivity: 'accent'",
    "sensitivity: 'case'",
    "caseFirst: 'upper'",
    'ignorePunctuation: true',
  ].map((options) => `return ${WORDS}.sort((a, b) => a.localeCompare(b, 'en', { ${options} }))`),
  'console.assert(true); return [console.table, console.dir, console.trace, console.group, console.groupEnd].map((f) => typeof f)',
  "const a: any = { m: new Map([[1, new Set([2])]]), u: undefined, n: Infinity }; a.a = a; const b = structuredClone(a); return [b.a === b, b.m === a.m, [...b.m.get(1)], 'u' in b, String(b.n)]",
  "enum A { X, Y = 5, Z, W = Y << 1 } const enum B { S = 's' } return [A, B.S]",
  'abstract class A<T> { static n = 1; static { A.n++; } #p = 2; declare d: T; u?: T; constructor(public x: T, private readonly y = 3) {} abstract f(): void; get p() { return #p in this && this.#p; } } class B extends A<number> { override f() {} } const b = new B(1); return [Object.keys(b).sort(), b.p, A.n]',
  'function f(a: string): string; function f(this: void, a: any) { return a; } const g = <const T,>(x: T) => x; return [f(<string>"a"), g<number>(1)!, { a: 1 } satisfies object, [1] as const]',
  'const o: any = { a: null, b: 1 }; o.a ??= 2; o.b &&= 3; o.c ||= 1_000; const { a, z = 2 ** 3, ...rest } = o; return [a, z, rest, o.x?.y, o.f?.()]',
  'function* g() { try { yield* [1, 2]; } finally { yield 3; } } const all = []; outer: for (const a of g()) for (;;) { all.push(a); continue outer; } return all',
  'const a = [3, 10, 2]; return [a.toSorted(), a.toReversed(), a.with(0, 1), a.toSpliced(0, 1), a.at(-1), a.findLast((x) => x > 2), [[a]].flat(2), a.flatMap((x) => [x, x])]',
  'return Array.from({ length: 50 }, (_, i) => i).sort((a, b) => (a % 3) - (b % 3))',
  "return ['a'.padStart(3, 'xy'), 'aXa'.replaceAll('a', '$&$&'), 'ß'.toUpperCase(), [...'a😀'], 'é'.normalize('NFD').length, String.raw`\\n${1}`, encodeURIComponent('é ')]",
  "return [/(?<n>\\d+)(?<!0)/.exec('a12')!.groups, [...'a1b2'.matchAll(/\\p{L}/gu)].map((m) => m.index), /a.b/s.test('a\\nb'), /b/d.exec('ab')!.indices]",
  "return [0.1 + 0.2, 1e21, (2.5).toFixed(0), (1.005).toFixed(2), (255.5).toString(16), (1234.5).toPrecision(2), parseInt('12px'), Math.round(-2.5), Math.log2(8), String(2n ** 70n)]",
  "return [Object.keys({ b: 1, 2: 1, a: 1, 1: 1 }), Object.hasOwn({}, 'toString'), Object.fromEntries(new Map([['a', 1]])), JSON.stringify({ a: [undefined, NaN] }, null, 1)]",
  'const keys = []; for (const key in new Error()) keys.push(key); for (const key in [1]) keys.push(key); return [keys, ({}).constructor === Object]',
  "const k = {}; return [new WeakMap([[k, 1]]).get(k), new Proxy({}, { get: (_, key) => key }).a, Symbol.for('a').description, new DataView(Uint8Array.of(1, 2).buffer).getUint16(0)]",
  'class L extends Array {} class M extends Map { get(k) { return super.get(k) ?? 0; } } return [L.of(1).map((x) => x) instanceof L, new M().get(1)]',
])('as in Node: %s', async (body) => {
  const { code } = await transformWithOxc(`(function () { 'use strict'; ${body} })()`, '/sample.ts');
  expect(await inSandbox(body)).toBe(JSON.stringify(runInThisContext(code)));
});

test.each([
  ['namespace Q { export const size = 2 } return Q.size', 'namespaces are not supported'],
  ['class A { @bound f() {} }', 'Decorators'],
  ['class A { accessor x = 1 }', 'accessor is not available'],
  ['using a = f();', 'using is not available'],
  ['return import.meta.url', 'import.meta is not available'],
  ['for await (const a of []);', 'cannot be async'],
  ['await (f());', 'cannot be async'],
  ['queueMicrotask(() => {})', 'cannot be async'],
  ['clearTimeout(1)', 'node.cancelTimer'],
  ['new Intl.Collator()', 'Intl is not available'],
  ['new TextEncoder()', 'TextEncoder is not available'],
  ['crypto.randomUUID()', 'crypto is not available'],
  ["Date.parse('2020')", 'Date.parse is not'],
  ['console.time()', 'console.time is not'],
  ['structuredClone(/a/)', 'is a RegExp'],
])('refused by name: %s', async (body, message) => {
  const error = await inSandbox(body);
  expect(error).toContain(message);
  expect(error).toContain('(line 2, column');
});

test.each([
  ["return ['n2', 'n10', 'Z'].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))", '["Z","n10","n2"]'],
  ["new Error().name = 'Stale'", "'name' is read-only"],
  ['return typeof console.assert', '"undefined"'],
  ['return Object.keys(structuredClone({ a: undefined }))', '[]'],
])('a run of format 5 keeps the old result of %s', async (body, result) => {
  expect(await inSandbox(body, 5)).toContain(result);
});

test.each([
  ['const y: number = nope + 1;', "'nope' is not defined"],
  ['c = 2;', "'c' is read-only"],
  ['c++;', "'c' is read-only"],
  ['const { term } = o.log[5];', 'cannot convert'],
  ['for (const { term } of [o.a]);', 'cannot convert'],
  ['[o.a].map(({ term }) => term);', 'cannot convert'],
  ['const [first] = o.a;', 'Symbol.iterator'],
  ['for (const x of o.a);', 'Symbol.iterator'],
  ['if (o.log[5].term > 1);', "'term' of undefined"],
  ["if ('a' in o.a);", "'in'"],
  ['return o.go(String(1));', 'o.go is not a function'],
  ['[1].map(() => o.go());', 'o.go is not a function'],
  ['let c;', 'redefinition'],
  ['/* open', 'Unterminated comment'],
])('the error in %s is reported on its own line', async (statement, message) => {
  const error = await inSandbox(
    `const c = 1, o: any = { log: [] };\nconst { log } = o;\n${statement}\nconst { length } = String(2);`,
  );
  expect(error).toContain(message);
  expect(error).toContain('(line 4, column');
});
