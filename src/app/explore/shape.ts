/** The shape of random tests as people say it, checked before any is played. */
import { shaped, settingsError, type FaultKind, type Shape } from '#checks/fuzz/shape.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RandomTests } from '#model/random-test.ts';
import type { Millis, Plain } from '#model/protocol.ts';
import { errorSentence } from '#model/sentence.ts';
import { parsePlanned } from '#model/text.ts';
import type { Planned } from '#model/trace.ts';
import { checkedPlan, chosenSettings } from '#app/share/scenario.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';

/** Whatever is left out, or empty, is drawn by the seed. */
export interface ShapeParts {
  readonly faults?: readonly FaultKind[] | undefined;
  readonly every?: Millis | undefined;
  /** Values may be texts, as a command line has them. */
  readonly settings?: { readonly [key: string]: Plain } | undefined;
  /** Lines such as `300ms crash n3`. */
  readonly plan?: readonly string[] | undefined;
}

/** null: nothing is shaped. */
export function readShape(
  plugin: ProtocolPlugin,
  randomTests: RandomTests,
  { faults = [], every, settings = {}, plan = [] }: ShapeParts,
): { readonly shape: Shape | null; readonly loadErrors: readonly LoadError[] } {
  const loadErrors: LoadError[] = [];
  const fixed = chosenSettings(loadErrors, plugin.protocol.settings, settings);
  const shape: Shape = {
    ...(faults.length === 0 ? {} : { faults }),
    ...(every === undefined ? {} : { every }),
    ...(Object.keys(fixed).length === 0 ? {} : { settings: fixed }),
  };
  // Of all clusters that has most of the nodes which the plan names: what it lacks, all lack.
  const { scenario } = shaped(plugin, randomTests, { ...shape, plan: readable(plan) })(1, []);
  const problem = shape.settings === undefined ? null : settingsError(plugin, scenario);
  if (problem !== null) loadErrors.push({ kind: 'unfit-settings', detail: errorSentence(problem) });
  const planned = checkedPlan(loadErrors, plugin, scenario, plan);
  const whole: Shape = planned.length === 0 ? shape : { ...shape, plan: planned };
  return { shape: Object.keys(whole).length === 0 ? null : whole, loadErrors };
}

/** The lines that can be read; the check says what is wrong with others. */
function readable(lines: readonly string[]): readonly Planned[] {
  return lines.flatMap((line) => {
    try {
      const planned = parsePlanned(line);
      return planned === null ? [] : [planned];
    } catch {
      return [];
    }
  });
}
