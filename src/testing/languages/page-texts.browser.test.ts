import { expect, test } from 'vitest';
import { seen } from './page-walk.ts';

test('text that is in no string table is reported, wherever it appears', async () => {
  seen.untranslated();
  seen.place = 'here';
  const button = document.createElement('button');
  button.textContent = 'Press this';
  button.title = `⟦Press⟧ twice`;
  document.body.append(button);
  document.createElement('canvas').getContext('2d')!.fillText('Drawn', 0, 0);
  expect(seen.untranslated()).toEqual(['here, canvas: Drawn', 'here, title: twice', 'here, button: Press this']);
  button.remove();
});

test('the name of an SVG control may repeat a drawn command, but the rest of it is checked', () => {
  seen.untranslated();
  seen.place = 'here';
  const holder = document.createElement('div');
  const control = (name: string) => `<g aria-label="${name}"><text>c1</text><text>count</text></g>`;
  holder.innerHTML = `<svg>${control('c1, count, ⟦idle⟧')}${control('c1, count, busy')}</svg>`;
  document.body.append(holder);
  expect(seen.untranslated()).toEqual(['here, aria-label: , busy']);
  holder.remove();
});
