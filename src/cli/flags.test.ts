import { expect, expectTypeOf, test } from 'vitest';
import { describeFlags, hideFlags, parseFlags, usageOfFlags, type FlagTable } from './flags.ts';

const FLAGS = {
  keys: { value: 'FILE', usage: 'required', short: 'k', aliases: ['key-file'], about: 'the keys' },
  until: { value: 'TIME', usage: 'optional', example: '10s', about: 'the last time' },
  events: { value: 'N', usage: 'alternative', about: 'the last event' },
  off: { value: 'RULE', repeatable: true, usage: 'optional', about: 'a rule' },
  quiet: { about: 'prints less' },
  ...hideFlags({ seed: { value: 'N', usage: 'optional', about: 'the seed' } }),
} as const satisfies FlagTable;

test('the parsed flags have the values and types that their declarations imply', () => {
  const { flags, positionals } = parseFlags('raft --off a --QUIET --off=b --seed -3 -- --until'.split(' '), FLAGS);
  expect(flags).toEqual({ off: ['a', 'b'], quiet: true, seed: '-3' });
  expect(positionals).toEqual(['raft', '--until']);
  expectTypeOf(flags.off).toEqualTypeOf<readonly string[] | undefined>();
  expectTypeOf(flags.quiet).toEqualTypeOf<boolean | undefined>();
  expectTypeOf(flags.seed).toEqualTypeOf<string | undefined>();
});

test.each(['--keys', '-k', '--Key-File'])('%s sets the flag under its declared name', (spelling) => {
  expect(parseFlags([spelling, 'a.txt'], FLAGS).flags).toEqual({ keys: 'a.txt' });
});

test.each(['\u2013keys', '\u2014keys', '\u2013-keys', '\u2013k'])(
  '%s is the flag that its writer meant',
  (spelling) => {
    const { flags, positionals } = parseFlags([spelling, '\u2013quiet', '\u2013other', '--', '\u2013quiet'], FLAGS);
    expect(flags).toEqual({ keys: '\u2013quiet' });
    expect(positionals).toEqual(['\u2013other', '\u2013quiet']);
  },
);

test.each([
  ['a,…', ['a', 'b,c'], 'a,b,c'],
  ['KINDS', ['kill', 'pause', 'kill'], 'kill,pause'],
  ['SCRIPT', ['1s crash n1', '2s heal'], '1s crash n1; 2s heal'],
  ['N | n1,n2,…', ['n1,n2', 'n3'], 'n1,n2,n3'],
])('the values of a repeated flag for %s add up', (value, given, all) => {
  const args = given.map((text) => `--list=${text}`);
  expect(parseFlags(args, { list: { value, about: '' } })).toMatchObject({ flags: { list: all }, warnings: [] });
});

test('a later count replaces an earlier one', () => {
  const { flags, warnings } = parseFlags(['--servers=3', '--servers=5'], { servers: { value: 'N | n1,…', about: '' } });
  expect(flags).toEqual({ servers: '5' });
  expect(warnings).toEqual(["--servers is repeated, so '5' replaces '3'; give only one value"]);
});

test('two plan files are refused', () => {
  const table = { plan: { value: 'FILE|LINES', about: '' } };
  expect(() => parseFlags(['--plan=a.txt', '--plan=b.txt'], table)).toThrow('put all the lines in one file');
});

test('the usage line shows only the flags that declare `usage`', () => {
  expect(usageOfFlags(FLAGS).join(' ')).toBe('--keys FILE [--until 10s | --events N] [--off RULE]…');
});

test('the help lists all flags that are not hidden', () => {
  expect(describeFlags(FLAGS)).toEqual([
    { flag: '-k, --keys FILE', about: 'the keys' },
    { flag: '--until TIME', about: 'the last time' },
    { flag: '--events N', about: 'the last event' },
    { flag: '--off RULE', about: 'a rule' },
    { flag: '--quiet', about: 'prints less' },
  ]);
});
