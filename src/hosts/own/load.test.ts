import { expect, test } from 'vitest';
import { pluginNamed } from '#app/plugins/plugins.ts';
import { CodeError, lineIn, ownName, shortName } from '#model/own-name.ts';
import { ownFile, storeFile } from '#testing/own-protocols/own-files.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { loadOwnPlugin, loadOwnTests } from './load.ts';
import { ownSource } from './source.ts';

async function mistakeIn(loading: Promise<unknown>): Promise<CodeError> {
  const error: unknown = await loading.catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(CodeError);
  return error as CodeError;
}

const scenario = (fields: string): string => storeFile(`scenarios: { 'A run': {\n${fields} } }`);

sweep([
  ['a misspelt field', ownFile('mesages: {},'), 'mesages is not a known field; did you mean messages?', 4],
  ['an empty file', ' \n', 'The file is empty', null],
  ['a large file', ownFile(`// ${'x'.repeat(100_000)}`), 'The file is larger than 100 KB', null],
  ['a syntax error', ownFile('timers: { a( },'), 'Syntax error: Unexpected token', 4],
  ['a variable that is declared twice', ownFile('', 'let a; let a;'), 'Syntax error: invalid redefinition', 2],
  [
    'another import',
    ownFile('', "import fs from 'node:fs'; fs.x;"),
    "can import only 'consensus-lab', not 'node:fs'",
    2,
  ],
  ['an endless loop at the top level', 'for (;;);', 'The code ran for too long', 1],
  ['no export', 'const a = 1;', 'The file must export a protocol', null],
  ['no initial state', "export default { name: 'x' };", 'needs a function initialState', null],
  ['no name', 'export default { initialState: () => ({}) };', 'name is missing', null],
  ['a misspelt handler', ownFile('strat(node) {},'), 'strat is not a known field; did you mean start?', 4],
  ['a handler that is not a function', ownFile('timers: { a: 1 },'), 'timers.a must be a function', 4],
  [
    'a client’s message',
    ownFile('messages: {\nClientRequest() {} },'),
    'messages.ClientRequest is a message of the lab’s',
    5,
  ],
  ['a timer named constructor', ownFile('timers: { constructor() {} },'), 'timers.constructor is a reserved name', 4],
  ['a rule named toString', ownFile("rules: { toString: 'x' },"), 'rules.toString is a reserved name', 4],
  ['a property named like the lab’s', ownFile('properties: { linearizability: () => true },'), 'is a reserved name', 4],
  ['a name with a space', ownFile("timers: { 'a b'() {} },"), "timers['a b'] is not a valid name", 4],
  ['too many servers', ownFile('servers: 10,'), 'servers must be a whole number from 1 to 9', 4],
  ['an unknown fault', ownFile("faults: ['fire'],"), 'faults may contain only crash, pause', 4],
  ['an unknown persistent field', ownFile("persistent: ['m'],"), 'persistent.m is not a field of the initial state', 4],
  ['an invalid goal', scenario("plan: '', expect: 'leads and'"), "In 'A run', the goal is not valid", 10],
  ['an unknown rule', scenario("plan: '', off: ['two']"), "there is no rule 'two'; use one of: one-copy", 10],
  ['an unknown property', scenario("plan: '', violates: 'Safety'"), "there is no property 'Safety'", 10],
  ['a misspelt field of a scenario', scenario("plan: '', untill: 5"), 'did you mean until?', 10],
] as const)('%s is reported in one sentence, with its line if it is known', async (_, source, reason, line) => {
  const error = await mistakeIn(loadOwnPlugin(source));
  expect([error.reason, error.line, lineIn(error.message)]).toEqual([expect.stringContaining(reason), line, line]);
  expect(error.message).not.toMatch(/\n|export default protocol\(\{ name:/);
});

sweep([
  [
    'CommonJS',
    "const { protocol } = require('consensus-lab');\nmodule.exports = protocol({ name: 'Test', initialState: () => ({}) });",
  ],
  ['a byte order mark and a shebang', `\uFEFF#!/usr/bin/env node\n${ownFile('')}`],
  ['an enum, and a variable named module', ownFile('', 'enum Role { Leader } const module = Role.Leader;')],
] as const)('a file with %s loads', async (_, source) => {
  expect((await loadOwnPlugin(source)).description.name).toBe('Test');
});

test('a file of tests is evaluated in a sandbox and validated', { tags: 'slow' }, async () => {
  expect(await loadOwnTests('export default { [typeof process]: { random: 2 } }')).toEqual({
    undefined: { random: 2 },
  });
  expect((await mistakeIn(loadOwnTests('export default {\nA: { random: 0 } }'))).message).toMatch(
    /^A\.random must be .*\(line 2, column \d+\)$/,
  );
  expect((await mistakeIn(loadOwnTests('export default {}'))).message).toBe('The file contains no tests');
  expect((await mistakeIn(loadOwnTests(ownFile('')))).message).toMatch(/^A file of tests must export/);
});

test('only the three most recently used plugins are kept', { tags: 'slow' }, async () => {
  const load = (edit: number) => loadOwnPlugin(ownFile(`// ${edit}`));
  const [first, second] = [await load(1), await load(2)];
  for (const edit of [3, 1, 4]) await load(edit);
  expect(await load(1)).toBe(first);
  expect(await load(2)).not.toBe(second);
});

test('code is loaded only through a list that has the source of users’ protocols, and errors never repeat it', async () => {
  const name = ownName('const secret = ;');
  expect(await pluginNamed([], name)).toEqual({ kind: 'unknown-protocol', name: shortName(name), known: [] });
  expect(await pluginNamed([ownSource], name)).toEqual({
    kind: 'own-code',
    reason: 'Syntax error: Unexpected token',
    line: 1,
  });
  expect([shortName(name), shortName('raft')]).toEqual([expect.stringMatching(/^own-[\da-f]{8}$/), 'raft']);
});

test.each([
  ['plan: `1s heal\n2s explode n1`', "the plan line '2s explode n1' is not valid"],
  ["plan: '1s crash n4'", 'there is no node n4; use one of: n1, n2, n3, c1, c2'],
  ["plan: '1s request c1 fly'", "the plan line '1s request c1 fly' is not valid"],
])('a file with %s loads, and its scenario says why it cannot run', async (fields, why) => {
  const { scenarios } = await loadOwnPlugin(scenario(fields));
  expect([scenarios[0]!.scenario.plan, scenarios[0]!.problem?.en]).toEqual([[], expect.stringContaining(why)]);
});
