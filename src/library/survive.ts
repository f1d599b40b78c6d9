/** Tests a cluster against every single failure, for the command line and the library. */
import { survivalStrings } from '#app/play/summary/strings/en-survival.ts';
import { describeSurvey, surveyMarkdown } from '#app/play/summary/survival-text.ts';
import { runToEnd } from '#base/run-to-end.ts';
import type { Cell } from '#checks/survival/cell.ts';
import { DEFAULT_SEEDS, surveyFailures, survivesAll, type Survey } from '#checks/survival/survey.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { writeRuleOf } from '#model/write-rule.ts';
import { BadInput } from './bad-input.ts';
import { LANGUAGE, strings } from './input.ts';
import { linkOf } from './run.ts';
import type { SurviveCell, SurviveResult } from './survive-types.ts';

export function surveyCluster(plugin: ProtocolPlugin, scenario: Scenario, seeds = DEFAULT_SEEDS): Survey {
  if (writeRuleOf(plugin, scenario) === null) throw new BadInput(strings.noSingleLeader);
  return runToEnd(surveyFailures(plugin, scenario, seeds));
}

export async function publishSurvey(plugin: ProtocolPlugin, survey: Survey): Promise<SurviveResult> {
  return {
    headline: describeSurvey(survey, LANGUAGE).headline,
    survives: survivesAll(survey),
    margin: survey.margin ?? null,
    client: survey.cluster.clients[0]!,
    seeds: survey.seeds,
    cells: await Promise.all(survey.cells.map((cell) => publishCell(plugin, cell))),
    markdown: surveyMarkdown(plugin, survey, LANGUAGE),
  };
}

async function publishCell(plugin: ProtocolPlugin, { failure, traces, ...figures }: Cell): Promise<SurviveCell> {
  const struck = 'sites' in failure ? failure.sites : [];
  return {
    failure: survivalStrings[LANGUAGE].failure(failure),
    kind: failure.kind,
    sites: 'site' in failure ? [failure.site] : struck,
    ...figures,
    link: traces && (await linkOf(plugin, traces.median.trace, traces.median.failsAfter)),
  };
}
