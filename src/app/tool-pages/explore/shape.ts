/** Parses and validates the user's constraints on random tests before any test runs. */
import { settingsError } from '#checks/fuzz/settings-error.ts';
import { shaped, type FaultKind, type Shape } from '#checks/fuzz/shape.ts';
import { refuseSlowDisk } from '#kernel/permits.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RandomTests } from '#model/random-test.ts';
import type { Millis, Plain } from '#model/protocol.ts';
import { errorSentence, sentence } from '#model/sentence.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import { readPlanned } from '#model/text.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import { checkedPlan, pluginSettings } from '#app/share/scenario.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { detailed } from '#app/share/strings/strings.ts';

/** Omitted or empty fields are chosen randomly from the seed. */
export interface ShapeParts {
  readonly faults?: readonly FaultKind[] | undefined;
  readonly every?: Millis | undefined;
  readonly sites?: boolean | undefined;
  readonly newServers?: boolean | undefined;
  /** Values may be strings, as on the command line. */
  readonly settings?: { readonly [key: string]: Plain } | undefined;
  /** Lines such as `300ms crash n3`. */
  readonly plan?: readonly string[] | undefined;
}

/** The resulting shape is null if there are no constraints. `example` is the first seed's cluster with only the plan. For `isOld`, see `checkedPlan`. */
export function readShape(
  plugin: ProtocolPlugin,
  randomTests: RandomTests,
  { faults = [], every, sites = false, newServers = false, settings = {}, plan = [] }: ShapeParts,
  isOld = false,
): { readonly shape: Shape | null; readonly example: Scenario; readonly loadErrors: readonly LoadError[] } {
  const loadErrors: LoadError[] = [];
  const fixed = pluginSettings(loadErrors, plugin, settings);
  if (sites) loadErrors.push(...findSiteErrors(plugin, fixed));
  const addsServers = newServers && randomTests.withNewServers !== undefined;
  if (newServers && !addsServers) loadErrors.push({ kind: 'no-new-servers' });
  const shape: Shape = {
    ...(faults.length === 0 ? {} : { faults }),
    ...(every === undefined ? {} : { every }),
    ...(sites && { sites }),
    ...(addsServers && { newServers }),
    ...(Object.keys(fixed).length === 0 ? {} : { settings: fixed }),
  };
  // This cluster has the most nodes named in the plan, so any node that it lacks is missing from all clusters.
  const { scenario } = shaped(plugin, randomTests, { ...shape, plan: plan.flatMap(sizingLines) })(1, []);
  if (faults.includes('slow-disk')) loadErrors.push(...findSlowDiskErrors(plugin, scenario));
  const problem = shape.settings === undefined ? null : settingsError(plugin, scenario);
  if (problem !== null) loadErrors.push({ kind: 'unfit-settings', detail: errorSentence(problem) });
  const planned = checkedPlan(loadErrors, plugin, scenario, plan, NEWEST_FORMAT, isOld);
  const whole: Shape = planned.length === 0 ? shape : { ...shape, plan: planned };
  return { shape: Object.keys(whole).length === 0 ? null : whole, example: { ...scenario, plan: planned }, loadErrors };
}

function findSlowDiskErrors({ protocol }: ProtocolPlugin, scenario: Scenario): readonly LoadError[] {
  const why = refuseSlowDisk(scenario, scenario.servers.at(-1)!, protocol);
  return why === null ? [] : [{ kind: 'bad-fault', detail: sentence((language) => explainRefusal(why, language)) }];
}

function findSiteErrors({ protocol }: ProtocolPlugin, settings: Scenario['config']): readonly LoadError[] {
  const { takesSites, siteSetting = '' } = protocol;
  if (takesSites && !(siteSetting in settings)) return [];
  const detail = detailed(({ sites }) => (takesSites ? sites.setBySites(siteSetting) : sites.unsupported));
  return [{ kind: 'bad-sites', detail }];
}

/**
 * The nodes of a line in the page's words are not known yet, and `isolate` lists all nodes of the example. Such a line
 * therefore counts as one with a node that no cluster has, which makes the largest cluster the example.
 */
function sizingLines(line: string): readonly Planned[] {
  return /^\s*(?:#|$)/.test(line) ? [] : [readPlanned(line) ?? [0, { type: 'crash', node: 'any' }]];
}
