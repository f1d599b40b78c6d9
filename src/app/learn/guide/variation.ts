/** Applies a `Variation` (see `model/story/guide.ts`) to a scenario. */
import { assert } from '#base/assert.ts';
import type { Variation } from '#model/story/guide.ts';
import type { Plain } from '#model/protocol.ts';
import { parsePlan, print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';

const CHANGES: { readonly [verb: string]: (scenario: Scenario, words: readonly string[]) => Partial<Scenario> } = {
  rule: ({ off }, [rule = '', state]) => ({
    off: [...off.filter((other) => other !== rule), ...(state === 'off' ? [rule] : [])],
  }),
  set: ({ config }, [key = '', value = '']) => ({ config: { ...config, [key]: settingValue(value) } }),
  servers: (_, [count]) => ({ servers: Array.from({ length: Number(count) }, (__, i) => `n${i + 1}`) }),
  seed: (_, [seed]) => ({ seed: Number(seed) }),
  at: ({ plan }, words) => ({ plan: [...plan, ...parsePlan(words.join(' '))].toSorted(([a], [b]) => a - b) }),
  without: ({ plan }, words) => ({ plan: plan.filter(([, choice]) => !print(choice).startsWith(words.join(' '))) }),
};

/** Returns false if the action consists of plan lines for the run on screen. */
export function isVariation(does: string): boolean {
  return Object.hasOwn(CHANGES, does.split(' ')[0]!);
}

export function varied(scenario: Scenario, variation: Variation): Scenario {
  return variation.split('; ').reduce((before, line) => {
    assert(isVariation(line), `not a valid change to a scenario: ${line}`);
    const [verb = '', ...words] = line.split(' ');
    return { ...before, ...CHANGES[verb]!(before, words) };
  }, scenario);
}

function settingValue(text: string): Plain {
  return /^(\d+|true|false)$/.test(text) ? (JSON.parse(text) as Plain) : text;
}
