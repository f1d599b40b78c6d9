/**
 * The bundled typeface: the Latin subset of Inter. It is requested after the first frame, so it neither delays that frame nor
 * competes with the scripts for bandwidth. Until it arrives, and for other scripts, the system's font is used.
 */
import fileUrl from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?url';

/** The first name of `--font-latin` in tokens.css. */
export const FAMILY = 'Inter Variable';
export const WEIGHTS = '100 900';

let requested = false;

/** Call this once the page has content. If the download fails, the page keeps the system's font. */
export function loadTypeface(): void {
  if (requested) return;
  requested = true;
  const load = async (): Promise<void> => {
    document.fonts.add(await new FontFace(FAMILY, `url("${fileUrl}")`, { weight: WEIGHTS }).load());
    // Canvases redraw when this attribute changes (`onThemeChange`).
    document.documentElement.toggleAttribute('data-typeface', true);
  };
  requestAnimationFrame(() => setTimeout(() => void load().catch(() => undefined)));
}
