/** Detects whether the end of a scrolling element is out of view. Its last child must be an empty element. */

/** Sets `data-more` while it is. The margin ignores an overflow that is only padding. */
export function markOverflow(pane: HTMLElement): () => void {
  return watchEnd(pane, '6px', (isHidden) => pane.toggleAttribute('data-more', isHidden));
}

export function watchEnd(pane: HTMLElement, rootMargin: string, onChange: (isHidden: boolean) => void): () => void {
  const options = { root: pane, rootMargin };
  const observer = new IntersectionObserver((entries) => onChange(!entries.at(-1)!.isIntersecting), options);
  observer.observe(pane.lastElementChild!);
  return () => observer.disconnect();
}
