/**
 * Converts between a stored step's lines and its choices. Isolate, Reconnect and Lose the messages depend on the network
 * at that moment, so each has a choice that stands for the button, and that a replay works out again.
 */
import { countWhile } from '#base/binary-search.ts';
import { canonical } from '#base/fingerprint.ts';
import { nodeOf, nodesOf } from '#model/choice-nodes.ts';
import { parseAlias, zoneIn, type Choice } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import { parse, print } from '#model/text.ts';
import type { Scenario, Scripted } from '#model/trace.ts';
import { endsOf, linkId } from '#model/world.ts';
import { HEAL_ALL, type Cluster, type PlacedStep } from './steps.ts';

export interface Button {
  readonly verb: 'isolate' | 'reconnect' | 'lose messages';
  readonly node: NodeId;
}

export interface Action {
  readonly choices: readonly Choice[];
  readonly isHeal?: boolean;
}

export function choiceFor({ verb, node }: Button): Choice {
  if (verb === 'isolate') return { type: 'partition', groups: [[node]], keepsCuts: true };
  const link = linkId(node, node);
  return verb === 'reconnect' ? { type: 'mend', links: [link], keepsCuts: true } : { type: 'drop', packet: `${link}#` };
}

/** Also recognises a plan's `isolate` and `reconnect` of one name. */
export function buttonOf(choice: Choice): Button | null {
  if (choice.type === 'partition' && choice.keepsCuts && choice.groups.length <= 2 && choice.groups[0]!.length === 1)
    return { verb: 'isolate', node: choice.groups[0]![0]! };
  if (choice.type === 'mend' && choice.keepsCuts && choice.links.length === 1)
    return { verb: 'reconnect', node: endsOf(choice.links[0]!)[0] };
  const isLoss = choice.type === 'drop' && choice.packet.endsWith('#');
  return isLoss ? { verb: 'lose messages', node: endsOf(choice.packet)[0] } : null;
}

/** Like `buttonOf`, but a zone has no buttons. */
export function pressOf(choice: Choice): Button | null {
  const button = buttonOf(choice);
  return button !== null && zoneIn(button.node) === null ? button : null;
}

function printLine(choice: Choice): string {
  const button = pressOf(choice);
  return button === null ? print(choice) : `${button.verb} ${button.node}`;
}

/** Throws if the line is neither a button nor a choice. */
function parseLine(line: string): Choice {
  const [, verb, node] = /^(isolate|reconnect|lose messages) ([\p{L}\w.:-]+)$/u.exec(line) ?? [];
  return node === undefined ? parse(line) : choiceFor({ verb: verb as Button['verb'], node });
}

export function linesOf({ choices, isHeal }: Action): readonly string[] {
  return isHeal ? [HEAL_ALL] : choices.map(printLine);
}

export function actionOf(lines: readonly string[]): Action {
  const isHeal = lines[0] === HEAL_ALL;
  return { choices: isHeal ? [{ type: 'heal' }] : lines.map(parseLine), isHeal };
}

/** Whether the choice has a name that is resolved when it runs, as in `crash leader`. */
export function isSymbolic(
  choice: Choice,
  { scenario: { servers, clients } }: { readonly scenario: Scenario },
): boolean {
  const isRole = (id: NodeId): boolean => parseAlias(id) !== null && !servers.includes(id) && !clients.includes(id);
  return nodeOf(choice)?.includes(',') === true || nodesOf(choice).some((id) => isRole(id) || zoneIn(id) !== null);
}

export function namesRoles({ choices }: Action, run: { readonly scenario: Scenario }): boolean {
  return choices.some((choice) => isSymbolic(choice, run));
}

export function isSameCluster(one: Cluster = {}, other: Cluster = {}): boolean {
  return one === other || canonical(one) === canonical(other);
}

/** The lines of the script from event `seq` on, up to `count` of them. */
export function linesFrom(script: readonly Scripted[], seq: number, count: number): readonly Scripted[] {
  const first = countWhile(script.length, (index) => script[index]![0] < seq);
  return script.slice(first, first + count);
}

export function choicesAt(
  script: readonly Scripted[],
  { seq, events }: Pick<PlacedStep, 'seq' | 'events'>,
): readonly Choice[] {
  return linesFrom(script, seq, events).map(([, , choice]) => choice);
}

/** The steps whose lines are in this script of a run with `length` events. */
export function stepsIn(
  list: readonly PlacedStep[],
  script: readonly Scripted[],
  length: number,
): readonly PlacedStep[] {
  let end = 0;
  return list.filter(({ at, seq, events }) => {
    const lines = linesFrom(script, seq, events).filter((line, index) => line[0] === seq + index && line[1] === at);
    const isIn = seq >= end && seq + events <= length && lines.length === events;
    if (isIn) end = seq + events;
    return isIn;
  });
}
