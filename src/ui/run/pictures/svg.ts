/** Builds SVG as a DOM tree and lets the browser serialise it, so that text can never become markup. */
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { Size } from '#ui/shared/drawing/size.ts';

/** A whole SVG file, and its size in px. */
export interface Picture extends Size {
  readonly svg: string;
}

type Attributes = { readonly [name: string]: string | number };

const XML_NAMESPACE = 'http://www.w3.org/XML/1998/namespace';
/** XML cannot hold control characters or half a surrogate pair, not even escaped. */
const NOT_XML = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

export function element(name: string, attributes: Attributes, ...children: readonly (Node | string)[]): SVGElement {
  const made = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, String(value));
  made.append(...children);
  return made;
}

export function pictureOf({ width, height }: Size, ...children: readonly Node[]): Picture {
  const root = element('svg', { width, height, viewBox: `0 0 ${width} ${height}` }, ...children);
  // Without a language, a viewer may draw Chinese characters in their Japanese forms.
  const { lang } = document.documentElement;
  if (lang !== '' && lang !== FIXED_LANGUAGE) root.setAttributeNS(XML_NAMESPACE, 'xml:lang', lang);
  return { width, height, svg: new XMLSerializer().serializeToString(root).replace(NOT_XML, '\ufffd') };
}

export function dataUrlOf({ svg }: Picture): string {
  return `data:image/svg+xml,${encodeURIComponent(svg)}`;
}
