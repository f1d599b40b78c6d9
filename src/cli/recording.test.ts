/** What the commands do with a saved run as their start. */
import { expect, test } from 'vitest';
import { encodeLink } from '#app/share/codec.ts';
import { readFile, writeFile } from '#app/share/file.ts';
import { replayWithMoments } from '#app/share/replaying.ts';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import type { Shared } from '#app/share/shared.ts';
import { signature } from '#app/share/signature.ts';
import { replay as replayMoments } from '#kernel/replay.ts';
import { rounds } from '#library/index.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parse } from '#model/text.ts';
import type { Scripted, Trace } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

/** Records the actions at these times, and ends some events after the last one. */
function record(plugin: ProtocolPlugin, parts: ScenarioParts, actions: readonly [number, string][]): Shared {
  const { scenario } = assemble(plugin, parts);
  const script: Scripted[] = [];
  for (const [at, text] of actions) {
    const moments = replayMoments(plugin.protocol, { version: 1, scenario, script, length: 400 });
    script.push([moments.findLast(({ world }) => world.now <= at)!.world.seq, at, parse(text)]);
  }
  const trace: Trace = { version: 1, scenario, script, length: (script.at(-1)?.[0] ?? 60) + 20 };
  const { world } = replayMoments(plugin.protocol, trace).at(-1)!;
  return { trace, position: world.seq, checksum: signature(world), about: 'Two servers crash.' };
}

const TWO_CRASHES: readonly [number, string][] = [
  [600, 'crash n1'],
  [700, 'crash n2'],
];
const CRASHED = writeFile(raft, record(raft, { servers: 3 }, TWO_CRASHES));

const edited = (text: string, fields: object): string => JSON.stringify({ ...JSON.parse(text), ...fields });

async function call(line: string, text: string) {
  const files: { [path: string]: string } = { 'run.json': text };
  const result = await commandLine(line, { plugins, files });
  return { ...result, files, json: line.includes('--json') && result.code !== 2 ? JSON.parse(result.out) : null };
}

const actionsIn = (text: string): readonly string[] =>
  JSON.parse(text).script.map((line: string) => line.replace(/^\d+ /, ''));

test.each(['run run.json', 'run raft run.json', 'run run.json --seed 7'])('“%s” replays a recording', async (line) => {
  const { json, err, files } = await call(`${line} --json --save copy.json`, CRASHED);
  expect(err).toBe('');
  expect(json).toEqual((await call('replay run.json --json', CRASHED)).json);
  expect(files['copy.json']).toBe(CRASHED);
});

test('run reports the violation in a recording of attached programs, which it cannot change', async () => {
  const echo = JSON.stringify({
    consensusLab: 4,
    protocol: 'attached',
    servers: ['n0', 'linkv', 'seqkv', 'lwwkv', 'lintso'],
    clients: ['c1', 'c2'],
    seed: 1,
    network: { latency: '2-2ms' },
    settings: { workload: 'echo', clientTimeout: 5_000 },
    script: [
      '7 220ms request c1>n0 echo "Please echo 1"',
      '9 225ms say n0 {"dest":"c1","body":{"type":"echo_ok","echo":"first","in_reply_to":1}}',
    ],
    length: 11,
  });
  expect(await call('run run.json', echo)).toMatchObject({ code: 1, out: expect.stringContaining('VIOLATED') });
  expect(await call('run run.json --seed 2', echo)).toMatchObject({ code: 2, out: '' });
});

test('after an option, run repeats the actions, and its outputs hold that run', async () => {
  const line = 'run run.json --seed 2 --plan "1s request c1 put x 1" --until 2s --json --save new.json';
  const { json, err, files } = await call(line, CRASHED);
  expect(err).toContain('this is a new run');
  expect(json.operations.map(({ outcome }: { outcome: unknown }) => outcome)).toEqual([null]);
  expect(actionsIn(files['new.json']!)).toEqual(['600ms crash n1', '700ms crash n2']);
  expect(JSON.parse(files['new.json']!)).toMatchObject({ seed: 2, about: 'Two servers crash.' });
  expect((await call('replay run.json --json', files['new.json']!)).json).toEqual(json);
});

test('an earlier end leaves out the later actions', async () => {
  const { out } = await call('run run.json --until 650ms --save -', CRASHED);
  expect(actionsIn(out)).toEqual(['600ms crash n1']);
});

