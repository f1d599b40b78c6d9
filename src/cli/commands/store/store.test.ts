/** @module-tag slow */
import { sweep } from '#testing/vitest/sweep.ts';
import { describe, expect, test } from 'vitest';
import { openFragment } from '#app/site/address/address.ts';
import { Lab } from '#app/lab.ts';
import { momentOf } from '#app/state.ts';
import { lab } from '#cli/lab.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { runChecklist } from '#library/checklist.ts';
import { setupFor } from '#library/measure.ts';
import { measureStore } from '#library/store.ts';
import { runSweep } from '#library/sweep.ts';
import type { Measurable } from '#model/load/load.ts';
import { sentence } from '#model/sentence.ts';
import raft from '#protocols/raft/index.ts';
import store from '#protocols/store/index.ts';
import { commandLine, splitArguments } from '#testing/command-line/command-line.ts';

const say = (text: string) => sentence(() => text);

/** The real checklist takes many seconds. This one passes if there are at least two shards. */
const checklist: Measurable['checklist'] = (scenario) => {
  const runs = [{ scenario: { ...scenario, plan: [] }, until: 700, warmUp: 0 }];
  const item = (id: string) => ({ id, title: say(`Title of ${id}`), criterion: say(`Criterion of ${id}.`) });
  const isSharded = Number(scenario.config['shards']) > 1;
  return [
    {
      ...item('serves'),
      kind: 'functional',
      notApplicable: null,
      runs,
      evaluate: ([one]) => ({ passed: one!.ok > 0, text: say('It served.'), run: 0 }),
    },
    {
      ...item('scales'),
      kind: 'performance',
      notApplicable: null,
      runs,
      evaluate: () => ({ passed: isSharded, text: say('It was counted.'), run: 0 }),
    },
    { ...item('restores'), kind: 'recovery', notApplicable: say('There is no backup.') },
  ];
};
const designs = [
  { id: 'usual', settings: { loop: 'closed', users: 4, think: 30 } },
  { id: 'small', settings: { loop: 'open', rate: 20, shards: 1 } },
];
const plugin = { ...store, measurable: { ...store.measurable!, checklist, designs } };
const plugins = [
  { name: 'store', load: async () => plugin },
  { name: 'raft', load: async () => raft },
];

const FILES = {
  'crash.txt': '600ms crash leader:s1\n',
  'down.txt': '0s crash lb1\n',
  'routers.txt': '500ms pause r1\n500ms pause r2\n500ms pause r3\n',
  'six.json': '{"consensusLab": 4, "protocol": "store", "settings": {"shards": 6, "users": 2}}',
  'flat.json': '{"shards": 6}',
  'typo.json': '{"consensusLab": 4, "protocol": "store", "settings": {"replication": "zap"}}',
  'raft.json': '{"consensusLab": 4, "protocol": "raft"}',
};
const SMALL = '--users 4 --think 30ms --for 1s';
const STALE = `--users 5 --think 10ms --for 1s --set shards=1 --set keys=1 --set readFrom=any --set replication=primary-async`;

const run = (line: string, files: { [path: string]: string } = { ...FILES }) =>
  commandLine(`store ${line}`, { plugins, files });
const json = async (line: string) => JSON.parse((await run(`${line} --json`)).out);

test('the JSON has the figures at its top level, is repeatable, and equals the library’s result', async () => {
  const { code, out, err } = await run(`${SMALL} --seed 3 --json`);
  const { link, failureLink, expectations, ...result } = JSON.parse(out);
  expect([code, err, failureLink, expectations]).toEqual([0, '', null, []]);
  expect(result).toMatchObject({ refused: 0, unknown: 0, wrongAnswers: 0, latency: { p99: expect.any(Number) } });
  expect(result.marks.filter(({ kind }: { kind: string }) => kind === 'plan')).toEqual([]);
  expect(result).toEqual(measureStore(plugin, { users: 4, think: 30, duration: 1_000, seed: 3 }));
  expect((await run(`${link} --json`)).out).toBe(out);
});

