/** Converts verdicts to the fields that all results share. */
import { violationText } from '#app/plugins/property-strings.ts';
import { NODE_THREW, type Verdict } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, scriptScheduler } from '#kernel/schedule.ts';
import { CATEGORY, type Choice } from '#model/choice.ts';
import { cancelsRequests, isHeldRequest } from '#model/detours.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Protocol } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { Planned, Trace } from '#model/trace.ts';
import { wasPlanned, type World } from '#model/world.ts';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import { LANGUAGE } from './input.ts';

/** Describes a violation as the name of the property followed by a sentence. */
export function violationOf(
  plugin: ProtocolPlugin,
  { property, params }: Pick<Verdict, 'property' | 'params'>,
): string {
  const text =
    property === NODE_THREW
      ? `${String(params['node'])}: ${String(params['error'])}`
      : violationText(plugin, LANGUAGE, property, params);
  return `${property}: ${text}`;
}

const isCancellation = (choice: Choice): boolean => choice.type === 'skip' && choice.lines !== undefined;

/** The lines of the plan that were waiting for a leader when the user cancelled them. Only a replay shows which. */
function findCancelledWaits(protocol: Protocol, { scenario, script }: Trace, event: number): readonly Planned[] {
  const cancellation = script.find(([seq, , choice]) => seq < event && isCancellation(choice));
  if (cancellation === undefined) return [];
  const scheduler = scriptScheduler(script, clockScheduler(scenario));
  const lines = new Map<Choice, Planned>();
  let last: World | undefined;
  for (const { world, refused } of play(protocol, scenario, scheduler, cancellation[0])) {
    if (refused?.kind === 'postponed' && wasPlanned(world, last!))
      lines.set(world.postponed!.requests.at(-1)!, scenario.plan[world.planned - 1]!);
    last = world;
  }
  const waiting = last?.postponed?.requests ?? [];
  return [...lines].filter(([request]) => waiting.includes(request) && !isHeldRequest(request)).map(([, line]) => line);
}

/**
 * Returns the run's choices up to the given event and time as plan lines, in order. In a plan, a cancellation would
 * also cancel the user's own requests, so the cancelled lines are left out instead.
 */
export function stepsOf(protocol: Protocol, trace: Trace, event: number, now: number): readonly string[] {
  const { scenario, script } = trace;
  const unsent = findCancelledWaits(protocol, trace, event);
  const manual = script.filter(([seq]) => seq < event).map(([, at, choice]): Planned => [at, choice]);
  const cancellations = manual.filter(([, choice]) => isCancellation(choice));
  const isCancelled = ([at, { type }]: Planned): boolean =>
    cancellations.some(([since, skip]) => since < at && (!cancelsRequests(skip) || CATEGORY[type] === 'request'));
  const lines = [
    ...scenario.plan.filter((line) => line[0] <= now && !isCancelled(line) && !unsent.includes(line)),
    ...manual.filter((line) => !cancellations.includes(line)),
  ];
  return lines.sort(([a], [b]) => a - b).map(([at, choice]) => `${at}ms ${print(choice)}`);
}

export function withWarnings<T extends { readonly warnings?: readonly string[] }>(
  result: T,
  added: readonly string[],
): T {
  const warnings = [...(result.warnings ?? []), ...added];
  return warnings.length === 0 ? result : { ...result, warnings };
}

/** Users may store a result's trace, so it says which corrections existed when it was made. */
export function withFormat(trace: Trace): Trace & { readonly format: number } {
  return { ...trace, format: NEWEST_FORMAT };
}
