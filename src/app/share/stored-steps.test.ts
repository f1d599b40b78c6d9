import { describe, expect, test } from 'vitest';
import { resizeRun } from '#app/play/compare/resize-run.ts';
import { sharedRun } from '#app/site/address/address.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parse, print } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { decodeLink, encodeLink, packJson, unpackJson } from './codec.ts';
import { plain } from './checked.ts';
import { readFile, writeFile } from './file.ts';
import type { Opened } from './shared.ts';

const lab = await idleLab(raft, openingScenario(raft).scenario, 700);
await lab.choose(parse('crash leader'));
await lab.choose(parse('pause n1'), 710);
const clicked = sharedRun(lab);
await resizeRun(lab, 5);
const resized = sharedRun(lab);

function expectGuessed({ shared, loadError }: Opened): void {
  expect([loadError, shared!.steps, shared!.trace.script.length]).toEqual([null, undefined, 2]);
  expect(shared!.provenance!.startNotes!.map(({ en }) => en)).toEqual([expect.stringContaining('steps do not match')]);
}

describe('a file', () => {
  const edited = (shared: typeof clicked, from: string | RegExp, to: string): Promise<Opened> => {
    const text = JSON.stringify(JSON.parse(writeFile(raft, shared)));
    expect(text).toMatch(from);
    return readFile(plugins, text.replace(from, to));
  };

  test('has readable steps, and the start of a resized run', async () => {
    const text = writeFile(raft, resized);
    expect(JSON.parse(text).steps).toMatchObject({
      list: [{ made: { at: 700, lines: ['crash leader'] } }, { made: { at: 710, lines: ['pause n1'] } }],
      cluster: { size: 5 },
      start: { servers: 3 },
    });
    const { list, start } = (await readFile(plugins, text)).shared!.steps!;
    expect([list, start!.servers]).toEqual([resized.steps!.list, ['n1', 'n2', 'n3']]);
  });

  test('whose script was edited keeps the script', async () => {
    const opened = await edited(clicked, 'ms crash n3', 'ms crash n2');
    expectGuessed(opened);
    expect(print(opened.shared!.trace.script[0]![2])).toBe('crash n2');
  });

  test('whose steps are wrong still replays on the command line, with a warning', { tags: 'slow' }, async () => {
    const files = { 'run.lab.json': writeFile(raft, clicked).replace('crash leader', 'pause leader') };
    const { code, err } = await commandLine('replay run.lab.json', { plugins, files });
    expect([code, err.trim().split('\n')]).toEqual([0, [expect.stringContaining('steps do not match')]]);
  });

  test.each([
    ['another kind of action', '"crash leader"', '"pause leader"'],
    ['another server', '["pause n1"]', '["pause n2"]'],
    ['an unreadable line', '"crash leader"', '"explode"'],
    ['no lines', '["pause n1"]', '[]'],
    ['events that the script lacks', '"events":1', '"events":2'],
    ['a step without events or a reason', '"events":1', '"events":0'],
    ['an unknown reason', '"events":1', '"events":0,"miss":{"kind":"constructor"}'],
    ['an incomplete note', '"events":1', '"events":1,"notes":[{"kind":"split"}]'],
    ['a negative time', '"made":{"at":700', '"made":{"at":-1'],
    ['a line that the plan lacks', '"steps":{', '"steps":{"plan":[{"line":9}],'],
    ['a text', /"steps":.*(?=,"stepsChecksum")/, '"steps":"none"'],
  ])('with %s in its steps opens without them, and says so', async (_, from, to) => {
    expectGuessed(await edited(clicked, from, to));
  });

  test.each([
    ['too many servers', '"size":5', '"size":500'],
    ['an unknown setting', '"size":5', '"settings":{"colour":1}'],
    ['an unknown rule', '"size":5', '"off":["none"]'],
    ['an impossible start', '"servers":3', '"servers":0'],
  ])('with %s in its cluster opens without its steps', async (_, from, to) => {
    expectGuessed(await edited(resized, from, to));
  });
});

describe('a link', () => {
  const packed = async (): Promise<string> => /^s=\d+\.([\w-]+)/.exec((await encodeLink(raft, clicked)).fragment)![1]!;
  const tuple = async () => (await unpackJson(await packed(), plain, (value) => value)) as readonly unknown[];

  test('stores an ordinary click as its number of lines', async () => {
    expect((await tuple()).at(-1)).toEqual([[[1, 'crash leader'], 1]]);
  });

  test.each([
    [true],
    ['steps'],
    [[[3]]],
    [[[[1, 7]]]],
    [[[[1, 0, 0, 0, [[[99]]]]]]],
    [[[[1, 0, 0, 0, 0, 5]]]],
    [[[1e15]]],
  ])('with the steps %j opens without them, and says so', async (steps) => {
    expectGuessed(await decodeLink(plugins, `#s=16.${await packJson((await tuple()).with(-1, steps))}`));
  });
});
