/**
 * Shows the placement that the nodes use for routing, as arcs of a ring or a row of boxes in their owners' colours,
 * with the keys and a list of owners. Hovering over an item highlights its owner. The panel is one tab stop,
 * and arrow keys move within it.
 */
import { useMemo, useRef, useState } from 'react';
import type { RingOwner, RingPanel } from '#model/panels/panels.ts';
import { Key } from '#ui/run/panels/kinds/parts/Key.tsx';
import { Empty, Lines } from '#ui/run/panels/kinds/parts/Lines.tsx';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { LaterTip } from '#ui/shared/tips/LaterTip.tsx';
import { useTip } from '#ui/shared/tips/use-tip.ts';
import { memberColour } from '#ui/shared/theme/placement-colours.ts';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Circle } from './Circle.tsx';
import { LineOfBoxes } from './LineOfBoxes.tsx';
import { Owners } from './Owners.tsx';
import { roomOf } from './geometry.ts';
import styles from './Ring.module.css';
import { RingLegend } from './RingLegend.tsx';
import { arcItem, keyItem, highlightsOf, nextItem } from './navigation.ts';

/** `explained` shows the legend. */
export function RingView({ panel, explained }: { readonly panel: RingPanel; readonly explained: boolean }) {
  const { form, title, owners, arcs, lines, empty } = panel;
  const { ring: strings } = useStrings(kindStrings);
  const keys = useMemo(() => panel.keys.toSorted((a, b) => a.at - b.at), [panel.keys]);
  const body = useRef<HTMLDivElement>(null);
  const frame = useRef<HTMLDivElement>(null);
  const hasLoad = owners.some(({ load }) => load !== null);
  const { width, beside } = roomOf(form, useSize(body)?.width ?? 0, hasLoad);
  const selected = useLabState(({ selection }) => (selection?.type === 'node' ? selection.node : null));
  const tip = useTip();
  const pointed = usePointed(tip.handlers);
  const [active, setActive] = useState('');
  const looks = useMemo(() => looksOf(owners), [owners]);
  const mine = owners.find(({ node }) => node !== null && node === selected)?.id ?? null;
  const lights = highlightsOf({ arcs, keys, owners }, pointed.item);
  const tabbable =
    arcs.some((arc) => arcItem(arc) === active) || keys.some((key) => keyItem(key) === active)
      ? active
      : arcs[0] === undefined
        ? ''
        : arcItem(arcs[0]);
  const onKeyDown = (event: React.KeyboardEvent) => {
    const next = nextItem(itemOf(event.target) ?? '', event.key, { arcs, keys });
    if (next === null) return;
    event.preventDefault();
    event.stopPropagation();
    setActive(next);
    const mark = frame.current!.querySelector<SVGElement>(`[data-item="${CSS.escape(next)}"]`);
    mark?.focus({ preventScroll: true });
    mark?.scrollIntoView({ block: 'nearest' });
  };
  const Figure = form === 'ring' ? Circle : LineOfBoxes;
  return (
    <div className={styles.panel} {...pointed.handlers}>
      <div ref={body} className={styles.body} data-beside={beside}>
        {arcs.length === 0 ? (
          <Empty text={empty} />
        ) : (
          <div ref={frame} role="group" aria-label={title} aria-description={strings.help} onKeyDown={onKeyDown}>
            {width > 0 && (
              <Figure
                width={width}
                arcs={arcs}
                keys={keys}
                {...looks}
                lights={lights}
                pointed={pointed.item}
                tabbable={tabbable}
                mine={mine}
              />
            )}
          </div>
        )}
        {form !== 'ring' && arcs.length > 0 && <Key>{strings.boxesKey}</Key>}
        <Owners owners={owners} lights={lights} mine={mine} />
      </div>
      <Lines lines={lines} />
      {explained && <RingLegend />}
      <LaterTip tip={tip} />
    </div>
  );
}

function looksOf(owners: readonly RingOwner[]) {
  const places = new Map(owners.map(({ id }, place) => [id, place]));
  const most = Math.max(Number.EPSILON, ...owners.map(({ load }) => load ?? 0));
  return {
    colourOf: (owner: string) => memberColour(places.get(owner) ?? -1),
    loadOf: (owner: string) => {
      const load = owners[places.get(owner) ?? -1]?.load ?? null;
      return load === null ? null : load / most;
    },
  };
}

function itemOf(target: EventTarget): string | null {
  return (target as Element).closest<HTMLElement | SVGElement>('[data-item]')?.dataset['item'] ?? null;
}

/** Tracks the hovered item, or else the focused one. It also calls the tooltip's handlers. */
function usePointed(tip: ReturnType<typeof useTip>['handlers']) {
  const [over, setOver] = useState<string | null>(null);
  const [focused, setFocused] = useState<string | null>(null);
  return {
    item: over ?? focused,
    handlers: {
      ...tip,
      onPointerOver: (event: React.PointerEvent) => {
        tip.onPointerOver?.(event);
        setOver(itemOf(event.target));
      },
      onPointerLeave: (event: React.PointerEvent) => {
        tip.onPointerLeave?.(event);
        setOver(null);
      },
      onFocus: (event: React.FocusEvent) => {
        tip.onFocus?.(event);
        setFocused(itemOf(event.target));
      },
      onBlur: (event: React.FocusEvent) => {
        tip.onBlur?.(event);
        setFocused(null);
      },
    },
  };
}
