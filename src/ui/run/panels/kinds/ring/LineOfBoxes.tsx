/** Draws slots or key ranges as a row of boxes, each with its number, owner and load. The keys are drawn above. */
import { memo, useId, useMemo } from 'react';
import type { RingArc } from '#model/panels/panels.ts';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { zoomFor } from '#ui/run/panels/fit.ts';
import parts from '#ui/run/panels/kinds/parts/parts.module.css';
import { useSpread } from '#ui/run/panels/spread.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { inBox, lineOf, BOX_HEIGHT } from './geometry.ts';
import { Hatch, Keys, type FigureProps } from './parts.tsx';
import styles from './Ring.module.css';
import { arcItem, emphasisOfArc, type Emphasis } from './navigation.ts';

/** The row is enlarged only while its boxes and keys have this much room for their labels. */
const [BOX_WIDTH_PX, KEY_WIDTH_PX] = [56, 40];
const MAX_ZOOM = 1.8;

export function LineOfBoxes({ width, arcs, keys, colourOf, loadOf, lights, pointed, tabbable, mine }: FigureProps) {
  const { ring: strings } = useStrings(kindStrings);
  const hatch = useId();
  const zoom = zoomFor(useSpread(), Math.max(arcs.length * BOX_WIDTH_PX, keys.length * KEY_WIDTH_PX), MAX_ZOOM);
  const line = useMemo(() => lineOf(width / zoom, arcs, keys), [width, zoom, arcs, keys]);
  const { boxes, top } = line;
  const lit = lights?.arc == null ? undefined : boxes[lights.arc];
  return (
    <svg className={`${styles.figure} ${parts.zoomed}`} style={{ zoom }} width={line.width} height={line.height}>
      <Hatch id={hatch} />
      <g role="list" aria-label={strings.arcs}>
        {arcs.map(({ to, owner, state, move, load, label, text }, index) => (
          <Box
            key={to}
            {...boxes[index]!}
            top={top}
            to={to}
            owner={owner}
            colour={colourOf(owner)}
            load={load ?? loadOf(owner)}
            state={state}
            {...(move === undefined ? {} : { move })}
            label={label}
            text={text}
            look={emphasisOfArc(lights, owner, index)}
            mine={owner === mine}
            stop={tabbable === arcItem({ to })}
            hatch={hatch}
          />
        ))}
      </g>
      {lights !== null && lit !== undefined && (
        <g className={styles.over} aria-hidden>
          <rect
            className={styles.outline}
            x={lit.x + 1}
            y={top}
            width={Math.max(1, lit.width - 2)}
            height={BOX_HEIGHT}
            rx={4}
          />
        </g>
      )}
      <Keys keys={keys} places={line.keys} pointed={pointed} tabbable={tabbable} />
    </svg>
  );
}

interface BoxProps extends Pick<RingArc, 'to' | 'owner' | 'state' | 'move' | 'label' | 'text'> {
  readonly x: number;
  readonly width: number;
  readonly top: number;
  readonly colour: string;
  readonly load: number | null;
  readonly look: Emphasis;
  readonly mine: boolean;
  readonly stop: boolean;
  readonly hatch: string;
}

const Box = memo(function Box({
  x,
  width,
  top,
  to,
  owner,
  colour,
  load,
  state,
  move,
  label,
  text,
  look,
  mine,
  stop,
  hatch,
}: BoxProps) {
  const shape = { x: x + 1, y: top, width: Math.max(1, width - 2), height: BOX_HEIGHT, rx: Math.min(4, width / 4) };
  const middle = x + width / 2;
  return (
    <g
      role="listitem"
      aria-label={text}
      data-tip={text}
      data-item={arcItem({ to })}
      tabIndex={stop ? 0 : -1}
      className={styles.item}
      data-look={look}
      data-state={state}
      style={{ '--owner': colour } as React.CSSProperties}
    >
      <rect className={styles.box} {...shape} />
      {load !== null && (
        <rect
          className={styles.level}
          {...shape}
          style={{ transform: `scaleY(${load})`, transformOrigin: `0 ${top + BOX_HEIGHT}px` }}
        />
      )}
      {state === 'stale' && <rect {...shape} fill={`url(#${hatch})`} />}
      <rect className={state === 'moving' ? styles.marching : styles.edge} {...shape} />
      {mine && <rect className={styles.mine} x={shape.x} y={top + BOX_HEIGHT - 4} width={shape.width} height={4} />}
      <text className={styles.slot} x={middle} y={top + 17}>
        {inBox(label, width)}
      </text>
      <text className={styles.group} x={middle} y={top + 33}>
        {inBox(owner, width)}
      </text>
      {move !== undefined && width >= 40 && (
        <text className={styles.group} x={middle} y={top + 50}>{`${move.from} → ${move.to}`}</text>
      )}
      {state === 'moving' && (move === undefined || width < 40) && width >= 16 && (
        <path className={styles.arrow} d={`M${middle - 6} ${top + 47}h11m-4 -4l4 4l-4 4`} />
      )}
    </g>
  );
});
