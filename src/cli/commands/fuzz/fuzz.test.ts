/** Tests `fuzz` and `shrink`: JSON documents, exit codes and error messages. */
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { expect, test } from 'vitest';
import type { FuzzDocument, MergedDocument } from './fuzz-document.ts';
import type { ShrinkDocument } from '#cli/commands/shrink.ts';

const call = (line: string) => commandLine(line, { plugins });

const VIOLATING = 'fuzz paxos --off record-promise --workers 1 --seeds 5';

test(
  'fuzz finds a violation when a rule is off, and its link replays to that violation',
  { tags: 'slow' },
  async () => {
    const { code, out, err } = await call(`${VIOLATING} --json`);
    const { violation, runs, events, off, coverage, ...rest } = JSON.parse(out) as FuzzDocument;
    expect([code, err, off, rest.failures]).toEqual([1, '', ['record-promise'], []]);
    expect(violation).toMatchObject({
      law: 'MsgInv',
      seed: 1,
      events: expect.any(Number),
      choices: expect.any(Number),
    });
    expect(violation!.events).toBeLessThanOrEqual(violation!.found.events);
    expect([runs > 0, events > 0, rest.virtualHours > 0, coverage.fired.length > 0]).toEqual([true, true, true, true]);
    const replayed = JSON.parse((await call(`replay ${violation!.link} --json`)).out) as {
      readonly properties: { readonly [property: string]: unknown };
      readonly events: number;
    };
    expect([replayed.events, replayed.properties['MsgInv']]).toEqual([violation!.events, 'violated']);
  },
);

test(
  'fuzz passes the requested number of runs with all rules on, and reports its coverage',
  { tags: 'slow' },
  async () => {
    const { code, out } = await call('fuzz paxos --seeds 4 --from 11 --workers 1 --json');
    const { violation, runs, coverage } = JSON.parse(out) as FuzzDocument;
    expect([code, violation, runs]).toEqual([0, null, 4]);
    expect(coverage.fired.length).toBeGreaterThan(10);
    expect((await call('fuzz paxos --seeds 1 --workers 1')).out).toMatch(
      /^Paxos: 1 run, \d+ events, .*\n1 run ended with a client’s audit.\nno violation was found\nnot checked, because no run exercised them: DecidedInTime, LearnedInTime\ncoverage: \d+ of \d+ notes occurred/,
    );
  },
);

test('shrink reduces a run from fuzz --no-shrink to the same run that fuzz would print', { tags: 'slow' }, async () => {
  const found = JSON.parse((await call(`${VIOLATING} --no-shrink --json`)).out) as FuzzDocument;
  const small = JSON.parse((await call(`${VIOLATING} --json`)).out) as FuzzDocument;
  const { code, out } = await call(`shrink ${found.violation!.link} --law MsgInv --json`);
  const { law, events, choices, before } = JSON.parse(out) as ShrinkDocument;
  expect([code, law, before.events]).toEqual([0, 'MsgInv', found.violation!.events]);
  expect([events, choices]).toEqual([small.violation!.events, small.violation!.choices]);
});

/** The documents of all shards, as files. */
async function shardsOf(line: string, count: number): Promise<{ [path: string]: string }> {
  const files: { [path: string]: string } = {};
  for (let index = 1; index <= count; index += 1)
    files[`${index}.json`] = (await call(`${line} --workers 1 --no-shrink --json --shard ${index}/${count}`)).out;
  return files;
}

const merge = async (files: { [path: string]: string }, paths = Object.keys(files)) => {
  const { code, out, err } = await commandLine(`fuzz --merge --json ${paths.join(' ')}`, { plugins, files });
  return { code, err, document: JSON.parse(out) as MergedDocument };
};

test('shards divide up the seeds, and their merged result matches that of one machine', { tags: 'slow' }, async () => {
  const files = await shardsOf('fuzz paxos --seeds 7 --from 11', 3);
  const documents = Object.values(files).map((text) => JSON.parse(text) as FuzzDocument);
  expect(documents.map(({ seeds }) => [seeds.from, seeds.last])).toEqual([
    [11, 12],
    [13, 14],
    [15, 17],
  ]);
  const { seconds: _, ...whole } = JSON.parse(
    (await call('fuzz paxos --seeds 7 --from 11 --workers 1 --json')).out,
  ) as FuzzDocument;
  const { code, err, document } = await merge(files);
  expect([code, err]).toEqual([0, '']);
  expect(document).toMatchObject({
    ...whole,
    virtualHours: expect.closeTo(whole.virtualHours),
    coverage: { fired: expect.arrayContaining([...whole.coverage.fired]), never: whole.coverage.never },
    shards: { count: 3, missing: [], doubled: [], refused: [] },
  });
  expect((await commandLine('fuzz --merge 1.json 2.json 3.json', { plugins, files })).out).toMatch(
    /^Paxos: 7 runs, \d+ events, .*\n7 runs ended with a client’s audit.\nno violation was found\n/,
  );
});

