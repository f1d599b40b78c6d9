import { runInThisContext } from 'node:vm';
import { expect, test } from 'vitest';
import { fingerprint, textsOf } from './fingerprints.ts';
import { tagFunctions } from './tag-functions.ts';

const SOURCE = `
  const REASONS = { slow: 'too slow' };
  const WORDS = { one: 'entry', other: 'vote' };
  function reason(why) { return REASONS[why]; }
  const titled = (textOf) => (node) => ({ title: textOf(node) });
  const table = {
    plain: 'Heal',
    list: ['one', 'two'],
    count: (count) => (count > 1 ? \`\${count} votes\` : 'a vote'),
    refusal: ({ why }) => \`Refused: \${reason(why)}\`,
    member: () => WORDS.one,
    method(node) { return \`\${node} leads\`; },
    notes: { won: titled((node) => \`\${node} wins\`), lost: titled((node) => \`\${node} loses\`) },
    limit: 3,
  };`;

const tableOf = (source: string) => runInThisContext(`(() => {${tagFunctions(source)}\nreturn table; })()`);

const fingerprints = (source: string) =>
  new Map(textsOf('t', tableOf(source)).map(([id, text]) => [id, fingerprint(text)]));

function changedBy(from: string, to: string): string[] {
  expect(SOURCE).toContain(from);
  const before = fingerprints(SOURCE);
  return [...fingerprints(SOURCE.replace(from, to))].flatMap(([id, after]) => (after === before.get(id) ? [] : [id]));
}

test('tagged functions return what they did before', () => {
  const { count, refusal, method, notes } = tableOf(SOURCE);
  expect([count(2), refusal({ why: 'slow' }), method('n1'), notes.won('n2')]).toEqual([
    '2 votes',
    'Refused: too slow',
    'n1 leads',
    { title: 'n2 wins' },
  ]);
});

test.each([
  ['a string', 'Heal', 'Repair', 't.plain'],
  ['an item of a list', "'two'", "'three'", 't.list'],
  ['a template', ' votes', ' ballots', 't.count'],
  ['a condition', 'count > 1', 'count >= 1', 't.count'],
  ['a constant that a helper reads', 'too slow', 'too late', 't.refusal'],
  ['one member of a constant', "'entry'", "'slot'", 't.member'],
  ['a method', ' leads', ' follows', 't.method'],
  ['a text that a helper wraps', ' wins', ' is elected', 't.notes.won'],
])('a change to %s changes only that text’s fingerprint', (_, from, to, id) => {
  expect(changedBy(from, to)).toEqual([id]);
});

test.each([
  ['layout and comments', '(count) => (count', '(count) =>\n  // Plural.\n  (count'],
  ['the style of quotes', "'a vote'", '"a vote"'],
  ['a member that is not read', "other: 'vote'", "other: 'ballot'"],
])('a change to %s changes no fingerprint', (_, from, to) => {
  expect(changedBy(from, to)).toEqual([]);
});
