/** Damaged copies of valid input, for property tests of readers. */
import * as fc from 'fast-check';

const FRAGMENTS = [
  '',
  '\n',
  '\r',
  '\t',
  ' ',
  '"',
  '\\',
  ',',
  ';',
  ':',
  '|',
  '#',
  '{',
  '}',
  '[',
  ']',
  '-',
  '0',
  '1e999',
  '\0',
  '\ufeff',
  '\u2028',
  '\ud800',
  '__proto__',
];

/** The text with up to four ranges deleted, repeated or replaced. */
export function mutatedText(text: string): fc.Arbitrary<string> {
  const edit = fc.tuple(fc.nat(text.length), fc.nat(12), fc.option(fc.constantFrom(...FRAGMENTS)));
  return fc.array(fc.noBias(edit), { minLength: 1, maxLength: 4 }).map((edits) =>
    edits.reduce((result, [start, length, fragment]) => {
      const replacement = fragment ?? result.slice(start, start + length).repeat(3);
      return result.slice(0, start) + replacement + result.slice(start + length);
    }, text),
  );
}

/** Marks where deep nesting goes, because `JSON.stringify` could not write it. */
const DEEP = 'deeply nested';
const VALUES: readonly unknown[] = [
  null,
  true,
  -1,
  0.5,
  1e21,
  '',
  'x',
  '__proto__',
  [],
  [null],
  [[1]],
  {},
  { toString: 1 },
  DEEP,
];

/** Valid JSON in which one value, at any depth, is replaced by a value of another shape, or by `depth` nested arrays. */
export function mutatedJson(value: unknown, depth = 20_000): fc.Arbitrary<string> {
  let count = 0;
  JSON.stringify(value, (_, item: unknown) => ((count += 1), item));
  return fc.noBias(fc.tuple(fc.nat(count - 1), fc.constantFrom(...VALUES))).map(([target, replacement]) => {
    let index = 0;
    const text = JSON.stringify(value, (_, item: unknown) => (index++ === target ? replacement : item));
    return text.replace(`"${DEEP}"`, () => '['.repeat(depth) + ']'.repeat(depth));
  });
}
