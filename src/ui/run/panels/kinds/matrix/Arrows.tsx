/** Draws an arrow from each reported vote to the proposal whose value it forces. Each arrow has a description. */
import { useId } from 'react';
import type { MatrixPanel } from '#model/panels/panels.ts';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './Matrix.module.css';
import { curvedPath, pointOf, type Places } from './places.ts';

interface Props extends Pick<MatrixPanel, 'arrows' | 'rows' | 'columns'> {
  readonly places: Places;
  readonly headings: readonly number[];
}

export function Arrows({ arrows, rows, columns, places, headings }: Props) {
  const { matrix: strings } = useStrings(kindStrings);
  const head = useId();
  const drawn = arrows.flatMap(({ from, to, text }, index) => {
    const start = pointOf(from, rows, columns, places, headings);
    const end = pointOf(to, rows, columns, places, headings);
    return start === null || end === null ? [] : [{ key: `${index} ${text}`, text, path: curvedPath(start, end) }];
  });
  if (drawn.length === 0) return null;
  return (
    <svg className={styles.arrows} width="100%" height="100%">
      <defs>
        <marker
          id={head}
          viewBox="0 0 8 8"
          refX={6}
          refY={4}
          markerWidth={8}
          markerHeight={8}
          markerUnits="userSpaceOnUse"
          orient="auto"
        >
          <path className={styles.tip} d="M0 0L8 4L0 8Z" />
        </marker>
      </defs>
      <g role="group" aria-label={strings.arrows}>
        {drawn.map(({ key, text, path }) => (
          <g key={key} className={styles.arrow} role="img" aria-label={text} data-tip={text} tabIndex={0}>
            <path className={styles.under} d={path} />
            <path className={styles.over} d={path} markerEnd={`url(#${head})`} />
            <path className={styles.grip} d={path} />
          </g>
        ))}
      </g>
    </svg>
  );
}
