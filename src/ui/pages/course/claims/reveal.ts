/** As a ref: brings what an address names into sight, and gives it the focus. */
export function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'start' });
  element?.focus({ preventScroll: true });
}
