// What must hold of the sources before any test runs: their layout, the linter, the types, and that nothing is unused.
import { tool } from './tool.mjs';

/** @type {readonly (readonly [name: string, tool: Parameters<typeof tool>[0], parameters: string[]])[]} */
const all = [
  ['format (run `npm run format`)', 'oxfmt', ['--check']],
  ['lint', 'oxlint', []],
  ['types', 'tsc', ['-b']],
  ['unused code', 'knip', []],
];

/** Runs all gates beside each other; resolves to the names of those that failed. */
export async function gates(run = tool) {
  const codes = await Promise.all(all.map(([, name, parameters]) => run(name, parameters)));
  return all.flatMap(([name], index) => (codes[index] === 0 ? [] : [name]));
}
