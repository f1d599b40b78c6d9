/**
 * Draws the links. A link is visible only if it has a fault that the torn ground does not show, or around the node
 * under the pointer or with the focus. One-way cuts have an arrow, held links have bars, and slow or lossy links are
 * amber.
 */
import { memo, useEffect, useRef, useState, type RefObject } from 'react';
import type { NodeId } from '#model/protocol.ts';
import { linkId, type World } from '#model/world.ts';
import type { Cursor } from '#ui/run/stage/arrangement.ts';
import type { Layout } from '#ui/run/stage/geometry/layout.ts';
import { arrowAt, routeOf, wireOf } from '#ui/run/stage/geometry/route.ts';
import { Bars, Scissors } from '#ui/run/stage/glyphs.tsx';
import { areSeparated } from '#ui/run/stage/ground/sides.ts';
import { keyOf, targetOfKey } from '#ui/run/stage/interaction/stops.ts';
import { linkName } from '#ui/run/stage/names.ts';
import type { StageStrings } from '#ui/run/stage/strings/en.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { nameByDrawnText } from '#ui/shared/visible-name.ts';
import { isCut, type Groups, type Pair } from './groups.ts';
import styles from './links.module.css';
import type { LinkSymbol } from './symbols.ts';

interface Props extends Cursor {
  readonly pairs: readonly Pair[];
  readonly layout: Layout;
  readonly links: World['links'];
  readonly sides: Groups;
  readonly symbols: readonly LinkSymbol[];
  /** The clients that are not drawn. */
  readonly hidden: readonly NodeId[];
  readonly hasWires: boolean;
  /** The links of a chain or ring, which are drawn even when they are healthy. */
  readonly chain: readonly string[];
  /** The links whose faults the arrangement shows. */
  readonly covered: readonly string[] | undefined;
  readonly strings: StageStrings;
}

export const Links = memo(function Links(props: Props) {
  const { pairs, layout, links, sides, symbols, hidden, hasWires, chain, covered, strings, selected, tabbable } = props;
  const root = useRef<SVGGElement>(null);
  const pointed = usePointedNode(root);
  // A finger cannot hover, so it gets the links of the selected node.
  const near = targetOfKey((useMedia('(pointer: coarse)') ? selected : null) ?? pointed ?? undefined);
  const draw = (pair: Pair) => {
    const [a, b] = pair;
    const key = keyOf({ type: 'link', link: linkId(a, b) });
    const [there, back] = [links[linkId(a, b)], links[linkId(b, a)]];
    const isTorn = areSeparated(sides, a, b);
    const hasFault = (there ?? back) !== undefined && !isTorn && !covered?.includes(linkId(a, b));
    const isNear =
      near.type === 'node' && pair.includes(near.node) && !pair.some((id) => id !== near.node && hidden.includes(id));
    const isChained = chain.includes(linkId(a, b)) || chain.includes(linkId(b, a));
    const cut = isCut(links, a, b);
    const oneWay = cut
      ? null
      : there?.cut === true
        ? routeOf(layout, a, b)
        : back?.cut === true
          ? routeOf(layout, b, a)
          : null;
    const { path } = wireOf(layout, a, b);
    return (
      <g
        key={key}
        ref={nameByDrawnText([linkName(strings, a, b, there, back)])}
        className={styles.link}
        data-key={key}
        data-cut={cut}
        data-degraded={[there, back].some((link) => Boolean(link?.latency ?? link?.loss)) || undefined}
        data-marked={hasFault}
        data-shown={hasFault || (!isTorn && (isNear || hasWires || isChained))}
        data-chained={isChained || undefined}
        role="button"
        tabIndex={tabbable === key ? 0 : -1}
        aria-pressed={selected === key}
        aria-haspopup="menu"
      >
        <path className={styles.hit} d={path} />
        <path className={styles.wire} d={path} />
        {oneWay !== null && <path className={styles.oneWay} d={oneWay.path} />}
        {oneWay !== null && <path className={styles.arrow} d={arrowAt(oneWay)} />}
        {symbols
          .filter((symbol) => symbol.pair === pair)
          .map((symbol) => (
            <SymbolMark key={symbol.kind} symbol={symbol} fontSize={layout.type.small} />
          ))}
      </g>
    );
  };
  return <g ref={root}>{pairs.map(draw)}</g>;
});

/** The time that the pointer has to get from a node to one of its links. */
const LINGER_MS = 500;

/** The key of the node under the pointer or with the keyboard's focus. It stays while the pointer is on a link. */
function usePointedNode(root: RefObject<SVGGElement | null>): string | null {
  const [key, setKey] = useState<string | null>(null);
  useEffect(() => {
    const svg = root.current!.ownerSVGElement!;
    const ending = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const enter = ({ target, type }: Event): void => {
      const mark = (target as Element).closest<SVGElement>('[data-key^=node], [data-key^=link]');
      if (mark === null || (type === 'focusin' && !mark.matches(':focus-visible'))) return;
      clearTimeout(timer);
      if (mark.matches('[data-key^=node]')) setKey(mark.dataset['key']!);
    };
    const leave = (): void => {
      clearTimeout(timer);
      timer = setTimeout(() => setKey(null), LINGER_MS);
    };
    for (const type of ['pointerover', 'focusin']) svg.addEventListener(type, enter, ending);
    for (const type of ['pointerout', 'focusout']) svg.addEventListener(type, leave, ending);
    return () => {
      clearTimeout(timer);
      ending.abort();
    };
  }, [root]);
  return key;
}

function SymbolMark({ symbol, fontSize }: { readonly symbol: LinkSymbol; readonly fontSize: number }) {
  const { kind, x, y, left, right, text } = symbol;
  if (kind !== 'figures') return kind === 'cut' ? <Scissors x={x} y={y} size={9} /> : <Bars x={x} y={y} size={9} />;
  return (
    <g className={styles.figures}>
      <rect x={left} y={y - 9} width={right - left} height={18} rx={9} />
      <text x={x} y={y} fontSize={fontSize}>
        {text}
      </text>
    </g>
  );
}
