/** Builds SVG as a DOM tree and lets the browser serialise it, so that text can never become markup. */
import { NOT_XML } from '#app/play/diagram/drawing/svg.ts';
import type { Size } from '#base/geometry.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';

/** A whole SVG file, and its size in px. */
export interface Picture extends Size {
  readonly svg: string;
}

export const LONGEST_CAPTION = 1_000;

type Attributes = { readonly [name: string]: string | number };

const XML_NAMESPACE = 'http://www.w3.org/XML/1998/namespace';
/** How far the middle of a line of text is above its baseline, as a share of the font size. */
const CENTRAL_EM = 0.36;

export function element(name: string, attributes: Attributes, ...children: readonly (Node | string)[]): SVGElement {
  const made = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, String(value));
  made.append(...children);
  return made;
}

export function moved(x: number, y: number, ...children: readonly Node[]): SVGElement {
  return element('g', { transform: `translate(${x} ${y})` }, ...children);
}

/** Centres a text with `dy`, because librsvg ignores `dominant-baseline`. */
function centreVertically(text: Element): void {
  const shift = CENTRAL_EM * Number.parseFloat(text.getAttribute('font-size')!);
  text.setAttribute('dy', (Number(text.getAttribute('dy')) + shift).toFixed(2));
  text.removeAttribute('dominant-baseline');
}

export function pictureOf({ width, height }: Size, ...children: readonly Node[]): Picture {
  const root = element('svg', { width, height, viewBox: `0 0 ${width} ${height}` }, ...children);
  root.querySelectorAll('text[dominant-baseline=central]').forEach(centreVertically);
  // Without a language, a viewer may draw Chinese characters in their Japanese forms.
  const { lang } = document.documentElement;
  if (lang !== '' && lang !== FIXED_LANGUAGE) root.setAttributeNS(XML_NAMESPACE, 'xml:lang', lang);
  return { width, height, svg: new XMLSerializer().serializeToString(root).replace(NOT_XML, '\ufffd') };
}

export function dataUrlOf({ svg }: Picture): string {
  return `data:image/svg+xml,${encodeURIComponent(svg)}`;
}
