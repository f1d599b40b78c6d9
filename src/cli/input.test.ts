/**
 * Tests realistic plans, scenario files, links, tables and lists. No input may be dropped or changed without a message.
 * @module-tag slow
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { fileKindOf } from '#app/site/files/files.ts';
import { decodeLink, packJson } from '#app/share/codec.ts';
import { readFile } from '#app/share/file.ts';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import { assemble } from '#app/share/scenario.ts';
import type { Opened } from '#app/share/shared.ts';
import { explain } from '#app/share/strings/strings.ts';
import { playRun } from '#library/run.ts';
import { printPlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { mutatedJson, mutatedText } from '#testing/generators/mutations.ts';
import { readList } from './commands/grade/list.ts';
import { FILE } from './topics.ts';

const raft = await plugins.find(({ name }) => name === 'raft')!.load();
const call = (line: string, text: string) => commandLine(line, { plugins, files: { 'a.txt': text } });

describe('plans', () => {
  const LATE = '12s crash n1\n';

  test('a run continues past a line that is later than its usual end', async () => {
    const { out } = await call('run raft --servers 1 --plan a.txt --json', LATE);
    expect(JSON.parse(out)).toMatchObject({ nodes: { n1: { status: 'down' } }, withoutEffect: [] });
    expect(playRun(raft, { servers: 1, plan: LATE }).servers).toMatchObject({ n1: { status: 'down' } });
    const compared = await call('compare raft --servers 1 --b-plan a.txt --json', LATE);
    expect(JSON.parse(compared.out)).toMatchObject({ until: 17_000 });
  });

  test('plan lines after an explicit end are reported as not reached', async () => {
    const withoutEffect = [{ line: '12000ms crash n1', why: 'the run ended before this line' }];
    expect((await call('run raft --plan a.txt --until 50ms', LATE)).out).toContain('12000ms crash n1: the run ended');
    expect(playRun(raft, { plan: LATE, events: 5 })).toMatchObject({ withoutEffect });
    const compared = await call('compare raft raft --plan a.txt --until 50ms --json', LATE);
    expect(JSON.parse(compared.out)).toMatchObject({ runs: [{ withoutEffect }, { withoutEffect }] });
  });

  test.each(['\n', '\r\n', '\r'])('lines may end in %j', async (end) => {
    const plan = ['# a comment', '20ms crash n1', ''].join(end);
    expect(fileKindOf(plan)).toBe('plan');
    const { out } = await call('run raft --plan a.txt --until 50ms --json', plan);
    expect(JSON.parse(out)).toMatchObject({ nodes: { n1: { status: 'down' } } });
    expect(playRun(raft, { plan, until: 50 }).servers).toMatchObject({ n1: { status: 'down' } });
  });

  test.each([
    ['5ms request c1 put x 1 # first write', '5ms request c1 put x 1'],
    ['5ms request c1 get x #check', '5ms request c1 get x'],
    ['5ms request c1 put x #1', '5ms request c1 put x #1'],
    ['5ms request c1 put x #1 # a value with a #', '5ms request c1 put x #1'],
    ['5ms partition n1 | n2 # n3 | n4', '5ms partition n1 | n2'],
    ['5ms crash n1 # do not lose 1', '5ms crash n1'],
    ['5ms drop n1>n2#3\t# the third', '5ms drop n1>n2#3'],
  ])('%s is read as %s', (line, read) => {
    const { scenario, loadErrors } = assemble(raft, { plan: [line] });
    expect([printPlan(scenario.plan), loadErrors]).toEqual([read, []]);
  });

  test('extra words in a plan line are refused with the corrected line', async () => {
    const { code, err } = await call('run raft --plan a.txt --until 5ms', '1ms heal # fine\n2ms loss 5% n1-n2\n');
    expect([code, err]).toEqual([2, expect.stringMatching(/^consensus-lab run: a.txt:2: .*“2ms lossy n1-n2 5%”$/)]);
  });

  test('many comments are skipped without backtracking', () => {
    expect(fileKindOf(`${'# a # b  \n'.repeat(200)}no plan\n`)).toBe('log');
  });
});

describe('Markdown fences', () => {
  const JSON_TEXT = '{"consensusLab":8,"protocol":"raft",\n"plan":["5ms crash n2"]}';
  const fenced = (text: string) => `\`\`\`json\n${text}\n\`\`\`\n`;

  test.each([
    ['a.txt', fenced(JSON_TEXT)],
    ['a.txt', `Try this:\r\n\r\n  ~~~\r\n${JSON_TEXT}\r\n  ~~~\r\nThen:\n${fenced('npm start')}`],
    ['raft --plan a.txt', fenced('5ms crash n2')],
  ])('run %s reads %j', async (what, text) => {
    expect(fileKindOf(text)).toBe(what === 'a.txt' ? 'run' : 'plan');
    const { out } = await call(`run ${what} --until 10ms --json`, text);
    expect(JSON.parse(out)).toMatchObject({ nodes: { n2: { status: 'down' } } });
  });

  test('a second scenario is not dropped silently', async () => {
    expect((await call('run a.txt', fenced(JSON_TEXT).repeat(2))).err).toContain('several scenarios');
  });
});

test.each(['run raft --traffic', 'compare raft zab --traffic=50ms', 'help traffic'])(
  '%s shows the plan line',
  async (line) => {
    const { out, err } = await call(line, '');
    expect(out + err).toContain('--plan "1s request c1 traffic 120ms"');
  },
);

test.each([
  ['0s traffic on', 'write request c1 traffic 120ms'],
  ['0s start traffic', 'write request c1 traffic 120ms'],
  ['0s traffic stop', 'write request c1 traffic off'],
  ['0s request c1 traffic on', "expected 'traffic 120ms'"],
])('the plan line %j is refused with advice about traffic', async (line, advice) => {
  expect((await call('run raft --plan a.txt', line)).err).toContain(advice);
});

describe('scenario files', () => {
  const file = (format: number, more = {}): string =>
    JSON.stringify({ consensusLab: format, protocol: 'raft', ...more });
  const warning = async (text: string): Promise<string> =>
    (await call('run raft --scenario a.txt --until 5ms', text)).err;

  test('the warning about an old format lists the old defaults that it keeps, and says how to upgrade', async () => {
    const err = await warning(file(1));
    const settings = raft.protocol.settings
      .filter(({ later, value }) => later !== undefined && later.before !== value)
      .map(({ key }) => key);
    expect(settings).toContain('strictPreVote');
    for (const name of [...settings, `set "consensusLab" to ${NEWEST_FORMAT}`]) expect(err).toContain(name);
    expect(err).not.toContain('Rules that are off');
    expect(await warning(file(1, { settings: { strictPreVote: false } }))).not.toContain('strictPreVote');
    expect(await warning(file(NEWEST_FORMAT))).toBe('');
  });

  test('a setting that an old format leaves at its old value is named with both values', async () => {
    const text = file(2, { protocol: 'consul-lock' });
    const { err } = await call('run consul-lock --scenario a.txt --until 5ms', text);
    expect(err).toContain('The setting consistentReads is false instead of true.');
  });

  test('replaying a run of an old format prints a one-line warning', async () => {
    expect((await call('replay a.txt', file(1, { length: 3 }))).err).toMatch(
      /^consensus-lab replay: This run does not use some of the current defaults\. Rules that are off: [^\n]*$/,
    );
  });

  test('a disk that is nested too deeply is refused', async () => {
    const text = file(1, { disks: { n1: 'DEEP' } }).replace('"DEEP"', '['.repeat(100_000) + ']'.repeat(100_000));
    expect(await warning(text)).toBe(
      'consensus-lab run: a.txt: it cannot be read: values are nested more than 500 levels deep',
    );
  });
});

describe('placement', () => {
  test('ketama supports twemproxy’s key hash without changing its ring', async () => {
    const placed = async (flags: string) =>
      JSON.parse((await call(`place ketama --nodes a,b,c --keys a.txt --points --json${flags}`, 'apple\n')).out) as {
        readonly owners: object;
        readonly points: readonly (readonly [string, string])[];
      };
    const { points, owners } = await placed(' --hash fnv1a_64');
    expect(points).toEqual((await placed('')).points);
    expect(owners).toEqual({ apple: points.find(([position]) => Number(position) >= 1_488_911_807)![1] });
  });
});

describe('mutated input gives a result or a clear error', () => {
  const RUNS = { numRuns: 150 };
  /** Matches the text of an internal exception that was shown as if it were an error message. */
  const EXCEPTION = /Cannot read|Cannot convert|is not a function|not iterable|call stack|Invalid array length/;
  const expectClear = ({ loadError }: Opened): void => {
    expect(loadError === null ? '' : explain(loadError, 'en')).not.toMatch(EXCEPTION);
  };
  const expectHandled = ({ code, err }: { readonly code: number; readonly err: string }): void => {
    expect(code, err).toBeLessThan(3);
    expect(err).not.toMatch(EXCEPTION);
  };

  test('plans', async () => {
    const plan =
      '# a plan\n1ms request c1>n1 put x 1 # write\n2ms partition n1 | n2\n3ms clock n1 rate 2 jump -5ms\n4ms slow n1-n2 5-9ms\n';
    const run = async (text: string) => expectHandled(await call('run raft --servers 2 --plan a.txt --events 8', text));
    await fc.assert(fc.property(mutatedText(plan), run), RUNS);
  });

  test('scenario files', async () => {
    const value = { ...(JSON.parse(FILE) as object), script: ['3 5ms crash n1'], length: 9 };
    const texts = fc.oneof(mutatedJson(value), mutatedText(JSON.stringify(value)));
    await fc.assert(
      fc.property(texts, async (text) => expectClear(await readFile(plugins, text))),
      { numRuns: 500 },
    );
  });

  test('links', async () => {
    const tuple = [
      'raft',
      3,
      ['c1'],
      7,
      [5, 40, 0, 0, true],
      { electionTimeout: 150 },
      [],
      [[5, 'heal']],
      { n1: { log: [1] } },
      [[3, 5, 'crash n1']],
      9,
      null,
    ];
    const link = async (value: unknown): Promise<string> => `#s=2.${await packJson(value)}&t=3`;
    const open = async (text: string) => expectClear(await decodeLink(plugins, text));
    expect(await decodeLink(plugins, await link(tuple))).toMatchObject({ loadError: null });
    await fc.assert(fc.property(mutatedText(await link(tuple)), open), RUNS);
    await fc.assert(
      fc.property(mutatedJson(tuple, 600), async (text) => open(await link(JSON.parse(text)))),
      RUNS,
    );
  });

  test('tables keep every link that is still intact, or are refused for an unclosed quote', async () => {
    const link = 'https://lab.example/#s=2.abc&t=1';
    const table = `Week 3\nComment;Name;Link\n"hard; but ""fun""";Ann;${link}\n;Bob;\n`;
    const keepsLink = (text: string): void => {
      let found: readonly string[];
      try {
        found = readList(text).flatMap((row) => row.link ?? []);
      } catch (error) {
        expect((error as Error).message).toMatch(/^line \d+: a cell begins with a quotation mark/);
        return;
      }
      if (text.includes(`;Ann;${link}\n`) && !/^\W*#/m.test(text)) expect(found).toContain('s=2.abc&t=1');
    };
    await fc.assert(fc.property(mutatedText(table), keepsLink), RUNS);
  });

  test('lists of keys and nodes', async () => {
    const place = async (keys: string, nodes: string) =>
      expectHandled(await call(`place rendezvous --nodes "${nodes.replaceAll('"', '')}" --keys a.txt`, keys));
    await fc.assert(
      fc.property(mutatedText('a\nuser:1\n{tag}b\n'), mutatedText('alpha,b:2,10.0.0.1:11211=3'), place),
      RUNS,
    );
  });
});
