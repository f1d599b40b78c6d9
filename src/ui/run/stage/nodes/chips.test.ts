import { expect, test } from 'vitest';
import { displayWidth } from '#base/display-width.ts';
import { chipsIn, inParts } from './chips.ts';

test.each([
  ['x = 1, y = 22', ['x = 1', 'y = 22']],
  ['waits for a vote', ['waits for a', 'vote']],
  ['已预提交，等待确认', ['已预提交', '等待确认']],
  ['等待 n2 的投票', ['等待 n2', '的投票']],
  ['正在等待协调者决定', ['正在等待', '协调者决定']],
  ['已提交', ['已提交']],
])('inParts splits %j so that each part fits in twelve columns', (text, parts) => {
  const split = inParts({ text, state: 'note' }, (part) => displayWidth(part.text) <= 12);
  expect(split.map((part) => part.text)).toEqual(parts);
});

test.each([
  [120, 'yes'],
  [76, undefined],
])('in %i px, an outcome keeps its whole word and has the icon %s', (right, icon) => {
  const slot = { left: 0, right, top: 0, bottom: 22, side: 'below' } as const;
  const type = { main: 13, small: 11, min: 10, isLarge: false };
  const [chip] = chipsIn(slot, [{ text: 'committed', state: 'plain', icon: 'yes' }], [], type);
  expect([chip!.text, chip!.icon]).toEqual(['committed', icon]);
});
