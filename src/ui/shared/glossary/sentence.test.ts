import { expect, test } from 'vitest';
import { draftPlugins, plugins } from '#protocols/index.ts';
import { scenarioBranch } from '#testing/runs/scenario-branch.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { explained, glossaryOf, type Glossary } from './glossary.ts';
import { meaningsIn, piecesOf, withPunctuation } from './sentence.ts';

const marked = (glossary: Glossary, text: string, beside?: string): string =>
  piecesOf(glossary, text, beside)
    .map((piece) => (piece.meaning === null ? piece.text : `<${piece.text}>`))
    .join('');

const raft = await glossaryOf(await plugins[0]!.load(), 'en');

test.each([
  ['Term 2 follows term 1, as terms do.', '<Term> 2 follows term 1, as terms do.'],
  ['The election timeout starts an election.', 'The <election timeout> starts an <election>.'],
  ['A pre-vote determines the logic.', 'A <pre-vote> determines the logic.'],
  ['The leader’s log', 'The <leader’s> <log>'],
  ['Try two-phase commit next.', 'Try <two-phase commit> next.'],
  ['', ''],
])('whole words are marked once each, preferring the longest match: %s', (text, expected) => {
  expect(marked(raft, text)).toBe(expected);
});

test.each([
  ['etcd-lock', 'c2 has to watch again.', 'watch'],
  ['chubby', 'The master grants the lock.', 'grants'],
])('in %s, the verb in “%s” is not explained as a noun', async (subject, text, verb) => {
  const glossary = await glossaryOf(await plugins.find(({ name }) => name === subject)!.load(), 'en');
  expect(marked(glossary, text)).not.toContain(`<${verb}>`);
  expect(explained(glossary, verb)).not.toBeNull();
});

test('on the ring, replicas are servers, and copies are values', async () => {
  const glossary = await glossaryOf(await plugins.find(({ name }) => name === 'ring')!.load(), 'en');
  expect(explained(glossary, 'replicas')).toMatch(/^One of the N servers/);
  expect(explained(glossary, 'copies')).toMatch(/^The values/);
});

const chinese: Glossary = {
  lab: [['Leader'], ['选举'], ['选举超时'], ['任期'], ['键']].map((forms) => ({ forms, text: `${forms[0]} 的定义` })),
  protocol: [{ forms: ['日志'], text: '日志的定义' }],
};

test.each([
  ['选举超时后开始选举。', '<选举超时>后开始<选举>。'],
  ['新Leader进入任期3，Leaders 不算。', '新<Leader>进入<任期>3，Leaders 不算。'],
  ['n1日志-2', 'n1<日志>-2'],
  ['关键在于键 x', '关键在于<键> x'],
])('Chinese terms need no word boundaries, and Latin terms may touch Chinese: %s', (text, expected) => {
  expect(marked(chinese, text)).toBe(expected);
});

test('full-width punctuation stays with the term beside it, and no text is lost', () => {
  const pieces = withPunctuation(piecesOf(chinese, '）先选举，（任期）加一（'));
  expect(pieces.map(({ before, text, after }) => before + text + after)).toEqual([
    '）先',
    '选举，',
    '',
    '（任期）',
    '加一（',
  ]);
});

test('English punctuation stays with its term too', () => {
  const pieces = withPunctuation(piecesOf(raft, 'It needs a quorum, in the same (“term”).'));
  expect(pieces.map(({ before, text, after }) => before + text + after)).toEqual([
    'It needs a ',
    'quorum,',
    ' in the same ',
    '(“term”).',
    '',
  ]);
});

test('the group before a Chinese label is ignored', () => {
  expect(['g1 日志', 'g1 的日志'].map((label) => explained(chinese, label))).toEqual(['日志的定义', '日志的定义']);
});

test('an everyday word is explained as a label, and not in a sentence', () => {
  expect(explained(raft, 'next')).toContain('follower');
  expect(marked(raft, 'The next client leads.')).toBe('The next client leads.');
});

test('a term that occurs in the adjacent text is not marked again', () => {
  expect(marked(raft, 'A quorum commits.', 'It is committed.')).toBe('A <quorum> commits.');
});

test('a tooltip defines each term once, and at most three terms', () => {
  const strings = (text: string) => meaningsIn(raft, text).map((line) => line.split(': ')[0]);
  expect(strings('n1, leader, term 3 after term 2')).toEqual(['leader', 'term']);
  expect(strings('leader, term, quorum, log')).toHaveLength(3);
});

test('with an empty glossary, nothing is marked', () => {
  expect(marked({ protocol: [], lab: [] }, 'A term, (a) quorum.')).toBe('A term, (a) quorum.');
});

const FIELD_WORDS =
  /(?<![\w-])(?:term|quorum|majority|committed|ballot|zxid|epoch|slot|acceptor|proposer|learner|leader|follower|candidate|coordinator|participant|heartbeat|snapshot|lease|fencing token|shard|sibling|tombstone|pre-vote|pre-commit|no-op|in doubt|balancer|retry budget|sticky session|hedged|ejected)s?(?![\w-])/gi;

sweep([...plugins, ...draftPlugins()])(
  '$name defines the technical terms in its properties, rules and notes',
  async ({ name, load }) => {
    const plugin = await load();
    const glossary = await glossaryOf(plugin, 'en');
    const { properties, rules, notes } = plugin.strings.en;
    const said = plugin.scenarios
      .slice(0, 3)
      .flatMap(({ id }) => scenarioBranch(plugin, id, 150).moments)
      .flatMap(({ effects, node }) =>
        effects.flatMap((effect) => (effect.type === 'note' ? [notes[effect.note]!(effect.with, node!)] : [])),
      );
    const texts = [...Object.values(properties), ...Object.values(rules), ...said].map(
      ({ title, text }) => `${title} ${text}`,
    );
    const used = [...new Set(texts.join(' ').match(FIELD_WORDS))];
    expect(said, 'the first scenarios must produce notes').not.toEqual([]);
    // A small protocol may use none of these words, so Raft shows that the pattern finds them.
    if (name === 'raft') expect(used.length).toBeGreaterThan(5);
    const unexplained = used.filter((word) => marked(glossary, word) === word);
    expect(unexplained, 'define these words in the protocol’s strings/glossary.ts').toEqual([]);
  },
);
