import { expect, test } from 'vitest';
import type { Lane, Span } from '#model/panels/panels.ts';
import { conclusionOf } from './conclusion.ts';

const HEADLINES = { split: 'split', blocked: 'blocked', open: 'open', commit: 'commit', abort: 'abort' };
const COMMIT = { at: 0, outcome: 'commit', text: '' } as const;

function lane(...kinds: readonly Span['kind'][]): Lane {
  const spans = kinds.map((kind) => ({ from: 0, to: null, kind, label: '', text: '' }));
  return { node: 'n1', role: '', tone: 'idle', spans, locks: [], marks: [] };
}

test.each([
  ['open', 'plain', [lane('inDoubt')], null, false],
  ['commit', 'plain', [lane('committed'), lane('inDoubt')], COMMIT, false],
  ['blocked', 'warn', [lane('committed', 'down'), lane('inDoubt')], COMMIT, true],
  ['split', 'bad', [lane('committed', 'down'), lane('inDoubt', 'aborted')], COMMIT, false],
  ['split', 'bad', [lane('inDoubt'), lane('aborted')], COMMIT, false],
] as const)('the headline of a transaction can be %s', (headline, mood, lanes, decision, blocked) => {
  expect(conclusionOf({ lanes, decision, blocked, lines: [] }, false, HEADLINES)).toEqual({
    headline,
    mood,
    lines: [],
  });
});
