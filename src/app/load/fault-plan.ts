/** Edits the plan of a load test as text, so that comments and lines with mistakes are kept. */
import { nodesOf } from '#model/choice-nodes.ts';
import { CATEGORY, parseAlias, type Choice } from '#model/choice.ts';
import type { TimeMark } from '#model/charts.ts';
import type { FaultStep, FaultTemplate } from '#model/load-form.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { parse, parsePlanned, print, withoutComment } from '#model/text.ts';
import type { Planned, Scenario } from '#model/trace.ts';

/** Returns null for a comment or a line that cannot be read. */
export function readLine(line: string): Planned | null {
  try {
    return parsePlanned(withoutComment(line));
  } catch {
    return null;
  }
}

interface NewFault {
  readonly fault: FaultTemplate;
  readonly node: NodeId;
  readonly at: Millis;
  /** Null if the fault does not end. */
  readonly length: Millis | null;
}

/** Adds a fault where it belongs in time. */
export function withFault(plan: string, scenario: Scenario, { fault, node, at, length }: NewFault): string {
  const lines = plan.trim() === '' ? [] : plan.trimEnd().split('\n');
  const insert = (time: Millis, step: FaultStep): void => {
    const later = lines.findIndex((line) => (readLine(line)?.[0] ?? -1) > time);
    lines.splice(
      later < 0 ? lines.length : later,
      0,
      ...step.lines(node, scenario).map((text) => `${time / 1000}s ${text}`),
    );
  };
  insert(at, fault.start);
  if (length !== null) insert(at + length, fault.end);
  return lines.join('\n');
}

/** Turns the lines that name other nodes into comments. */
export function withoutMissingNodes(plan: string, nodes: readonly NodeId[]): string {
  const isPossible = (choice: Choice | undefined) =>
    choice === undefined || nodesOf(choice).every((id) => parseAlias(id) !== null || nodes.includes(id));
  return plan
    .split('\n')
    .map((line) => (isPossible(readLine(line)?.[1]) ? line : `# ${line}`))
    .join('\n');
}

/** Describes a plan line in the words of the fault that it starts or ends, or else in the plan's own. */
export function describeChoice(
  choice: Choice,
  faults: readonly FaultTemplate[],
  scenario: Scenario,
): Omit<TimeMark, 'at'> {
  const text = print(choice);
  const matches = (step: FaultStep, node: NodeId) =>
    step.lines(node, scenario).some((line) => print(parse(line)) === text);
  for (const node of scenario.servers.filter((id) => text.split(/\W/).includes(id)))
    for (const { start, end } of faults) {
      if (matches(start, node)) return { kind: 'fault', label: start.label(node) };
      if (matches(end, node)) return { kind: 'repair', label: end.label(node) };
    }
  const category = CATEGORY[choice.type];
  return {
    kind: category === 'fault' || category === 'repair' ? category : 'change',
    label: text.replace(/^request /, ''),
  };
}
