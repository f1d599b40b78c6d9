/** The list that the scenario picker opens. It is not part of the first load. */
import { Select } from '@base-ui/react/select';
import { ChevronDown, CornerUpLeft, RotateCcw } from 'lucide-react';
import type { Ref } from 'react';
import { subjectStrings } from '#app/site/subjects/strings/en.ts';
import type { ScenarioMenu } from '#model/subject.ts';
import { useInteractiveScenarios } from '#ui/run/guide/use-interactive-scenarios.ts';
import { guideStrings } from '#ui/run/guide/strings/en.ts';
import { useProtocolStrings, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import controls from '#ui/shared/theme/controls.module.css';
import styles from './ScenarioPicker.module.css';
import { useControl } from '#ui/run/use-controller.ts';
import { hasLeftStory } from '#app/play/requests/detour.ts';
import { narrationStrings } from '#ui/root/narration/strings/en.ts';
import { commandOf, isAvailable } from '#ui/root/commands/commands.ts';
import { commandStrings } from '#ui/root/commands/strings/en.ts';
import { ALL, BACK, RESTART } from './scenario-items.ts';

interface Props {
  readonly popup: Ref<HTMLDivElement>;
  readonly menu: ScenarioMenu;
  readonly isExpanded: boolean;
}

export function ScenarioList({ popup, menu, isExpanded }: Props) {
  return (
    <Select.Portal>
      <Select.Positioner sideOffset={4} alignItemWithTrigger={false} className={styles.positioner}>
        <Select.Popup ref={popup} className={`${controls.popup} ${styles.popup}`}>
          <RestartItem />
          <BackItem />
          <Scenarios menu={menu} isExpanded={isExpanded} />
        </Select.Popup>
      </Select.Positioner>
    </Select.Portal>
  );
}

function RestartItem() {
  const { restart } = useStrings(commandStrings);
  if (!useLabState((state) => isAvailable(commandOf('restart'), state))) return null;
  return (
    <Select.Item value={RESTART} className={controls.item}>
      <RotateCcw size={14} aria-hidden />
      <Select.ItemText className={styles.title}>{restart}</Select.ItemText>
    </Select.Item>
  );
}

/** In a small window, a conclusion has no room for this link. */
function BackItem() {
  const { backToStory } = useStrings(narrationStrings);
  if (!useControl(hasLeftStory)) return null;
  return (
    <Select.Item value={BACK} className={controls.item}>
      <CornerUpLeft size={14} aria-hidden />
      <Select.ItemText className={styles.title}>{backToStory}</Select.ItemText>
    </Select.Item>
  );
}

/** The same scenarios and groups as on the subject's page. */
function Scenarios({
  menu: { featured, rest },
  isExpanded,
}: {
  readonly menu: ScenarioMenu;
  readonly isExpanded: boolean;
}) {
  const { handsOn } = useStrings(guideStrings);
  const { groups, moreScenarios, allScenarios } = useStrings(subjectStrings);
  const { scenarios } = useProtocolStrings();
  const plugin = useLabState((state) => state.plugin);
  const asking = useInteractiveScenarios(plugin);
  const renderGroup = (title: string | null, presets: ScenarioMenu['featured']) =>
    presets.length > 0 && (
      <Select.Group key={title}>
        {title !== null && <Select.GroupLabel className={styles.group}>{title}</Select.GroupLabel>}
        {presets.map(({ id }) => (
          <Select.Item key={id} value={id} className={`${controls.item} ${styles.item}`}>
            <Select.ItemText className={styles.title}>{scenarios[id]?.title ?? id}</Select.ItemText>
            {asking.has(id) && <span className={controls.badge}>{handsOn}</span>}
            <span className={styles.watch}>{scenarios[id]?.watch}</span>
          </Select.Item>
        ))}
      </Select.Group>
    );
  const stories = featured.filter(({ isStory }) => isStory);
  const count = featured.length + rest.flatMap(({ presets }) => presets).length;
  return (
    <>
      {renderGroup(groups.stories.title, stories)}
      {renderGroup(stories.length > 0 ? moreScenarios : null, featured.slice(stories.length))}
      {rest.length > 0 && (
        <Select.Item value={ALL} className={`${controls.item} ${styles.all}`} data-expanded={isExpanded || undefined}>
          <Select.ItemText>{allScenarios(count)}</Select.ItemText>
          <ChevronDown size={14} aria-hidden />
        </Select.Item>
      )}
      {isExpanded && rest.map(({ group, presets }) => renderGroup(groups[group].title, presets))}
    </>
  );
}
