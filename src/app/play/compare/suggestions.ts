/** Finds comparisons that will show a difference: rules that change the current run, and ready-made pairs. */
import type { Lab } from '#app/lab.ts';
import type { Branch } from '#app/run/branch.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { simulate } from '#app/run/simulate.ts';
import { clockScheduler, scriptScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RuleId } from '#model/protocol.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { Scenario } from '#model/trace.ts';
import { forPartner } from './partners.ts';
import { compareWith } from './start.ts';

/** How far past the end of the played run to look, in virtual time. */
const LOOK_AHEAD_MS = 3_000;
/** The run is replayed once per rule, so only its beginning is examined. */
const MAX_EVENTS = 1_200;

/** The rules that change what some node does in this run when they are toggled. Yields after each event. */
export function* findRulesThatMatter(branch: Branch): Generator<undefined, readonly RuleId[]> {
  const { plugin, scenario } = branch;
  const until = branch.moments.at(-1)!.world.now + LOOK_AHEAD_MS;
  const original: string[] = [];
  for (const event of replay(branch, scenario, until)) {
    original.push(event);
    yield;
  }
  const found: RuleId[] = [];
  for (const { id } of plugin.rules) {
    const off = scenario.off.includes(id) ? scenario.off.filter((other) => other !== id) : [...scenario.off, id];
    let index = 0;
    for (const event of replay(branch, { ...scenario, off }, until)) {
      // The user's later choices might not be possible after a difference, so the replay must stop here.
      if (event !== original[index++]) {
        found.push(id);
        break;
      }
      yield;
    }
  }
  return found;
}

/** Yields the time and effects of each event as text. No properties are checked, which keeps this fast. */
function* replay({ plugin, script }: Branch, scenario: Scenario, until: number): Generator<string> {
  const scheduler = scriptScheduler(script, clockScheduler(scenario));
  for (const { world, effects } of simulate({ plugin, scenario }, initialWorld(plugin.protocol, scenario), scheduler)) {
    if (world.now > until || world.seq > MAX_EVENTS) return;
    yield JSON.stringify([world.now, effects]);
  }
}

/** A scenario that violates a property because a rule is off, beside the same run with that rule on. */
export interface ReadyMadePair {
  readonly preset: ScenarioPreset;
  readonly rule: RuleId;
  /** Other rules may be off to set the scenario up, and they stay off. */
  readonly withRule: Scenario;
}

export function readyMadePairs({ scenarios, rules }: ProtocolPlugin): readonly ReadyMadePair[] {
  return scenarios.flatMap((preset) => {
    const { scenario, violates } = preset;
    if (violates === null) return [];
    const rule = rules.find(({ id, guards }) => scenario.off.includes(id) && guards.includes(violates))?.id;
    if (rule === undefined) return [];
    return [{ preset, rule, withRule: { ...scenario, off: scenario.off.filter((other) => other !== rule) } }];
  });
}

/** A scenario beside the same plan in the protocol that it names as its partner. */
export interface ProtocolPair {
  readonly preset: ScenarioPreset;
  readonly partner: ProtocolPlugin;
}

/** Replaces the run on screen with a pair. B has the rule off, or runs the partner. */
export async function openReadyMadePair(
  lab: Lab,
  plugin: ProtocolPlugin,
  pair: ReadyMadePair | ProtocolPair,
): Promise<void> {
  const setup = { plugin, scenario: pair.preset.scenario };
  await lab.open(plugin, 'partner' in pair ? setup.scenario : pair.withRule, null);
  await compareWith(lab, 'partner' in pair ? forPartner(setup, pair.partner) : setup);
}