test(
  'a merge reports the violation with the lowest seed, regardless of the order of the files',
  { tags: 'slow' },
  async () => {
    const files = await shardsOf('fuzz paxos --off record-promise --seeds 12', 3);
    const seeds = Object.values(files).flatMap((text) => (JSON.parse(text) as FuzzDocument).violation?.seed ?? []);
    expect(seeds.length).toBeGreaterThan(1);
    const { code, document } = await merge(files, ['3.json', '2.json', '1.json']);
    expect([code, document.violation?.seed]).toEqual([1, Math.min(...seeds)]);
  },
);

test('a merge that rejects a report or lacks a shard gives no verdict', { tags: 'slow' }, async () => {
  const passed = await shardsOf('fuzz paxos --seeds 2', 2);
  const other = (await shardsOf('fuzz paxos --off record-promise --seeds 12', 1))['1.json']!;
  const { violation } = JSON.parse(other) as FuzzDocument;
  const whole = JSON.stringify({ ...(JSON.parse(other) as FuzzDocument), shard: null });
  const { document: complete } = await merge(passed);
  expect(complete.outcome?.state).toBe('holds');
  for (const files of [
    { ...passed, other },
    { ...passed, whole },
    { ...passed, empty: '' },
    { one: passed['1.json']! },
  ]) {
    const { code, err, document } = await merge(files);
    expect([code, Object.keys(document)]).toEqual([2, Object.keys(complete)]);
    expect(document).toMatchObject({ outcome: { state: 'not-checked' }, violation: null, error: null });
    expect(Object.values(document.properties)).not.toContain('holds');
    expect(err.includes(`it reports a violation of ${violation!.law}`)).toBe('other' in files || 'whole' in files);
    const { out } = await commandLine(`fuzz --merge ${Object.keys(files).join(' ')}`, { plugins, files });
    expect(out).toMatch(/, so there is no verdict\n$/);
  }
  expect(await merge({ other, empty: '' })).toMatchObject({ code: 1, document: { outcome: { state: 'violated' } } });
});

test('a merge fails and names missing shards, duplicate shards and unrelated files', { tags: 'slow' }, async () => {
  const files = await shardsOf('fuzz paxos --seeds 8', 4);
  const changed = (change: object) => JSON.stringify({ ...(JSON.parse(files['4.json']!) as FuzzDocument), ...change });
  const { code, err, document } = await merge({
    '1.json': files['1.json']!,
    '2.json': files['2.json']!,
    'again.json': files['2.json']!,
    'raft.json': changed({ protocol: 'raft' }),
    'rules.json': changed({ off: ['back-off'] }),
    'version.json': changed({ version: 'old' }),
    'split.json': changed({ shard: { index: 4, count: 5, all: { from: 1, last: 8 } } }),
    'whole.json': changed({ shard: null }),
    'cut.json': files['4.json']!.slice(0, 99),
    'empty.json': '',
  });
  expect([code, document.runs]).toEqual([2, 4]);
  expect(document.shards).toMatchObject({ count: 4, missing: [3, 4], doubled: [2] });
  expect(err.split('\n').toSorted()).toEqual([
    'consensus-lab fuzz: 2 of 4 shards are missing: 3, 4',
    'consensus-lab fuzz: cut.json: this is not a JSON report from this release of consensus-lab fuzz',
    'consensus-lab fuzz: duplicate shards, each counted once: 2',
    'consensus-lab fuzz: empty.json: this file is empty; its job may have failed, or may still be running',
    'consensus-lab fuzz: raft.json: this report is for raft, but the others are for paxos',
    'consensus-lab fuzz: rules.json: in this report back-off is off, but in the others all rules are on',
    'consensus-lab fuzz: split.json: the seeds were split differently: this is shard 4/5, but the others are from a split into 4',
    expect.stringMatching(
      /^consensus-lab fuzz: version.json: this report was written by a different version of the lab \(old; the others: \w+\)$/,
    ),
    'consensus-lab fuzz: whole.json: this is not a shard report; run consensus-lab fuzz with --shard to create one',
  ]);
  expect((await merge(files, ['1.json', '2.json', '3.json', '4.json', '4.json'])).code).toBe(0);
});

test.each([
  ['fuzz', /no protocol was given/],
  ['fuzz paxos --shard 0/4', /--shard: '0\/4' is not a valid shard; write 3\/64/],
  ['fuzz paxos --shard 5/4', /--shard: '5\/4' is not a valid shard/],
  ['fuzz paxos --shard 1/4 --seeds 3', /--shard: cannot split 3 seeds into 4 shards/],
  ['fuzz --merge', /no files were given/],
  ['fuzz --merge a.json --seeds 3', /--merge takes only files and --json, not --seeds/],
  ['fuzz --merge a.json', /none of the files is a shard report: a\.json: no such file/],
  ['fuzz paxos raft', /unexpected argument 'raft'/],
  ['fuzz paxos --off nope', /there is no rule 'nope'; use one of: quorums-intersect/],
  ['fuzz paxos --seeds 0', /--seeds: '0' is not a whole number from 1 to 999999999/],
  ['fuzz paxos --minutes x', /--minutes: 'x' is not a positive number/],
  ['shrink', /a link or a file \(or - for stdin\) is missing/],
  ['shrink absent.json', /absent\.json: no such file/],
])('bad input gets a one-line message: %s', async (line, answer) => {
  const { code, err } = await call(line);
  expect([code, err]).toEqual([2, expect.stringMatching(answer)]);
});

