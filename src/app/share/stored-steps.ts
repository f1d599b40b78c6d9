/** The steps as a file holds them, and the checks that they get when a link or a file is opened. */
import * as v from 'valibot';
import { canonical } from '#base/fingerprint.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { print, printPlan } from '#model/text.ts';
import type { Scenario, Trace } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import { plain, validated } from './checked.ts';
import { OutcomeFields } from './outcome-form.ts';
import { assemble, chosenSettings, problemIn } from './scenario.ts';
import { actionOf, buttonOf, choicesAt, isSameCluster, namesRoles, stepsIn } from './step-lines.ts';
import { HEAL_ALL, type Cluster, type Layout, type PlacedStep, type Steps } from './steps.ts';
import type { LoadError } from './strings/load-error.ts';

/** A change of the run plays one run for each of its clusters. */
const MAX_CLUSTERS = 100;

const Count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const Texts = v.array(v.string());
const Fields = v.optional(v.record(v.string(), plain));
const Nodes = v.optional(v.union([Count, Texts]));
const SitesForm = v.strictObject({ of: v.record(v.string(), v.string()), roundTrips: v.record(v.string(), Count) });
const LayoutForm = v.optional(v.strictObject({ servers: Texts, clients: Texts, sites: v.optional(SitesForm) }));
const ClusterForm = v.optional(
  v.strictObject({
    layout: LayoutForm,
    size: v.optional(Count),
    settings: Fields,
    overrides: Fields,
    off: v.optional(Texts),
  }),
);

const StepsForm = v.strictObject({
  list: v.array(
    v.strictObject({
      made: v.strictObject({
        at: Count,
        lines: v.pipe(Texts, v.nonEmpty()),
        cluster: ClusterForm,
        event: v.optional(Count),
        holdsUp: v.optional(v.literal(true)),
        ...OutcomeFields,
      }),
      at: Count,
      seq: Count,
      events: v.pipe(Count, v.maxValue(LIMITS.moments)),
      ...OutcomeFields,
    }),
  ),
  cluster: ClusterForm,
  /** Only what differs from the run's scenario. It is written out, because built-in scenarios can change. */
  start: v.optional(
    v.strictObject({
      servers: Nodes,
      clients: Nodes,
      settings: Fields,
      off: v.optional(Texts),
      plan: v.optional(Texts),
      disks: Fields,
      stopped: v.optional(Texts),
      /** It is false if only the run has sites. */
      sites: v.optional(v.union([SitesForm, v.literal(false)])),
      latency: v.optional(v.strictTuple([Count, Count])),
    }),
  ),
  plan: v.optional(v.array(v.strictObject({ line: Count, ...OutcomeFields }))),
});

export interface StoredSteps extends Omit<Steps, 'start'> {
  readonly start?: v.InferOutput<typeof StepsForm>['start'];
}

/** Returns undefined if there is nothing to store. */
export function storeSteps(plugin: ProtocolPlugin, trace: Trace, steps: Steps | undefined): StoredSteps | undefined {
  if (steps === undefined) return undefined;
  const list = stepsIn(steps.list, trace.script, trace.length);
  if (list.length === 0 && steps.start === undefined) return undefined;
  return { ...steps, list, start: steps.start && differenceOf(plugin, steps.start, trace.scenario) };
}

function differenceOf({ protocol }: ProtocolPlugin, start: Scenario, scenario: Scenario): StoredSteps['start'] {
  const changed = <T>(fieldsOf: (one: Scenario) => { readonly [key: string]: T }): { [key: string]: T } => {
    const own = fieldsOf(scenario);
    return Object.fromEntries(
      Object.entries(fieldsOf(start)).filter(([key, one]) => canonical(one) !== canonical(own[key])),
    );
  };
  const settings = changed(({ config }) => completeSettings(protocol, config));
  const others = changed(({ servers, clients, off, plan, disks, stopped = [], sites = false, network }) => ({
    servers: servers.every((id, index) => id === `n${index + 1}`) ? servers.length : servers,
    clients,
    off,
    plan: plan.map((line) => printPlan([line])),
    disks,
    stopped,
    sites,
    latency: network.latency,
  }));
  return { ...others, ...(Object.keys(settings).length > 0 && { settings }) };
}