test('error responses count as unknown, so that the four outcomes add up, also in the CSV', async () => {
  const line = `${SMALL} --plan routers.txt --set responseTimeout=100`;
  const { begun, ok, refused, unknown, open, errorResponses, failed } = await json(line);
  expect([begun, refused, unknown, failed]).toEqual([ok + refused + unknown + open, 0, errorResponses, undefined]);
  expect(errorResponses).toBeGreaterThan(0);
  const [heads, ...rows] = (await run(`${line} --csv`)).out
    .trimEnd()
    .split('\n')
    .map((row) => row.split(','));
  const total = (head: string) => rows.reduce((sum, row) => sum + Number(row[heads!.indexOf(head)]), 0);
  expect([rows.length, total('ok'), total('unknown')]).toEqual([10, ok, unknown]);
});

test('requests that an outage holds up at the end of the run count as errors for --expect', async () => {
  const line = '--rate 50 --for 2s --set shards=1 --set copies=1 --plan outage.txt --expect';
  const files = { 'outage.txt': '1s pause s1a' };
  const codeOf = async (condition: string) => (await run(`${line} ${condition}`, files)).code;
  expect([await codeOf('errors<1%'), await codeOf('ok>99%'), await codeOf('unknown=0')]).toEqual([1, 1, 0]);
});

test('a run in which nothing succeeds has no latency, and meets no expectation that needs a figure', async () => {
  const line = '--users 2 --think 0 --for 500ms --plan down.txt';
  expect(await json(line)).toMatchObject({ ok: 0, throughput: 0, latency: null });
  const { code, out, err } = await run(`${line} --expect p99<100ms --expect wrongAnswers=0`);
  expect([code, err]).toEqual([1, '']);
  expect(out).toMatch(/^MISSED +p99<100ms: got no figure\nMISSED +wrongAnswers=0: got no figure$/m);
  expect(out).not.toMatch(/NaN|undefined|null/);
});

test('the text counts wrong answers by kind, and its link opens the first one in the page', async () => {
  const { code, out } = await run(STALE);
  const {
    wrongAnswers,
    firstWrongAnswers: [first],
    failureLink,
  } = await json(STALE);
  expect(code).toBe(0);
  expect(out).toContain('closed loop, 5 users, think time 10 ms; 1 s including a warm-up of 500 ms; seed 7');
  expect(out).toContain(`${wrongAnswers} wrong answers: ${wrongAnswers} stale reads`);
  expect(out).toMatch(/^FAILED +NoStaleReads[^]*^note +Service times are settings/m);
  expect(out).toContain(failureLink);
  const { world, effects } = await openInPage(failureLink);
  expect([world.now, effects.some(({ type }) => type === 'reply')]).toEqual([first.at, true]);
});

async function openInPage(link: string) {
  const { scenario } = setupFor(plugin, {});
  const page = new Lab(async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }), plugin, scenario, {});
  expect([await openFragment(page, plugins, link), page.store.getState().problem]).toEqual([true, null]);
  return momentOf(page.store.getState());
}

test('--link opens the run just after what happened at that time', async () => {
  const { out } = await run(`${SMALL} --for 2s --plan crash.txt --link 600ms`);
  const { world } = await openInPage(out.trim());
  expect([world.now, Object.values(world.nodes).filter(({ state }) => state === null).length]).toEqual([600, 1]);
});

test.each([
  ['', { loop: 'closed', users: 4, think: 30 }],
  ['--set users=2', { loop: 'closed', users: 2, think: 30 }],
  ['--set rate=50', { loop: 'open', rate: 50 }],
  ['--rate 50/s', { loop: 'open', rate: 50 }],
  ['--design small', { loop: 'open', rate: 20 }],
  ['six.json', { loop: 'closed', users: 2, think: 30 }],
])('the load of "store %s"', async (line, load) => {
  expect((await json(`${line} --for 100ms`)).load).toMatchObject(load);
});

