/** By how much a presentation enlarges an element; else 1. In tenths, because `clientWidth` is rounded. */
export function magnificationOf(element: Element): number {
  const { clientWidth } = element;
  return clientWidth === 0 ? 1 : Math.round((10 * element.getBoundingClientRect().width) / clientWidth) / 10;
}
