/** The lessons of the exhibit, each with what to watch for. */
import { Select } from '@base-ui/react/select';
import { ChevronDown } from 'lucide-react';
import { useStore } from 'zustand';
import { exerciseOn } from '#app/exercises/exercise-status.ts';
import { isLessonPlayer } from '#app/course/lesson-status.ts';
import { guideOf } from '#app/guide/guide-status.ts';
import { beginLesson } from '#app/scenarios/open-scenario.ts';
import { useInteractiveLessons } from '#ui/guide/use-interactive-scenarios.ts';
import { guideWords } from '#ui/guide/strings/strings.ts';
import { useLab, useCatalogue, useLabState, useWords } from '#ui/use-lab.ts';
import { breaksWithoutRule } from '#ui/without-rule.ts';
import controls from '#ui/theme/controls.module.css';
import styles from './ScenarioPicker.module.css';
import bar from './TopBar.module.css';
import { shellWords } from './strings/strings.ts';

const OWN = '';

export function ScenarioPicker() {
  const lab = useLab();
  const words = useWords(shellWords);
  const catalogue = useCatalogue();
  const { lesson, exhibit } = useLabState(({ lesson, exhibit }) => ({ lesson, exhibit }));
  const course = useStore(guideOf(lab), (guide) =>
    isLessonPlayer(guide) ? guide.lesson.title : exerciseOn(lab)?.title || null,
  );
  const titleOf = (id: string) => catalogue.lessons[id]?.title ?? id;
  const open = (id: string | null): void => {
    const chosen = exhibit.lessons.find((other) => other.id === id);
    if (chosen !== undefined) void beginLesson(lab, exhibit, chosen);
  };
  return (
    <Select.Root
      items={[
        { value: OWN, label: course ?? words.ownScenario },
        ...exhibit.lessons.map(({ id }) => ({ value: id, label: titleOf(id) })),
      ]}
      value={course === null ? (lesson ?? OWN) : OWN}
      onValueChange={open}
    >
      <Select.Trigger
        className={`${controls.button} ${bar.scenario}`}
        aria-label={words.scenario}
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
  const words = useWords(shellWords);
  const { handsOn } = useWords(guideWords);
  const { lessons } = useCatalogue();
  const exhibit = useLabState((state) => state.exhibit);
  const asking = useInteractiveLessons(exhibit);
  return exhibit.lessons.map(({ id, scenario, breaks }) => (
    <Select.Item key={id} value={id} className={`${controls.item} ${styles.item}`}>
      <Select.ItemText className={styles.title}>{lessons[id]?.title ?? id}</Select.ItemText>
      {asking.has(id) && <span className={styles.handsOn}>{handsOn}</span>}
      {breaksWithoutRule({ scenario, breaks }) && <span className={styles.breaks}>{words.breaks}</span>}
      <span className={styles.watch}>{lessons[id]?.watch}</span>
    </Select.Item>
  ));
}
