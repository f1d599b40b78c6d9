/** Validates the names in a goal, because a goal with an unknown name would silently never be reached. */
import { nodesOf } from '#model/choice-nodes.ts';
import { CATEGORY } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { withPlannedNodes } from '#model/planned-nodes.ts';
import type { Goal } from '#model/story/guide.ts';
import { isVerb, parseStart } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { goalError, requireName } from './errors.ts';
import { listedActions, type Condition } from './forms.ts';
import { conditionsOf, parseGoal } from './parse.ts';

interface Subject {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
}

/** Throws a TextError for the first syntax error or unknown name. */
export function checkGoal(goal: Goal, subject: Subject): void {
  for (const condition of conditionsOf(parseGoal(goal))) checkCondition(condition, subject);
}

function checkCondition(condition: Condition, { plugin, scenario }: Subject): void {
  const { kind, text, node, peer, client, choice, note, rule, outcome, servers } = condition;
  if (kind === 'moved') throw goalError((strings) => strings.onlyPlacement);
  const { servers: known, clients } = withPlannedNodes(plugin.protocol, scenario);
  for (const id of choice === undefined ? [node, peer] : nodesOf(parseStart(choice)))
    if (id !== undefined) requireName('node', id, [...known, ...clients]);
  if (client !== undefined) requireName('client', client, clients);
  if (note !== undefined) requireName('note', note, Object.keys(plugin.notes));
  if (rule !== undefined)
    requireName(
      'rule',
      rule,
      plugin.rules.map(({ id }) => id),
    );
  if (outcome !== undefined)
    requireName('outcome', outcome, ['ok', 'fail', 'unknown', ...(kind === 'any' ? ['open'] : [])]);
  for (const action of listedActions(condition)) requireName('action', action, Object.keys(CATEGORY).filter(isVerb));
  if (Number(servers) > known.length) throw goalError((strings) => strings.tooManyServers(text, known.length));
  checkProperty(condition, plugin);
  checkSetting(condition, plugin);
}

function checkProperty({ kind, text, law: property }: Condition, { properties }: ProtocolPlugin): void {
  if (property === undefined) return;
  const [wanted, otherVerb] = kind === 'seen' ? ['sometimes', 'broken'] : ['always', 'seen'];
  if (properties.some((one) => one.name === property && one.kind !== wanted))
    throw goalError((strings) => strings.otherVerb(text, `${otherVerb} ${property}`));
  requireName(
    'law',
    property,
    properties.filter((one) => one.kind === wanted).map(({ name }) => name),
  );
}

function checkSetting({ text, setting: key, value = '' }: Condition, { protocol: { settings } }: ProtocolPlugin): void {
  if (key === undefined) return;
  requireName(
    'setting',
    key,
    settings.map((one) => one.key),
  );
  const setting = settings.find((one) => one.key === key)!;
  if (setting.kind === 'choice') requireName('value', value, setting.options);
  if (setting.kind === 'switch') requireName('value', value, ['true', 'false']);
  if (setting.kind === 'number' && Number.isNaN(Number(value)))
    throw goalError((strings) => strings.malformed(text, [`set ${key} ${setting.value}`]));
}
