/** Verdicts in the form that all results have. */
import { violationText } from '#app/explore/property-strings.ts';
import { NODE_THREW } from '#checks/fuzz/run.ts';
import type { Verdict } from '#checks/properties.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { print } from '#model/text.ts';
import type { Trace } from '#model/trace.ts';
import { LANGUAGE } from './input.ts';
import type { Result } from './types.ts';

/** A violation in a sentence, after the name of what was broken. */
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

/** The choices of a run up to an event at that time, in their order. */
export function stepsOf({ scenario, script }: Trace, event: number, now: number): readonly string[] {
  const lines = [
    ...scenario.plan.filter(([at]) => at <= now),
    ...script.filter(([seq]) => seq < event).map(([, at, choice]) => [at, choice] as const),
  ];
  return lines.sort(([a], [b]) => a - b).map(([at, choice]) => `${at}ms ${print(choice)}`);
}

/** Of each property that must hold, what is known. `more`: what is no property of the plugin, such as a promise to clients. */
export function propertiesOf(
  plugin: ProtocolPlugin,
  violated: readonly string[],
  more: Result['laws'] = {},
): Result['laws'] {
  const properties = plugin.properties.filter(({ kind }) => kind === 'always').map(({ name }) => name);
  const known = Object.fromEntries(properties.map((name) => [name, 'holds'] as const));
  return { ...known, ...more, ...Object.fromEntries(violated.map((name) => [name, 'broken'] as const)) };
}
