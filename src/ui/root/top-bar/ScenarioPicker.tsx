/** The scenarios of the plugin, each with what to watch for. */
import { Select } from '@base-ui/react/select';
import { ChevronDown } from 'lucide-react';
import { useStore } from 'zustand';
import { exerciseOn } from '#app/exercises/exercise-status.ts';
import { isLessonPlayer } from '#app/course/lesson-status.ts';
import { guideOf } from '#app/guide/guide-status.ts';
import { beginScenario } from '#app/scenarios/open-scenario.ts';
import { useInteractiveScenarios } from '#ui/run/guide/use-interactive-scenarios.ts';
import { guideStrings } from '#ui/run/guide/strings/strings.ts';
import { useLab, useProtocolStrings, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { violatesWithoutRule } from '#ui/shared/without-rule.ts';
import controls from '#ui/shared/theme/controls.module.css';
import styles from './ScenarioPicker.module.css';
import bar from './TopBar.module.css';
import { shellStrings } from '#ui/root/strings/strings.ts';

const OWN = '';

export function ScenarioPicker() {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const protocolStrings = useProtocolStrings();
  const { scenarioId, plugin } = useLabState(({ scenarioId, plugin }) => ({ scenarioId, plugin }));
  const course = useStore(guideOf(lab), (guide) =>
    isLessonPlayer(guide) ? guide.lesson.title : exerciseOn(lab)?.title || null,
  );
  const titleOf = (id: string) => protocolStrings.scenarios[id]?.title ?? id;
  const open = (id: string | null): void => {
    const chosen = plugin.scenarios.find((other) => other.id === id);
    if (chosen !== undefined) void beginScenario(lab, plugin, chosen);
  };
  return (
    <Select.Root
      items={[
        { value: OWN, label: course ?? strings.ownScenario },
        ...plugin.scenarios.map(({ id }) => ({ value: id, label: titleOf(id) })),
      ]}
      value={course === null ? (scenarioId ?? OWN) : OWN}
      onValueChange={open}
    >
      <Select.Trigger
        className={`${controls.button} ${bar.scenario}`}
        aria-label={strings.scenario}
        // A letter on the closed list would open another scenario in place of the run.
        onKeyDown={(event) => {
          if (event.key.length === 1 && event.key !== ' ') event.preventBaseUIHandler();
        }}
      >
        <Select.Value className={styles.value} data-name data-conclusion={course === null || undefined} />
        <ChevronDown size={14} aria-hidden />
      </Select.Trigger>
      <Select.Portal>
        <Select.Positioner sideOffset={4} alignItemWithTrigger={false} className={styles.positioner}>
          <Select.Popup className={`${controls.popup} ${styles.popup}`}>
            <Scenarios />
          </Select.Popup>
        </Select.Positioner>
      </Select.Portal>
    </Select.Root>
  );
}

/** Each with what to watch for, and what is special about it. */
function Scenarios() {
  const strings = useStrings(shellStrings);
  const { handsOn } = useStrings(guideStrings);
  const { scenarios } = useProtocolStrings();
  const plugin = useLabState((state) => state.plugin);
  const asking = useInteractiveScenarios(plugin);
  return plugin.scenarios.map(({ id, scenario, violates }) => (
    <Select.Item key={id} value={id} className={`${controls.item} ${styles.item}`}>
      <Select.ItemText className={styles.title}>{scenarios[id]?.title ?? id}</Select.ItemText>
      {asking.has(id) && <span className={controls.badge}>{handsOn}</span>}
      {violatesWithoutRule({ scenario, violates }) && <span className={controls.warningBadge}>{strings.breaks}</span>}
      <span className={styles.watch}>{scenarios[id]?.watch}</span>
    </Select.Item>
  ));
}
