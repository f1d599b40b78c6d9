/** Runs the real program as a child process, and checks the help's examples and the round trip of all scenarios. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { decodeLink, encodeLink } from '#app/share/codec.ts';
import { readFile, writeFile } from '#app/share/file.ts';
import { assemble } from '#app/share/scenario.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import { CATEGORY } from '#model/choice.ts';
import { isHeldRequest } from '#model/detours.ts';
import { parsePlan } from '#model/text.ts';
import { BUILT_LAB, LAB, LAB_FROM_SOURCES } from '#testing/command-line/lab-program.ts';
import { sample } from '#testing/vitest/sample.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import type { RunDocument } from './documents.ts';
import { FILE, PLAN } from './topics.ts';

const folder = mkdtempSync(join(tmpdir(), 'lab-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

function file(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

function runProgram(program: readonly string[], args: readonly string[], env = process.env) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [...program, ...args], { encoding: 'utf8', env });
  return { status, stdout, stderr };
}

const spawned = (...args: string[]) => runProgram(LAB, args);

/** Only the program that runs from its sources reads INIT_CWD. */
const spawnedIn = (env: NodeJS.ProcessEnv, ...args: string[]) => runProgram(LAB_FROM_SOURCES, args, env);

/** The test timeout in ms, which allows for a busy machine. */
const BUSY = 60_000;

const README_PLAN = `1200ms partition n1,n2 | n3,n4,n5
1500ms request c1 put x 1
2s crash n3
3s restart n3
3500ms heal
`;

test('run and replay report the same successful result for the README’s plan', { tags: 'slow', timeout: BUSY }, () => {
  const ran = spawned('run', 'raft', '--plan', file('plan.txt', README_PLAN), '--json');
  expect([ran.status, ran.stderr]).toEqual([0, '']);
  const document = JSON.parse(ran.stdout) as RunDocument;
  expect(document.committed).toContain('put x 1');
  expect(Object.values(document.nodes).map((node) => node['stateMachine'])).toEqual(
    Array.from({ length: 5 }, () => ({ x: '1' })),
  );
  expect(document.outcome.state).toBe('holds');
  const replayed = spawned('replay', document.link, '--json');
  expect([replayed.status, replayed.stderr, JSON.parse(replayed.stdout)]).toEqual([0, '', document]);
});

test(
  'a violation exits with 1, and bad input exits with 2 and a one-line message',
  { tags: 'slow', timeout: BUSY },
  () => {
    const violated = spawned(...'run raft --off vote-once --until 5s --loss 5% --clients 2 --json'.split(' '));
    expect(violated.status).toBe(1);
    expect((JSON.parse(violated.stdout) as RunDocument).properties['VoteOnce']).toBe('violated');
    const path = file('bad.txt', '1s heal\n2s crash n9\n');
    expect(spawned('run', 'raft', '--plan', path)).toEqual({
      status: 2,
      stdout: '',
      stderr: `consensus-lab run: ${path}:2: there is no node n9; use one of: n1, n2, n3, n4, n5, c1\n`,
    });
  },
);

test(
  'paths are relative to the user’s directory, and files must be valid Unicode',
  { tags: 'slow', timeout: BUSY },
  () => {
    const here = join(folder, 'here');
    mkdirSync(here);
    const history = (value: string) =>
      ['write', 'read']
        .flatMap((f) => ['invoke', 'ok'].map((type) => `${JSON.stringify({ process: 0, type, f, value })}\n`))
        .join('');
    writeFileSync(join(here, 'package.json'), history('a'));
    writeFileSync(join(here, 'latin.jsonl'), Buffer.from(history('Zoë'), 'latin1'));
    writeFileSync(join(here, 'wide.jsonl'), Buffer.from(`\ufeff${history('Zoë')}`, 'utf16le'));
    const standing = { ...process.env, INIT_CWD: here };
    // The project's root folder also has a file with this name.
    const read = spawnedIn(standing, 'check', 'package.json', 'wide.jsonl', '--json');
    expect([read.status, read.stderr]).toEqual([0, '']);
    expect(spawned('check', join(here, 'latin.jsonl'))).toEqual({
      status: 2,
      stdout: '',
      stderr: `consensus-lab check: ${join(here, 'latin.jsonl')}: line 1: this is not UTF-8 text; save the file as UTF-8\n`,
    });
    expect(spawned('run', 'raft', '--until', '1ms', '--save', 'nowhere/run.json')).toEqual({
      status: 2,
      stdout: '',
      stderr: 'consensus-lab run: --save: nowhere/run.json: no such directory\n',
    });
  },
);

test('the examples in help plan and help file are valid and complete', async () => {
  const plan = PLAN.map(([line]) => line);
  expect(assemble(raft, { plan }).loadErrors).toEqual([]);
  const choices = parsePlan(plan.join('\n')).map(([, choice]) => choice);
  const verbs = new Set(choices.map((choice) => (isHeldRequest(choice) ? 'hold request' : choice.type)));
  expect(verbs.size).toBe(PLAN.length);
  // Users cannot write `plan`, `say` or `audit`, which come from the scheduler, attached programs and random tests.
  const said = PLAN.flat().join(' ').match(/\w+/g);
  expect(said).toEqual(
    expect.arrayContaining(
      Object.keys(CATEGORY).flatMap((type) =>
        ['plan', 'say', 'audit'].includes(type) ? [] : [type.replace(/Link|Disk/, '')],
      ),
    ),
  );
  expect(await readFile(plugins, FILE)).toMatchObject({
    loadError: null,
    shared: { trace: { scenario: { off: ['pre-vote'] } } },
  });
});

sweep(plugins)('every scenario of $name round-trips through a link and a file', async ({ load }) => {
  const plugin = await load();
  for (const { id, scenario } of plugin.scenarios) {
    const whole = { ...scenario, config: completeSettings(plugin.protocol, scenario.config) };
    const shared = {
      trace: { version: 1 as const, scenario: whole, script: [], length: 3 },
      position: 1,
      checksum: null,
    };
    // There is no note about omitted fixes, even if the scenario switches some off and is saved in an older format.
    const opened = { plugin, shared, loadError: null };
    expect(await decodeLink(plugins, (await encodeLink(plugin, shared)).fragment), id).toEqual(opened);
    expect(await readFile(plugins, writeFile(plugin, shared)), id).toEqual(opened);
  }
});

const SEARCHES = sample('drafts', ['explore', 'fuzz'], { oneIn: 10 });

test.each(SEARCHES)('in a checkout, %s accepts a draft', { tags: 'slow', timeout: BUSY }, (command) => {
  const { status, stdout, stderr } = spawnedIn(process.env, command, 'skeleton', '--off', 'deliver-once', '--json');
  expect([status, stdout], stderr).toEqual([1, expect.stringContaining('NoDuplication')]);
});

test('drafts are not listed, and the built program refuses them', { tags: 'slow', timeout: BUSY }, () => {
  expect(spawnedIn(process.env, 'help').stdout).not.toContain('skeleton');
  if (BUILT_LAB !== null) expect(spawned('run', 'skeleton').status).toBe(2);
});
