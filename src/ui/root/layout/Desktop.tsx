/** On a desk everything at once, in areas whose borders can be dragged and moved by arrow keys. */
import { useEffect } from 'react';
import { Group, Panel, Separator } from 'react-resizable-panels';
import { clusterOf } from '#app/plugins/plugin-view.ts';
import { LIMITS } from '#model/world.ts';
import { useComparison } from '#ui/shared/hooks/use-comparison.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { Panels } from '#ui/run/panels/Panels.tsx';
import { layoutCrowd } from '#ui/run/stage/geometry/crowd-layout.ts';
import { interaction } from '#ui/run/stage/interaction/interaction.ts';
import { Stage } from '#ui/run/stage/Stage.tsx';
import { Strip } from '#ui/run/strip/Strip.tsx';
import { Timeline } from '#ui/run/timeline/Timeline.tsx';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './layout.module.css';
import { useKeys } from '#ui/root/commands/keys.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { shellStrings } from '#ui/root/strings/strings.ts';

const DesktopPair = lazyPart(async () => (await import('./DesktopPair.tsx')).DesktopPair);

export function Desktop({ onWhole }: { readonly onWhole: (() => void) | undefined }) {
  const main = useKeys();
  useEffect(() => onWhole?.(), [onWhole]);
  const comparison = useComparison();
  return (
    <main ref={main} className={styles.desk} tabIndex={-1}>
      {comparison === null ? (
        <OneRun />
      ) : (
        <LazyPart key={comparison.id}>
          <DesktopPair comparison={comparison} />
        </LazyPart>
      )}
    </main>
  );
}

function OneRun() {
  const strings = useStrings(shellStrings);
  const low = useMedia('(height < 760px)');
  const crowded = useLabState(
    ({ branch }) => clusterOf(branch).servers.length + branch.scenario.clients.length > LIMITS.servers + LIMITS.clients,
  );
  const time = (low ? 27 : 32) + (crowded ? 8 : 0);
  return (
    <>
      <Group orientation="vertical" className={styles.group}>
        <Panel defaultSize={String(100 - time)} minSize="30">
          <Group orientation="horizontal">
            <Panel defaultSize="57" minSize="30">
              <section className={styles.area} aria-label={strings.stage}>
                <Stage interaction={interaction} arrange={layoutCrowd} />
              </section>
            </Panel>
            <Separator className={styles.across} aria-label={strings.resizeAcross} />
            <Panel defaultSize="43" minSize="24">
              <section className={styles.area} aria-label={strings.panels} data-part="panels">
                <Panels />
              </section>
            </Panel>
          </Group>
        </Panel>
        <Separator className={styles.down} aria-label={strings.resizeDown} />
        <Panel defaultSize={String(time)} minSize="12">
          <section className={styles.area} aria-label={strings.timeline} data-part="timeline">
            <Timeline />
          </section>
        </Panel>
      </Group>
      <Strip />
    </>
  );
}
