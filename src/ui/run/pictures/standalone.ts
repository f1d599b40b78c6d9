/**
 * Copies an SVG out of the page. Styles are inlined as attributes, and elements that only serve the pointer are
 * removed.
 */
import { plainColour } from './colours.ts';
import { element } from './svg.ts';

const OF_THE_PAGE = /^(?:class|style|role|tabindex|pathLength|aria-.*|data-.*)$/;

/** The properties to copy, each with its default value, which can be omitted. */
const OF_SHAPES = {
  'fill-opacity': '1',
  'stroke-opacity': '1',
  'stroke-width': '1px',
  'stroke-dasharray': 'none',
  'stroke-dashoffset': '0px',
  'stroke-linecap': 'butt',
  'stroke-linejoin': 'miter',
  'paint-order': 'normal',
};
const OF_TEXT = { 'font-size': '', 'font-weight': '400', 'text-anchor': 'start', 'dominant-baseline': 'auto' };

export function standalone(source: Element): readonly SVGElement[] {
  const style = getComputedStyle(source);
  if (style.display === 'none' || style.visibility === 'hidden' || style.opacity === '0') return [];
  if (source instanceof SVGForeignObjectElement) return messageDots(source);
  const attributes = [...source.attributes].filter(({ name }) => !OF_THE_PAGE.test(name));
  const copy = element(source.localName, Object.fromEntries(attributes.map(({ name, value }) => [name, value])));
  if (source.matches('[data-key^=node], [data-key^=site]')) copy.append(element('title', {}, source.ariaLabel ?? ''));
  for (const child of source.childNodes)
    copy.append(...(child instanceof Element ? standalone(child) : [child.textContent ?? '']));
  if (style.opacity !== '1') copy.setAttribute('opacity', style.opacity);
  if (source instanceof SVGTSpanElement) copy.setAttribute('fill', plainColour(style.fill));
  if (!(source instanceof SVGGeometryElement || source instanceof SVGTextElement)) return [copy];
  const copies = painted(copy, style);
  if (source instanceof SVGGeometryElement && source.hasAttribute('pathLength'))
    scaleDashes(copy, source.getTotalLength() / source.pathLength.baseVal);
  return copies;
}

/** Converts the dashes to px, because librsvg ignores `pathLength`. */
function scaleDashes(copy: SVGElement, scale: number): void {
  for (const name of ['stroke-dasharray', 'stroke-dashoffset']) {
    const lengths = copy.getAttribute(name)?.split(/[ ,]+/);
    if (lengths) copy.setAttribute(name, lengths.map((length) => (Number(length) * scale).toFixed(2)).join(' '));
  }
}

function painted(copy: SVGElement, style: CSSStyleDeclaration): readonly SVGElement[] {
  const [fill, stroke] = [plainColour(style.fill), plainColour(style.stroke)];
  if (fill === 'none' && stroke === 'none') return [];
  copy.setAttribute('fill', fill);
  copy.setAttribute('stroke', stroke);
  const isText = copy instanceof SVGTextElement;
  for (const [name, initial] of Object.entries(isText ? { ...OF_SHAPES, ...OF_TEXT } : OF_SHAPES)) {
    const value = style.getPropertyValue(name);
    if (value !== initial) copy.setAttribute(name, value.replaceAll('px', ''));
  }
  if (!isText || stroke === 'none') return [copy];
  // A viewer that does not support `paint-order` would draw the halo over the letters.
  const letters = copy.cloneNode(true) as SVGElement;
  letters.setAttribute('stroke', 'none');
  copy.setAttribute('fill', 'none');
  return [copy, letters];
}

/** Messages beyond the stage's limit are drawn as a canvas and a count (see `MessageDots`). */
function messageDots(source: SVGForeignObjectElement): readonly SVGElement[] {
  const [width, height] = [source.width.baseVal.value, source.height.baseVal.value];
  const fill = plainColour(getComputedStyle(source).color);
  return [
    element('image', { width, height, href: source.querySelector('canvas')!.toDataURL() }),
    element(
      'text',
      { x: width / 2, y: height - 8, fill, 'font-size': 12, 'text-anchor': 'middle' },
      source.textContent,
    ),
  ];
}
