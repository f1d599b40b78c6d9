/** On a phone one part at a time, the transport always at the bottom, and what is selected as a sheet under the part. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useComparison } from '#ui/compare/use-comparison.ts';
import { lazyPart, LazyPart } from '#ui/lazy.tsx';
import { InspectorSheet } from '#ui/panels/InspectorSheet.tsx';
import { Panels } from '#ui/panels/Panels.tsx';
import { layoutCrowd } from '#ui/stage/crowd-layout.ts';
import { interaction } from '#ui/stage/interaction.ts';
import { Stage } from '#ui/stage/Stage.tsx';
import { Strip } from '#ui/strip/Strip.tsx';
import { Timeline } from '#ui/timeline/Timeline.tsx';
import { openPartOf } from '#ui/open-part.ts';
import { useLab, useStrings } from '#ui/use-lab.ts';
import styles from './App.module.css';
import { useKeys } from './keys.ts';
import { PhoneTabs } from './PhoneTabs.tsx';
import { Transport } from './Transport.tsx';
import { shellStrings } from './strings/strings.ts';

const PhonePair = lazyPart(async () => (await import('#ui/compare/PhonePair.tsx')).PhonePair);

export function Phone({ onWhole }: { readonly onWhole: (() => void) | undefined }) {
  const main = useKeys();
  useEffect(() => onWhole?.(), [onWhole]);
  const strings = useStrings(shellStrings);
  const opened = openPartOf(useLab());
  const tab = useStore(opened, ({ part }) => part);
  const comparison = useComparison();
  const alone = comparison === null ? tab : null;
  return (
    <>
      <main ref={main} className={styles.phone} tabIndex={-1}>
        {alone === 'stage' && (
          <section className={`${styles.area} ${styles.stacked}`} aria-label={strings.stage}>
            <Stage interaction={interaction} arrange={layoutCrowd} />
            <InspectorSheet />
          </section>
        )}
        {alone === 'panels' && (
          <section className={styles.area} aria-label={strings.panels}>
            <Panels />
          </section>
        )}
        {alone === 'timeline' && (
          <section className={`${styles.area} ${styles.stacked}`} aria-label={strings.timeline}>
            <Timeline />
            <InspectorSheet />
          </section>
        )}
        {comparison !== null && (
          <LazyPart key={comparison.id}>
            <PhonePair comparison={comparison} part={tab} />
          </LazyPart>
        )}
      </main>
      {comparison === null && <Strip />}
      <PhoneTabs tab={tab} choose={(part) => opened.setState({ part })} />
      <div className={styles.transport}>
        <Transport />
      </div>
    </>
  );
}
