/** Fills the page's table of single failures a slice at a time, so that the page stays responsive. */
import { inSlices } from '#app/run/slices.ts';
import { DEFAULT_SEED } from '#app/share/scenario.ts';
import { canonical } from '#base/fingerprint.ts';
import { DEFAULT_SEEDS, surveyFailures, type Survey } from '#checks/survival/survey.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';

export type { Cell, CellRun } from '#checks/survival/cell.ts';
export type { Failure } from '#checks/survival/failures.ts';
export { hasFailed, survivesAll, type Survey } from '#checks/survival/survey.ts';

/** Scenarios with the same key have the same table. */
export function surveyKeyOf({ protocol }: ProtocolPlugin, scenario: Scenario): string {
  const { servers, clients, sites, network, off, uncorrected, config } = scenario;
  const settings = completeSettings(protocol, config);
  return canonical([protocol.name, servers, clients, sites ?? null, network, off, uncorrected ?? null, settings]);
}

/** Calls `show` whenever the table has grown, until it is complete or the signal is aborted. */
export async function fillSurvey(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  show: (survey: Survey) => void,
  signal: AbortSignal,
): Promise<void> {
  function* fill(): Generator<void> {
    const runs = surveyFailures(plugin, { ...scenario, seed: DEFAULT_SEED }, DEFAULT_SEEDS);
    let shown: Survey | undefined;
    while (shown?.isComplete !== true) {
      const { value } = runs.next();
      if (value !== shown) show(value);
      shown = value;
      yield;
    }
  }
  await inSlices(fill(), signal);
}
