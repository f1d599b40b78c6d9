/** The checklist of a design. Setting up its runs and evaluating them are separate, so the caller decides where they run. */
import { canonical } from '#base/fingerprint.ts';
import type { ChecklistItem as Item } from '#model/load/load.ts';
import { shortName } from '#model/own-name.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { BadInput } from './bad-input.ts';
import { LANGUAGE, strings } from './input.ts';
import type { ChecklistItem, ChecklistOptions, ChecklistResult } from './measure-types.ts';
import { measureSetup, setupFor, withIgnoredOptions, type MeasuredRun, type MeasuredSetup } from './measure.ts';
import { storeResult } from './store.ts';

function itemsOf({ measurable, protocol }: ProtocolPlugin, { scenario }: MeasuredSetup): readonly Item[] {
  if (measurable?.checklist === undefined) throw new BadInput(strings.noChecklist(shortName(protocol.name)));
  return measurable.checklist(scenario);
}

const keyOf = ({ scenario, until, warmUp }: MeasuredSetup): string => canonical({ scenario, until, warmUp });

/** The main run comes first. A run that several items need is listed once. */
export function checklistSetups(plugin: ProtocolPlugin, main: MeasuredSetup): readonly MeasuredSetup[] {
  const all = [main, ...itemsOf(plugin, main).flatMap((item) => (item.notApplicable === null ? item.runs : []))];
  return [...new Map(all.map((setup) => [keyOf(setup), setup])).values()];
}

/** `runs` are in the order of `checklistSetups`. */
export function checklistResult<Result>(
  plugin: ProtocolPlugin,
  runs: readonly MeasuredRun[],
  resultOf: (run: MeasuredRun) => Result,
): ChecklistResult<Result> {
  const byKey = new Map(runs.map((run) => [keyOf(run.setup), run]));
  const items = itemsOf(plugin, runs[0]!.setup).map((item): ChecklistItem<Result> => {
    const head = { id: item.id, kind: item.kind, title: item.title[LANGUAGE], criterion: item.criterion[LANGUAGE] };
    if (item.notApplicable !== null)
      return { ...head, state: 'not-applicable', text: item.notApplicable[LANGUAGE], runs: [] };
    const own = item.runs.map((setup) => byKey.get(keyOf(setup))!);
    const { passed, text } = item.evaluate(own.map(({ report }) => report));
    return {
      ...head,
      state: passed ? 'passed' : 'failed',
      text: text[LANGUAGE],
      runs: own.map((run) => resultOf(run)),
    };
  });
  const isViolated = runs.some(({ report }) => report.properties.some(({ state }) => state === 'violated'));
  const passed = !isViolated && runs[0]!.report.stopped === null && items.every(({ state }) => state !== 'failed');
  return { passed, items, run: resultOf(runs[0]!) };
}

export function runChecklist(plugin: ProtocolPlugin, options: ChecklistOptions): ChecklistResult {
  const setups = checklistSetups(plugin, setupFor(plugin, options));
  const runs = setups.map((setup) => ({ setup, report: measureSetup(plugin, setup) }));
  const result = checklistResult(plugin, runs, (run) => storeResult(plugin, run));
  return { ...result, run: withIgnoredOptions(result.run, plugin, setups[0]!, options) };
}
