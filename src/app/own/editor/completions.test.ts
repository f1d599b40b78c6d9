import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { apiStrings } from './strings/en-api.ts';

const api = readFileSync('src/protocols/own/api.ts', 'utf8');

function membersOf(name: string): readonly string[] {
  const [, body = ''] = new RegExp(`^export interface ${name}\\b[^\\n]*\\n(.*?)^}`, 'ms').exec(api) ?? [];
  return [...body.matchAll(/^ {2}(?:readonly )?(\w+)/gm)].map(([, member]) => member!).toSorted();
}

test.each([
  ['node', 'Server'],
  ['request', 'ClientRequest'],
  ['protocol', 'Protocol'],
  ['scenario', 'Scenario'],
] as const)('the completion of %s has exactly the members of the API’s %s', (owner, type) => {
  expect(Object.keys(apiStrings.en[owner]).toSorted()).toEqual(membersOf(type));
});
