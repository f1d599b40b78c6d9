/** The picture of the placement lesson: the same few keys on a hash ring, and placed with hash mod N. */
import { useRef } from 'react';
import { useStore } from 'zustand';
import { lessonFigureOf } from '#app/learn/course/placement-figure.ts';
import { courseStrings } from '#app/learn/course/strings/en.ts';
import { placement } from '#app/tool-pages/placement/placement-store.ts';
import { placementStrings } from '#placement/strings/strings.ts';
import { dialOf } from '#ui/run/stage/ring/dial.ts';
import { KeyRows } from '#ui/run/panels/kinds/ring/KeyRows.tsx';
import { marksOf, type RingFigure } from '#ui/run/stage/ring/marks.ts';
import { ownerStyle } from '#ui/run/panels/kinds/ring/owner-style.ts';
import { RingDrawing } from '#ui/run/stage/ring/RingDrawing.tsx';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './placement-figure.module.css';

export function PlacementFigure() {
  const { schemes } = useStrings(placementStrings);
  const name = useStrings(courseStrings).placement.figure;
  const language = useLabState((state) => state.language);
  const figure = lessonFigureOf(
    useStore(placement, (state) => state.answer),
    language,
  );
  if (figure === null) return null;
  const { ring, modulo } = figure;
  const [ringName, moduloName] = [schemes['ring']!.name, schemes['mod']!.name];
  return (
    <div className={styles.figure} role="group" aria-label={name} tabIndex={0}>
      <section className={styles.stage} aria-label={ringName}>
        <h3>{ringName}</h3>
        <Ring figure={ring} />
      </section>
      <section className={styles.modulo} aria-label={moduloName}>
        <h3>{moduloName}</h3>
        <div className={styles.rows}>
          <KeyRows title={moduloName} seats={modulo.seats} walk={null} name={(node) => node} />
        </div>
        <p>
          {modulo.change === null ? (
            schemes['mod']!.text
          ) : (
            <>
              <strong>{modulo.change.count}</strong> {modulo.change.caption}
            </>
          )}
        </p>
      </section>
    </div>
  );
}

function Ring({ figure }: { readonly figure: RingFigure }) {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const dial = size && dialOf(size, figure.seats);
  return (
    <div ref={frame} className={styles.ring}>
      {dial !== null && (
        <svg width={dial.width} height={dial.height}>
          <RingDrawing dial={dial} figure={figure} marks={marksOf(dial, figure)} />
          {dial.seats.map(({ node, x, y }, position) => (
            <g
              key={node}
              className={styles.seat}
              style={ownerStyle(position)}
              data-new={node === figure.change?.newcomer || undefined}
            >
              <circle cx={x} cy={y} r={dial.seatRadius - 1} />
              <text x={x} y={y}>
                {node}
              </text>
            </g>
          ))}
        </svg>
      )}
    </div>
  );
}
