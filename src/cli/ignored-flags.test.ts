/**
 * A flag has an effect, or gets a warning that says what to type instead.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import { commandLine, splitArguments } from '#testing/command-line/command-line.ts';
import { defineCommand, type Context } from './command.ts';
import { splitArgs } from './commands/attach/flags.ts';
import { ignoredBySetup } from './commands/attach/ignored.ts';
import { setupOf } from './commands/attach/setup.ts';
import { parseFlags } from './flags.ts';
import { warnOfIgnoredFlags } from './ignored-flags.ts';
import { PLAN_VALUE } from './inline-plan.ts';
import { allCommands } from './lab.ts';

const files = {
  'keys.txt': 'a\nb\n',
  'numbers.txt': '15\n',
  'a.plan': '10ms crash n1',
  'b.plan': '10ms crash n2',
  'nginx.conf': 'upstream app { server a; server b; }',
  'hash.conf': 'upstream app { hash $remote_addr$uri; server a; server b; }',
};
const call = (line: string) => commandLine(line, { plugins, files });
const PLACE = 'place ring --nodes a,b,c --keys keys.txt';

function recordWarnings() {
  const warnings: string[] = [];
  return { warnings, context: { warn: (line: string): void => void warnings.push(line) } as Context };
}

test('a flag that its command never reads gets a warning', async () => {
  const { warnings, context } = recordWarnings();
  const flags = { read: { about: '' }, forgotten: { about: '' } };
  const command = defineCommand({ name: 'demo', about: '', flags, run: async (args) => (args.flags.read ? 1 : 0) });
  expect(await command.run(['--read', '--forgotten'], context)).toBe(1);
  expect(warnings).toEqual(['--forgotten has no effect here; leave it out (see: help demo)']);
});

test('no repeated flag drops a value silently', async () => {
  for (const { flags } of await allCommands())
    for (const [name, { value, repeatable }] of Object.entries(flags)) {
      if (value === undefined || repeatable || value === PLAN_VALUE) continue;
      const parseWith = (second: string) => parseFlags([`--${name}=a`, `--${name}=${second}`], flags);
      expect(parseWith('a')).toMatchObject({ flags: { [name]: 'a' }, warnings: [] });
      const both = parseWith('b');
      expect([both.flags[name], ...both.warnings].join(' ')).toMatch(/^a(?:,|; )b$|^b .*'b' replaces 'a'; /);
    }
});

test('a repeated list takes effect whole', async () => {
  const { out, err } = await call(`${PLACE} --down a --down b --json`);
  expect([JSON.parse(out).owners, err]).toEqual([{ a: 'c', b: 'c' }, '']);
});

test.each([
  ['explore 2pc --crashes 1 --clients 1', /--crashes has no effect.*explore two-phase\n.*--clients/],
  ['explore paxos --states 5 --goal Chosen --early --seed 2', /--goal and --early .* add --liveness\n.*--order random/],
  ['explore paxos --liveness --states 5 --terms 1 --depth 3', /--terms and --depth .* leave out --liveness/],
  ['explore ring --states 5 --terms 3', /limit it with --timeouts/],
  ['run raft --until 0 --set diskLatency=1 --set disklatency=2', /replaces 'diskLatency=1'/],
  ['run raft/figure-8 --until 0 --plan "5s crash n3"', /drops \d+ of its lines.*--save/],
  ['run two-phase/all-or-nothing --plan "165ms crash coordinator"', /to keep them, add "\d+ms request/],
  [
    'ask raft "leader n2" --servers 3 --until 20ms --plan "1ms crash leader; 1s heal"',
    /there is no leader.*\n.*later --until/,
  ],
  ['check #/raft/election-and-write --key id', /--key has no effect/],
  ['trace paxos/failover --expression x', /--expression has no effect/],
  ['verify a.ts --tests raft-1 --rules --json', /leave out --rules/],
  [`${PLACE} --racks a=1,b=2,c=2`, /add --replicas/],
  [`${PLACE} --replicas 2 --apart rack`, /add --racks or --zones/],
  ['place rendezvous --nodes a,b --keys keys.txt --points', /--points has no effect/],
  ['place ring --nodes A=1,B=40,C=70 --keys numbers.txt', /add --ring-size/],
  ['move ring --ring-size 99 --from A1=1,B1=5 --to A1,B1,A2=7,B2=9 --keys 3', /repeat a name/],
  ['balance nginx.conf --seed 2 --uri /a --source 10.0.0.1', /--seed.*\n.*--source.*\n.*--uri/],
  ['balance --for 200ms --rate 5 --set rate=9 --workers 2', /--set rate takes precedence.*\n.*--workers/],
])('%s warns', async (line, warning) => {
  const { code, err } = await call(line);
  expect(err).toMatch(warning);
  expect(code).not.toBe(2);
});

test.each([
  'run raft --until 0 --clients alice --plan "1s request alice get x" --plan "2s heal"',
  'compare paxos --until 20ms --plan a.plan --b-plan b.plan',
  'fuzz paxos --seeds 1 --workers 1 --no-shrink',
  `${PLACE} --replicas 2 --racks a=1,b=2,c=2 --apart rack --points`,
  'balance hash.conf --uri /a --source 10.0.0.1',
])('%s does not warn', async (line) => {
  expect(await call(line)).toMatchObject({ code: 0, err: '' });
});

test('explore 2pc is the reference model, unless a rule or setting is given', async () => {
  expect((await call('explore 2pc')).out).toContain('2pc (a reference model): 288 states');
  expect(await call('explore 2pc --off unanimous')).toMatchObject({
    code: 1,
    err: expect.stringContaining('read as the protocol two-phase'),
  });
  expect((await call('explore 2pc --set nonsense=1')).code).toBe(2);
});

test.each([
  ['-w echo --topology line --key-count 3', ['use -w broadcast', '-w kafka']],
  ['--nemesis drop --nemesis-interval 1s', ['--nemesis partition']],
  ['--topology line --nemesis-interval 1s', []],
])('attach --test %s gets the advice %j', async (line, advice) => {
  const { warnings, context } = recordWarnings();
  const { flags, command, warnings: repeats } = splitArgs(splitArguments(`--test ${line} program`));
  warnOfIgnoredFlags<Record<string, unknown>>(context, flags, ignoredBySetup(await setupOf(flags, command, context)));
  expect([...repeats, ...warnings]).toEqual(advice.map((text) => expect.stringContaining(text)));
});

test('attach joins repeated lists, and reads its own flags after a typographic dash', () => {
  const { flags, command } = splitArgs(splitArguments('--nemesis drop \u2013-nemesis delay node a.js \u2013fast'));
  expect([flags.nemesis, command]).toEqual(['drop,delay', ['node', 'a.js', '\u2013fast']]);
});
