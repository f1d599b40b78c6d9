/** Loads a protocol by name and plays one of its scenarios. */
import type { ProtocolPlugin, PluginSource } from '#model/plugin.ts';
import { openingScenario, presetNamed, type ScenarioPreset } from '#model/scenario-preset.ts';
import { pluginNamed } from '#app/plugins/plugins.ts';
import { bootNodes } from '#app/run/boot-nodes.ts';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { isWorthKeeping } from '#app/play/stepping/mode.ts';
import { appStrings } from '#app/strings/en.ts';
import { shortName } from '#model/own-name.ts';
import { sentenceIn, type Sentence } from '#model/sentence.ts';
import type { Scenario } from '#model/trace.ts';

/** Plays a scenario, by default the one with which its subject opens. The screen does not change until the code has loaded. */
export async function openScenario(
  lab: Lab,
  plugins: readonly PluginSource[],
  name: string,
  scenarioId?: string,
): Promise<void> {
  const plugin = await fetchPlugin(lab, plugins, name);
  if (typeof plugin === 'object')
    await beginScenario(lab, plugin, presetNamed(plugin, scenarioId ?? '') ?? openingScenario(plugin));
}

/** `superseded`: the user asked for something else in the meantime. `failed`: the reason is on screen. */
export async function fetchPlugin(
  lab: Lab,
  plugins: readonly PluginSource[],
  name: string,
): Promise<ProtocolPlugin | 'superseded' | 'failed'> {
  const plugin = await lab.fetched(shortName(name), pluginNamed(plugins, name));
  if (plugin === null) return 'superseded';
  if (!('kind' in plugin)) return plugin;
  const { language } = lab.store.getState();
  // The strings may fail to load too. In that case, show the raw reason.
  const detail = await import('#app/share/strings/strings.ts').then(
    ({ explain }) => explain(plugin, language),
    () => ('why' in plugin ? String(plugin.why) : plugin.kind),
  );
  const { problems, sentence } = appStrings[language];
  lab.showProblem({ kind: 'exhibit', title: problems.plugin, detail: sentence(detail) });
  return 'failed';
}

/**
 * Starts a scenario. It waits for the reader, with its guide if it has one, and simply plays if guides are turned off.
 * With `canUndo`, Undo returns to the run on screen.
 */
export async function beginScenario(
  lab: Lab,
  plugin: ProtocolPlugin,
  preset: ScenarioPreset,
  canUndo = isRestart(lab, preset),
): Promise<void> {
  const { embedded, preferences } = lab.store.getState();
  const waits = !embedded && preferences.guides;
  const mayHaveGuide = waits && preset.isStory !== true && preset.opensUnguided !== true;
  const open = async (): Promise<void> => {
    await lab.open(plugin, preset.scenario, preset.id, canUndo);
    const { branch } = lab.store.getState();
    const isGuided = mayHaveGuide && (await hasGuide(lab, plugin, preset));
    if (lab.store.getState().branch !== branch) return;
    if (preset.problem !== undefined) showPlanProblem(lab, preset.problem);
    else if (!waits) lab.play();
    else await (isGuided ? (await import('#app/learn/open/guide.ts')).startGuide(lab) : startNodes(lab));
  };
  controllerOf(lab).enter();
  await (mayHaveGuide ? controllerOf(lab).whileLoading(open) : open());
}

function showPlanProblem(lab: Lab, problem: Sentence): void {
  lab.showProblem((language) => {
    const { problems, sentence } = appStrings[language];
    return { kind: 'file', title: problems.plan, detail: sentence(sentenceIn(problem, language)) };
  });
}

/** Whether the preset would replace a run of the same scenario that has something to go back to. */
function isRestart(lab: Lab, { id, scenario }: ScenarioPreset): boolean {
  const state = lab.store.getState();
  const {
    original,
    branch: { moments, script },
  } = state;
  const isSame = original.scenarioId === id && original.scenario.protocol === scenario.protocol;
  const hasBegun = moments.at(-1)!.world.now > 0 || script.length > 0 || state.undoable > 0;
  const scripts = state.branches.map((branch) => branch.script);
  return isSame && hasBegun && isWorthKeeping(scripts, controllerOf(lab).activity);
}

/** Opens a scenario that the user has typed, paused and with its nodes running. */
export async function openPaused(lab: Lab, plugin: ProtocolPlugin, scenario: Scenario): Promise<void> {
  lab.pause();
  await lab.open(plugin, scenario, { scenarioId: null, scenario, isTyped: true });
  await startNodes(lab);
}

/** A generated guide is worth having only if a rule is off and that leads to a violation. */
async function hasGuide(
  lab: Lab,
  plugin: ProtocolPlugin,
  { id, violates, scenario }: ScenarioPreset,
): Promise<boolean> {
  return (
    (violates !== null && scenario.off.length > 0) ||
    (await plugin.guides?.(id))?.[lab.store.getState().language][id] !== undefined
  );
}

export function startNodes({ run, screen }: Lab): Promise<void> {
  return screen.act(run, () => bootNodes(run), undefined, { pauses: false });
}

/** The scenario that is shown when the address names none. A run that simply plays needs more to show than a story has. */
export function defaultScenario(lab: Lab, plugin: ProtocolPlugin): ScenarioPreset {
  const { embedded, preferences } = lab.store.getState();
  return preferences.guides && !embedded ? openingScenario(plugin) : plugin.scenarios[0]!;
}
