/** Checks that every scheme, setting, step and error has a text. */
import { describe, expect, test } from 'vitest';
import { LANGUAGES } from '#testing/languages/languages.ts';
import { built } from '#placement/build.ts';
import { TWEMPROXY_HASHES } from '#placement/hashes/twemproxy.ts';
import { HASHES } from '#placement/hashes/hashes.ts';
import { member, PlacementError, type Scheme } from '#placement/placement.ts';
import { givenRing } from '#placement/schemes/given-ring.ts';
import { SCHEMES } from '#placement/schemes/schemes.ts';
import { errorText, placementStrings, stepText } from './strings.ts';

const KEYS = ['{user}.name', ...Array.from({ length: 24 }, (_, i) => `key-${i}`)];

const sources = import.meta.glob<string>('/src/placement/{,schemes/}*.ts', {
  eager: true,
  import: 'default',
  query: '?raw',
});
const code = Object.entries(sources)
  .filter(([path]) => !path.endsWith('.test.ts'))
  .map(([, source]) => source)
  .join('\n');

describe.each(LANGUAGES)('in %s', (language) => {
  const strings = placementStrings[language];

  test('exactly the existing schemes have a name, a description, a guarantee and a limitation', () => {
    expect(Object.keys(strings.schemes).toSorted()).toEqual(SCHEMES.map(({ id }) => id).toSorted());
    for (const { name, text, promises, lacks } of Object.values(strings.schemes)) {
      expect(name).not.toMatch(/[.。]$/);
      for (const sentence of [text, promises, lacks]) expect(sentence).toMatch(/^[^\n]{5,150}[.。]$/);
    }
  });

  test('exactly the existing settings have a title and a text', () => {
    const keys = new Set(SCHEMES.flatMap(({ settings }) => settings.map(({ key }) => key)));
    expect(Object.keys(strings.settings).toSorted()).toEqual([...keys].toSorted());
  });

  test('exactly the existing options have a text, apart from hash functions and numbers', () => {
    const settings = SCHEMES.flatMap((scheme) => scheme.settings);
    const options = new Set(settings.flatMap((setting) => (setting.kind === 'choice' ? setting.options : [])));
    expect(Object.keys(strings.values).toSorted()).toEqual(
      [...options]
        .filter(
          (option) => !HASHES.has(option) && !TWEMPROXY_HASHES.some(({ id }) => id === option) && !/^\d+$/.test(option),
        )
        .toSorted(),
    );
  });

  test('exactly the errors that are thrown have a message', () => {
    const thrown = [...code.matchAll(/(?:new PlacementError|refuseEntry)\(\s*'([a-z-]+)'/g)].map(([, id]) => id!);
    expect(thrown.length).toBeGreaterThan(6);
    expect(Object.keys(strings.errors).toSorted()).toEqual([...new Set(thrown)].toSorted());
    for (const id of Object.keys(strings.errors))
      expect(errorText(new PlacementError(id, { member: 'a\nb' }), language)).toMatch(/^[^\n]+[^.\n]$/);
  });

  test('exactly the steps that lookups take have a sentence', { tags: 'slow' }, () => {
    const seen = new Set<string>();
    const say = (
      scheme: Scheme,
      settings: { readonly [key: string]: string | number } = {},
      keys: readonly string[] = KEYS,
    ): void => {
      const members = [member('a', { weight: 2 }), member('b', { up: false }), member('c')].map((one, i) => ({
        ...one,
        positions: [i],
      }));
      const given = { keys: KEYS, before: null };
      for (const placement of [
        built(scheme, members, settings, given),
        built(
          scheme,
          members.map((one) => ({ ...one, up: false })),
          settings,
          given,
        ),
      ]) {
        for (const key of keys)
          for (const step of placement.lookup(key)) {
            seen.add(
              strings.steps[`${scheme.id} ${step.step}`] === undefined ? step.step : `${scheme.id} ${step.step}`,
            );
            expect(stepText(scheme, step, language)).toMatch(/^[^\n]+[.:。：]$|^\w+[:：] ?[\d.e+-]+$/);
            expect(stepText(scheme, step, language)).not.toMatch(/undefined|NaN|\[object/);
          }
      }
    };
    for (const scheme of SCHEMES)
      say(scheme, scheme.id === 'range' ? { most: 1, least: 0 } : scheme.id === 'bounded' ? { epsilon: 0.01 } : {});
    say(
      SCHEMES.find(({ id }) => id === 'jump')!,
      { keys: 'numbers' },
      ['7'],
    );
    say(
      SCHEMES.find(({ id }) => id === 'seed-ring')!,
      { reading: 'written' },
    );
    say(givenRing(8, new Map()), {}, ['7']);
    expect([...seen].toSorted()).toEqual(Object.keys(strings.steps).toSorted());
  });
});
