import * as fc from 'fast-check';
import { createElement, Fragment, Suspense, use, type ReactNode } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { createRoot, type Root } from 'react-dom/client';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { findStaleTexts, TRANSLATORS } from '#testing/languages/page-translators.ts';
import { LazyPart } from './loading/lazy.tsx';
import { tolerateTranslation } from './page-translation.ts';
import { LabContext } from './use-lab.ts';

let container: HTMLElement;
let root: Root;
let stopWatching: () => void;

beforeEach(() => {
  container = document.body.appendChild(document.createElement('div'));
  root = createRoot(container, { onCaughtError: () => {} });
  stopWatching = tolerateTranslation(container);
});

afterEach(() => {
  root.unmount();
  stopWatching();
  container.remove();
});

/** Renders a paragraph and returns its text. Observers run first, as they do after a translator's task. */
async function show(...children: readonly ReactNode[]): Promise<string> {
  await Promise.resolve();
  flushSync(() => root.render(createElement('p', null, ...children)));
  return container.textContent.replaceAll('\u200b', '');
}

const name = createElement('b', null, 'n1');
const Words = ({ text }: { readonly text: string | Promise<string> }) => (typeof text === 'string' ? text : use(text));

const word = fc.constantFrom(' votes for ', 'n2', '3', ' ', '');
const piece = fc.tuple(word, word).chain(([a, b]) =>
  fc.constantFrom<{ node: ReactNode; text: string }>(
    { node: a, text: a },
    { node: createElement(Words, { text: a }), text: a },
    { node: createElement('b', null, a), text: a },
    { node: createElement('b', null, a, b), text: a + b },
    {
      node: [a, b].map((text, index) => createElement(Fragment, { key: a === b ? index : text }, text)),
      text: a + b,
    },
    { node: createPortal(a, document.createElement('div')), text: '' },
  ),
);

describe.each(TRANSLATORS)('translated by $browser', ({ translate }) => {
  test('a paragraph shows its current text after any series of changes', async () => {
    const steps = fc.array(fc.tuple(fc.array(piece, { maxLength: 5 }), fc.boolean()));
    await fc.assert(
      fc.property(steps, async (changes) => {
        for (const [pieces, isTranslated] of changes) {
          expect(await show(...pieces.map(({ node }) => node))).toBe(pieces.map(({ text }) => text).join(''));
          expect(findStaleTexts(container)).toEqual([]);
          if (isTranslated) translate();
        }
      }),
    );
  });

  test('a paragraph keeps its translation until it changes, and its button keeps the focus', async () => {
    const button = createElement('button');
    await show(name, ' is in term ', 1, button);
    expect(translate()).toBeGreaterThan(0);
    const translated = container.innerHTML;
    container.querySelector('button')!.focus();
    await show(name, ' is in term ', 1, button);
    expect(container.innerHTML).toBe(translated);
    expect(await show(name, ' is in term ', 2, button)).toBe('n1 is in term 2');
    expect(document.activeElement?.localName).toBe('button');
  });

  test('suspended text stays hidden', async () => {
    const part = (text: string | Promise<string>) =>
      createElement(Suspense, { fallback: 'loading ' }, createElement(Words, { text }));
    const pending = part(new Promise(() => {}));
    await show(part('old '), 1);
    await show(pending, 1);
    translate();
    expect(await show(pending, 2)).toBe('loading 2');
    translate();
    expect(await show(part('new '), 2)).toBe('new 2');
  });

  test('findStaleTexts reports a number that froze in an unprotected page', async () => {
    stopWatching();
    await show('term ', 1);
    translate();
    await show('term ', 2);
    expect(findStaleTexts(container)).toEqual(['<p> shows "term 1" instead of "term 2"']);
  });
});

test('a part that has lost a node is mounted again three times, and then reports the error', async () => {
  stopWatching();
  const showProblem = vi.fn<Lab['showProblem']>();
  const lab = { showProblem, store: { getState: () => ({}) } } as unknown as Lab;
  const part = (text: string | null) =>
    createElement(LabContext, { value: lab }, createElement(LazyPart, null, createElement('i', null, name, text)));
  for (const expected of ['n1', 'n1', 'n1', '']) {
    expect(showProblem).not.toHaveBeenCalled();
    await show(part(' is down'));
    TRANSLATORS[0].translate();
    expect(await show(part(null))).toBe(expected);
  }
  expect(showProblem).toHaveBeenCalledOnce();
});
