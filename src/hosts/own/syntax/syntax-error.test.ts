/** Damages each line of a file in turn, and checks where the error is reported. */
import { describe, expect, test } from 'vitest';
import raft from '#protocols/own/examples/raft.ts?raw';
import starter from '#protocols/own/track/files/starter.ts?raw';
import { sample } from '#testing/vitest/sample.ts';
import { findParseError } from './compile.ts';
import { maskText } from './mask.ts';
import { explainSyntaxError } from './syntax-error.ts';

test.each([
  ["f<A, B>({\n  a() {\n    send({ type: 'Vote' term: 1 });\n  },\n});", 'expected "," (line 3, column 25)'],
  ['f<A, B>({\n  a: 1\n\n  b: 2,\n});', '"," seems to be missing here (line 2, column 7)'],
  ['function f() {\n  if (a) {\n    b();\n  c();\n}\nd();', '"}" seems to be missing here (line 3, column 9)'],
  ["a('b);\nc('d');", 'lacks a quote (line 1, column 3)'],
  ['a(`b);\nc();\nd(`e`);', '"`" seems to be missing here (line 1, column 5)'],
])('%j is reported as %s', (source, message) => {
  const before = SyntaxError;
  expect(explainSyntaxError(source).message).toContain(message);
  expect(SyntaxError).toBe(before);
});

describe.each([
  ['the starter', starter],
  ['the example Raft', raft],
])('in %s', { tags: 'slow' }, (_, source) => {
  const MISTAKES = [
    ['a stray operator', /(?<=\S)(?= *$)/, ' %%'],
    ['a missing comma', /,/, ''],
    ['a missing colon', /:/, ''],
    ['a missing quote', /'/, ''],
    ['a missing (', /\(/, ' '],
    ['a missing )', /\)/, ''],
    ['a missing ]', /\]/, ''],
    ['a missing {', /\{/, ''],
    ['a missing }', /\}/, ''],
    ['an extra (', /\(/, '(('],
    ['an extra {', /\{/, '{{'],
    ['an extra }', /\}/, '}}'],
  ] as const;

  test.each(sample('syntax errors', MISTAKES, { oneIn: 3 }))(
    '%s is reported on its line',
    (_name, pattern, replacement) => {
      const [lines, masked] = [source.split('\n'), maskText(source).split('\n')];
      const reports = lines.flatMap((text, i) => {
        const match = pattern.exec(masked[i]!);
        if (match === null) return [];
        const damaged = text.slice(0, match.index) + replacement + text.slice(match.index + match[0].length);
        const file = lines.with(i, damaged).join('\n');
        if (findParseError(file) === null) return [];
        const { line, message } = explainSyntaxError(file);
        // A bracket that began its line belongs after the previous token just as well.
        const isLeading = replacement === '' && text.slice(0, match.index).trim() === '';
        const previous = masked.slice(0, i).findLastIndex((one) => one.trim() !== '') + 1;
        return [line === i + 1 || (isLeading && line === previous) ? null : `${i + 1}: ${damaged}: ${message}`];
      });
      expect(reports.length).toBeGreaterThan(0);
      expect(reports.filter((report) => report !== null)).toEqual([]);
    },
  );
});
