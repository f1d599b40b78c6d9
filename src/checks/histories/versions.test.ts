/** The histories of MIT 6.5840's key-value labs, and those of Jepsen's etcd test. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { assumed, checkText, porcupine, serial, suggested } from '#testing/histories/histories.ts';

const put = (Value: string, Version: number, Err = 'OK') =>
  [
    { Op: 1, Key: 'k', Value, Version },
    { Value: '', Version: 0, Err },
  ] as const;
const get = (Value: string, Version: number, Err = 'OK') =>
  [
    { Op: 0, Key: 'k', Value: '', Version: 0 },
    { Value, Version, Err },
  ] as const;
type Exchange = ReturnType<typeof put | typeof get>;

function descriptionOf([input, output]: Exchange): string {
  return input.Op === 0
    ? `get('k') -> ('${output.Value}', '${output.Version}', '${output.Err}')`
    : `put('k', '${input.Value}', '${input.Version}') -> ('${output.Err}')`;
}

function page(partitions: readonly (readonly object[])[]): string {
  const Annotations = [{ ClientId: 0, Tag: '$ Test Info', Start: 0, End: 0, Description: 'Test: one client' }];
  const data = { Partitions: partitions.map((History) => ({ History, PartialLinearizations: [] })), Annotations };
  return `<!doctype html>\n<script>\n      const data = ${JSON.stringify(data)}\n\n      render(data)\n</script>`;
}

const drawn = (descriptions: readonly string[], from = 0) =>
  descriptions.map((Description, at) => ({ ClientId: 0, Start: from + 2 * at, End: from + 2 * at + 1, Description }));

describe('versioned-key-value', () => {
  const cases: readonly (readonly [string, boolean, ...Exchange[]])[] = [
    ['two puts succeed at version 0', false, put('a', 0), put('b', 0)],
    ['the second put is refused', true, put('a', 0), put('b', 0, 'ErrVersion'), get('a', 1)],
    ['a put at the current version is refused', false, put('a', 0), put('b', 1, 'ErrVersion')],
    ['a key is missing', true, get('', 0, 'ErrNoKey')],
    ['a key is lost', false, put('', 0), get('', 0, 'ErrNoKey')],
    ['a get has the wrong version', false, put('a', 0), get('a', 2)],
    ['ErrMaybe at the current version', true, put('a', 0, 'ErrMaybe'), get('a', 1)],
    ['ErrMaybe at the current version has no effect', false, put('a', 0, 'ErrMaybe'), get('', 0, 'ErrNoKey')],
    ['ErrMaybe takes effect after its return', false, put('b', 1, 'ErrMaybe'), put('a', 0), get('b', 2)],
    ['a put returns ErrNoKey, which the course does not accept', false, put('a', 1, 'ErrNoKey')],
    ['a put finds no key although there is one', false, put('a', 0), put('b', 5, 'ErrNoKey')],
    ['values contain punctuation', true, put(`{"Id":0}', '1') -> (`, 0), get(`{"Id":0}', '1') -> (`, 1)],
  ];
  test.for(cases)('%s: %s', ([, verdict, ...exchanges]) => {
    for (const text of [porcupine(...exchanges), page([drawn(exchanges.map(descriptionOf))])])
      expect(checkText(text).summary).toBe(`versioned-key-value ${verdict}`);
  });

  test('the zeros in the fields of other operations are not reported as ignored', () => {
    expect(assumed(checkText(porcupine(put('a', 0), get('a', 1))))).not.toContain('the field');
  });

  test.each([' OK ', 'OK.', 'ok', '\uff2f\uff2b'])('"%s" is a success and not an unfamiliar error', (word) => {
    expect(checkText(porcupine(put('a', 0), put('b', 0, word))).checkResult.verdict).toBe(false);
  });

  test('with another model, the version is an unused field', () => {
    const text = porcupine(put('a', 0), put('b', 5), get('b', 2));
    const answer = checkText(text, { model: 'key-value' });
    expect([answer.summary, suggested(answer)[0]]).toEqual(['key-value unknown', 'model versioned-key-value']);
    expect(checkText(text, { ignore: 'Version' }).summary).toBe('key-value true');
  });

  test('an error that the course does not accept is pointed out', () => {
    expect(assumed(checkText(porcupine(put('a', 0, 'ErrWrongLeader'), put('a', 0))))).toContain(
      'may return ErrWrongLeader, although',
    );
  });

  test.each(['ErrWrongLeader', 'ErrWrongGroup', ''])(
    'a page on which a call returns "%s" fails, as the course’s test did',
    (error) => {
      const check = (last: Exchange) => checkText(page([drawn([put('a', 0), last].map(descriptionOf))])).checkResult;
      expect(check(put('b', 1, error)).firstBad!.why!.en).toBe(
        `the put returned "${error}", but the model of MIT 6.5840 accepts only OK, ErrVersion and ErrMaybe`,
      );
      expect([check(get('', 0, error)).verdict, check(get('a', 0, error)).verdict]).toEqual([false, true]);
    },
  );

  test('a put may return the version that it created, but no other', () => {
    const returning = (Version: number) => porcupine([put('a', 0)[0], { Err: 'OK', Version }], get('a', 1));
    expect([1, 7].map((version) => checkText(returning(version)).checkResult.verdict)).toEqual([true, 'unknown']);
  });

  test('concurrent histories get the verdict of a search through all orders', { tags: 'slow' }, async () => {
    type Timed = { readonly exchange: Exchange; readonly Start: number; readonly End: number };
    const fits = (left: readonly Timed[], value: string, version: number): boolean =>
      left.length === 0 ||
      left.some((one) => {
        if (left.some(({ End }) => End < one.Start)) return false;
        const [[input, output], rest] = [one.exchange, left.filter((other) => other !== one)];
        if (input.Op === 0) return output.Value === value && output.Version === version && fits(rest, value, version);
        if (input.Version !== version) return output.Err !== 'OK' && fits(rest, value, version);
        return output.Err !== 'ErrVersion' && fits(rest, input.Value, version + 1);
      });
    const [value, version] = [fc.constantFrom('a', 'b'), fc.nat(2)];
    const puts = fc
      .tuple(value, version, fc.constantFrom('OK', 'ErrVersion', 'ErrMaybe', 'ErrMaybe'))
      .map((all) => put(...all));
    const exchange = fc.oneof(
      puts,
      puts,
      fc.tuple(value, version).map((all) => get(...all)),
    );
    const timed = fc
      .tuple(exchange, fc.nat(6), fc.nat(6))
      .map(([one, Start, length]) => ({ exchange: one, Start, End: Start + length }));
    const verdicts: boolean[] = [];
    await fc.assert(
      fc.property(fc.array(timed, { minLength: 2, maxLength: 5 }), (all) => {
        const history = all.map(({ exchange: one, ...times }, ClientId) => ({
          ClientId,
          ...times,
          Description: descriptionOf(one),
        }));
        verdicts.push(fits(all, '', 0));
        expect(checkText(page([history])).checkResult.verdict).toBe(verdicts.at(-1));
      }),
      { numRuns: 300 },
    );
    expect(verdicts.filter(Boolean).length).toBeGreaterThan(20);
  });
});

describe('other pages', () => {
  test('a page with only annotations has nothing to check', () => {
    expect(checkText(page([])).coverage).toMatchObject({ operations: 0, isEmpty: true });
  });

  test('partitions are separate objects even if the descriptions have no key', () => {
    expect(checkText(page([drawn(['write(1)']), drawn(['read() -> nil'], 10)])).checkResult.verdict).toBe(true);
  });

  test('no part of a description is dropped', () => {
    const unused = (...descriptions: string[]) =>
      checkText(page([drawn(descriptions)])).unusedFields.map(({ name }) => name);
    expect(unused("append('k', 'a') -> 'zzz'", "get('k') -> 'a'")).toEqual(['result']);
    expect(unused('put("k", "a") -> ok, rev: 3', 'get("k") -> "a", rev: 2')).toEqual(['rev']);
    expect(() => unused("get('k') -> ('a', true)")).toThrow('cannot be read');
  });
});

test.for<readonly [boolean, ...string[]]>([
  [true, 'write [0 [nil 3]] -> [0 [1 3]]', 'read [0 [nil nil]] -> [0 [1 3]]'],
  [true, 'read [nil nil]', 'info write [nil 3]', 'cas [nil [3 4]] -> [2 [3 4]]', 'read [nil nil] -> [2 4]'],
  [false, 'write [0 [nil 3]] -> [0 [1 3]]', 'write [0 [nil 3]] -> [0 [2 3]]', 'read [0 [nil nil]] -> [0 [1 3]]'],
  [false, 'write [nil 3] -> [1 3]', 'write [nil 4] -> [1 4]'],
  [false, 'write [nil 3] -> [1 3]', 'cas [nil [2 4]] -> [2 [2 4]]'],
  [false, 'write [nil 3] -> [1 3]', 'read [nil nil]'],
])('versioned-register %s: %s, %s', ([verdict, ...operations]) => {
  expect(checkText(serial(...operations)).summary).toBe(`versioned-register ${verdict}`);
});
