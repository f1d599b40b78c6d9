import type { LaneMark, Span } from '#model/panels/panels.ts';
import { PanelLegend, Sample } from '#ui/run/panels/kinds/parts/PanelLegend.tsx';
import { DecisionGlyph, LaneGlyph } from './LaneGlyph.tsx';
import styles from './Lanes.module.css';

type Mark = Span['kind'] | LaneMark['kind'] | 'lockHeld' | 'lockWaiting' | 'decision';

const SAMPLES: { readonly [mark in Mark]: React.ReactNode } = {
  working: <Stretch kind="working" />,
  inDoubt: <Stretch kind="inDoubt" />,
  committable: <Stretch kind="committable" />,
  abortable: <Stretch kind="abortable" />,
  committed: <Stretch kind="committed" />,
  aborted: <Stretch kind="aborted" />,
  down: <Stretch kind="down" />,
  forced: <Instant kind="forced" />,
  unforced: <Instant kind="unforced" />,
  lost: <Instant kind="lost" />,
  yes: <Instant kind="yes" />,
  no: <Instant kind="no" />,
  readOnly: <Instant kind="readOnly" />,
  heuristic: <Instant kind="heuristic" />,
  damage: <Instant kind="damage" />,
  lockHeld: <Lock state="held" />,
  lockWaiting: <Lock state="waiting" />,
  decision: (
    <Sample>
      <DecisionGlyph />
    </Sample>
  ),
};

export function LanesLegend() {
  return <PanelLegend samples={SAMPLES} />;
}

function Stretch({ kind }: { readonly kind: Span['kind'] }) {
  return (
    <Sample wide>
      <rect className={styles.span} data-kind={kind} x={-11} y={-5} width={22} height={10} rx={3} />
    </Sample>
  );
}

function Instant({ kind }: { readonly kind: LaneMark['kind'] }) {
  return (
    <Sample>
      <LaneGlyph kind={kind} />
    </Sample>
  );
}

function Lock({ state }: { readonly state: 'held' | 'waiting' }) {
  return (
    <Sample wide>
      <path className={styles.lock} data-state={state} d="M-11 0H11" />
    </Sample>
  );
}
