/**
 * Imitates what "Translate this page" does to the document, without changing the words. Each function is
 * self-contained, so that Playwright can run it in the page.
 */

/** Chrome swaps each text node for two nested `font` elements. Returns how many texts it has swapped. */
function translateLikeChrome(): number {
  const spared = 'font, svg, code, script, style, noscript, textarea, option, [contenteditable]';
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const texts: Text[] = [];
  while (walker.nextNode()) {
    const text = walker.currentNode as Text;
    const parent = text.parentElement!;
    if (/\w/.test(text.data) && parent.translate && parent.closest(spared) === null) texts.push(text);
  }
  for (const text of texts) {
    const font = document.createElement('font');
    font.appendChild(document.createElement('font')).textContent = text.data;
    text.replaceWith(font);
  }
  return texts.length;
}

/**
 * Firefox translates a block as HTML, so adjacent texts come back as one. It refills the old text nodes from the first
 * onwards, and leaves out the spare ones. Returns how many elements it has refilled.
 */
function translateLikeFirefox(): number {
  const spared = 'code, script, style, noscript, textarea, [contenteditable], [translate=no]';
  let count = 0;
  for (const element of document.body.querySelectorAll('*')) {
    const texts = [...element.childNodes].filter((node) => node instanceof Text);
    if (texts.length === 0 || element.closest(spared) !== null || element.querySelector(':focus') !== null) continue;
    const parts: (Node | string)[] = [];
    for (const node of element.childNodes) {
      if (!(node instanceof Text)) parts.push(node);
      else parts.push(typeof parts.at(-1) === 'string' ? (parts.pop() as string) + node.data : node.data);
    }
    // Many languages put a word before a name that starts a sentence. An invisible character represents that word.
    const startsWithName = parts[0] instanceof HTMLElement && getComputedStyle(parts[0]).display === 'inline';
    if (startsWithName && texts.some(({ data }) => /\w \w/.test(data))) parts.unshift('\u200b');
    else if (parts.length === element.childNodes.length) continue;
    const refill = (data: string): Text => Object.assign(texts.shift() ?? new Text(), { data });
    element.replaceChildren(...parts.map((part) => (typeof part === 'string' ? refill(part) : part)));
    count++;
  }
  return count;
}

export const TRANSLATORS = [
  { browser: 'Chrome', translate: translateLikeChrome },
  { browser: 'Firefox', translate: translateLikeFirefox },
] as const;

interface Fiber {
  readonly child: Fiber | null;
  readonly sibling: Fiber | null;
  readonly stateNode: unknown;
  readonly memoizedProps: unknown;
}

/** Lists the elements whose text is not what React last rendered into them. `container` is that of React's root. */
export function findStaleTexts(container: Element): readonly string[] {
  const stale: string[] = [];
  const check = (fiber: Fiber, element: Element): void => {
    const { children } = fiber.memoizedProps as { children?: unknown };
    const wanted =
      typeof children === 'string' || typeof children === 'number' ? String(children) : readChildren(fiber);
    const shown = [...element.childNodes]
      .map((node) => (node instanceof Text || node.nodeName === 'FONT' ? node.textContent : '□'))
      .join('')
      .replaceAll('\u200b', '');
    // Code other than React may fill an element that has no children, or add elements to one.
    const isComparable = children !== undefined && /[^□]/.test(shown + wanted);
    if (isComparable && shown !== wanted.replaceAll('\u200b', '') && element.checkVisibility())
      stale.push(`<${element.localName}> shows "${shown}" instead of "${wanted}"`);
  };
  const readChildren = (parent: Fiber): string => {
    let text = '';
    for (let fiber = parent.child; fiber !== null; fiber = fiber.sibling) {
      const node = fiber.stateNode;
      if (node instanceof Text) text += fiber.memoizedProps as string;
      else if (node instanceof Element) {
        check(fiber, node);
        text += '□';
      } else if (node instanceof Object && 'containerInfo' in node) readChildren(fiber);
      else text += readChildren(fiber);
    }
    return text;
  };
  const [, root] = Object.entries(container).find(([key]) => key.startsWith('__reactContainer$'))!;
  readChildren((root as { stateNode: { current: Fiber } }).stateNode.current);
  return stale;
}
