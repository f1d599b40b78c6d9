/** The lines of a plan that one protocol has no use for, though they may stand in a plan for another. */
import { checkedPlan } from '#app/share/scenario.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { timerText } from '#model/protocol-strings.ts';
import type { Language } from '#model/language.ts';
import { sentenceIn } from '#model/sentence.ts';
import { parsePlanned } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';

export interface Misfit {
  /** Counted from 1. */
  readonly line: number;
  readonly why: string;
  /** No run can start with it; another one would only have no effect. */
  readonly blocks: boolean;
}

/** `noTimer`: says that there is no timer of that name, but these. */
export function misfitsOf(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  plan: string,
  language: Language,
  noTimer: (name: string, known: readonly string[]) => string,
): readonly Misfit[] {
  const protocolStrings = plugin.strings[language];
  return plan.split('\n').flatMap((text, index): readonly Misfit[] => {
    const loadErrors: LoadError[] = [];
    checkedPlan(loadErrors, plugin, scenario, [text]);
    const [loadError] = loadErrors;
    if (loadError?.kind === 'bad-plan')
      return [{ line: index + 1, why: sentenceIn(loadError.detail, language), blocks: true }];
    const [, choice] = parsePlanned(text) ?? [];
    // One without a name in words does not exist.
    const strange = choice?.type === 'fire' && timerText(protocolStrings, choice.timer) === choice.timer;
    return strange && !(choice.timer in protocolStrings.timers)
      ? [{ line: index + 1, why: noTimer(choice.timer, Object.keys(protocolStrings.timers)), blocks: false }]
      : [];
  });
}

/** The same plan with these lines as comments: they stay, and may be taken up again. */
export function withoutMisfits(plan: string, misfits: readonly Misfit[]): string {
  return plan
    .split('\n')
    .map((text, index) => (misfits.some(({ line }) => line === index + 1) ? `# ${text}` : text))
    .join('\n');
}
