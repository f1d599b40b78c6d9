/** Runs the code on the page about users' protocols, and checks its tables against the API and the examples. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { defaultTests, verify } from '#checks/verify/verify.ts';
import { EXAMPLE_IDS, exampleSource } from '#hosts/own/examples.ts';
import { loadOwnPlugin, loadOwnTests } from '#hosts/own/load.ts';
import { FAULTS, SEARCHES, type OwnPlugin, type TestFailure } from '#model/own-tests.ts';
import { root } from '#setup/dependencies.mjs';
import { copiesFile, storeFile } from '#testing/own-protocols/own-files.ts';
import { runsAllCases } from '#testing/vitest/sample.ts';
import { WRONG_FILES } from '#testing/own-protocols/textbook-mistakes.ts';
import { written } from './written.ts';

const page = written.find(({ path }) => path === 'docs/own-protocol.md')!.text;
const api = readFileSync(join(root, 'src/protocols/own/api.ts'), 'utf8');
const samples = [...page.matchAll(/```ts\n([^]*?)```/g)].map(([, code]) => code!);

const sectionOf = (heading: string): string => page.split(`\n## ${heading}\n`)[1]!.split('\n## ')[0]!;
const namesIn = (cell: string): readonly string[] => [...cell.matchAll(/`([\w-]+)/g)].map(([, name]) => name!);

/** The names in the first and the last column of each row of the section's table. */
function rowsOf(heading: string): readonly { readonly first: readonly string[]; readonly last: readonly string[] }[] {
  return [...sectionOf(heading).matchAll(/^\| (`.*?) \|(?:.*\|)?(.*)\|$/gm)].map(([, first, last]) => ({
    first: namesIn(first!),
    last: namesIn(last!),
  }));
}

const listedIn = (heading: string): readonly string[] => rowsOf(heading).flatMap(({ first }) => first);

function membersOf(name: string): readonly string[] {
  const [, body] = new RegExp(`^export interface ${name}\\b.*\\n([^]*?)^}`, 'm').exec(api)!;
  return [...body!.matchAll(/^ +(?:readonly )?(\w+)\??[:(]/gm)].map(([, member]) => member!);
}

function failedTitles(plugin: OwnPlugin, tests: Parameters<typeof verify>[1], graded: boolean): readonly string[] {
  return [...verify(plugin, tests, { graded })].flatMap(({ title, failure }) => (failure === null ? [] : [title]));
}

test.each([
  ['The protocol', 'Protocol'],
  ['The server', 'Server'],
  ['Scenarios and tests', 'Scenario'],
])('the table under “%s” lists exactly the members of %s', (heading, name) => {
  expect(listedIn(heading).toSorted()).toEqual(membersOf(name).toSorted());
});

test('the page names every fault and every field of a random test', () => {
  expect(namesIn(sectionOf('The protocol'))).toEqual(expect.arrayContaining([...FAULTS]));
  expect(membersOf('Tests')).toContain('random');
  expect(namesIn(sectionOf('For teachers'))).toEqual(expect.arrayContaining([...membersOf('Tests')]));
});

test('the table of examples lists each one with its rules', async () => {
  const rulesOf = (source: string) => [...source.matchAll(/enabled\('(.*?)'\)/g)].map(([, rule]) => rule!);
  const examples = await Promise.all(EXAMPLE_IDS.map(async (id) => [id, new Set(rulesOf(await exampleSource(id)))]));
  expect(rowsOf('Examples').map(({ first, last }) => [first[0], new Set(last)])).toEqual(examples);
});

test('the table of properties lists the built-in ones', { tags: 'slow' }, async () => {
  const { properties } = await loadOwnPlugin(storeFile('leads: () => null, recoversWithin: 100,'));
  const names = [...properties.map(({ name }) => name), 'linearizability', 'no-error', 'NoDeadlock'];
  expect(listedIn('What is checked').toSorted()).toEqual(names.toSorted());
});

test('the complete file passes its own tests', { tags: 'slow' }, async () => {
  expect(samples).toHaveLength(2);
  const plugin = await loadOwnPlugin(samples[0]!);
  expect(failedTitles(plugin, defaultTests(plugin), false)).toEqual([]);
});

test(
  'the teacher’s scenario and random runs pass the example Raft, and all tests fail a store that does not replicate',
  { tags: 'slow' },
  async () => {
    const tests = await loadOwnTests(samples[1]!);
    const withoutSearches = Object.fromEntries(Object.entries(tests).filter(([, one]) => !('search' in one)));
    expect(failedTitles(await loadOwnPlugin(await exampleSource('raft')), withoutSearches, true)).toEqual([]);
    expect(failedTitles(await loadOwnPlugin(copiesFile()), tests, true)).toEqual(Object.keys(tests));
  },
);

async function searchAsTeacher(source: string, search: string): Promise<TestFailure | null> {
  const tests = await loadOwnTests(samples[1]!);
  const [wanted] = Object.entries(tests).find(([, one]) => 'search' in one && one.search === search)!;
  const options = { graded: true, hasTrustedApplication: true, isChosen: (title: string) => title === wanted };
  const [result] = verify(await loadOwnPlugin(source), tests, options);
  return result!.failure;
}

test('the teacher’s tests catch a read that skips its second phase', { tags: 'slow' }, async () => {
  const failure = await searchAsTeacher(WRONG_FILES['abd: does not write back']!, 'races');
  expect(failure).toMatchObject({ property: 'linearizability' });
});

// Each of these takes several seconds.
test.runIf(runsAllCases()).each(SEARCHES)(
  'the teacher’s search “%s” passes the example Raft',
  { tags: 'slow' },
  async (search) => {
    expect(await searchAsTeacher(await exampleSource('raft'), search)).toBeNull();
  },
);
