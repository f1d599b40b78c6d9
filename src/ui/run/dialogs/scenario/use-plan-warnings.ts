import { useEffect, useMemo, useState } from 'react';
import { findIdleWarnings, findPlanWarnings } from '#app/play/plan-warnings/plan-warnings.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { sentenceIn } from '#model/sentence.ts';
import type { Scenario } from '#model/trace.ts';
import { useLabState } from '#ui/shared/use-lab.ts';

/** The plan is played on the page's own thread while the user types. */
const MAX_EVENTS = 10_000;
const TYPING_PAUSE_MS = 300;

export function usePlanWarnings({ protocol }: ProtocolPlugin, scenario: Scenario): readonly string[] {
  const language = useLabState((state) => state.language);
  const warnings = useMemo(() => findPlanWarnings(protocol, scenario, MAX_EVENTS), [protocol, scenario]);
  return warnings.map((warning) => sentenceIn(warning, language));
}

/** Names the lines that will have no effect. This plays the whole plan, so it waits for a pause in typing. */
export function useIdleWarnings(plugin: ProtocolPlugin, scenario: Scenario): readonly string[] {
  const language = useLabState((state) => state.language);
  const [idle, setIdle] = useState<readonly string[]>([]);
  useEffect(() => {
    const timer = setTimeout(() => setIdle(findIdleWarnings(plugin, scenario, MAX_EVENTS, language)), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [plugin, scenario, language]);
  return idle;
}
