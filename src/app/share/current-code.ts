/** Only recorded events need the code that they were made with. This gives everything else the current code. */
import { withUncorrected } from '#model/corrections.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { originalFormat } from './format.ts';
import { correctionsAfter, missingRules } from './older-formats.ts';
import { checkedPlan, type Assembled } from './scenario.ts';
import { withStoppedServers } from './stopped.ts';
import type { LoadError } from './strings/load-error.ts';
import { typedLines } from './typed-lines.ts';

/** A scenario file of an older format, with that format's code and with the current one. */
export interface FormerCode {
  readonly format: number;
  readonly scenario: Scenario;
  readonly current: Scenario;
}

/** Other code may give that number to another message. */
export function namesMessage({ plan }: Scenario): boolean {
  return plan.some(([, choice]) => 'packet' in choice);
}

/** Whether the run lacks a correction that its age does not explain, so that its author must have named it. */
export function namesCorrection(plugin: ProtocolPlugin, scenario: Scenario): boolean {
  const later = correctionsAfter(plugin.protocol, originalFormat(plugin, scenario));
  return scenario.uncorrected?.some((name) => !later.includes(name)) === true;
}

/** The scenario with every correction, and with the rules that are newer than it. Its settings and plan stay. */
export function withCurrentCode(plugin: ProtocolPlugin, scenario: Scenario): Scenario {
  const missing = missingRules(plugin, scenario);
  const off = missing.length === 0 ? scenario.off : scenario.off.filter((id) => !missing.includes(id));
  return withUncorrected({ ...scenario, off });
}

/**
 * Turns a recording's scenario, as a link or file has just given it, into that of a new run. It gets the current code, and
 * its plan is read again with the current meanings, which may fail. Its settings and disks stay. Like a scenario file, it
 * keeps its code if it names a message by number or a correction.
 */
export function withCurrentCodeAndMeanings(plugin: ProtocolPlugin, recorded: Scenario): Assembled {
  const keepsCode = namesMessage(recorded) || namesCorrection(plugin, recorded);
  const scenario = keepsCode ? recorded : withCurrentCode(plugin, recorded);
  const lines = recorded.plan.map((line) => typedLines.get(line[1]) ?? printPlan([line]));
  const loadErrors: LoadError[] = [];
  const plan = checkedPlan(loadErrors, plugin, scenario, lines);
  return {
    scenario: keepsCode ? { ...scenario, plan } : withStoppedServers(plugin, { ...scenario, plan }),
    loadErrors,
  };
}
