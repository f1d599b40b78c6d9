/** Two runs on a desktop: each stage above its timeline, and the table beside them. */
import { Group, Panel, Separator } from 'react-resizable-panels';
import { SIDES } from '#app/compare/pair.ts';
import shell from './layout.module.css';
import { shellStrings } from '#ui/root/strings/strings.ts';
import { interaction } from '#ui/run/stage/interaction/interaction.ts';
import { Stage } from '#ui/run/stage/Stage.tsx';
import { Timeline } from '#ui/run/timeline/Timeline.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from '#ui/run/compare/compare.module.css';
import { ComparisonBar } from '#ui/run/compare/ComparisonBar.tsx';
import { ComparisonPanels } from '#ui/run/compare/ComparisonPanels.tsx';
import { RunFrame } from '#ui/run/compare/RunFrame.tsx';
import type { ComparisonProps } from '#ui/shared/hooks/use-comparison.ts';

export function DesktopPair({ comparison }: ComparisonProps) {
  const strings = useStrings(shellStrings);
  return (
    <>
      <ComparisonBar comparison={comparison} />
      <Group orientation="horizontal" className={shell.group}>
        <Panel defaultSize="72%" minSize="45">
          <div className={styles.runs}>
            {SIDES.map((side) => (
              <RunFrame key={side} comparison={comparison} side={side}>
                <div className={styles.stage}>
                  <Stage interaction={interaction} />
                </div>
                <div className={styles.timeline}>
                  <Timeline />
                </div>
              </RunFrame>
            ))}
          </div>
        </Panel>
        <Separator className={shell.across} aria-label={strings.resizeAcross} />
        <Panel defaultSize="28%" minSize="250px">
          <section className={shell.area} aria-label={strings.panels}>
            <ComparisonPanels comparison={comparison} />
          </section>
        </Panel>
      </Group>
    </>
  );
}