test('the printed link repeats the run, even if the run ends before a line of its plan', async () => {
  const first = await json('--users 4 --think 30ms --for 400ms --plan crash.txt');
  expect(first.warnings.join()).toContain('ended before the plan line');
  expect(await json(first.link)).toEqual(first);
});

test('a saved scenario file gives the same run, and options override it', async () => {
  const files = { ...FILES };
  const { out } = await run(`${SMALL} --set Replication=ZAB --plan crash.txt --save mine --json`, files);
  expect((await run('mine --for 1s --json', files)).out).toBe(out);
  expect((await run('mine --for 100ms --set shards=2', files)).out).toContain('2 shards of 3 copies, replication=zab');
});

test('a saved file keeps the duration, the warm-up and its description', async () => {
  const files = { 'st.json': JSON.stringify({ consensusLab: 14, protocol: 'store', about: 'Mine.' }) };
  const { out } = await run(
    'st.json --users 2 --set shards=1 --for 800ms --warm-up 400ms --save st.json --json',
    files,
  );
  expect(JSON.parse(files['st.json'])).toMatchObject({ about: 'Mine.', measure: { duration: 800, warmUp: 400 } });
  expect((await run('st.json --json', files)).out).toBe(out);
});

test('the manual faults of a saved run are measured as lines of its plan', async () => {
  const saved = { consensusLab: 14, protocol: 'store', settings: { shards: 1 } };
  const files = { 'run.json': JSON.stringify({ ...saved, script: ['20 300ms crash s1a'] }), 'st.json': '' };
  const { err } = await run('run.json --users 2 --for 500ms --save st.json', files);
  expect([err, JSON.parse(files['st.json']).plan]).toEqual(['', ['300ms crash s1a']]);
});

sweep([
  ['p99<1s,mean>=1', 0],
  ['latency.p50<0.001s', 1],
  ['"throughput > 1,000/s"', 1],
  ['errors<=0%', 0],
  ['errors>0', 1],
  ['wrong-answers==0', 0],
])('--expect %s exits with %i', async (condition, code) => {
  expect((await run(`--users 2 --think 30ms --for 600ms --set shards=1 --expect ${condition}`)).code).toBe(code);
});

test('progress goes to the terminal, and is removed at the end', async () => {
  const shown: (string | null)[] = [];
  const terminal = {
    plugins,
    write() {},
    log() {},
    save() {},
    read: () => '',
    progress: (line: string | null) => void shown.push(line),
  };
  await lab(splitArguments('store --users 1 --for 1s --set shards=1 --seeds 2'), terminal);
  expect(shown.slice(-4)).toEqual([
    'measured 1 of 2 runs (50%)',
    'measured 1 of 2 runs (50%)',
    'measured 2 of 2 runs (100%)',
    null,
  ]);
});

const runReal = (line: string) =>
  commandLine(`store ${line}`, { plugins: [{ name: 'store', load: async () => store }] });

test('the text and the JSON tell an outage in the same words', async () => {
  const options = '--scenario too-few-copies --rate 5 --for 5s';
  const { headline, outages } = JSON.parse((await runReal(`${options} --json`)).out);
  expect(outages).toMatchObject([{ name: 's1', cause: 'no-majority', to: 5_000, isOngoing: true }]);
  expect(headline.text).toMatch(/^Shard s1 has been down for /);
  expect((await runReal(options)).out).toContain(`\nresult      ${headline.text}\n`);
});

test('without options, 1,000 users who think for a second meet no faults', async () => {
  expect((await runReal('--for 100ms')).out).toMatch(/1,000 users, think time 1 s;.*\n.*no faults/);
});

test('the text gives the bottleneck, and the risks with the scenarios that show them', async () => {
  const { out } = await runReal('--design low-latency --users 2 --for 500ms');
  expect(out).toMatch(/^bottleneck +\S[^]*^warning .*\(see: store --scenario async-failover\)$/m);
});

test('--variants compares the variants of an experiment', async () => {
  const { out } = await runReal('async-failover --variants --rate 5 --for 200ms --csv');
  expect(out.split('\n').map((row) => row.split(',')[0])).toEqual(['variant', 'original', 'raft', 'primary-sync', '']);
});

