import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import twoPhase from '#protocols/two-phase/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { SentenceAt } from './SentenceAt.tsx';

function render(text: string, id = 'all-or-nothing'): string {
  const { scenario, moments } = playedBranch(twoPhase, id);
  const props = { text, view: twoPhase.views.en, servers: scenario.servers, world: moments.at(-1)!.world };
  return renderToStaticMarkup(createElement(SentenceAt, props));
}

test.each(['cart = milk+eggs', 'x = 1.5', 'x = dark-red', 'my-key = 1', 'user-42 = 1', 'user:1 = a'])(
  'the whole of %s is highlighted',
  (write) => {
    expect(render(`It writes ${write}.`)).toContain(`>${write}</span>.`);
  },
);

test('a server has no colour if it could be that of another client’s transaction', () => {
  expect(render('n2 waited.')).toContain('color');
  expect(render('n2 waited.', 'deadlock')).not.toContain('color');
});
