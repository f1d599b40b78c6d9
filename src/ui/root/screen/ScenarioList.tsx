/** The list that the scenario picker opens. It is not part of the first load. */
import { Select } from '@base-ui/react/select';
import { ChevronDown, CornerUpLeft, RotateCcw } from 'lucide-react';
import { useEffect, useRef, useState, type ReactElement } from 'react';
import type { Lab } from '#app/lab.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import { subjectStrings } from '#app/site/subjects/strings/en.ts';
import { scenarioMenu, type ScenarioMenu } from '#model/scenario-menu.ts';
import { useInteractiveScenarios } from '#ui/run/guide/use-interactive-scenarios.ts';
import { guideStrings } from '#ui/run/guide/strings/en.ts';
import { useSubjects } from '#ui/shared/loading/subjects.ts';
import { useLab, useProtocolStrings, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import controls from '#ui/shared/theme/controls.module.css';
import styles from './ScenarioPicker.module.css';
import { useControl } from '#ui/run/use-controller.ts';
import { hasLeftStory } from '#app/play/requests/detour.ts';
import { returnToStory } from '#ui/root/narration/Links.tsx';
import { narrationStrings } from '#ui/root/narration/strings/en.ts';
import { commandOf } from '#ui/root/commands/commands.ts';
import { commandStrings } from '#ui/root/commands/strings/en.ts';

/** The values of the items that are not scenarios. They are never selected. */
const ALL = '(all)';
const BACK = '(back)';
const RESTART = '(restart)';
/** The list's value while the run is none of its scenarios. */
const OWN = '';

/** Choosing All scenarios extends the list and scrolls to the new part, instead of closing it. */
function useAllScenarios() {
  const [wantsAll, setWantsAll] = useState(false);
  const popup = useRef<HTMLDivElement>(null);
  const staysOpen = useRef(false);
  useEffect(() => {
    const item = popup.current?.querySelector<HTMLElement>('[data-expanded]');
    if (wantsAll && item != null) popup.current!.scrollTo({ top: item.offsetTop });
  }, [wantsAll]);
  const noteChoice = (id: string | null): void => {
    staysOpen.current = id === ALL;
    if (id === ALL) setWantsAll(!wantsAll);
  };
  const onOpenChange = (isOpen: boolean, details: { cancel(): void }): void => {
    if (isOpen) setWantsAll(false);
    else if (staysOpen.current) details.cancel();
    staysOpen.current = false;
  };
  return { wantsAll, popup, noteChoice, onOpenChange };
}

/** Choosing the scenario that is on screen only closes the list. A link may have it with other settings. */
function choose(lab: Lab, id: string | null, selected: string | null): void {
  if (id === BACK) return returnToStory(lab);
  if (id === RESTART) return commandOf('restart').run(lab);
  const { plugin, original } = lab.store.getState();
  const preset = plugin.scenarios.find((other) => other.id === id);
  if (preset === undefined) return;
  if (id !== selected || findDifference(plugin.protocol, preset.scenario, original.scenario) !== null)
    void beginScenario(lab, plugin, preset);
}

interface Props {
  readonly trigger: ReactElement;
  readonly selected: string | null;
}

export function ScenarioList({ trigger, selected }: Props) {
  const lab = useLab();
  const { scenarioId, plugin } = useLabState(({ scenarioId, plugin }) => ({ scenarioId, plugin }));
  const menu = scenarioMenu(
    plugin.scenarios,
    useSubjects().find(({ name }) => name === plugin.protocol.name),
    ({ id, unlisted }) => !unlisted || id === scenarioId,
  );
  const { wantsAll, popup, noteChoice, onOpenChange } = useAllScenarios();
  // The list must contain its selected item.
  const needsAll = menu.rest.some(({ presets }) => presets.some(({ id }) => id === selected));
  const onValueChange = (id: string | null, { reason }: Select.Root.ChangeEventDetails): void => {
    // When the list collapses, Select reports its initial value. That is not the user's choice.
    if (reason === 'none') return;
    noteChoice(id);
    choose(lab, id, selected);
  };
  return (
    <Select.Root value={selected ?? OWN} onValueChange={onValueChange} onOpenChange={onOpenChange}>
      <Select.Trigger
        render={trigger}
        // Disable type-ahead on the closed list, where a letter would replace the run with another scenario.
        onKeyDown={(event) => {
          if (event.key.length === 1 && event.key !== ' ') event.preventBaseUIHandler();
        }}
      />
      <Select.Portal>
        <Select.Positioner sideOffset={4} alignItemWithTrigger={false} className={styles.positioner}>
          <Select.Popup ref={popup} className={`${controls.popup} ${styles.popup}`}>
            <RestartItem />
            <BackItem />
            <Scenarios menu={menu} isExpanded={wantsAll || needsAll} />
          </Select.Popup>
        </Select.Positioner>
      </Select.Portal>
    </Select.Root>
  );
}

function RestartItem() {
  const { restart } = useStrings(commandStrings);
  if (!useControl(({ can }) => can.simulate)) return null;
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
