/** The parts shared by the ring and the row of boxes: hatching and labelled keys. */
import { memo } from 'react';
import type { Point } from '#base/geometry.ts';
import type { RingArc, RingKey } from '#model/panels/panels.ts';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { keyName, type KeyPlace } from './geometry.ts';
import { KeyGlyph } from './KeyGlyph.tsx';
import styles from './Ring.module.css';
import { keyItem, type Highlights } from './navigation.ts';

export interface FigureProps {
  /** The width in px. */
  readonly width: number;
  readonly arcs: readonly RingArc[];
  /** The keys, sorted by position. */
  readonly keys: readonly RingKey[];
  readonly colourOf: (owner: string) => string;
  /** Returns an owner's load as a fraction of the highest load, or null if load is not measured. */
  readonly loadOf: (owner: string) => number | null;
  readonly lights: Highlights | null;
  /** The hovered item and the tab stop. */
  readonly pointed: string | null;
  readonly tabbable: string;
  /** The owner whose node is selected in the lab. */
  readonly mine: string | null;
}

export function Hatch({ id }: { readonly id: string }) {
  return (
    <defs>
      <pattern id={id} width={6} height={6} patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <path className={styles.hatch} d="M0 0V6" />
      </pattern>
    </defs>
  );
}

interface KeysProps {
  readonly keys: readonly RingKey[];
  readonly places: readonly KeyPlace[];
  readonly pointed: string | null;
  readonly tabbable: string;
}

export function Keys({ keys, places, pointed, tabbable }: KeysProps) {
  const { ring: strings } = useStrings(kindStrings);
  if (keys.length === 0) return null;
  return (
    <g role="list" aria-label={strings.keys}>
      {keys.map(({ label, state, text }, index) => {
        const { x, y, label: beside } = places[index]!;
        const item = keyItem({ label });
        return (
          <Key
            key={item}
            item={item}
            label={label}
            state={state}
            text={text}
            x={x}
            y={y}
            labelX={beside?.x ?? null}
            labelY={beside?.y ?? 0}
            lit={pointed === item}
            stop={tabbable === item}
          />
        );
      })}
    </g>
  );
}

interface KeyProps extends Point, Omit<RingKey, 'at'> {
  readonly item: string;
  /** Null if there is no room for the label. */
  readonly labelX: number | null;
  readonly labelY: number;
  readonly lit: boolean;
  readonly stop: boolean;
}

const Key = memo(function Key({ item, label, state, text, x, y, labelX, labelY, lit, stop }: KeyProps) {
  return (
    <g
      role="listitem"
      aria-label={text}
      data-tip={text}
      data-item={item}
      tabIndex={stop ? 0 : -1}
      className={styles.item}
    >
      <g className={styles.key} data-lit={lit} transform={`translate(${x} ${y})`}>
        <circle className={styles.halo} r={8} />
        <KeyGlyph kind={state} />
      </g>
      {labelX !== null && (
        <text className={styles.keyName} data-state={state} x={labelX} y={labelY + 3.6}>
          {keyName(label)}
        </text>
      )}
    </g>
  );
});
