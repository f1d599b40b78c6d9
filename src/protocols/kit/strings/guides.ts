/** What guides of several protocols say alike. */
import type { GuideText, Stop, Task, Variation } from '#model/guide.ts';

/** A task that begins the scenario anew with changes. `text`: what its button says. */
export function withVariation(ask: GuideText, text: GuideText, does: Variation, ...stops: readonly Stop[]): Task {
  return { ask, actions: [{ on: null, text, does }], solution: does, stops };
}

/** The last task where a rule is off: the same run with it. */
export function withRule(rule: string, ...stops: readonly Stop[]): Task {
  return withVariation('Switch the rule on and watch again.', 'Switch the rule on', `rule ${rule} on`, ...stops);
}
