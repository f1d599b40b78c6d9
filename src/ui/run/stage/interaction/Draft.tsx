/** A preview of the current drawing gesture and its effect. */
import type { Point } from '#base/geometry.ts';
import { displayWidth } from '#base/display-width.ts';
import { sizesText } from '#ui/run/stage/links/groups.ts';
import type { Layout } from '#ui/run/stage/geometry/layout.ts';
import type { Place } from '#ui/run/stage/geometry/lane.ts';
import { bearing, laneBetween } from '#ui/run/stage/geometry/lane-between.ts';
import styles from '#ui/run/stage/stage.module.css';
import type { Draft } from './use-draw.ts';
import type { StageStrings } from '#ui/run/stage/strings/en.ts';

function path(points: readonly Point[]): string {
  return points.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x},${y}`).join('');
}

interface Props {
  readonly draft: Draft;
  readonly layout: Layout;
  readonly strings: StageStrings;
}

/** The links that the gesture affects, unless it makes a partition. */
function AffectedLinks({ draft, layout }: Omit<Props, 'strings'>) {
  if (draft.type === 'drag') {
    const { from, to, at, mends, oneWay } = draft;
    if (oneWay) return to === null ? null : <OneWay from={from} to={to} mends={mends} />;
    const end = to ?? at;
    return (
      <line
        className={styles.rubber}
        data-mends={mends}
        data-sure={to !== null}
        x1={from.x}
        y1={from.y}
        x2={end.x}
        y2={end.y}
      />
    );
  }
  const { meaning } = draft;
  return (
    <g className={styles.draft} aria-hidden="true">
      {meaning?.parts === false &&
        meaning.pairs.map(([a, b]) => {
          const [from, to] = [layout.places[a]!, layout.places[b]!];
          return <line key={`${a} ${b}`} className={styles.doomed} x1={from.x} y1={from.y} x2={to.x} y2={to.y} />;
        })}
    </g>
  );
}

/** Highlights the affected direction of a link with an arrow. */
function OneWay({ from, to, mends }: { readonly from: Place; readonly to: Place; readonly mends: boolean }) {
  const lane = laneBetween(from, to);
  return (
    <g className={styles.direction} data-mends={mends}>
      <line x1={lane.from.x} y1={lane.from.y} x2={lane.to.x} y2={lane.to.y} />
      <path d="M-12 -6L0 0L-12 6Z" transform={`translate(${lane.to.x} ${lane.to.y}) rotate(${bearing(lane)})`} />
    </g>
  );
}

/** Shows the stroke, and a label that describes its effect. */
export function Preview({ draft, layout, strings }: Props) {
  return (
    <g className={styles.draft} aria-hidden="true">
      <AffectedLinks draft={draft} layout={layout} />
      {draft.type === 'stroke' && (
        <path className={styles.stroke} data-parts={draft.meaning?.parts} d={path(draft.points)} />
      )}
      <Says
        at={draft.type === 'drag' ? draft.at : draft.points.at(-1)!}
        layout={layout}
        text={saying(draft, strings)}
      />
    </g>
  );
}

function saying(draft: Draft, { draft: strings }: StageStrings): string {
  if (draft.type === 'drag') {
    const { from, to, mends, oneWay } = draft;
    if (to === null) return strings.start;
    const [cut, mend] = oneWay ? [strings.cutOneWay, strings.mendOneWay] : [strings.cut, strings.mend];
    return (mends ? mend : cut)(from.id, to.id);
  }
  const { meaning } = draft;
  if (meaning === null) return strings.start;
  return meaning.parts ? strings.partition(sizesText(meaning.groups)) : strings.cutMany(meaning.pairs.length);
}

function Says({ at, layout, text }: { readonly at: Point; readonly layout: Layout; readonly text: string }) {
  const half = displayWidth(text) * 3.4 + 10;
  const x = Math.max(half + 4, Math.min(layout.width - half - 4, at.x));
  const y = at.y < 52 ? at.y + 34 : at.y - 26;
  return (
    <g className={styles.says} transform={`translate(${x} ${y})`}>
      <rect x={-half} y={-13} width={2 * half} height={25} rx={12.5} />
      <text y={4}>{text}</text>
    </g>
  );
}
