/** The syntax of each condition. A pattern's named groups are the condition's fields, which `names.ts` validates. */
import { goalError, requireName } from './errors.ts';

const OP = String.raw`(?<op>(?<client>[^\s=]+)\.[1-9]\d*)`;
const NODE = String.raw`(?<node>(?!\d+(?: |$))\S+)`;
const LINK = String.raw`(?<node>[^\s>]+)>(?<peer>[^\s>]+)`;
const SERVERS = String.raw`(?<servers>\d+)`;
const ENDING = String.raw`(?<outcome>\S+)(?: (?<value>.+))?`;
const COMPARISON = String.raw` ?(?<sign><=|>=|[≤≥<>=]) ?(?<number>\d+(?:\.\d+)?)`;

const form = (pattern: string, ...examples: readonly string[]) => ({ pattern: new RegExp(`^${pattern}$`), examples });

const FORMS = {
  leads: form(`leads(?: ${NODE})?`, 'leads n3'),
  leaders: form(`leaders ${SERVERS}(?<sameEpoch> same-epoch)?`, 'leaders 2', 'leaders 2 same-epoch'),
  broken: form(String.raw`broken (?<law>\S+)`, 'broken ElectionSafety'),
  seen: form(String.raw`seen (?<law>\S+)`, 'seen Committed'),
  calm: form('calm', 'calm'),
  wrong: form(`wrong(?: ${OP})?`, 'wrong c2.1'),
  note: form(String.raw`note (?<note>[^\s=]+)(?: (?<node>[^\s=]+))?(?: \w+=\S+)*`, 'note election-won n3 term=2'),
  asks: form(`asks ${OP}`, 'asks c1.1'),
  reply: form(`reply ${OP}(?: ${ENDING})?`, 'reply c1.1 ok 7'),
  decides: form('decides(?: .+)?', 'decides tea'),
  stored: form(String.raw`stored (?<value>\S+) on ${SERVERS}`, 'stored tea on 3'),
  up: form(`up (?:${NODE}|${SERVERS})`, 'up n1', 'up 3'),
  down: form(`down (?:${NODE}|${SERVERS})`, 'down n1', 'down 2'),
  cut: form(`cut ${LINK}`, 'cut n1>n2'),
  mend: form(`mend ${LINK}`, 'mend n1>n2'),
  event: form(String.raw`event \d+`, 'event 120'),
  time: form(String.raw`time \d+(?:\.\d+)?m?s`, 'time 1500ms'),
  does: form('does (?<choice>.+)', 'does crash n1'),
  off: form(String.raw`off (?<rule>\S+)`, 'off majority-quorum'),
  set: form(String.raw`set (?<setting>\S+) (?<value>.+)`, 'set readQuorum 2'),
  hand: form(
    String.raw`hand(?:${COMPARISON}| (?<filter>only|without) (?<actions>\w+(?: ?, ?\w+)*))`,
    'hand <= 2',
    'hand only crash',
    'hand without cut,pause',
  ),
  moved: form(`moved${COMPARISON} ?%`, 'moved <= 25%'),
  /** A client's operation. `any` matches all of them, and an operation's id matches only that one. */
  any: form(
    String.raw`(?:any|${OP})(?: ?= ?${ENDING}| (?<open>open)| values (?<number>\d+))`,
    'c1.1 = ok 7',
    'c1.1 = unknown',
    'c1.1 open',
    'any values 2',
  ),
};

export type ConditionKind = keyof typeof FORMS;

type Field =
  | 'op'
  | 'client'
  | 'node'
  | 'peer'
  | 'servers'
  | 'outcome'
  | 'value'
  | 'sign'
  | 'number'
  | 'sameEpoch'
  | 'law'
  | 'note'
  | 'choice'
  | 'rule'
  | 'setting'
  | 'filter'
  | 'actions'
  | 'open';

export type Condition = { readonly kind: ConditionKind; readonly text: string } & {
  readonly [field in Field]?: string;
};

export function parseCondition(text: string): Condition {
  const first = /^[\w-]+/.exec(text)?.[0] ?? text;
  const name = /^[a-z]\d/i.test(first) ? 'any' : first;
  requireName('condition', name, Object.keys(FORMS));
  const kind = name as ConditionKind;
  const { pattern, examples } = FORMS[kind];
  const match = pattern.exec(text);
  if (match === null) throw goalError((strings) => strings.malformed(text, examples));
  return { ...match.groups, kind, text };
}

/** The kinds of action that `hand only` and `hand without` list. */
export function listedActions({ actions }: Condition): readonly string[] {
  return actions?.split(/ ?, ?/) ?? [];
}

/** Whether a number satisfies the condition's comparison. */
export function compares({ sign = '', number }: Condition, actual: number): boolean {
  const bound = Number(number);
  if (actual === bound) return /[=≤≥]/.test(sign);
  return (actual < bound ? /[<≤]/ : /[>≥]/).test(sign);
}
