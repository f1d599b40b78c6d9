/** The symbols on links (cut, held, slow or lossy), each at a place where it covers nothing else. */
import type { Box, Point } from '#base/geometry.ts';
import { joinPhrases } from '#base/prose.ts';
import { linkId, type World } from '#model/world.ts';
import { boxAt, isFree, outlineOf } from '#ui/run/stage/geometry/free-space.ts';
import { areaOf, type Layout } from '#ui/run/stage/geometry/layout.ts';
import { pointOn, routeOf, wireOf, type Route } from '#ui/run/stage/geometry/route.ts';
import { textWidth } from '#base/text-width.ts';
import { linkDeviations } from '#ui/run/stage/names.ts';
import type { StageStrings } from '#ui/run/stage/strings/en.ts';
import { isCut, type Pair } from './groups.ts';

export interface LinkSymbol extends Point, Box {
  readonly pair: Pair;
  readonly kind: 'cut' | 'held' | 'figures';
  readonly text: string;
}

const SIZE = 19;
/** The positions that are tried. The middle is left to the labels of messages, except on a cut link. */
const FRACTIONS = [0.25, 0.75, 0.15, 0.85, 0.35, 0.65, 0.5];

/** A symbol that finds no room is left out. Its link is still drawn as faulty, and its name has the details. */
export function linkSymbols(
  pairs: readonly Pair[],
  layout: Layout,
  links: World['links'],
  obstacles: readonly Box[],
  strings: StageStrings,
): readonly LinkSymbol[] {
  const { places, crown, tagWidth, type } = layout;
  const taken = [...obstacles, ...Object.values(places).flatMap((place) => outlineOf(place, crown, tagWidth))];
  const symbols: LinkSymbol[] = [];
  for (const pair of pairs) {
    const [a, b] = pair;
    const [there, back] = [links[linkId(a, b)], links[linkId(b, a)]];
    if (there === undefined && back === undefined) continue;
    const add = (kind: LinkSymbol['kind'], route: Route, text = ''): void => {
      const size = { width: SIZE + textWidth(text, type.small), height: SIZE };
      const point = (kind === 'cut' ? [0.5, ...FRACTIONS] : FRACTIONS)
        .map((fraction) => pointOn(route, fraction))
        .find((at) => isFree(boxAt(at, size), [...taken, ...symbols], areaOf(layout)));
      if (point !== undefined) symbols.push({ ...point, ...boxAt(point, size), pair, kind, text });
    };
    const figures = joinPhrases([...new Set([...linkDeviations(strings, there), ...linkDeviations(strings, back)])]);
    if (isCut(links, a, b)) add('cut', wireOf(layout, a, b));
    else if (there?.cut === true) add('cut', routeOf(layout, a, b));
    else if (back?.cut === true) add('cut', routeOf(layout, b, a));
    if (there?.held === true || back?.held === true) add('held', wireOf(layout, a, b));
    if (figures !== '') add('figures', wireOf(layout, a, b), figures);
  }
  return symbols;
}
