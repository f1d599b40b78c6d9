import { expect, test } from 'vitest';
import { EXAMPLE_IDS, exampleSource } from '#hosts/own/examples.ts';
import { loadOwnPlugin } from '#hosts/own/load.ts';
import { findWarnings, warningsOf } from './warnings.ts';

const SEND = "node.send(to, { type: 'Vote', ok });";
const warningsIn = (code: string) =>
  findWarnings(`protocol<State, Messages>({ start(node, me) {\n${code}\n} });`, ['last']);

test.each([
  ['Promise.resolve().then(f)', 'cannot be async'],
  ['async function f() { await g(); }', 'cannot be async'],
  ['namespace Q { export const size = 2 }', 'namespaces'],
  ['n.toLocaleString()', 'no locales'],
  ['node.state.Last = 1; node.state.Last = 2', 'no field Last'],
  ['me.state.Last ??= 1; me.persist()', 'no field Last'],
  ['const s = node.state; f(s); s.Last = 1', 'no field Last'],
  ['const { id, state } = node; state.Last++', 'no field Last'],
  ['function f({ state }: Node): void { state.Last = 1 } f(node)', 'no field Last'],
  ['function f(s: State) { s.Last = 1 }', 'no field Last'],
  ['const s = node.state; all.filter((s) => s.other); if (s) { f(s.Last) }', 'no field Last'],
  ['const get = (a, s) => s?.Last; get(1, node.state)', 'no field Last'],
  ['const { state: { Last } } = node', 'no field Last'],
  ["f(node.state['Last'])", 'no field Last'],
  ['Object.assign(node.state, { Last: 1 })', 'no field Last'],
  ['f({ properties: { P: (all) => Object.values(all).every((s) => s.Last) } })', 'no field Last'],
  [`${SEND} f({ messages: { Vote(n, m) { f(m.ok, m.yes) } } })`, 'No Vote message is sent with a field yes'],
  [`${SEND} function Vote(n, { yes }) {} const messages = { Vote }; f({ messages })`, 'a field yes'],
])('%s gets one warning', (code, reason) => {
  expect(warningsIn(code)).toMatchObject([{ line: 2, reason: expect.stringContaining(reason) }]);
});

test.each([
  "// await it\nf('await it', `${a} await it`, /await it/)",
  'const messages = { Promise(node) {} }',
  'namespace Q { export type Size = 2 }',
  'node.state.last = 1; node.state.last.other = 1; entry.state.other = 1',
  'const { state } = node; const execute = (state, command) => { state.other = 1 }',
  'const s = node.state; for (const s of all) s.other = 1',
  'const s = node.state.last; s.other = 1',
  'const s = node.state; for (const [, s] of Object.entries(node.state.last)) s.seen = true',
  'let s = node.state; s = s.last; s.other = 1',
  'const get = (s) => s.other; get(node.state); get(entry)',
  `${SEND} const more = { yes: 1 }; node.send(to, { type: 'Vote', ...more }); f({ messages: { Vote: (n, m) => m.yes } })`,
  `${SEND} f({ messages: { Vote(n, { hops = 0 }) {}, Unsent(n, { yes }) {} } })`,
])('%s gets no warning', (code) => {
  expect(warningsIn(code)).toEqual([]);
});

test.each(EXAMPLE_IDS)('the example %s gets no warning', { tags: 'slow' }, async (id) => {
  expect(warningsOf(await loadOwnPlugin(await exampleSource(id)))).toEqual([]);
});
