/** The flags that shape random tests: --faults, --every, --sites, --new-servers, --set and --plan. */
import { readShape } from '#app/tool-pages/explore/shape.ts';
import { matchName } from '#base/names.ts';
import { FAULT_KINDS, shaped, type FaultKind, type Shape } from '#checks/fuzz/shape.ts';
import { describeUnusedInTests } from '#library/fuzz.ts';
import { throwFirstLoadError, withSuggestion } from '#library/input.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { printPlan } from '#model/text.ts';
import { inLabUnits } from '#model/typed-settings.ts';
import { splitList, settingsIn, time, warnOfSettings } from '#cli/arguments.ts';
import { BadInput, type Context } from '#cli/command.ts';
import { SET_FLAG, type FlagTable, type FlagValues } from '#cli/flags.ts';
import { locatePlanLine, PLAN_VALUE } from '#cli/inline-plan.ts';
import { planIn } from '#cli/input.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import { warnOfPlan, warnOfUnworkableSettings } from '#cli/diagnosis.ts';

export const SHAPE_FLAGS = {
  faults: {
    value: 'KIND,…',
    repeatable: true,
    usage: 'optional',
    about: `the kinds of faults to inject, separated by commas: ${FAULT_KINDS.join(', ')} (default: chosen by each seed)`,
  },
  every: { value: 'TIME', usage: 'optional', about: 'the average time between faults, for example 200ms' },
  sites: {
    about:
      'spreads each cluster over random sites, often with names such as fra-1, and crashes and cuts off whole sites too',
  },
  'new-servers': { about: 'in Raft, starts new servers during each run, which join or replace members' },
  set: { ...SET_FLAG, about: 'pins a setting that would otherwise vary by seed (see: settings); repeatable' },
  plan: {
    value: PLAN_VALUE,
    usage: 'optional',
    about: 'a plan that starts every run (see: help plan); random faults and requests begin after it',
  },
} as const satisfies FlagTable;

type Flags = FlagValues<typeof SHAPE_FLAGS>;

/** Returns null if no flag shapes the tests, so that the seeds decide everything. */
export async function shapeOf(context: Context, plugin: ProtocolPlugin, flags: Flags): Promise<Shape | null> {
  const every = flags.every === undefined ? undefined : time(context, '--every', flags.every);
  if (every === 0) throw new BadInput(cli.fuzz.wrong.positive('--every', flags.every!));
  const randomTests = await plugin.randomTests();
  const { shape, example, loadErrors } = readShape(plugin, randomTests, {
    faults: flags.faults?.flatMap(splitList).map(faultNamed),
    every,
    sites: flags.sites,
    newServers: flags['new-servers'],
    settings: settingsIn(plugin.protocol.settings, flags.set),
    plan: flags.plan === undefined ? undefined : planIn(context, flags.plan),
  });
  const [loadError] = loadErrors;
  if (loadError?.kind === 'bad-plan')
    throw new BadInput(`${locatePlanLine(flags.plan!, loadError.line)}: ${loadError.detail[LANGUAGE]}`);
  throwFirstLoadError(loadErrors);
  warnOfSettings(context, plugin.protocol.settings, flags.set);
  // The first seed's cluster stands in for the others.
  if (shape?.settings !== undefined)
    warnOfUnworkableSettings(context, plugin, shaped(plugin, randomTests, shape)(1, []).scenario);
  for (const warning of await describeUnusedInTests(plugin, shape)) context.warn(warning);
  warnOfPlan(context, plugin, example);
  return shape;
}

function faultNamed(name: string): FaultKind {
  const kind = FAULT_KINDS.find((one) => one === matchName(name, FAULT_KINDS));
  if (kind === undefined)
    throw new BadInput(withSuggestion(cli.fuzz.wrong.unknownFault(name, FAULT_KINDS), name, FAULT_KINDS));
  return kind;
}

/** Formats a shape as flags, with the plan on one line. */
export function shapeText(
  { protocol }: ProtocolPlugin,
  { faults, every, sites, newServers, settings = {}, plan }: Shape,
): string {
  return [
    ...(faults === undefined ? [] : [`--faults ${faults.toSorted().join()}`]),
    ...(every === undefined ? [] : [`--every ${every}ms`]),
    ...(sites ? ['--sites'] : []),
    ...(newServers ? ['--new-servers'] : []),
    ...Object.entries(inLabUnits(protocol.settings, settings)).map(([key, value]) => `--set ${key}=${String(value)}`),
    ...(plan === undefined ? [] : [`--plan '${printPlan(plan).replaceAll('\n', '; ')}'`]),
  ].join(' ');
}