test('on one server, run crashes the leader and names the follower’s crash that it cannot repeat', async () => {
  const { out, err } = await call('run run.json --servers 1 --until 1s --save -', CRASHED);
  expect(actionsIn(out)).toEqual(['700ms crash n1']);
  expect(err).toContain('"600ms crash n1"');
});

test('in an edited file, the actions keep their times among the new events', async () => {
  const text = edited(CRASHED, { plan: ['300ms request c1 put x 1', '650ms crash n2', '1s request c1 put x 2'] });
  const { json, err, files } = await call('run run.json --until 2s --json --save new.json', text);
  expect(json.operations.map(({ outcome }: { outcome: unknown }) => outcome)).toEqual(['ok', null]);
  expect(actionsIn(files['new.json']!)).toEqual(['600ms crash n1']);
  expect(err).toMatch(/has been edited.*"700ms crash n2"/s);
});

test('an edited file is not saved over if that would lose an action', async () => {
  const text = edited(CRASHED, { plan: ['650ms crash n2'] });
  expect(await call('run run.json --save run.json', text)).toMatchObject({ code: 2, files: { 'run.json': text } });
});

test('a line that was added after the end of a recording runs too', { tags: 'slow' }, async () => {
  const text = edited(CRASHED, { plan: ['2s restart n1', '3s request c1 put x 1'] });
  const { json, err } = await call('run run.json --json', text);
  expect(json.operations).toMatchObject([{ outcome: 'ok' }]);
  expect(err).toContain('has been edited');
});

test('a new run goes on for 5 s after the last action', { tags: 'slow' }, async () => {
  const { out } = await call('run run.json', edited(CRASHED, { script: ['5 12000ms crash n1'] }));
  expect(Number(/events in (\d+) ms/.exec(out)![1])).toBeGreaterThan(16_500);
});

test('a recording that was saved before the end of its plan replays', async () => {
  const text = writeFile(raft, record(raft, { servers: 3, plan: ['5s crash n1'] }, []));
  expect(await call('run run.json --save -', text)).toMatchObject({ out: text });
});

test('lines that were added to an old file have today’s meanings', { tags: 'slow' }, async () => {
  const plan = ['1s isolate n1', '1100ms isolate n2', '1200ms isolate n3', '3s request c1 put x 1'];
  const text = JSON.stringify({ consensusLab: 12, protocol: 'raft', plan, length: 1_908, checksum: '616edf5b' });
  const { json } = await call('run run.json --json', text);
  expect(json.operations).toHaveLength(1);
  expect(json.operations[0].outcome).not.toBe('ok');
});

test('an old recording replays with its own code, and a changed one gets the current code', async () => {
  const { scenario } = (await readFile(plugins, '{"consensusLab":7,"protocol":"raft","length":9}')).shared!.trace;
  const shared: Shared = { trace: { version: 1, scenario, script: [], length: 50 }, position: 50, checksum: null };
  const checksum = signature(replayWithMoments(raft, shared).moments.at(-1)!.world);
  const link = `#${(await encodeLink(raft, { ...shared, checksum })).fragment}`;
  const saved = async (flags: string) => JSON.parse((await call(`run ${link} ${flags} --save -`, '')).out);
  expect(await saved('')).toMatchObject({ checksum, uncorrected: scenario.uncorrected });
  expect(await saved('--until 1s')).not.toHaveProperty('uncorrected');
});

test('compare repeats the actions in both runs', { tags: 'slow' }, async () => {
  const line = 'compare raft multi-paxos --scenario run.json --plan "1s request c1 put x 1" --until 2s --json';
  const { json } = await call(line, CRASHED);
  expect(json.runs).toMatchObject([{ operations: [{ outcome: null }] }, { operations: [{ outcome: null }] }]);
});

test('with an option, ask still asks about the time at which the recording opens', { tags: 'slow' }, async () => {
  const { now } = (await call('ask run.json "leader n3" --json', CRASHED)).json;
  const changed = (await call('ask run.json "leader n3" --set batch=8 --json', CRASHED)).json;
  expect(now).toBeGreaterThan(700);
  expect(changed.now).toBe(now);
});

test('rounds refuses a file that no longer gives its recorded run', async () => {
  await expect(rounds(edited(CRASHED, { seed: 2 }))).rejects.toThrow(/differ|replay/);
});
