/** Finds plan lines that do not fit one protocol, although they may be valid for another. */
import { splitRemarks } from '#app/share/plan-remarks.ts';
import { checkedPlan } from '#app/share/scenario.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { timerText } from '#model/protocol-strings.ts';
import type { Language } from '#model/language.ts';
import { withPlannedNodes } from '#model/planned-nodes.ts';
import { sentenceOnPage } from '#model/setting-titles.ts';
import { readPlanned } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';

export interface Misfit {
  /** The line number, starting at 1. */
  readonly line: number;
  readonly why: string;
  /** True if the line prevents the run from starting. Otherwise it merely has no effect. */
  readonly blocks: boolean;
}

/** `noTimer` builds the message for an unknown timer from its name and the known names. */
export function misfitsOf(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  plan: string,
  language: Language,
  noTimer: (name: string, known: readonly string[]) => string,
): readonly Misfit[] {
  const protocolStrings = plugin.strings[language];
  const withAdded = withPlannedNodes(plugin.protocol, scenario);
  return splitRemarks([plan]).plan.flatMap((text, index): readonly Misfit[] => {
    const loadErrors: LoadError[] = [];
    const [, typed] = readPlanned(text) ?? [];
    // The server that a line adds does not exist before it.
    const isOwn = (id: string): boolean =>
      typed?.type === 'server' && typed.node === id && !scenario.servers.includes(id);
    const servers = withAdded.servers.filter((id) => !isOwn(id));
    const [planned] = checkedPlan(loadErrors, plugin, { ...withAdded, servers }, [text]);
    const [loadError] = loadErrors;
    if (loadError?.kind === 'bad-plan')
      return [{ line: index + 1, why: sentenceOnPage(loadError.detail, language, plugin), blocks: true }];
    const [, choice] = planned ?? [];
    // A timer that has no display name does not exist.
    const strange = choice?.type === 'fire' && timerText(protocolStrings, choice.timer) === choice.timer;
    return strange && !(choice.timer in protocolStrings.timers)
      ? [{ line: index + 1, why: noTimer(choice.timer, Object.keys(protocolStrings.timers)), blocks: false }]
      : [];
  });
}

/** Returns the plan with these lines commented out, so that the user can restore them later. */
export function withoutMisfits(plan: string, misfits: readonly Misfit[]): string {
  return plan
    .split('\n')
    .map((text, index) => (misfits.some(({ line }) => line === index + 1) ? `# ${text}` : text))
    .join('\n');
}
