/** Draws the ring: arcs on the outside and the keys in the middle. */
import { memo, useId, useMemo } from 'react';
import type { RingArc } from '#model/panels/panels.ts';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { arcMiddle, arcPath, circleOf, keysInside, namesOf, onCircle, type Circle as Place } from './geometry.ts';
import { Hatch, Keys, type FigureProps } from './parts.tsx';
import styles from './Ring.module.css';
import { arcItem, emphasisOfArc, type Emphasis } from './navigation.ts';

export function Circle(props: FigureProps) {
  const { width, arcs, keys, colourOf, lights, pointed, tabbable, mine } = props;
  const { ring: strings } = useStrings(kindStrings);
  const hatch = useId();
  const circle = useMemo(() => circleOf(width, arcs), [width, arcs]);
  const places = useMemo(() => keysInside(circle, keys), [circle, keys]);
  const { radius, across, down } = circle;
  return (
    <svg className={styles.figure} width={width} height={2 * down} viewBox={`${-across} ${-down} ${width} ${2 * down}`}>
      <Hatch id={hatch} />
      <g role="list" aria-label={strings.arcs}>
        {arcs.map(({ from, to, owner, state, label, text }, index) => (
          <Arc
            key={to}
            radius={radius}
            from={from}
            to={to}
            colour={colourOf(owner)}
            state={state}
            label={label}
            text={text}
            look={emphasisOfArc(lights, owner, index)}
            mine={owner === mine}
            stop={tabbable === arcItem({ to })}
            hatch={hatch}
          />
        ))}
      </g>
      <Names {...props} circle={circle} />
      <Lit {...props} circle={circle} />
      <Keys keys={keys} places={places} pointed={pointed} tabbable={tabbable} />
    </svg>
  );
}

type PartProps = FigureProps & { readonly circle: Place };

interface ArcProps extends Pick<RingArc, 'from' | 'to' | 'state' | 'label' | 'text'> {
  readonly radius: number;
  readonly colour: string;
  readonly look: Emphasis;
  /** True if the arc belongs to the selected node. */
  readonly mine: boolean;
  readonly stop: boolean;
  readonly hatch: string;
}

/** Takes the arc's fields as separate props, so that an arc that did not change is not redrawn. */
const Arc = memo(function Arc({ radius, from, to, colour, state, label, text, look, mine, stop, hatch }: ArcProps) {
  const path = arcPath(radius, { from, to }, 'band');
  const middle = arcMiddle(radius, { from, to }, label);
  const [outside, end] = [onCircle(to, radius + 4), onCircle(to, radius)];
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
      <path className={styles.arc} d={path} />
      {state === 'stale' && <path d={path} fill={`url(#${hatch})`} />}
      {state === 'moving' && <path className={styles.marching} d={path} />}
      <line className={styles.tick} x1={end.x} y1={end.y} x2={outside.x} y2={outside.y} />
      {mine && <path className={styles.mine} d={arcPath(radius, { from, to }, 'rim')} />}
      {middle.fits && (
        <text className={styles.arcLabel} x={middle.x} y={middle.y + 4}>
          {label}
        </text>
      )}
    </g>
  );
});

function Names({ circle, arcs, lights }: PartProps) {
  const names = useMemo(() => namesOf(circle, arcs), [circle, arcs]);
  return (
    <g aria-hidden>
      {names.map(({ index, text, x, y, main, from }) => {
        const { owner, to } = arcs[index]!;
        return (
          <g
            key={to}
            className={styles.name}
            data-main={main}
            data-look={emphasisOfArc(lights, owner, index) === 'dim' ? 'dim' : 'plain'}
          >
            {from !== null && (
              <line x1={from.x} y1={from.y} x2={from.x + (x - from.x) * 0.5} y2={from.y + (y - from.y) * 0.5} />
            )}
            <text x={x} y={y + 4}>
              {text}
            </text>
          </g>
        );
      })}
    </g>
  );
}

/** The top layer: the outline of the highlighted arc. */
function Lit({ circle: { radius }, arcs, lights }: PartProps) {
  const arc = lights?.arc == null ? undefined : arcs[lights.arc];
  if (lights === null || arc === undefined) return null;
  return (
    <g className={styles.over} aria-hidden>
      <path className={styles.outline} d={arcPath(radius, arc, 'band')} />
    </g>
  );
}
