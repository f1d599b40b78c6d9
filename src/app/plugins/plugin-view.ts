/**
 * Wraps a plugin's view for use by the rest of the lab. Messages that the kernel sends are described here, so that a
 * plugin is never asked about a message that is not its own.
 */
import type { CheckState } from '#checks/properties.ts';
import type { Panel } from '#model/panels/panels.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { FIXED_LANGUAGE, type Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { sitesIn } from '#model/sites.ts';
import type { Roster } from '#model/roster.ts';
import type { Scenario } from '#model/trace.ts';
import type { Cluster, MessageView, Topics, View } from '#model/view.ts';
import { RESET, type World, type Moment } from '#model/world.ts';
import { appStrings } from '#app/strings/en.ts';
import { serversIn } from '#model/servers.ts';
import { failuresAt, withoutApproval, type CheckResults } from './failures.ts';
import { readablePanel, type RunInput } from './notation.ts';

const known = new WeakMap<ProtocolPlugin, Map<Language, View>>();

/** Returns the plugin's view in a language. It is always the same object, because rendering caches are keyed by it. */
export function viewOf(plugin: ProtocolPlugin, language: Language): View {
  const views = known.get(plugin) ?? new Map<Language, View>();
  known.set(plugin, views);
  const view = views.get(language) ?? answering(plugin, language);
  views.set(language, view);
  return view;
}

function answering(plugin: ProtocolPlugin, language: Language): View {
  const view = plugin.views[language];
  const { reset } = appStrings[language];
  const look: MessageView = {
    type: reset.type,
    label: reset.label,
    kind: 'request',
    answer: null,
    epoch: null,
    fields: [],
  };
  return {
    ...view,
    message: (message) => (message === RESET ? look : view.message(message)),
    epochsRise: view.epochsRise ?? true,
  };
}

interface PanelOptions {
  readonly usesHistory?: boolean;
  readonly spanMs?: number;
  readonly topics?: Topics | undefined;
}

/** The panels at event `seq`, as they are shown. Some views search the run's history, for example for lost entries. */
export function panelsOf(
  branch: RunInput & CheckResults,
  seq: number,
  language: Language,
  { usesHistory = true, spanMs = 0, topics }: PanelOptions = {},
): readonly Panel[] {
  const { plugin, moments, checkStates } = branch;
  const failures = failuresAt(branch, seq);
  const panels = plugin.views[language].panels(
    moments[seq]!,
    checkStates[seq]!.observed,
    usesHistory ? moments : undefined,
    spanMs,
    topics,
    failures,
  );
  const isViolated = failures.some(({ isViolation }) => isViolation);
  return panels.map((panel) => readablePanel(branch, language, isViolated ? withoutApproval(panel) : panel));
}

interface CheckedRun {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
  readonly checkStates: readonly CheckState[];
  readonly moments: readonly Moment[];
}

/**
 * Returns the servers to draw in a world, by default the run's latest. The result changes only when a server is added, so
 * that the layout does not shift while seeking.
 */
export function clusterOf(
  { plugin, scenario, checkStates, moments }: CheckedRun,
  world = moments.at(-1)!.world,
): Cluster {
  const own = plugin.views[FIXED_LANGUAGE].cluster?.(checkStates.at(-1)!.observed);
  const servers = serversIn(world, scenario);
  return own ?? (servers === scenario.servers ? scenario : { servers });
}

/** The servers that are drawn in this world. */
export function serversOnStage(run: CheckedRun, world: World): Cluster['servers'] {
  const { offstage } = rosterOf(run, world);
  return clusterOf(run, world).servers.filter((id) => !offstage.includes(id));
}

export function rosterOf({ plugin, scenario }: Pick<CheckedRun, 'plugin' | 'scenario'>, world: World): Roster {
  const roster = plugin.views[FIXED_LANGUAGE].roster?.(scenario, world);
  const sites = sitesIn(world.network);
  return { ...(roster ?? { members: serversIn(world, scenario), spares: [], offstage: [] }), ...(sites && { sites }) };
}

/** The node's term, if the message is from an earlier one. It applies only to terms that are won in elections. */
export function laterEpochAt(view: View, { nodes }: World, node: NodeId, message: MessageView): number | null {
  if (view.asksAboutElections !== true || message.epoch === null) return null;
  const { epoch } = view.node(nodes[node]!, node);
  return epoch !== null && epoch > message.epoch ? epoch : null;
}
