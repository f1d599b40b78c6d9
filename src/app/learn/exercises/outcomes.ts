/** Lists the outcomes that an exercise can ask about, so that teachers need not write the goal language. */
import { propertyTitle } from '#app/plugins/property-strings.ts';
import { notesOf } from '#app/learn/guide/plain-moments.ts';
import type { Branch } from '#app/run/branch.ts';
import { items } from '#base/sequence.ts';
import { reachedAt } from '#checks/goals/evaluate.ts';
import type { Goal } from '#model/story/guide.ts';
import type { Language } from '#model/language.ts';
import type { Plain } from '#model/protocol.ts';
import { commandText } from '#model/strings/en-phrases.ts';
import { lastSeq, untouchedRun } from './exercise.ts';
import { exerciseStrings } from './strings/en.ts';

export interface Outcome {
  readonly group: 'leaders' | 'requests' | 'events' | 'properties' | 'servers';
  readonly goal: Goal;
  readonly text: string;
}

const MAX_OPERATIONS = 6;
const MAX_VALUES = 5;
const MAX_EVENTS = 20;

/** `whole` is the author's run. Outcomes that do not occur are listed too, because a question needs wrong options. */
export function listOutcomes(start: Branch, whole: Branch, language: Language): readonly Outcome[] {
  const strings = exerciseStrings[language].outcomes;
  const { plugin, scenario } = start;
  const runs = [untouchedRun(start), whole];
  const from = lastSeq(start);
  const hasLeaders = runs.some((run) => reachedAt('leads', run) !== null);
  const leaders: readonly Entry[] = [
    ...scenario.servers.map((id): Entry => [`leads ${id}`, strings.leads(id)]),
    ['leaders 0', strings.noLeader],
    ...(scenario.servers.length > 1 ? [['leaders 2', strings.twoLeaders] as const] : []),
  ];
  const properties = plugin.properties.flatMap(({ name, kind }): Entry[] => {
    const title = propertyTitle(plugin, language, name);
    if (kind === 'always') return [[`broken ${name}`, strings.violated(title)]];
    return kind === 'sometimes' ? [[`seen ${name}`, title]] : [];
  });
  const servers = scenario.servers.flatMap((id): Entry[] => [
    [`down ${id}`, strings.down(id)],
    ...(start.moments[from]!.world.nodes[id]!.boots > 0 ? [[`up ${id}`, strings.up(id)] as const] : []),
  ]);
  return [
    ...inGroup('leaders', hasLeaders ? leaders : []),
    ...inGroup('requests', requestOutcomes(start, runs, language)),
    ...inGroup('requests', lostWrites(start, runs, language)),
    ...inGroup('events', notableEvents(from, runs, language)),
    ...inGroup('properties', properties),
    ...inGroup('servers', servers),
  ].filter(({ goal }) => reachedAt(goal, start, from) === null);
}

type Entry = readonly [goal: Goal, text: string];

function inGroup(group: Outcome['group'], entries: readonly Entry[]): readonly Outcome[] {
  return [...new Map(entries)].map(([goal, text]) => ({ group, goal, text }));
}

function requestOutcomes(start: Branch, runs: readonly Branch[], language: Language): readonly Entry[] {
  const strings = exerciseStrings[language].outcomes;
  const all = runs.flatMap(({ histories }) => items(histories.at(-1)!.operations));
  // A read could plausibly return any value that was written or read in the run.
  const values = all.flatMap(({ command, returned }) => [returned?.result, writtenValue(command)]).filter(isShort);
  const open = all.filter(({ returned }) => returned === null || returned.seq > lastSeq(start));
  return [...new Set(open.map(({ op }) => op))].slice(0, MAX_OPERATIONS).flatMap((op): Entry[] => {
    const versions = open.filter((operation) => operation.op === op);
    const request = strings.request(op, start.plugin.commands.print(versions[0]!.command));
    const own = versions.map(({ returned }) => returned?.result).filter(isShort);
    const results = own.length === 0 ? [] : [...new Set([...own, ...values].map(String))].slice(0, MAX_VALUES);
    return [
      [`${op} = ok`, strings.succeeds(request)],
      ...results.toSorted().map((value): Entry => [`${op} = ok ${value}`, strings.returns(request, value)]),
      [`${op} = fail`, strings.fails(request)],
      [`${op} = unknown`, strings.unknown(request)],
    ];
  });
}

/** A write is lost once its client has stopped trying and its value has left every disk. The value must identify it. */
function lostWrites(start: Branch, runs: readonly Branch[], language: Language): readonly Entry[] {
  const { lost } = exerciseStrings[language].outcomes;
  return runs.flatMap((run) => {
    const operations = items(run.histories.at(-1)!.operations);
    return operations.slice(-MAX_OPERATIONS).flatMap(({ op, command }): Entry[] => {
      const value = writtenValue(command);
      if (!isShort(value) || operations.some((other) => other.op !== op && writtenValue(other.command) === value))
        return [];
      if (reachedAt(`stored ${value} on 1`, run, lastSeq(start)) === null) return [];
      const goal = `stored ${value} on 1 then stored ${value} on 0 and not ${op} open`;
      return [[goal, lost(commandText(start.plugin.commands.print(command)))]];
    });
  });
}

function writtenValue(command: Plain): unknown {
  return typeof command === 'object' && command !== null && 'value' in command ? command['value'] : undefined;
}

/** Whether a value can be written in a goal without quotes. */
function isShort(value: unknown): value is string | number | boolean {
  if (typeof value === 'string') return /^(?!(?:and|or|not|then|for|before|after|once|never)$)\w{1,20}$/.test(value);
  return typeof value === 'number' || typeof value === 'boolean';
}

/** The first occurrence of each notable note on each node. */
function notableEvents(from: number, runs: readonly Branch[], language: Language): readonly Entry[] {
  const found = new Map<Goal, string>();
  for (const run of runs)
    for (const moment of run.moments.slice(from + 1)) {
      if (!moment.effects.some((effect) => effect.type === 'note' && run.plugin.notes[effect.note]?.notable)) continue;
      for (const { note, title } of notesOf(run, moment, run.scenario.off, language)) {
        const goal = `note ${note} ${moment.node}`;
        if (run.plugin.notes[note]?.notable === true && !found.has(goal)) found.set(goal, title);
      }
    }
  return [...found].slice(0, MAX_EVENTS);
}