test('--list names the designs and the experiments', async () => {
  const { out } = await runReal('--list');
  for (const { id } of [...store.measurable!.designs!, ...store.measurable!.experiments])
    expect(out).toContain(`  ${id}  `);
  expect(out).not.toContain('undefined');
});

const SWEEP = '--for 600ms --sweep rate=20..40:20 --sweep shards=1,2 --seeds 2';

describe('a sweep', () => {
  test('measures every combination and seed, as single runs and the library do', async () => {
    const { points, runs } = await json(SWEEP);
    expect(points.map(({ values }: { values: object }) => Object.values(values).join())).toEqual([
      '20,1',
      '20,2',
      '40,1',
      '40,2',
    ]);
    const { expectations: _, ...single } = await json('--for 600ms --rate 40 --set shards=1 --seed 8');
    expect(runs[5]).toEqual({ values: { rate: 40, shards: 1 }, ...single });
    expect(points[2].throughput).toBeCloseTo((runs[4].throughput + runs[5].throughput) / 2, 1);
    expect(runSweep(plugin, { duration: 600, vary: { rate: [40], shards: [1] }, seeds: 2 }).points).toEqual([
      points[2],
    ]);
  });

  test('that names only readFrom leaves out the reads that the log does not have', async () => {
    const valuesOf = async (more: string) =>
      (await json(`--for 100ms --set shards=1 --sweep readFrom ${more}`)).points.map(({ values }: { values: object }) =>
        Object.values(values).join(' '),
      );
    expect(await valuesOf('--set replication=zab')).toEqual(['leader', 'any']);
    expect(await valuesOf('--sweep replication=raft,zab')).toEqual([
      'leader raft',
      'leader zab',
      'any raft',
      'any zab',
      'read-index raft',
      'lease raft',
    ]);
  });

  test('gives all designs the load of the first', async () => {
    const { runs } = await json('--for 100ms --sweep design');
    expect(runs[1]).toMatchObject({ values: { design: 'small' }, load: runs[0].load });
    expect(Object.keys(runs[1].nodes)).not.toContain('s2a');
  });

  test('names the runs that miss an expectation', async () => {
    const { code, out } = await run('--for 1s --set shards=1 --sweep rate=5,80 --expect throughput>30');
    expect([code, out]).toEqual([1, expect.stringMatching(/^MISSED +throughput>30: got [\d.]+\/s \(rate=5\)$/m)]);
  });

  test('prints the same with threads as without', async () => {
    expect(await run(`${SWEEP} --workers 2 --json`)).toEqual(await run(`${SWEEP} --json`));
  });
});

test('the checklist exits with 1 if a test fails, and says why', async () => {
  expect((await run(`${SMALL} --checklist`)).code).toBe(0);
  const { code, out } = await run(`${SMALL} --checklist --set shards=1`);
  expect(code).toBe(1);
  expect(out).toMatch(
    /^Performance\n +FAILED +Title of scales: It was counted\.\n +Criterion of scales\.\n +#\/store\?/m,
  );
  expect(out).toMatch(/^checklist +1 passed, 1 failed, 1 not applicable$/m);
  const { passed, items } = runChecklist(plugin, { duration: 100, settings: { shards: 1 } });
  expect([passed, items.map(({ state }) => state)]).toEqual([false, ['passed', 'failed', 'not-applicable']]);
});

