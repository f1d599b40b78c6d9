/** Fills the table of single failures a little at a time, and stops when the user leaves it. */
import { useEffect, useState } from 'react';
import { inSlices } from '#app/run/slices.ts';
import { DEFAULT_SEED } from '#app/share/scenario.ts';
import { canonical } from '#base/fingerprint.ts';
import { DEFAULT_SEEDS, surveyFailures, type Survey } from '#checks/survival/survey.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';

/** The latest finished table, so that it is there when the user returns from one of its runs. */
let latest: { readonly key: string; readonly survey: Survey } | null = null;

function keyOf({ protocol }: ProtocolPlugin, scenario: Scenario): string {
  const { servers, clients, sites, network, off, uncorrected, config } = scenario;
  const settings = completeSettings(protocol, config);
  return canonical([protocol.name, servers, clients, sites ?? null, network, off, uncorrected ?? null, settings]);
}

/** Returns null until the first run has ended. */
export function useSurvey(plugin: ProtocolPlugin, scenario: Scenario): Survey | null {
  const key = keyOf(plugin, scenario);
  const [shown, setShown] = useState(latest);
  const isKnown = shown?.key === key && shown.survey.isComplete;
  useEffect(() => {
    if (isKnown) return undefined;
    const leaving = new AbortController();
    function* fill(): Generator<void> {
      const runs = surveyFailures(plugin, { ...scenario, seed: DEFAULT_SEED }, DEFAULT_SEEDS);
      let before: Survey | undefined;
      for (let next = runs.next(); ; next = runs.next()) {
        if (next.value !== before) setShown({ key, survey: next.value });
        before = next.value;
        if (next.done === true) return void (latest = { key, survey: next.value });
        yield;
      }
    }
    void inSlices(fill(), leaving.signal);
    return () => leaving.abort();
  }, [plugin, scenario, key, isKnown]);
  return shown?.key === key ? shown.survey : null;
}
