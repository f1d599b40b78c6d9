/** Accessible names that begin with an element's visible text, so that voice control finds it by what it shows. */
import { joinClauses, joinPhrases } from '#base/prose.ts';

/**
 * Returns a ref that names an SVG control by the texts drawn in it, followed by the phrases that are not among them.
 * What is drawn depends on the available room, so it is read from the element after each render.
 */
export function nameByDrawnText(phrases: readonly string[]): (element: SVGElement | null) => void {
  return (element) => {
    if (element === null) return;
    const drawn = Array.from(element.querySelectorAll('text'), ({ textContent }) => textContent);
    const name = joinPhrases([...drawn, ...phrases.filter((phrase) => !drawn.includes(phrase))].filter(Boolean));
    if (element.getAttribute('aria-label') !== name) element.setAttribute('aria-label', name);
  };
}

/** The name of a cell or a row: its visible texts, then its description. */
export function nameWithText(visible: readonly (string | number | undefined)[], description: string): string {
  const text = visible.join(' ').replace(/ +/g, ' ').trim();
  return text === '' ? description : joinClauses([text, description]);
}

/** The attributes of a picture's cell. Its tooltip shows only the description. */
export function describeCell(visible: readonly (string | undefined)[], description: string) {
  return { 'aria-label': nameWithText(visible, description), 'data-tip': description };
}
