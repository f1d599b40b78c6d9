/** Two runs on a desktop: each stage above its timeline, and the table beside them. */
import { Group, Panel, Separator } from 'react-resizable-panels';
import { SIDES } from '#app/compare/pair.ts';
import shell from '#ui/shell/App.module.css';
import { shellStrings } from '#ui/shell/strings/strings.ts';
import { interaction } from '#ui/stage/interaction.ts';
import { Stage } from '#ui/stage/Stage.tsx';
import { Timeline } from '#ui/timeline/Timeline.tsx';
import { useStrings } from '#ui/use-lab.ts';
import styles from './compare.module.css';
import { ComparisonBar } from './ComparisonBar.tsx';
import { ComparisonPanels } from './ComparisonPanels.tsx';
import { RunFrame } from './RunFrame.tsx';
import type { ComparisonProps } from './use-comparison.ts';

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
