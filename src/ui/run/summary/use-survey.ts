/** The table of single failures. It is filled while the component is mounted. */
import { useEffect, useState } from 'react';
import { fillSurvey, surveyKeyOf, type Survey } from '#app/play/summary/fill-survey.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';

/** The latest finished table, so that it is there when the user returns from one of its runs. */
let latest: { readonly key: string; readonly survey: Survey } | null = null;

/** Returns null until the first run has ended. */
export function useSurvey(plugin: ProtocolPlugin, scenario: Scenario): Survey | null {
  const key = surveyKeyOf(plugin, scenario);
  const [shown, setShown] = useState(latest);
  const isKnown = shown?.key === key && shown.survey.isComplete;
  useEffect(() => {
    if (isKnown) return undefined;
    const leaving = new AbortController();
    const show = (survey: Survey): void => {
      if (survey.isComplete) latest = { key, survey };
      setShown({ key, survey });
    };
    void fillSurvey(plugin, scenario, show, leaving.signal);
    return () => leaving.abort();
  }, [plugin, scenario, key, isKnown]);
  return shown?.key === key ? shown.survey : null;
}