test('shrink refuses a run that violates no property, or not the requested one', async () => {
  const healthy = JSON.parse((await call('run paxos --until 200ms --json')).out) as {
    readonly link: string;
  };
  expect(await call(`shrink ${healthy.link}`)).toMatchObject({
    code: 2,
    err: 'consensus-lab shrink: this run does not violate any property',
  });
  const { link } = (JSON.parse((await call(`${VIOLATING} --json`)).out) as FuzzDocument).violation!;
  expect(await call(`shrink ${link} --law ReadSafety`)).toMatchObject({
    code: 2,
    err: "consensus-lab shrink: this run does not violate 'ReadSafety'; it violates MsgInv",
  });
});

test('fuzz flags customise the random tests and are recorded in the document', { tags: 'slow' }, async () => {
  const files = { 'begin.txt': '50ms crash n2\n200ms restart n2\n' };
  const shape = '--faults partition,Crash --every 200ms --set reads=lease --plan begin.txt';
  const line = `fuzz raft --seeds 2 --workers 1 --json`;
  const { code, out, err } = await commandLine(`${line} ${shape}`, { plugins, files });
  expect([code, err]).toEqual([0, '']);
  expect(JSON.parse(out)).toMatchObject({
    shape: "--faults crash,partition --every 200ms --set reads=lease --plan '50ms crash n2; 200ms restart n2'",
    runs: 2,
  });
  expect(JSON.parse((await call(line)).out)).toMatchObject({ shape: null });
});

test.each([
  ['--faults crsh', /unknown kind of fault 'crsh'; use one of: crash, .*; did you mean crash\?/],
  ['--set reads=guess', /reads/],
  ['--plan bad.txt', /bad\.txt:2: there is no node n99/],
  ['--every 0ms', /--every: '0ms' is not a positive number/],
  ['--every often', /--every: 'often' is not a time/],
])('fuzz %s is rejected before any run starts', async (flags, expected) => {
  const files = { 'bad.txt': '50ms crash n2\n200ms restart n99\n' };
  const { code, err } = await commandLine(`fuzz raft --seeds 1 --workers 1 ${flags}`, { plugins, files });
  expect([code, err]).toEqual([2, expect.stringMatching(expected)]);
});

test('shards with different test flags are not merged', { tags: 'slow' }, async () => {
  const files = {
    ...(await shardsOf('fuzz paxos --seeds 4 --faults crash', 2)),
    'other.json': (await call('fuzz paxos --seeds 4 --workers 1 --json --shard 1/2')).out,
  };
  const { err } = await merge(files);
  expect(err).toMatch(/other\.json: this report was made with the default tests, but the others with --faults crash/);
});

const DEEP = 'fuzz paxos --deep --off record-promise --seeds 2';

test('fuzz --deep shrinks its find, and the link replays to the violation', { tags: 'slow' }, async () => {
  const { code, out } = await call(`${DEEP} --workers 1 --json`);
  const { deep, violation } = JSON.parse(out) as FuzzDocument;
  expect([code, deep]).toEqual([1, true]);
  expect(violation!.events).toBeLessThan(violation!.found.events);
  const replayed = await call(`replay ${violation!.link}`);
  expect(replayed.out).toMatch(new RegExp(`VIOLATED +${violation!.law}: event ${violation!.events},`));
});

test('deep shards merge with each other, but not with ordinary ones', { tags: 'slow' }, async () => {
  const whole = JSON.parse((await call(`${DEEP} --workers 1 --no-shrink --json`)).out) as FuzzDocument;
  const files = await shardsOf(DEEP, 2);
  const ordinary = { ...(JSON.parse(files['1.json']!) as FuzzDocument), deep: false };
  const { err, document } = await merge({ ...files, 'ordinary.json': JSON.stringify(ordinary) });
  expect(document).toMatchObject({ deep: true, violation: whole.violation, shards: { missing: [], doubled: [] } });
  expect(err).toContain('ordinary.json: this report was made without --deep, but the others with it');
});

test.each(['--faults crash', '--every 1s', '--plan faults.txt'])('fuzz --deep rejects %s', async (flag) => {
  const { code, err } = await call(`fuzz paxos --deep ${flag}`);
  expect([code, err]).toEqual([2, expect.stringContaining(`cannot be combined with ${flag.split(' ')[0]}`)]);
});

test('fuzz --deep rejects a protocol that declares no faults for it', async () => {
  const paxos = await plugins.find(({ name }) => name === 'paxos')!.load();
  const tests = await paxos.randomTests();
  const load = async () => ({ ...paxos, randomTests: async () => (seed: number) => tests(seed, []) });
  const { code, err } = await commandLine('fuzz paxos --deep', { plugins: [{ name: 'paxos', load }] });
  expect([code, err]).toEqual([2, expect.stringContaining('--deep works only with the built-in protocols')]);
});
