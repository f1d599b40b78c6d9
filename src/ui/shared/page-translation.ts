/**
 * Keeps React working while the browser translates the page. A translator replaces or reorders text nodes, and React
 * would go on updating the old ones (React issue 11538). So an element gets its own nodes back just before React next
 * changes it, and the browser then translates it again. Elements that no translator has changed are left alone.
 */

/** The fields of React's internal tree that say what it has rendered. */
interface Fiber {
  readonly tag: number;
  readonly return: Fiber | null;
  readonly child: Fiber | null;
  readonly sibling: Fiber | null;
  readonly alternate: Fiber | null;
  readonly stateNode: unknown;
  readonly memoizedProps: unknown;
  readonly memoizedState: unknown;
}

const TAGS = { root: 3, portal: 4, offscreen: 22 };
const CHILD_METHODS = ['appendChild', 'insertBefore', 'removeChild'] as const;

interface Rendered {
  readonly node: Node;
  /** Null for an element. */
  readonly text: string | null;
}

/** Returns a function that stops watching. */
export function tolerateTranslation(container: Element): () => void {
  const observer = new MutationObserver((records) => {
    const parents = records.filter(removesReactText).map(({ target }) => target);
    for (const parent of new Set(parents)) {
      const fiber = findCurrent(fiberOf(parent));
      if (fiber === null) continue;
      const rendered = listRendered(fiber);
      if (!isIntact(parent, rendered)) restoreBeforeNextChange(parent, rendered);
    }
  });
  observer.observe(container, { childList: true, subtree: true });
  return () => observer.disconnect();
}

/** A text that is an element's only child has no fiber. It is safe, because React sets it through the element. */
function removesReactText({ removedNodes }: MutationRecord): boolean {
  return [...removedNodes].some((node) => node instanceof Text && fiberOf(node) !== null);
}

function fiberOf(node: Node): Fiber | null {
  const key = Object.keys(node).find((name) => name.startsWith('__reactFiber$'));
  return key === undefined ? null : (Reflect.get(node, key) as Fiber);
}

/** React keeps two versions of a fiber. Returns the one on screen, or null if it has been unmounted. */
function findCurrent(fiber: Fiber | null): Fiber | null {
  if (fiber === null) return null;
  if (fiber.tag === TAGS.root) return (fiber.stateNode as { current: Fiber }).current;
  return childrenOf(findCurrent(fiber.return)).find((child) => child === fiber || child === fiber.alternate) ?? null;
}

function childrenOf(fiber: Fiber | null): readonly Fiber[] {
  const children = [];
  for (let child = fiber?.child ?? null; child !== null; child = child.sibling) children.push(child);
  return children;
}

function listRendered(fiber: Fiber, isSuspended = false): readonly Rendered[] {
  return childrenOf(fiber).flatMap((child) => {
    const { tag, stateNode: node, memoizedProps, memoizedState } = child;
    if (node instanceof Text) return { node, text: isSuspended ? '' : (memoizedProps as string) };
    if (node instanceof Element) return { node, text: null };
    if (tag === TAGS.portal) return [];
    return listRendered(child, isSuspended || (tag === TAGS.offscreen && memoizedState !== null));
  });
}

function isIntact({ childNodes }: Node, rendered: readonly Rendered[]): boolean {
  return rendered.every(({ node, text }, index) => node === childNodes[index] && node.nodeValue === text);
}

/** Intercepts the four ways in which React changes an element's children, on these nodes only and only once. */
function restoreBeforeNextChange(parent: Node, rendered: readonly Rendered[]): void {
  const restore = (): void => {
    for (const method of CHILD_METHODS) Reflect.deleteProperty(parent, method);
    for (const { node } of rendered) Reflect.deleteProperty(node, 'nodeValue');
    restoreChildren(parent, rendered);
  };
  for (const method of CHILD_METHODS)
    parent[method] = <Child extends Node>(child: Child, before: Node | null = null): Child => {
      restore();
      return parent[method](child, before);
    };
  for (const { node } of rendered) {
    if (!(node instanceof Text)) continue;
    Object.defineProperty(node, 'nodeValue', {
      configurable: true,
      get: () => node.data,
      set(text: string) {
        restore();
        node.data = text;
      },
    });
  }
}

/** Elements that are in the right order are not moved, so that they keep the focus. */
function restoreChildren(parent: Node, rendered: readonly Rendered[]): void {
  const elements = new Set(rendered.filter(({ text }) => text === null).map(({ node }) => node));
  for (const child of Array.from(parent.childNodes)) if (!elements.has(child)) child.remove();
  for (const [index, { node, text }] of rendered.entries()) {
    node.nodeValue = text;
    const occupant = parent.childNodes[index] ?? null;
    if (occupant !== node) parent.insertBefore(node, occupant);
  }
}
