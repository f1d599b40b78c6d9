/** Edits the plan of a load test as text, so that comments and lines with mistakes are kept. */
import { nodesOf } from '#model/choice-nodes.ts';
import { CATEGORY, parseAlias, zoneIn, type Choice } from '#model/choice.ts';
import type { TimeMark } from '#model/panels/charts.ts';
import type { FaultStep, FaultTemplate, LoadForm } from '#model/load/load-form.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { parse, print, readPlanned } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';

interface NewFault {
  readonly fault: FaultTemplate;
  readonly node: NodeId;
  readonly at: Millis;
  /** Null if the fault does not end. */
  readonly length: Millis | null;
}

/** Adds a fault where it belongs in time. */
export function withFault(plan: string, scenario: Scenario, { fault, node, at, length }: NewFault): string {
  const started = withLines(plan, at, fault.start.lines(node, scenario));
  return length === null || fault.end === undefined
    ? started
    : withLines(started, at + length, fault.end.lines(node, scenario));
}

/** Adds lines after all those that are not later. */
export function withLines(plan: string, at: Millis, added: readonly string[]): string {
  const lines = plan.trim() === '' ? [] : plan.trimEnd().split('\n');
  const later = lines.findIndex((line) => (readPlanned(line)?.[0] ?? -1) > at);
  return lines
    .toSpliced(later < 0 ? lines.length : later, 0, ...added.map((text) => `${at / 1000}s ${text}`))
    .join('\n');
}

/** A partition of one node from all others lists them, so it has to be rewritten when the settings change the nodes. */
export function withOtherNodes(plan: string, before: readonly NodeId[], after: readonly NodeId[]): string {
  const rewrite = (line: string): string => {
    const [at, choice] = readPlanned(line) ?? [];
    if (choice?.type !== 'partition' || choice.groups.length !== 2 || choice.groups[0]!.length !== 1) return line;
    const [node] = choice.groups[0]!;
    if (!before.every((id) => id === node || choice.groups[1]!.includes(id))) return line;
    return `${at! / 1000}s ${print({ ...choice, groups: [[node!], after.filter((id) => id !== node)] })}`;
  };
  return before.join() === after.join() ? plan : plan.split('\n').map(rewrite).join('\n');
}

/** Turns the lines that name other nodes into comments. */
export function withoutMissingNodes(plan: string, nodes: readonly NodeId[]): string {
  const isPossible = (choice: Choice | undefined) =>
    choice === undefined ||
    nodesOf(choice).every((id) => parseAlias(id) !== null || zoneIn(id) !== null || nodes.includes(id));
  return plan
    .split('\n')
    .map((line) => (isPossible(readPlanned(line)?.[1]) ? line : `# ${line}`))
    .join('\n');
}

/** Describes a plan line in the words of the fault that it starts or ends, or else in the plan's own. */
export function describeChoice(choice: Choice, form: LoadForm | undefined, scenario: Scenario): Omit<TimeMark, 'at'> {
  const text = print(choice);
  const matches = (step: FaultStep, node: NodeId) =>
    step.lines(node, scenario).some((line) => print(parse(line)) === text);
  const names = new Set([...scenario.servers, ...(form?.targets(scenario) ?? []).map(({ node }) => node)]);
  for (const node of [...names].filter((name) => text.split(/[^\w:]/).includes(name)))
    for (const { start, end } of form?.faults ?? []) {
      if (matches(start, node)) return { kind: 'fault', label: start.label(node) };
      if (end !== undefined && matches(end, node)) return { kind: 'repair', label: end.label(node) };
    }
  const category = CATEGORY[choice.type];
  return {
    kind: category === 'fault' || category === 'repair' ? category : 'change',
    label: text.replace(/^request /, ''),
    ...form?.describe?.(choice),
  };
}