describe('--shard and --merge', () => {
  const partOf = async (line: string, shard: string) => (await run(`${line} --shard ${shard}`)).out;

  test.each([
    ['--for 500ms --set copies=1 --sweep shards=1..3 --expect p99<1ms', ['', '--json', '--csv']],
    ['--for 500ms --set copies=1 --checklist', ['--json']],
  ])('give the unsplit output of %s', async (line, formats) => {
    const files = { a: await partOf(line, '1/2'), b: JSON.stringify(JSON.parse(await partOf(line, '2/2')), null, 2) };
    for (const format of formats)
      expect(await run(`--merge b a ${format}`, files)).toEqual(await run(`${line} ${format}`));
  });

  test('refuse parts that are missing, repeated, mismatched or damaged', async () => {
    const line = '--for 100ms --seeds 3';
    const [a, b] = [await partOf(line, '1/3'), await partOf(line, '2/3')];
    const files = {
      ...{
        a,
        b,
        copy: a,
        cut: b.slice(0, 500),
        edited: b.replace('"ok":0', '"ok":9'),
        empty: '',
        whole: '{"runs": []}',
      },
      other: await partOf(`${line} --set linger=5`, '2/3'),
      half: await partOf(line, '2/2'),
    };
    for (const [names, message] of [
      ['a b', 'part 3 of 3 is missing'],
      ['a copy', 'copy: part 1 was already given in a'],
      ['a other', "other: linger is '5' in this part, but '10' in a"],
      ['a half', 'half: this is one of 2 parts, but a is one of 3'],
      ['a cut', 'cut: this part is incomplete'],
      ['a edited', 'edited: this part is incomplete or has been edited'],
      ['a empty', 'empty: this file is empty'],
      ['a whole', 'whole: this is not the output of'],
    ] as const)
      expect(await run(`--merge ${names}`, files)).toEqual({ code: 2, out: '', err: expect.stringContaining(message) });
    const changed = { ...plugin, variant: () => ({ ...store, measurable: { ...plugin.measurable, counters: [] } }) };
    const merged = await commandLine('store --merge a b', {
      plugins: [{ name: 'store', load: async () => changed }],
      files,
    });
    expect(merged.err).toContain('a different version of the lab');
  });
});

test.each([
  ['--set replication=rafft', 'did you mean raft?'],
  ['--set shard=3', 'did you mean shards?'],
  ['--set shards=0', 'from 1 to'],
  ['--design smal', 'did you mean small?'],
  ['small', 'use --design small'],
  ['missing.json', 'missing.json: '],
  ['crash.txt', 'use --plan crash.txt'],
  ['flat.json', 'not a scenario file'],
  ['typo.json', 'did you mean zab?'],
  ['raft.json', 'is a scenario for raft'],
  ['six.json --scenario standard', 'not both'],
  ['- --plan -', 'cannot both come from stdin'],
  ['--users 0', '--users'],
  ['--for 0s', 'must last from'],
  ['--link 30s', 'the run ends at 20 s'],
  ['--json --csv', 'cannot be used together'],
  ['--checklist --seeds 2', 'cannot be used together'],
  ['--merge a --users 3', '--merge and --users cannot'],
  ['--merge', 'needs the files'],
  ['--shard 3', 'use --set shards=N'],
  ['--seeds 2 --shard 3/2', 'not a valid shard'],
  ['--seeds 2 --shard 1/3', 'cannot split 2 runs into 3 parts'],
  ['--sweep shard=1,2', 'did you mean shards?'],
  ['--sweep shards', 'needs values'],
  ['--sweep shards=6..3', 'must go upwards'],
  ['--sweep rate=500..4500', 'add a step'],
  ['--sweep rate=1..10000:1 --seeds 2', 'the limit is 10,000'],
  ['--sweep shards=1 --sweep shards=2', 'twice'],
  ['--sweep shards=1,2 --set shards=3', 'both set and swept'],
  ['--sweep seed=1,2', 'use --seeds'],
  ['--sweep readFrom=leader,lease --set replication=zab', 'implemented only for Raft'],
  ['--sweep copies=3,1 --set replication=primary-sync', 'with copies=1: '],
  ['--expect p99', 'with the quotes'],
  ['--expect troughput>5', 'did you mean throughput?'],
  ['--expect p99<5%', 'needs a time'],
  ['--expect errors<0.01', 'or a percentage'],
])('store %s is refused', async (line, message) => {
  expect(await run(line)).toEqual({ code: 2, out: '', err: expect.stringContaining(message) });
});
