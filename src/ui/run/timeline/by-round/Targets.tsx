/**
 * The buttons over the diagram's titles and arrows. They share one tab stop: the arrow keys move along the lanes from
 * title to title, and across them through a column's messages.
 */
import { useState, type KeyboardEvent } from 'react';
import type { Pen } from '#app/play/diagram/drawing/pen.ts';
import type { PlacedColumn } from '#app/play/diagram/geometry/grid.ts';
import type { Route } from '#app/play/diagram/geometry/routes.ts';
import { boxBetween } from '#base/geometry.ts';
import { isLost } from '#app/play/diagram/layout/messages.ts';
import type { Strip } from '#app/play/diagram/strip.ts';
import { joinPhrases } from '#base/prose.ts';
import { timelineStrings, type TimelineStrings } from '#ui/run/timeline/strings/en.ts';
import { useController } from '#ui/run/use-controller.ts';
import { reachedByPointer } from '#ui/shared/keyboard/reached.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './by-round.module.css';

interface Props {
  readonly strip: Strip;
  /** The arrows in view. */
  readonly routes: readonly Route[];
  readonly current: PlacedColumn | undefined;
  readonly onReveal: (column: PlacedColumn) => void;
}

export function Targets({ strip: { grid, pen, headSize }, routes, current, onReveal }: Props) {
  const controller = useController();
  const strings = useStrings(timelineStrings).byRound;
  const [focused, setFocused] = useState<number | null>(null);
  const columns = grid.columns.filter(({ title, arrows }) => title !== '' || arrows.length > 0);
  const tabStop = columns.find(({ seq }) => seq === focused) ?? current ?? columns[0];
  const routesOf = Map.groupBy(routes, ({ message }) => grid.columnOf(message.sent));
  const focus = (column: PlacedColumn): void => {
    setFocused(column.seq);
    if (!reachedByPointer()) onReveal(column);
  };
  return (
    <>
      <g aria-hidden>
        {routes.map((route) => (
          <Arrow key={route.message.packet.id} pen={pen} route={route} isMargin />
        ))}
      </g>
      <g
        role="toolbar"
        aria-label={strings.diagram}
        aria-orientation={pen.isVertical ? 'vertical' : 'horizontal'}
        onKeyDown={(event) => handleKey(event, pen.isVertical)}
        onBlur={() => setFocused(null)}
      >
        {columns.map((column) => (
          <g key={column.seq} onFocus={() => focus(column)}>
            <rect
              {...pen.rect(boxBetween(column.x + 1, column.x + column.length - 1, 1 - headSize, 0), {}).attributes}
              className={styles.title}
              role="button"
              tabIndex={column === tabStop ? 0 : -1}
              aria-label={nameOf(column, strings)}
              aria-current={column === current ? 'step' : undefined}
              onClick={() => void controller.showRound(eventOf(column))}
            >
              <title>{column.round?.text ?? nameOf(column, strings)}</title>
            </rect>
            {routesOf.get(column)?.map((route) => (
              <Arrow key={route.message.packet.id} pen={pen} route={route} />
            ))}
          </g>
        ))}
      </g>
    </>
  );
}

/** Going to the first round of a fold opens it. A column without a round goes to the sending of its messages. */
function eventOf({ round, fold, arrows, seq }: PlacedColumn): number {
  return (round ?? fold?.[0])?.to ?? arrows.at(-1)?.sent ?? seq;
}

function nameOf({ round, fold, title }: PlacedColumn, strings: TimelineStrings['byRound']): string {
  if (round !== null) return strings.round(round.number, title);
  return fold !== null && fold.length > 0 ? strings.fold(fold.length) : title || strings.untitled;
}

interface ArrowProps {
  readonly pen: Pen;
  readonly route: Route;
  /** A wide margin catches near misses. It lies under all buttons, so that it never takes a click on another arrow. */
  readonly isMargin?: boolean;
}

function Arrow({ pen, route: { message, lines }, isMargin = false }: ArrowProps) {
  const controller = useController();
  const strings = useStrings(timelineStrings);
  const { packet, type, from, to, text, fate } = message;
  const isSelected = useLabState(({ selection }) => selection?.type === 'packet' && selection.packet === packet.id);
  const name = joinPhrases(
    [
      ...(packet.reset ? [strings.reset(from, to)] : [strings.byRound.arrow(type, from, to), text]),
      isLost(message) ? strings.byRound.lost : '',
      fate === 'in-flight' ? strings.byRound.inFlight : '',
    ].filter((phrase) => phrase !== ''),
  );
  const select = (): void => {
    controller.suspendForCard();
    controller.lab.select({ type: 'packet', packet: packet.id, seq: packet.seq });
  };
  return (
    <path
      d={lines.map((line) => pen.path(line, {}).attributes['d']).join('')}
      className={isMargin ? styles.margin : styles.arrow}
      {...(!isMargin && { role: 'button', tabIndex: -1, 'aria-pressed': isSelected })}
      onClick={select}
    >
      <title>{name}</title>
    </path>
  );
}

const ROW_KEYS = ['ArrowLeft', 'ArrowRight'] as const;
const COLUMN_KEYS = ['ArrowUp', 'ArrowDown'] as const;

function handleKey(event: KeyboardEvent<SVGGElement>, isVertical: boolean): void {
  if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  const button = event.target as SVGElement;
  const column = button.parentElement!;
  const [along, across] = isVertical ? [COLUMN_KEYS, ROW_KEYS] : [ROW_KEYS, COLUMN_KEYS];
  const neighbours: Record<string, Element | null | undefined> = {
    [along[0]]: column.previousElementSibling?.firstElementChild,
    [along[1]]: column.nextElementSibling?.firstElementChild,
    [across[0]]: button.previousElementSibling,
    [across[1]]: button.nextElementSibling,
    Home: event.currentTarget.firstElementChild?.firstElementChild,
    End: event.currentTarget.lastElementChild?.firstElementChild,
  };
  const isPress = event.key === 'Enter' || event.key === ' ';
  if (isPress || event.key in neighbours) event.preventDefault();
  if (isPress) button.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  const next = neighbours[event.key];
  if (next instanceof SVGElement) next.focus();
}
