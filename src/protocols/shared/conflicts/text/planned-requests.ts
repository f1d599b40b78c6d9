/** What a plan asks of a store whose keys can hold many values, and how many it may ask for. */
import type { NodeId, Plain } from '#model/protocol.ts';
import { TextError } from '#model/sentence.ts';
import type { CommandLanguage } from '#model/spec.ts';
import type { Scenario } from '#model/trace.ts';

/**
 * The most siblings or set elements that a plan may put under one key. Every message and note about a key lists them
 * all, so a run's memory grows with their square.
 */
export const MAX_VALUES_PER_KEY = 1_000;

/** Yields the plan's requests in order, each with whether it is routed. */
export function* plannedRequests(
  { plan }: Scenario,
  commands: CommandLanguage,
): Generator<readonly [NodeId, Plain, boolean]> {
  for (const [, choice] of plan) {
    if (choice.type !== 'request') continue;
    try {
      yield [choice.node, commands.parse(choice.command), choice.routed === true];
    } catch (error) {
      // The client reports the mistake when it gets the command.
      if (!(error instanceof TextError)) throw error;
    }
  }
}
