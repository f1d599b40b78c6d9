/** A hash ring without its servers: the arcs in their owners' colours, the keys, and the walk of a read or write. */
import type { CSSProperties } from 'react';
import type { RingArc } from '#model/panels/panels.ts';
import { isOn, spanOf } from '#ui/run/panels/kinds/ring/geometry.ts';
import { ownerStyle } from '#ui/run/panels/kinds/ring/owner-style.ts';
import { pointingAt, usePointedKey } from '#ui/run/panels/kinds/ring/pointed-key.ts';
import { ringStrings } from '#ui/run/panels/kinds/ring/strings/en.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { arcPath, pointAt, type Dial } from './dial.ts';
import { spareLabelOf, type KeyMark, type RingFigure, type RingMarks } from './marks.ts';
import styles from './ring.module.css';
import type { Text } from './text.ts';
import type { WalkMarks } from './walk-marks.ts';

const shownOwner = ({ move, owner }: RingArc): string => move?.to ?? owner;

/** The dots of many keys shrink, or they would run together and hide the arcs. */
const dotRadius = ({ radius, isCompact }: Dial, keys: number): number =>
  Math.max(1, Math.min(isCompact ? 3.4 : 4.6, (1.5 * radius) / keys));

interface Props {
  readonly dial: Dial;
  readonly figure: RingFigure;
  readonly marks: RingMarks;
}

export function RingDrawing({ dial, figure: { arcs, seats, walk }, marks }: Props) {
  const strings = useStrings(ringStrings);
  const indexOf = (id: string | undefined) => seats.findIndex(({ node }) => node === id);
  return (
    <g className={styles.ring} data-ring data-compact={dial.isCompact || undefined}>
      <g role="list" aria-label={strings.arcs}>
        {arcs.map((arc) => (
          <path
            key={arc.to}
            role="listitem"
            className={styles.arc}
            style={ownerStyle(indexOf(shownOwner(arc)))}
            d={arcPath(dial, arc.from, spanOf(arc), dial.radius)}
            data-owner={shownOwner(arc)}
            data-moving={arc.move !== undefined || undefined}
            data-down={seats[indexOf(shownOwner(arc))]?.isDown === true || undefined}
          >
            <title>{arc.text}</title>
          </path>
        ))}
      </g>
      <g aria-hidden>
        {marks.ticks.map(({ node, line: [from, to], isBold }, index) => (
          <path
            key={index}
            className={styles.tick}
            style={ownerStyle(indexOf(node))}
            strokeWidth={isBold ? 3 : 1.25}
            d={`M${from.x} ${from.y}L${to.x} ${to.y}`}
            data-tick={node}
          />
        ))}
      </g>
      {marks.keys.length > 0 && (
        <g role="list" aria-label={strings.keys}>
          {marks.keys.map((mark) => {
            const arc = arcs.find((one) => isOn(one, mark.key.at));
            const style = ownerStyle(indexOf(arc && shownOwner(arc)));
            return (
              <Key
                key={mark.key.label}
                mark={mark}
                radius={dotRadius(dial, marks.keys.length)}
                style={style}
                isOnSolid={arc?.move !== undefined}
              />
            );
          })}
        </g>
      )}
      {marks.walk !== null && (
        <circle className={styles.start} cx={marks.walk.dot.x} cy={marks.walk.dot.y} r={dial.isCompact ? 6 : 8} />
      )}
      {marks.middle.map((text, line) => (
        <Label key={line} text={text} className={line === 0 ? styles.count : styles.caption} />
      ))}
      {marks.walk !== null && <Walk key={walk!.key} dial={dial} walk={marks.walk} />}
      <Pointed dial={dial} keys={marks.keys} />
    </g>
  );
}

function Pointed({ dial, keys }: { readonly dial: Dial; readonly keys: readonly KeyMark[] }) {
  const pointed = usePointedKey();
  const mark = keys.find(({ key }) => key.label === pointed);
  if (mark === undefined) return null;
  return (
    <g className={styles.pointed} data-pointed={pointed} aria-hidden>
      <circle cx={mark.x} cy={mark.y} r={dial.isCompact ? 8 : 10} />
      <Label text={mark.label ?? spareLabelOf(dial, mark.key)} />
    </g>
  );
}

function Label({
  text: { x, y, size, text },
  className,
}: {
  readonly text: Text;
  readonly className?: string | undefined;
}) {
  return (
    <text className={className} x={x} y={y} fontSize={size}>
      {text}
    </text>
  );
}

interface KeyProps {
  readonly mark: KeyMark;
  readonly radius: number;
  readonly style: CSSProperties;
  readonly isOnSolid: boolean;
}

function Key({ mark: { key, x, y, label, isMoving }, radius, style, isOnSolid }: KeyProps) {
  return (
    <g
      role="listitem"
      aria-label={key.text}
      className={styles.key}
      style={style}
      data-moving={isMoving || undefined}
      {...pointingAt(key.label)}
    >
      <title>{key.text}</title>
      <circle className={styles.dot} cx={x} cy={y} r={radius} data-inverse={isOnSolid || undefined} />
      {label !== null && <Label text={label} className={styles.name} />}
    </g>
  );
}

/** The least distance between two stops that has room for an arrowhead, in px. */
const ARROW_PX = 70;

function Walk({ dial, walk: { from, dot, label, stops } }: { readonly dial: Dial; readonly walk: WalkMarks }) {
  const { walkRadius, numberRadius } = dial;
  const length = Math.max(0, ...stops.filter(({ stop }) => !stop.isFallback).map(({ along }) => along));
  const detour = (stops.at(-1)?.along ?? 0) - length;
  const arrows = stops.flatMap(({ along }, index) => {
    const before = stops[index - 1]?.along ?? 0;
    return 2 * Math.PI * walkRadius * (along - before) < ARROW_PX ? [] : [(before + along) / 2];
  });
  const appearsAt = (along: number) => ({ '--along': Math.min(1, along / (length || 1)) }) as CSSProperties;
  return (
    <g className={styles.walk} data-walk aria-hidden>
      <path
        className={styles.way}
        pathLength={1}
        d={`M${dot.x} ${dot.y}L${arcPath(dial, from, length, walkRadius).slice(1)}`}
      />
      {detour > 0 && <path className={styles.detour} d={arcPath(dial, from + length, detour, walkRadius)} />}
      {arrows.map((along) => {
        const { x, y } = pointAt(dial, from + along, walkRadius);
        const transform = `translate(${x} ${y}) rotate(${360 * (from + along)})`;
        return (
          <path key={along} className={styles.arrow} style={appearsAt(along)} transform={transform} d="M-5-6 5 0-5 6" />
        );
      })}
      {stops.map(
        ({ stop, along, token, x, y }) =>
          token !== null && (
            <path
              key={stop.node}
              className={styles.leader}
              style={appearsAt(along)}
              d={`M${x} ${y}L${token.x} ${token.y}`}
            />
          ),
      )}
      {stops.map(({ stop, along, x, y, box, text, size }) => (
        <g
          key={stop.node}
          className={styles.stop}
          style={appearsAt(along)}
          data-stop={stop.node}
          data-fallback={stop.isFallback || undefined}
        >
          <rect x={box.left} y={box.top} width={box.right - box.left} height={2 * numberRadius} rx={numberRadius} />
          <text x={x} y={y} fontSize={size}>
            {text}
          </text>
        </g>
      ))}
      <Label text={label} className={styles.walker} />
    </g>
  );
}
