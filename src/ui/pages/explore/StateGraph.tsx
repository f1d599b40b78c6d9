/**
 * Draws a small state space, with states ordered left to right by depth and steps as lines. Selecting a state shows its
 * details.
 */
import { useMemo, useState, type KeyboardEvent } from 'react';
import type { StateGraph as Graph } from '#app/tool-pages/explore/graph.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { ZoomButtons } from '#ui/shared/drawing/ZoomButtons.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { layoutGraph, type GraphLayout } from './graph-layout.ts';
import { useGraphZoom } from './graph-zoom.ts';
import styles from './explore.module.css';
import { StateDetails } from './StateDetails.tsx';
import { exploreStrings } from './strings/en.ts';

const RADIUS = 6;
/** The zoom factor per key press or click. */
const ZOOM = 1.5;

export function StateGraph({ graph, plugin }: { readonly graph: Graph; readonly plugin: ProtocolPlugin }) {
  const { graph: strings } = useStrings(exploreStrings);
  const [chosen, setChosen] = useState<number | null>(null);
  const { places, width, height } = useMemo(() => layoutGraph(graph), [graph]);
  const { svg, transform, by, fit, reveal } = useGraphZoom(width, height);
  const keys: { readonly [key: string]: () => void } = {
    '+': () => by(ZOOM),
    '=': () => by(ZOOM),
    '-': () => by(1 / ZOOM),
    f: fit,
  };
  const choose = (state: number): void => {
    setChosen(state);
    reveal(places[state]!);
  };
  const press = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const next = stepFrom(graph, chosen ?? 0, event.key);
    if (next === null && keys[event.key] === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    if (next === null) keys[event.key]!();
    else choose(next);
  };
  return (
    <>
      <div className={tool.row}>
        <h3>{strings.title}</h3>
        <span className={`${styles.soft} ${tool.end}`}>{strings.size(graph.states.length, graph.edges.length)}</span>
        <ZoomButtons strings={strings} factor={ZOOM} zoom={by} fit={fit} size={15} />
      </div>
      <div className={styles.graphBody}>
        <svg
          ref={svg}
          className={styles.canvas}
          tabIndex={0}
          role="application"
          aria-label={strings.title}
          aria-description={strings.keys}
          onKeyDown={press}
        >
          <g transform={transform.toString()}>
            <Dots graph={graph} places={places} chosen={chosen} choose={setChosen} />
          </g>
        </svg>
        <div className={styles.graphText} aria-live="polite">
          {chosen === null ? (
            <p className={styles.soft}>{strings.choose}</p>
          ) : (
            <StateDetails graph={graph} at={chosen} plugin={plugin} choose={choose} />
          )}
        </div>
      </div>
    </>
  );
}

/** A line for each step, and a dot for each state. */
function Dots({
  graph: { states, edges },
  places,
  chosen,
  choose,
}: Pick<GraphLayout, 'places'> & {
  readonly graph: Graph;
  readonly chosen: number | null;
  readonly choose: (state: number) => void;
}) {
  return (
    <>
      {edges.map(({ from, to }, index) => (
        <line
          key={index}
          x1={places[from]!.x}
          y1={places[from]!.y}
          x2={places[to]!.x}
          y2={places[to]!.y}
          className={styles.edge}
          data-bad={states[to]!.violated || undefined}
          data-on={from === chosen || undefined}
        />
      ))}
      {states.map((state, index) => (
        <circle
          key={index}
          cx={places[index]!.x}
          cy={places[index]!.y}
          r={RADIUS}
          className={styles.dot}
          data-first={state.depth === 1 || undefined}
          data-bad={state.violated || undefined}
          data-on={index === chosen || undefined}
          onClick={() => choose(index)}
        />
      ))}
    </>
  );
}

/** Returns the state that an arrow key moves to: a successor, a predecessor or a neighbour at the same depth. */
function stepFrom({ states, edges }: Graph, at: number, key: string): number | null {
  const { depth } = states[at] ?? { depth: 0 };
  const beside = (by: 1 | -1): number | null => {
    const column = states.flatMap((state, index) => (state.depth === depth ? [index] : []));
    return column[column.indexOf(at) + by] ?? null;
  };
  switch (key) {
    case 'ArrowRight':
      return edges.find(({ from, to }) => from === at && states[to]!.depth > depth)?.to ?? null;
    case 'ArrowLeft':
      return edges.find(({ from, to }) => to === at && states[from]!.depth < depth)?.from ?? null;
    case 'ArrowDown':
      return beside(1);
    case 'ArrowUp':
      return beside(-1);
    default:
      return null;
  }
}
