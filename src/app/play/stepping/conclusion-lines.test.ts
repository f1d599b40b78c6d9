import { expect, test } from 'vitest';
import type { Conclusion } from '#model/story/conclusion.ts';
import { chooseLines } from './conclusion-lines.ts';

const fact = (text: string, more = {}): Conclusion['facts'][number] => ({ rank: 'state', text, ...more });
const [first, second, third] = [fact('first'), fact('second'), fact('third')];
const answer = fact('Yes.', { rank: 'answer' });
const essential = fact('essential', { isEssential: true });

function conclusionWith(facts: Conclusion['facts'], rank: Conclusion['rank'] = 'state'): Conclusion {
  const rest = { event: 0, lines: [], details: [], leader: null, stuck: [], writes: [], failed: [] };
  return { name: 'Conclusion', text: 'headline', rank, facts, ...rest };
}

test('two facts are shown, and the others go under Why?', () => {
  expect(chooseLines(conclusionWith([first, second, third]), { question: null })).toMatchObject({
    facts: [first, second],
    reasons: ['third'],
  });
});

test('an answer and an essential fact are shown even where there is no room', () => {
  const lines = chooseLines(conclusionWith([first, answer, essential]), { question: 'Is it?', isCompact: true });
  expect(lines).toMatchObject({ facts: [essential], answer, reasons: ['first'] });
});

test('a question above the headline and a fact leave no line for the hint about heartbeats', () => {
  const room = { question: 'Is it?', hasIdleHint: true };
  expect(chooseLines(conclusionWith([first], 'answer'), room).showsIdleHint).toBe(false);
});

test.each([
  ['one fact', conclusionWith([first]), {}, true],
  ['two facts', conclusionWith([first, second]), {}, false],
  ['a fact and the hint about heartbeats', conclusionWith([first]), { hasIdleHint: true }, false],
  ['only that hint', conclusionWith([]), { hasIdleHint: true }, true],
  ['a fact and an answer', conclusionWith([first, answer]), { question: 'Is it?' }, false],
  ['a fact and a question above the headline', conclusionWith([first], 'answer'), { question: 'Is it?' }, false],
  ['a small window, which shows no ordinary facts', conclusionWith([first, second]), { isCompact: true }, true],
  ['an essential fact in a small window', conclusionWith([essential]), { isCompact: true }, false],
])('whether a line is free for the turning point with %s', (_, conclusion, room, expected) => {
  expect(chooseLines(conclusion, { question: null, ...room }).hasFreeLine).toBe(expected);
});
