/**
 * Faults for runs that are not deterministic. They identify a message by its link and type instead of its time or
 * packet number: `n0>n2 tell#3` is the third message of type `tell` on that link.
 */
import { readText } from '#library/input.ts';
import { nodesOf } from '#model/choice-nodes.ts';
import type { ChoiceOf } from '#model/choice.ts';
import { ExtraWordsError } from '#model/extra-words.ts';
import type { LinkId } from '#model/ids.ts';
import type { Millis } from '#model/protocol.ts';
import { withCommas } from '#model/plan-words.ts';
import { parse, parseMillis, print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { endsOf } from '#model/world.ts';
import { BadInput } from '#cli/command.ts';
import { cli } from '#cli/strings/strings.ts';

/** If `count` is null, the name matches all messages of that type on the link. */
export interface MessageName {
  readonly link: LinkId;
  readonly type: string;
  readonly count: number | null;
}

export type Outage = ChoiceOf<'crash' | 'pause' | 'partition' | 'cut'>;

/** A fault that is triggered when the message `on` is sent. */
export type MessageFault = { readonly on: MessageName } & (
  | { readonly kind: 'drop' | 'duplicate' }
  | { readonly kind: 'delay'; readonly by: Millis }
  /** The message is held until the message `until` has arrived on the same link. */
  | { readonly kind: 'hold'; readonly until: MessageName | null }
  /** If `lasts` is null, the outage lasts until the end of the run. */
  | { readonly kind: 'outage'; readonly outage: Outage; readonly lasts: Millis | null }
);

/** An outage that starts `at` this time after the clients have started. If `lasts` is null, it lasts to the end. */
export interface TimedOutage {
  readonly kind: 'timed';
  readonly outage: Outage;
  readonly at: Millis;
  readonly lasts: Millis | null;
}

export type Fault = MessageFault | TimedOutage;

export function printName({ link, type, count }: MessageName): string {
  return `${link} ${type}${count === null ? '' : `#${count}`}`;
}

export function printFault(fault: Fault): string {
  const name = fault.kind === 'timed' ? `${fault.at}ms` : printName(fault.on);
  switch (fault.kind) {
    case 'drop':
    case 'duplicate':
      return `${fault.kind} ${name}`;
    case 'delay':
      return `delay ${name} ${fault.by}ms`;
    case 'hold':
      return `hold ${name}${fault.until === null ? '' : ` until ${fault.until.type}#${fault.until.count}`}`;
    case 'outage':
    case 'timed':
      return `${print(fault.outage)} at ${name}${fault.lasts === null ? '' : ` for ${fault.lasts}ms`}`;
  }
}

export function printFaults(faults: readonly Fault[]): string {
  return faults.map(printFault).join('; ');
}

/** Parses faults that are separated by semicolons or newlines. Throws BadInput. */
export function parseFaults(text: string, scenario: Scenario): readonly Fault[] {
  const lines = text.split(/[;\n]/).filter((line) => line.trim() !== '');
  return lines.map((line) => {
    const fault = parseFault(line, scenario);
    if (fault === null) throw new BadInput(cli.attach.wrong.notAFault(line.trim()));
    return fault;
  });
}

const NAME = String.raw`(\w+>\w+) ([\w.:/-]+)(?:#([1-9]\d*))?`;
const ON_MESSAGE = new RegExp(
  String.raw`^(drop|duplicate|hold|delay) ${NAME}(?: until ([\w.:/-]+)#([1-9]\d*)| (\S+))?$`,
);
const OUTAGE = new RegExp(String.raw`^((?:crash|pause|partition|cut) .+) at (?:${NAME}|(\d\S*))(?: for (\S+))?$`);

/** Returns null if the text is not a fault. Throws BadInput if it is one but names an unknown node. */
export function parseFault(text: string, { servers, clients }: Scenario): Fault | null {
  const line = text.trim().replace(/\s+/g, ' ');
  const fault = readText(() => messageFault(line) ?? outage(line, { servers, clients }), line);
  if (fault === null) return null;
  const known = [...servers, ...clients];
  const named = [...('on' in fault ? endsOf(fault.on.link) : []), ...('outage' in fault ? nodesOf(fault.outage) : [])];
  const stranger = named.find((node) => !known.includes(node));
  if (stranger !== undefined) throw new BadInput(cli.attach.wrong.noNode(line, stranger, known));
  return fault;
}

function nameOf(link: string, type: string, count: string | undefined): MessageName {
  return { link, type, count: count === undefined ? null : Number(count) };
}

function messageFault(line: string): Fault | null {
  const match = ON_MESSAGE.exec(line);
  if (match === null) return null;
  const [, kind, link = '', type = '', count, untilType, untilCount, by] = match;
  if ((kind === 'delay') !== (by !== undefined) || (kind !== 'hold' && untilType !== undefined)) return null;
  const on = nameOf(link, type, count);
  if (kind === 'delay') return { kind, on, by: parseMillis(by) };
  if (kind === 'hold') return { kind, on, until: untilType === undefined ? null : nameOf(link, untilType, untilCount) };
  return { kind: kind as 'drop' | 'duplicate', on };
}

function outage(line: string, nodes: Pick<Scenario, 'servers' | 'clients'>): Fault | null {
  const match = OUTAGE.exec(line);
  if (match === null) return null;
  const [, choice = '', link = '', type = '', count, at, lasts] = match;
  const common = {
    outage: parseOutage(withCommas(choice, nodes), line.slice(choice.length)),
    lasts: lasts === undefined ? null : parseMillis(lasts),
  };
  if (at !== undefined) return { kind: 'timed', at: parseMillis(at), ...common };
  return { kind: 'outage', on: nameOf(link, type, count), ...common };
}

/** `trigger` is the rest of the line, which the corrected line in an error keeps. */
function parseOutage(text: string, trigger: string): Outage {
  try {
    return parse(text) as Outage;
  } catch (error) {
    if (!(error instanceof ExtraWordsError)) throw error;
    const duration = /^for \S+$/.test(error.extra) && !trigger.includes(' for ') ? ` ${error.extra}` : '';
    throw new ExtraWordsError(error.action + trigger + duration, error.extra);
  }
}
