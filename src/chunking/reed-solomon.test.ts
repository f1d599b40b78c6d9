import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { invert, multiply, power } from './galois.ts';
import { decodeParts, encodeParts, encodingMatrix, rebuildParts } from './reed-solomon.ts';

const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString('hex');

test('the field has the expected products, and every element except 0 has an inverse', () => {
  expect([multiply(3, 7), multiply(2, 142), multiply(200, 200), power(2, 8)]).toEqual([9, 1, 158, 29]);
  for (let value = 1; value < 256; value += 1) expect(multiply(value, power(value, 254))).toBe(1);
});

test('a singular matrix cannot be inverted', () => {
  expect(() => invert([Uint8Array.of(1, 2), Uint8Array.of(2, 4)])).toThrow(/singular/);
});

test('the parity rows and parts have known values', () => {
  const parityRows = (data: number, parity: number) =>
    encodingMatrix({ data, parity })
      .slice(data)
      .map((row) => row.join(' '));
  const parityParts = (data: number, parity: number, bytes: Uint8Array) =>
    encodeParts({ data, parity }, bytes).slice(data).map(hex);
  expect(parityRows(4, 2)).toEqual(['27 28 18 20', '28 27 20 18']);
  expect(parityRows(6, 3)).toEqual(['7 6 5 4 3 2', '6 7 4 5 2 3', '160 223 223 183 254 232']);
  expect(parityParts(4, 2, Buffer.from('erasure!'))).toEqual(['2866', '5496']);
  expect(parityParts(6, 3, Buffer.from('six and three make nine.'))).toEqual(['405d94bb', '4119d2ff', 'acefccb9']);
  // Backblaze's JavaReedSolomon gives the same result for this input.
  expect(parityParts(5, 5, Uint8Array.of(0, 1, 4, 5, 2, 3, 6, 7, 8, 9)).join(' ')).toBe('0c0d 0a0b 0e0f 5a5b 5e5f');
});

test('every choice of six or more parts out of nine restores the data, and no smaller one does', () => {
  const code = { data: 6, parity: 3 };
  const bytes = Buffer.from('six and three make nine');
  const parts = encodeParts(code, bytes);
  for (let choice = 0; choice < 2 ** 9; choice += 1) {
    const left = parts.map((part, at) => (choice & (1 << at) ? part : null));
    const restored = decodeParts(code, left, bytes.length);
    expect(restored && hex(restored)).toBe(left.filter(Boolean).length >= 6 ? hex(bytes) : null);
  }
});

test('lost data and parity parts are rebuilt for any code and length', { tags: 'slow' }, async () => {
  const cases = fc.record({ data: fc.integer({ min: 1, max: 12 }), parity: fc.nat(5) }).chain((code) => {
    const numbers = [...Array(code.data + code.parity).keys()];
    return fc.tuple(
      fc.constant(code),
      fc.uint8Array({ maxLength: 50 }),
      fc.subarray(numbers, { maxLength: code.parity }),
    );
  });
  await fc.assert(
    fc.property(cases, ([code, bytes, lost]) => {
      const parts = encodeParts(code, bytes);
      const left = parts.map((part, at) => (lost.includes(at) ? null : part));
      expect(rebuildParts(code, left, lost)).toEqual(lost.map((at) => parts[at]));
      expect(decodeParts(code, left, bytes.length)).toEqual(bytes);
    }),
  );
});

test('a code with one data part makes plain copies', () => {
  expect(encodeParts({ data: 1, parity: 2 }, Uint8Array.of(7, 200)).map(hex)).toEqual(['07c8', '07c8', '07c8']);
});
