import { expect, test } from 'vitest';
import { legendOf } from './Legend.tsx';
import { stageStrings } from './strings/strings.ts';

const strings = stageStrings.en;
const shown = (...args: Parameters<typeof legendOf>) => legendOf(...args).map(({ mark, text }) => [mark, text]);

test('what the plugin says of a mark stands for what the stage would say', () => {
  const blocked = shown([{ mark: 'blocked', text: 'in doubt' }], strings, false).filter(([mark]) => mark === 'blocked');
  expect(blocked).toEqual([['blocked', 'in doubt']]);
  expect(shown([], strings, false)).toContainEqual(['blocked', strings.marks.blocked]);
});
test('marks of panels are explained beside them, also those that sound like marks of the stage', () => {
  const all = shown(
    [
      { mark: 'lost', text: 'a write that is lost' },
      { mark: 'down', text: 'the participant is down' },
      { mark: 'inDoubt', text: 'in doubt' },
    ],
    strings,
    false,
  );
  expect(all).toContainEqual(['lost', strings.marks.lost]);
  expect(all).toContainEqual(['down', strings.marks.down]);
  expect(all.map(([mark]) => mark)).not.toContain('inDoubt');
  expect(new Set(all.map(([mark]) => mark)).size).toBe(all.length);
});
test('a lost connection is explained where there are connections', () => {
  expect(
    [true, false].map((connections) => shown([], strings, connections).some(([mark]) => mark === 'reset')),
  ).toEqual([true, false]);
});
