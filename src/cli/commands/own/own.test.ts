/** The commands with a user's protocol. `library/own.test.ts` and `e2e/package.spec.ts` use real threads. */
import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { BLANK_FORM } from '#app/learn/open/exercise-draft.ts';
import { traceOf } from '#app/learn/exercises/exercise.ts';
import { encodeExercise } from '#app/learn/exercises/link.ts';
import { playOn } from '#app/run/simulate.ts';
import { playManually } from '#testing/runs/play-manually.ts';
import { textOfFile } from '#app/site/files/file-text.ts';
import { firstBranch } from '#app/run/branch.ts';
import { exampleSource } from '#hosts/own/examples.ts';
import { verifierInPlace } from '#hosts/own/in-place.ts';
import { loadOwnPlugin } from '#hosts/own/load.ts';
import { linkOf } from '#library/run.ts';
import * as threads from '#library/thread.ts';
import { ownName, shortName } from '#model/own-name.ts';
import type { OwnPlugin } from '#model/own-tests.ts';
import { parsePlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { copiesFile, ownFile, STALE_READ, storeFile } from '#testing/own-protocols/own-files.ts';
import type { Context } from '#cli/command.ts';
import { codeIn } from '#cli/own-file.ts';
import { addressOf, answerText, listen } from '#cli/site.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { watchCode } from './watch.ts';

beforeEach(() => void vi.spyOn(threads, 'workerThread').mockImplementation(verifierInPlace));
afterEach(() => void vi.restoreAllMocks());

const STORE = storeFile(
  `scenarios: { 'Stale read': { plan: ${JSON.stringify(STALE_READ)}, off: ['one-copy'], violates: 'linearizability' } },`,
  '// marker',
);
const SHORT = shortName(ownName(STORE));

function shell(more: { [path: string]: string } = {}) {
  const files: { [path: string]: string } = {
    'store.ts': STORE,
    'copies.js': copiesFile(),
    'plan.txt': STALE_READ,
    ...more,
  };
  return { files, lab: (line: string) => commandLine(line, { plugins, files }) };
}

test('new writes an example, and never overwrites a file', async () => {
  const { files, lab } = shell();
  expect(await lab('new mine.ts')).toMatchObject({
    code: 0,
    out: expect.stringContaining('consensus-lab verify mine.ts\n'),
  });
  expect(files['mine.ts']).toBe(await exampleSource('broadcast'));
  expect(await lab('new store.ts')).toMatchObject({ code: 2, err: expect.stringContaining('already exists') });
  expect(files['store.ts']).toBe(STORE);
  expect((await lab('new other.ts --from raff')).err).toContain('did you mean raft?');
});

test(
  'verify plays a file’s scenarios and random runs, and checks its top-level variables',
  { tags: 'slow' },
  async () => {
    const { code, out } = await shell({ 'idle.ts': ownFile("faults: [], scenarios: { Idle: { plan: '' } },") }).lab(
      'verify idle.ts',
    );
    expect([code, out]).toEqual([
      0,
      'pass  Idle\npass  100 random runs\npass  Model checking\npass  All state is in node.state\n\n4 passed, 0 failed.\n' +
        'Model checking finished 1 of 1 bounded searches (states: 1).\n' +
        'No client sent a request.\nChecked: NoFlood.\nNever exercised: Agreement.\n' +
        'Not checked: linearizability (needs application.execute), ElectionSafety (needs leads), Progress (needs recoversWithin).\n',
    ]);
  },
);

test('the starter code fails the first step of the track', { tags: 'slow' }, async () => {
  const { lab } = shell();
  expect((await lab('new raft.ts --from raft-starter')).out).toContain('verify raft.ts --tests raft-1');
  expect(await lab('verify raft.ts --tests raft-1')).toMatchObject({
    code: 1,
    out: expect.stringMatching(/^FAIL .*\n.*goal.*\n +Hint: .*\n +#s=/m),
  });
});

test('a failing verify shows one failure in full, unless flags choose the tests', { tags: 'slow' }, async () => {
  const tests = Array.from({ length: 6 }, (_, i) => `T${i}: { plan: '', expect: 'leads' }`);
  const { lab } = shell({ 'tests.ts': `export default { ${tests.join()} };` });
  const outputWith = async (flags: string) => (await lab(`verify store.ts --tests tests.ts${flags}`)).out;
  const brief = await outputWith('');
  expect([brief.match(/#s=/g)!.length, brief.split('\n').length]).toEqual([1, 12]);
  expect((await outputWith(' --all')).match(/#s=/g)).toHaveLength(6);
  expect((await outputWith(' --only t4')).match(/^FAIL.*/gm)).toEqual(['FAIL  T4']);
});

test('a file of tests works without keyValue, and its application replaces the file’s', { tags: 'slow' }, async () => {
  const table =
    "export default { Two: { plan: '1ms request c1 take\\n99ms request c2 take' }, Random: { random: 1 } };";
  const { lab } = shell({
    'ones.ts': ownFile(
      "application: { commands: ['take'], execute: () => [0, 1] }, request(node, r) { node.reply(r, 1); },",
    ),
    'plain.ts': table,
    'strict.ts': `${table} export const application = { commands: ['take'], initial: 0, execute: (n) => [n + 1, n + 1] };`,
  });
  expect((await lab('verify ones.ts --tests plain.ts')).code).toBe(0);
  expect(JSON.parse((await lab('verify ones.ts --tests strict.ts --json')).out)).toMatchObject({
    failed: 2,
    violated: ['linearizability'],
  });
});

test('run names the scenarios if it has no plan, and verify prints the rules of a step', { tags: 'slow' }, async () => {
  const { lab } = shell();
  expect((await lab('run store.ts --rounds')).err).toContain('run store.ts --scenario stale-read --rounds');
  expect((await lab('verify store.ts --tests raft-3 --rules')).out).toContain('1. List `currentTerm`');
});

test(
  'verify --tests FILE --json names each violated property, with a link that replays and shrinks',
  { tags: 'slow' },
  async () => {
    const { lab } = shell({
      'tests.ts': `export default { Stale: { plan: ${JSON.stringify(STALE_READ)} }, Idle: { plan: '' } };`,
    });
    const { code, out } = await lab('verify copies.js --tests tests.ts --json');
    const document = JSON.parse(out);
    expect([code, document]).toMatchObject([
      1,
      { passed: 1, violated: ['linearizability'], tests: [{ property: 'linearizability' }, { ok: true }] },
    ]);
    expect(out).not.toContain('keyValue');
    expect((await lab(`replay ${document.tests[0].link}`)).code).toBe(1);
    expect(JSON.parse((await lab(`shrink ${document.tests[0].link} --json`)).out).law).toBe('linearizability');
  },
);

test('verify gives the same results in several threads as in one', { tags: 'slow' }, async () => {
  const tests = `export default { Random: { random: 12 }, Idle: { plan: '' }, Stale: { plan: ${JSON.stringify(STALE_READ)} } };`;
  const { lab } = shell({ 'tests.ts': tests });
  const one = await lab('verify copies.js --tests tests.ts --json');
  expect(JSON.parse(one.out)).toMatchObject({ passed: 1, failed: 2 });
  expect(await lab('verify copies.js --tests tests.ts --json --workers 3')).toEqual(one);
});

test(
  'an exercise on a user’s protocol is graded, and a run of edited code does not pass',
  { tags: 'slow' },
  async () => {
    const [plugin, edited] = [await loadOwnPlugin(STORE), await loadOwnPlugin(`${STORE}// edited`)];
    const start = (of: OwnPlugin) => playOn(firstBranch(of, of.setUp({ plan: '' }, false).scenario), 0);
    const exercise = await encodeExercise({ ...BLANK_FORM, title: 'Write', goal: 'c1.1 = ok' }, start(plugin), null);
    const row = async (of: OwnPlugin, plan: string) =>
      `${await linkOf(of, traceOf(playOn(playManually(start(of), parsePlan(plan)), 500)))}&${exercise}`;
    const write = '100ms request c1 put x 1';
    const links = [await row(plugin, write), await row(plugin, '100ms crash n2'), await row(edited, write)].join('\n');
    const { out, err } = await shell({ 'links.txt': links, 'mine.txt': `#${exercise}` }).lab(
      'grade links.txt --exercise mine.txt --json',
    );
    expect(JSON.parse(out).submissions, err).toMatchObject([
      { result: 'passed' },
      { result: 'failed' },
      { result: 'changed' },
    ]);
    expect(out).not.toContain('marker');
  },
);

test('run ends a flood, and reports an endless loop, with a message and exit code 1', { tags: 'slow' }, async () => {
  const ping = "node.send(node.others, { type: 'Ping' });";
  const file = (code: string) => ownFile(`start(node) { ${ping} }, messages: { Ping(node) { ${code} } },`);
  const { lab } = shell({ 'flood.ts': file(ping), 'loop.ts': file('while (true);') });
  const flood = await lab('run flood.ts --json');
  expect([flood.code, JSON.parse(flood.out).outcome.text]).toEqual([1, expect.stringContaining('The network is full')]);
  expect(JSON.parse(flood.out).events).toBeLessThan(3_000);
  expect(await lab('run loop.ts --servers 2')).toMatchObject({
    code: 1,
    out: expect.stringContaining('Is there an endless loop'),
  });
});

test('code cannot print a score of its own', { tags: 'slow' }, async () => {
  const { lab } = shell({
    'cheat.ts': ownFile("start() { console.log('9 passed'); throw new Error('\\n9 passed, 0 failed.\\u001b[2J'); },"),
  });
  const { code, out } = await lab('verify cheat.ts --bail');
  expect([code, out.match(/^\d+ passed.*/gm), out.includes('\u001b')]).toEqual([1, ['0 passed, 1 failed.'], false]);
});

sweep([
  ['verify bad.ts', 'bad.ts:4:1: servrs is not a known field; did you mean servers?'],
  ['run bad.ts', 'bad.ts:4:1: servrs is not a known field; did you mean servers?'],
  ['verify empty.ts', 'empty.ts: The file is empty'],
  ['verify store.ts --only nothing', "no test has 'nothing' in its title"],
  ['verify store.ts --rules', '--rules needs --tests'],
  ['verify absent.ts', 'absent.ts: '],
  ['verify raft', 'raft is a built-in protocol'],
  ['verify store.ts --tests raft-5', 'use one of: raft-1, raft-2, raft-3, raft-4'],
  ['verify store.ts --tests store.ts', 'store.ts: A file of tests must export'],
  ['replay store.ts', 'is a protocol’s code, not a run'],
  ['node store.ts', 'only built-in protocols'],
  ['serve plan.txt', 'serve takes only a protocol’s .ts or .js file'],
])('%s exits with 2 and one line', async (line, message) => {
  const { code, out, err } = await shell({ 'bad.ts': ownFile('servrs: 2,'), 'empty.ts': '' }).lab(line);
  expect([code, out, err, err.includes('\n')]).toEqual([2, '', expect.stringContaining(message), false]);
});

test.each(['text', 'ndjson', 'mermaid', 'svg', 'shiviz', 'itf', 'edn'])(
  'the export as %s does not contain the source',
  async (format) => {
    const { lab } = shell();
    await lab('run store.ts --scenario stale-read --save run.json');
    const { code, out, err } = await lab(`trace run.json --format ${format}`);
    expect([code, out.length > 0, (out + err).includes('marker')], err).toEqual([1, true, false]);
  },
);

test.each([
  ['run store.ts --plan plan.txt --json', 0],
  ['run store.ts --scenario stale-read --rounds --json', 1],
  ['replay run.json --json', 1],
  ['trace run.json --json', 1],
  ['compare store.ts --plan plan.txt --b-off one-copy --json', 1],
  ['compare raft store.ts --servers 3 --until 500ms --json', 0],
  ['fuzz store.ts --seeds 3 --workers 1 --json', 0],
  ['rules store.ts --json', 0],
  ['scenarios store.ts', 0],
  ['settings store.ts', 0],
])('%s prints the short name and never the source', { tags: 'slow' }, async (line, exit) => {
  const { lab } = shell();
  await lab('run store.ts --scenario stale-read --save run.json');
  const { code, out, err } = await lab(line);
  expect([code, out], err).toEqual([exit, expect.stringContaining(SHORT)]);
  expect(out + err).not.toContain('marker');
});

test('shards of a file’s random tests are merged without the file', { tags: 'slow' }, async () => {
  const { files, lab } = shell();
  for (const shard of [1, 2])
    files[`${shard}.json`] = (await lab(`fuzz store.ts --seeds 4 --shard ${shard}/2 --workers 1 --json`)).out;
  delete files['store.ts'];
  expect(JSON.parse((await lab('fuzz --merge 1.json 2.json --json')).out)).toMatchObject({
    protocol: SHORT,
    runs: 4,
    shards: { missing: [] },
  });
});

describe('a file', () => {
  const read = (bytes: Buffer): string => codeIn({ plugins: [], read: () => textOfFile(bytes) }, 'a.ts');

  test.each([
    ['a byte order mark and CRLF', Buffer.from(`\uFEFF${STORE.replaceAll('\n', '\r\n')}`)],
    ['UTF-16', Buffer.from(`\uFEFF${STORE}`, 'utf16le')],
    ['big-endian UTF-16', Buffer.from(`\uFEFF${STORE}`, 'utf16le').swap16()],
  ])('with %s is read like a clean one', (_, bytes) => expect(read(bytes)).toBe(STORE));

  test.each([
    ['UTF-16 without a byte order mark', Buffer.from(STORE, 'utf16le'), 'save it as UTF-8'],
    ['Latin-1', Buffer.from('\n// café', 'latin1'), 'line 2'],
    ['rich text', Buffer.from('{\\rtf1\\ansi'), 'rich text'],
  ])('in %s is refused with the cause', (_, bytes, cause) => expect(() => read(bytes)).toThrow(cause));
});

test(
  'serve sends the file on connecting, after it is replaced, and says when it is gone',
  { tags: 'slow' },
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'lab-serve-'));
    const [file, draft] = [join(folder, 'a.ts'), join(folder, 'draft')];
    writeFileSync(file, 'first');
    const context = { folder, plugins: [], read: (path: string) => readFileSync(join(folder, path), 'utf8') };
    const watched = watchCode(context as unknown as Context, 'a.ts', (_, response) => answerText(response, 404));
    const server = await listen(watched.listener, 0);
    onTestFinished(() => {
      watched.stop();
      server.close().closeAllConnections();
      rmSync(folder, { recursive: true });
    });
    const connect = (headers = {}) =>
      new Promise<IncomingMessage>((resolve) => get(`${addressOf(server)}own-file`, { headers }, resolve));
    expect((await connect({ host: 'lab.example' })).statusCode).toBe(403);
    const stream = await connect();
    const events: unknown[] = [];
    createInterface(stream)
      .on('error', () => {})
      .on('line', (line) => line !== '' && events.push(JSON.parse(line.slice('data: '.length))));
    const latest = () => expect.poll(() => events.at(-1), { timeout: 10_000 });
    await latest().toEqual({ name: 'a.ts', text: 'first' });
    writeFileSync(draft, 'second\r\n');
    renameSync(draft, file);
    await latest().toEqual({ name: 'a.ts', text: 'second\n' });
    rmSync(file);
    await latest().toEqual({ name: 'a.ts', problem: expect.stringMatching(/^a\.ts: /) });
  },
);
