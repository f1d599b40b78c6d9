/** Sorts the scenarios of a subject into the featured ones and the groups under "All scenarios". */
import { CATEGORY } from './choice.ts';
import { openingScenario, type ScenarioPreset } from './scenario-preset.ts';
import { SCENARIO_GROUPS, type ScenarioGroup, type SubjectDescription } from './subject.ts';

export interface ScenarioMenu {
  readonly featured: readonly ScenarioPreset[];
  /** What "All scenarios" adds: the groups that have further scenarios. Within a group, they keep their order. */
  readonly rest: readonly { readonly group: ScenarioGroup; readonly presets: readonly ScenarioPreset[] }[];
}

export function scenarioMenu(
  presets: readonly ScenarioPreset[],
  { groups = {}, featured: ids = presets.map(({ id }) => id) }: Pick<SubjectDescription, 'groups' | 'featured'> = {},
  isListed: (preset: ScenarioPreset) => boolean = () => true,
): ScenarioMenu {
  const opening = openingScenario({ scenarios: presets });
  const featured = new Set([
    ...presets.filter((preset) => preset.isStory || preset === opening),
    ...ids.flatMap((id) => presets.filter((preset) => preset.id === id)),
  ]);
  const groupOf = (preset: ScenarioPreset): ScenarioGroup =>
    SCENARIO_GROUPS.find((group) => groups[group]?.includes(preset.id)) ??
    (preset === presets[0] ? 'basics' : defaultGroup(preset));
  const rest = SCENARIO_GROUPS.map((group) => ({
    group,
    presets: presets.filter((preset) => isListed(preset) && !featured.has(preset) && groupOf(preset) === group),
  })).filter((entry) => entry.presets.length > 0);
  return { featured: [...featured].filter(isListed), rest };
}

function defaultGroup({ scenario, violates }: ScenarioPreset): ScenarioGroup {
  if (violates !== null && scenario.off.length > 0) return 'bugs';
  const hasFault = scenario.plan.some(([, choice]) => CATEGORY[choice.type] === 'fault');
  return hasFault || violates !== null ? 'failures' : 'basics';
}
