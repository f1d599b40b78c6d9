/** A goal that names what its run does not have would silently never come true. */
import { nodesOf } from '#model/choice-nodes.ts';
import { CATEGORY } from '#model/choice.ts';
import type { Exhibit } from '#model/plugin.ts';
import type { Goal } from '#model/guide.ts';
import { isVerb, parse } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { goalError, requireName } from './errors.ts';
import { listedActions, type Condition } from './forms.ts';
import { conditionsOf, parseGoal } from './parse.ts';

interface Subject {
  readonly exhibit: Exhibit;
  readonly scenario: Scenario;
}

/** Throws a TextError about the first thing that cannot be read, or that this run does not have. */
export function checkGoal(goal: Goal, subject: Subject): void {
  for (const condition of conditionsOf(parseGoal(goal))) checkCondition(condition, subject);
}

function checkCondition(condition: Condition, { exhibit, scenario }: Subject): void {
  const { kind, text, node, peer, client, choice, note, rule, outcome, servers } = condition;
  if (kind === 'moved') throw goalError((words) => words.onlyPlacement);
  for (const id of choice === undefined ? [node, peer] : nodesOf(parse(choice)))
    if (id !== undefined) requireName('node', id, [...scenario.servers, ...scenario.clients]);
  if (client !== undefined) requireName('client', client, scenario.clients);
  if (note !== undefined) requireName('note', note, Object.keys(exhibit.notes));
  if (rule !== undefined)
    requireName(
      'rule',
      rule,
      exhibit.rules.map(({ id }) => id),
    );
  if (outcome !== undefined)
    requireName('outcome', outcome, ['ok', 'fail', 'unknown', ...(kind === 'any' ? ['open'] : [])]);
  for (const action of listedActions(condition)) requireName('action', action, Object.keys(CATEGORY).filter(isVerb));
  if (Number(servers) > scenario.servers.length)
    throw goalError((words) => words.tooManyServers(text, scenario.servers.length));
  checkLaw(condition, exhibit);
  checkSetting(condition, exhibit);
}

function checkLaw({ kind, text, law }: Condition, { laws }: Exhibit): void {
  if (law === undefined) return;
  const [wanted, otherVerb] = kind === 'seen' ? ['sometimes', 'broken'] : ['always', 'seen'];
  if (laws.some((one) => one.name === law && one.kind !== wanted))
    throw goalError((words) => words.otherVerb(text, `${otherVerb} ${law}`));
  requireName(
    'law',
    law,
    laws.filter((one) => one.kind === wanted).map(({ name }) => name),
  );
}

function checkSetting({ text, setting: key, value = '' }: Condition, { protocol: { settings } }: Exhibit): void {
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
    throw goalError((words) => words.malformed(text, [`set ${key} ${setting.value}`]));
}
