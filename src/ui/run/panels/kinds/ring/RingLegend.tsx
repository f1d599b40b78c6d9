import { useId } from 'react';
import type { RingArc, RingKey } from '#model/panels/panels.ts';
import { PanelLegend, Sample } from '#ui/run/panels/kinds/parts/PanelLegend.tsx';
import { KeyGlyph } from './KeyGlyph.tsx';
import styles from './Ring.module.css';

const SAMPLES: { readonly [mark in RingArc['state'] | RingKey['state'] | 'arc']: React.ReactNode } = {
  arc: <Arc state="arc" />,
  settled: <Arc state="settled" />,
  moving: <Arc state="moving" />,
  stale: <Arc state="stale" />,
  agreed: <Key state="agreed" />,
  differs: <Key state="differs" />,
  siblings: <Key state="siblings" />,
  hinted: <Key state="hinted" />,
  lost: <Key state="lost" />,
};

export function RingLegend() {
  return <PanelLegend samples={SAMPLES} />;
}

function Key({ state }: { readonly state: RingKey['state'] }) {
  return (
    <Sample>
      <KeyGlyph kind={state} />
    </Sample>
  );
}

const ARC = 'M-11 -.500A20 20 0 0 1 11 -.500L8 5A14 14 0 0 0 -8 5Z';

/** The state `arc` is an ordinary arc with its tick. */
function Arc({ state }: { readonly state: RingArc['state'] | 'arc' }) {
  const hatch = useId();
  return (
    <Sample wide>
      {state === 'stale' && (
        <defs>
          <pattern id={hatch} width={6} height={6} patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
            <path className={styles.hatch} d="M0 0V6" />
          </pattern>
        </defs>
      )}
      <g className={`${styles.item} ${styles.sample}`} data-state={state} data-look="plain">
        <path className={styles.arc} d={ARC} />
        {state === 'arc' && <path className={styles.tick} d="M11 -.500L13.500 -4.500" />}
        {state === 'stale' && <path d={ARC} fill={`url(#${hatch})`} />}
        {state === 'moving' && <path className={styles.marching} d={ARC} />}
      </g>
    </Sample>
  );
}
