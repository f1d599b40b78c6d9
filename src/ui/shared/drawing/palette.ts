/** Resolves the theme's CSS colours for use on a canvas. Each is read from the page once per theme. */

/** Resolves a CSS value such as `var(--ink)` to a colour. */
export type Palette = (css: string) => string;

/** Returns the current palette at `element`. Call it again after the theme changes. */
export function paletteOf(element: HTMLElement): Palette {
  const known = new Map<string, string>();
  const probe = document.createElement('span');
  probe.hidden = true;
  probe.style.setProperty('forced-color-adjust', 'none'); // Otherwise forced-colours mode would resolve everything to the text colour.
  return (css) => {
    const found = known.get(css);
    if (found !== undefined) return found;
    probe.style.color = css;
    element.append(probe);
    const colour = getComputedStyle(probe).color;
    probe.remove();
    known.set(css, colour);
    return colour;
  };
}

/** Calls back whenever the page's colours, typeface or language change. Returns a function that stops it. */
export function onThemeChange(change: () => void): () => void {
  const system = ['(prefers-color-scheme: dark)', '(forced-colors: active)'].map((query) => matchMedia(query));
  const root = new MutationObserver(change);
  root.observe(document.documentElement, {
    attributes: true,
    attributeFilter: ['data-theme', 'data-typeface', 'lang', 'class', 'style'],
  });
  for (const query of system) query.addEventListener('change', change);
  return () => {
    root.disconnect();
    for (const query of system) query.removeEventListener('change', change);
  };
}
