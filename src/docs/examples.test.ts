/**
 * Runs every command shown in the docs, in order, on small sample files with the names that the docs use. A block that is
 * marked `text output` must be part of what the command before it prints.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { lab } from '#cli/lab.ts';
import { plugins } from '#protocols/index.ts';
import { written } from './written.ts';

/**
 * These replacements shorten long-running examples. The commands in ENDLESS are skipped, because they run until
 * stopped.
 */
const SHORT: readonly (readonly [as: RegExp, instead: string])[] = [
  [/^fuzz (?!--merge)/, 'fuzz --seeds 1 --workers 1 '],
  [/--minutes \d+/, ''],
  [/(?<=^fuzz .*)--shard \S+/, '--shard 1/1'],
  [/^store (?!--merge|--list)(.*?)(?= > |$)/, 'store $1 --for 500ms --set startAfter=400'],
  [/(?<=^store .*)--seeds \d+/, '--seeds 1'],
];
const ENDLESS = ['', 'serve', 'node', 'attach', 'test'];
/** It streams real files and folders, which its own tests provide. */
const READS_THE_DISK = 'dedup';

const files = new Map<string, string>([
  ['faults.txt', '2s crash leader\n'],
  ['crash.txt', '300ms crash s1a\n'],
  ['destroy.txt', '400ms request c1 upload v1 sample 1\n1s request s1 destroy\n'],
  ['nginx.conf', 'upstream web {\n  server 10.0.0.1;\n  server 10.0.0.2;\n}\n'],
  ['haproxy.cfg', 'backend web\n  balance roundrobin\n  server a 10.0.0.1:80\n  server b 10.0.0.2:80\n'],
  ...written.flatMap(({ text }) =>
    [...text.matchAll(/^cat > (\S+) <<'END'\n([^]*?)^END$/gm)].map(([, name, body]) => [name!, body!] as const),
  ),
  ['links.txt', 'student 1,#challenge=two-leaders\n'],
  ['etcd.log', readFileSync(new URL('../checks/traces/leaders/testdata/etcd-3.5.16.txt', import.meta.url), 'utf8')],
  ['keys.txt', 'apple\nbanana\n'],
  ['servers.log', 'n1-1  | starts\nn2-1  | starts\n'],
]);

const outputsIn = (text: string): readonly string[] =>
  [...text.matchAll(/```text output\n([^]*?)```/g)].map(([, output]) => output!);

/** In a clone, `--html` builds the site first, so that form is left to the end-to-end tests. */
const examples = written.flatMap(({ path, text }) =>
  [...text.matchAll(/```sh\n([^]*?)```([^]*?)(?=```sh\n|$)/g)].flatMap(([, block, after]) =>
    [
      ...block!
        .replaceAll('\\\n', ' ')
        .matchAll(/^(?:npx consensus-lab\b|npm run --silent lab --(?!.* --html )) *([^#\n]*)/gm),
    ]
      .map(([, line], index, all) => ({
        path,
        line: line!.trim(),
        shown: index === all.length - 1 ? outputsIn(after!) : [],
      }))
      .filter(({ line }) => !line.includes('$') && ![...ENDLESS, READS_THE_DISK].includes(line.split(' ')[0]!)),
  ),
);

test('the docs contain examples to run', () => expect(examples.length).toBeGreaterThan(5));

test('every shown output belongs to a command that is run', () => {
  const outputs = written.flatMap(({ text }) => outputsIn(text));
  expect(outputs.length).toBeGreaterThan(5);
  expect(examples.flatMap(({ shown }) => shown)).toEqual(outputs);
});

test('a shown output may wrap lines and mark omissions, but may not differ', () => {
  const shown = ['n1\n  leads', 'n1 … 2.', 'n1 term 2.', 'term 3.', 'term … n1', 'leads.'];
  expect(shown.filter((output) => patternOf(output).test('n1 leads term 2.'))).toEqual(shown.slice(0, 2));
});

test.each([
  { path: 'a file that others read', line: 'run raft --until 1s --save run.lab.json', shown: [] },
  ...examples,
])('$path: $line', { tags: 'slow' }, async ({ line, shown }) => {
  const [command = '', target] = SHORT.reduce((text, [as, instead]) => text.replace(as, instead), line).split(' > ');
  const words = [...command.matchAll(/"([^"]*)"|\S+/g)]
    .map(([word, quoted]) => quoted ?? word)
    .flatMap((word) => (word.includes('*') ? [...files.keys()].filter((name) => matches(name, word)) : [word]));
  const [said, warned]: [string[], string[]] = [[], []];
  const exit = await lab(
    words.filter((word) => word !== '').map((word) => word.replaceAll("'", '')),
    {
      plugins,
      write: (text) => void said.push(text),
      log: (text) => void warned.push(text),
      read: (path) => files.get(path) ?? missing(path),
      save: (path, text) => void files.set(path, text),
    },
  );
  if (target !== undefined) files.set(target, said.join(''));
  expect({ exit, warned: exit < 2 ? [] : warned }).toEqual({ exit: expect.toBeOneOf([0, 1]), warned: [] });
  expect(warned.filter((text) => /is cut off from|does not follow its server/.test(text))).toEqual([]);
  expect(said.join('')).not.toBe('');
  for (const output of shown) expect(said.join('')).toMatch(patternOf(output));
});

function patternOf(output: string): RegExp {
  const wordsOf = (part: string) => part.match(/\S+/g)?.map((word) => RegExp.escape(word)) ?? [];
  const parts = output.split('…').map((part) => wordsOf(part).join('\\s+'));
  return new RegExp(parts.join('[^]*?'));
}

function matches(name: string, pattern: string): boolean {
  const [before = '', after = ''] = pattern.split('*');
  return name.startsWith(before) && name.endsWith(after);
}

function missing(path: string): never {
  throw Object.assign(new Error(path), { code: 'ENOENT' });
}