/** Returns null if the steps are not valid, or do not describe this trace. */
export function readSteps(plugin: ProtocolPlugin, trace: Trace, stored: unknown): Steps | null {
  const form = validated(StepsForm, stored, (value) => value as StoredSteps);
  if ('kind' in form) return null;
  const { start: difference, ...steps } = form;
  const { list, cluster, plan = [] } = steps;
  const start = difference === undefined ? trace.scenario : readStart(plugin, trace.scenario, difference);
  if (start === null || plan.some(({ line }) => line >= start.plan.length)) return null;
  const clusters = new Map([cluster, ...list.map(({ made }) => made.cluster)].map((one = {}) => [canonical(one), one]));
  const isValid =
    start.plan.length - plan.filter(({ miss }) => miss !== undefined).length >= trace.scenario.plan.length &&
    clusters.size <= MAX_CLUSTERS &&
    [...clusters.values()].every((one) => isCluster(plugin, one)) &&
    stepsIn(list, trace.script, trace.length).length === list.length &&
    list.every((step) => isReadable(plugin, step) && agrees(step, trace, cluster));
  return isValid ? { ...steps, ...(difference !== undefined && { start }) } : null;
}

function readStart(plugin: ProtocolPlugin, own: Scenario, parts: NonNullable<StoredSteps['start']>): Scenario | null {
  const plan = parts.plan ?? own.plan.map((line) => printPlan([line]));
  const { scenario, loadErrors } = assemble(plugin, {
    ...own,
    ...parts,
    plan,
    sites: (parts.sites ?? own.sites) || undefined,
    network: { ...own.network, latency: parts.latency ?? own.network.latency },
    settings: { ...own.config, ...parts.settings },
  });
  return loadErrors.length === 0 ? scenario : null;
}

function isLayout(plugin: ProtocolPlugin, layout: Layout): boolean {
  const { scenario, loadErrors } = assemble(plugin, layout);
  const keyOf = ({ servers, clients, sites }: Layout): string => canonical([servers, clients, sites ?? null]);
  return loadErrors.length === 0 && keyOf(scenario) === keyOf(layout);
}

function isCluster(
  plugin: ProtocolPlugin,
  { layout, size = 1, settings = {}, overrides = {}, off = [] }: Cluster,
): boolean {
  const { protocol, rules } = plugin;
  if (layout !== undefined && !isLayout(plugin, layout)) return false;
  const errors: LoadError[] = [];
  const isExact = (given: Scenario['config']): boolean =>
    canonical(chosenSettings(errors, protocol.settings, given)) === canonical(given);
  const isSize = size >= 1 && size <= (protocol.limits ?? LIMITS).servers;
  return isSize && isExact(settings) && isExact(overrides) && off.every((id) => rules.some((rule) => rule.id === id));
}

function isReadable({ protocol, commands }: ProtocolPlugin, { made: { lines }, events, miss }: PlacedStep): boolean {
  const problem = problemIn(() => {
    for (const choice of actionOf(lines).choices)
      if (choice.type === 'request' && protocol.operates?.(choice.command) !== true) commands.parse(choice.command);
    return null;
  });
  return problem === null && (events > 0 || miss !== undefined) && (lines.length === 1 || !lines.includes(HEAL_ALL));
}

/** A step must have made its own kind of choice. In its own cluster, and without a role or a button, it must have made the same ones. */
function agrees(step: PlacedStep, { scenario, script }: Trace, cluster: Cluster | undefined): boolean {
  const action = actionOf(step.made.lines);
  if (step.miss !== undefined || action.isHeal) return true;
  const done = choicesAt(script, step);
  const isResolved = (choice: Choice): boolean =>
    buttonOf(choice) !== null || 'keepsCuts' in choice || 'routed' in choice;
  if (
    isSameCluster(step.made.cluster, cluster) &&
    !namesRoles(action, { scenario }) &&
    !action.choices.some(isResolved)
  )
    return action.choices.map(print).join('\n') === done.map(print).join('\n');
  const kindOf = ({ type }: Choice): string => (type === 'cut' ? 'partition' : type);
  return kindOf(action.choices.at(-1)!) === kindOf(done.at(-1)!);
}
