/** A strip of phases that shows each node's current phase, what the node is waiting for, and its key values. */
import { HardDrive, MemoryStick } from 'lucide-react';
import { useLayoutEffect, useRef, useState } from 'react';
import { withLabel } from '#base/prose.ts';
import type { PhasePanel, PhaseRow } from '#model/panels/panels.ts';
import { Lines } from '#ui/run/panels/kinds/parts/Lines.tsx';
import { NodeName } from '#ui/run/panels/kinds/parts/NodeName.tsx';
import { ToneGlyph } from '#ui/run/panels/kinds/parts/ToneGlyph.tsx';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { LaterTip } from '#ui/shared/tips/LaterTip.tsx';
import { useTip } from '#ui/shared/tips/use-tip.ts';
import { epochColour, epochInk } from '#app/plugins/epoch-colours.ts';
import { useProtocolStrings, useStrings } from '#ui/shared/use-lab.ts';
import styles from './Phases.module.css';

/** A section of the strip, in px from its left edge. */
interface Column {
  readonly left: number;
  readonly width: number;
}

export function Phases({ panel: { title, phases, rows, lines } }: { readonly panel: PhasePanel }) {
  const { phases: strings } = useStrings(kindStrings);
  const tip = useTip();
  const strip = useRef<HTMLOListElement>(null);
  const columns = useColumns(strip, phases.map(({ label }) => label).join());
  return (
    <div className={styles.panel} {...tip.handlers}>
      <div className={styles.scroller}>
        <div className={styles.canvas}>
          <ol ref={strip} className={styles.strip} aria-label={strings.phases}>
            {phases.map(({ id, label, text }) => (
              <li key={id} className={styles.phase} data-tip={text} aria-label={withLabel(label, text)} tabIndex={0}>
                <span aria-hidden>{label}</span>
              </li>
            ))}
          </ol>
          <ul className={styles.rows} aria-label={title}>
            {rows.map((row) => (
              <Row key={row.node} row={row} phases={phases} columns={columns} />
            ))}
          </ul>
        </div>
      </div>
      <Lines lines={lines} />
      <LaterTip tip={tip} />
    </div>
  );
}

/** Measures the positions of the phases. Their widths depend on their names, so they are known only after rendering. */
function useColumns(strip: React.RefObject<HTMLOListElement | null>, labels: string): readonly Column[] {
  const [columns, setColumns] = useState<readonly Column[]>([]);
  useLayoutEffect(() => {
    const element = strip.current!;
    const measure = () =>
      setColumns(
        [...element.children].map((child) => ({
          left: (child as HTMLElement).offsetLeft,
          width: (child as HTMLElement).offsetWidth,
        })),
      );
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, [strip, labels]);
  return columns;
}

interface RowProps {
  readonly row: PhaseRow;
  readonly phases: PhasePanel['phases'];
  readonly columns: readonly Column[];
}

function Row({ row: { node, tone, epoch, phase, text, figures }, phases, columns }: RowProps) {
  const protocolStrings = useProtocolStrings();
  const strings = useStrings(kindStrings);
  const standing = phases.findIndex(({ id }) => id === phase);
  const place = columns[standing];
  const where = phases[standing]?.label ?? (tone === 'down' ? strings.tones.down : strings.phases.inNone);
  const said = figures.map((figure) => strings.phases.figure(figure.label, figure.text, strings.on[figure.on]));
  return (
    <li className={styles.row} aria-label={strings.phases.row(node, where, text, ...said)}>
      <div className={styles.name}>
        <NodeName node={node} tone={tone} epoch={epoch} />
      </div>
      <div className={styles.track} aria-hidden>
        {columns.slice(1).map(({ left }) => (
          <span key={left} className={styles.border} style={{ left }} />
        ))}
        {place !== undefined && (
          <span
            className={styles.stand}
            style={
              {
                width: place.width - 8,
                translate: `${place.left + 4}px 0`,
                '--epoch': epochColour(epoch),
              } as React.CSSProperties
            }
            data-none={epoch === null || epoch <= 0 || undefined}
          >
            <ToneGlyph tone={tone} epoch={epoch} size={11} />
            {epoch === null ? '' : protocolStrings.epochText(epoch)}
          </span>
        )}
        {place === undefined && <span className={styles.none}>{where}</span>}
      </div>
      <div className={styles.more}>
        {figures.length > 0 && (
          <span className={styles.figures}>
            {figures.map((figure, index) => (
              <Figure key={figure.label} figure={figure} said={said[index]!} />
            ))}
          </span>
        )}
        <span className={styles.text} data-tip={text === '' ? undefined : text}>
          {text}
        </span>
      </div>
    </li>
  );
}

function Figure({
  figure: { label, text, epoch, on },
  said,
}: {
  readonly figure: PhaseRow['figures'][number];
  readonly said: string;
}) {
  const Icon = on === 'disk' ? HardDrive : MemoryStick;
  return (
    <span
      className={styles.figure}
      data-on={on}
      data-tip={said}
      style={{ '--epoch': epochColour(epoch) } as React.CSSProperties}
    >
      <Icon size={11} aria-hidden />
      {label} <b style={{ color: epoch === null ? undefined : epochInk(epoch) }}>{text}</b>
    </span>
  );
}
