/** The `@font-face` rules that a saved picture needs. */
import fileUrl from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?url';
import { FAMILY, WEIGHTS } from './typeface.ts';

/** A CSS rule that contains the font file, for a picture that is saved or rasterized. Empty if the file cannot be fetched. */
export async function embeddedTypeface(): Promise<string> {
  const response = await fetch(fileUrl).catch(() => null);
  if (response?.ok !== true) return '';
  const bytes = Array.from(new Uint8Array(await response.arrayBuffer()), (byte) => String.fromCharCode(byte));
  const source = `url(data:font/woff2;base64,${btoa(bytes.join(''))})`;
  return `@font-face{font-family:"${FAMILY}";font-weight:${WEIGHTS};font-display:swap;src:${source}}`;
}

/** The page's own `@font-face` rules for the families in `font`. They name system fonts, as for Chinese punctuation. */
export function systemTypefaces(font: string): string {
  return [...document.styleSheets]
    .flatMap(rulesOf)
    .filter((rule) => rule instanceof CSSFontFaceRule && font.includes(rule.style.getPropertyValue('font-family')))
    .map(({ cssText }) => cssText)
    .join('');
}

function rulesOf(sheet: CSSStyleSheet): readonly CSSRule[] {
  try {
    return [...sheet.cssRules];
  } catch {
    return []; // A style sheet from another origin cannot be read.
  }
}
