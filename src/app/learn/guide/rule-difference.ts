/** Compares what a node does with a rule off and on at the same moment, and describes each in a sentence. */
import { firstSentence } from '#base/prose.ts';
import { timerText } from '#model/protocol-strings.ts';
import type { Language } from '#model/language.ts';
import type { Field } from '#model/panels/panels.ts';
import type { Effect } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import type { Branch } from '#app/run/branch.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { differences } from './plain-run.ts';
import { mainNote, notesOf, type NoteInWords } from './plain-moments.ts';
import { plainStrings, type Change } from './strings/en.ts';

export interface Difference {
  readonly seq: number;
  /** The note emitted only with the rule off. If null, the event itself is described instead. */
  readonly did: NoteInWords | null;
  /** The note emitted only with the rule on, or null. */
  readonly would: NoteInWords | null;
  /** A sentence that describes what happens with the rule on. */
  readonly text: string;
}

/** Returns the first difference between the runs with a rule off and on that can be described, or null. */
export function firstDifference(without: Branch, ruled: Branch, language: Language): Difference | null {
  const view = viewOf(without.plugin, language);
  const fields = ({ node, world }: Moment) => node !== null && view.node(world.nodes[node]!, node).fields;
  for (const look of [undefined, fields])
    for (const seq of differences(without, ruled, look)) {
      const difference = differenceAt(without, ruled, seq, language);
      if (difference !== null) return difference;
    }
  const [seq] = differences(without, ruled);
  return seq === undefined ? null : { seq, did: null, would: null, text: describeRule(without, ruled, language) };
}

function differenceAt(without: Branch, ruled: Branch, seq: number, language: Language): Difference | null {
  const strings = plainStrings[language];
  const moment = without.moments[seq]!;
  const other = ruled.moments[seq]!;
  const noted = notesOf(without, moment, without.scenario.off, language);
  const notedThere = notesOf(ruled, other, ruled.scenario.off, language);
  const did = noteToShow(without, moment, newIn(noted, notedThere));
  const would = noteToShow(ruled, other, newIn(notedThere, noted));
  if (would !== null) return { seq, did, would, text: strings.wouldSay(would.title) };
  if (did !== null) return { seq, did, would, text: strings.wouldNot };
  const change = changeOf(without, moment, other, language);
  if (change === 'field') return { seq, did, would, text: describeRule(without, ruled, language) };
  return change === null ? null : { seq, did, would, text: strings.wouldChange(change) };
}

function noteToShow({ plugin }: Branch, moment: Moment, notes: readonly NoteInWords[]): NoteInWords | null {
  return mainNote(plugin, moment, notes) ?? notes[0] ?? null;
}

function newIn(notes: readonly NoteInWords[], others: readonly NoteInWords[]): readonly NoteInWords[] {
  return notes.filter(({ title }) => !others.some((other) => other.title === title));
}

/** If both runs emit the same notes, looks for a difference in disk writes, messages or state. */
function changeOf({ plugin }: Branch, moment: Moment, other: Moment, language: Language): Change | 'field' | null {
  const node = moment.node ?? '';
  const view = viewOf(plugin, language);
  const fields = (at: Moment): readonly Field[] => view.node(at.world.nodes[node]!, node).fields;
  if (moment.node === null || other.node !== moment.node) return null;
  if (forcesFirst(other.effects) && !forcesFirst(moment.effects)) return { kind: 'forces', node };
  const [sent, sentThere] = [moment, other].map(({ effects }) => effects.filter((effect) => effect.type === 'send'));
  const more = sentThere!.slice(sent!.length)[0];
  if (more !== undefined) return { kind: 'sends', node, to: more.to, message: view.message(more.message).type };
  const saysOtherwise = sentThere!.some(({ message }, i) =>
    hasChanged(view.message(message).fields, view.message(sent![i]!.message).fields),
  );
  if (saysOtherwise || hasChanged(fields(other), fields(moment))) return 'field';
  const [set, setThere] = [timersOf(moment), timersOf(other)];
  const [sets, leaves] = [
    setThere.find((timer) => !set.includes(timer)),
    set.find((timer) => !setThere.includes(timer)),
  ];
  const timer = sets ?? leaves;
  if (timer === undefined) return null;
  return { kind: sets === undefined ? 'leaves' : 'sets', node, timer: timerText(plugin.strings[language], timer) };
}

/** Whether the node syncs to disk before it sends any message. */
function forcesFirst(effects: readonly Effect<unknown, unknown>[]): boolean {
  const [forced, sent] = ['persist', 'send'].map((type) => effects.findIndex((effect) => effect.type === type));
  return forced! >= 0 && (sent! < 0 || forced! < sent!);
}

function timersOf({ effects }: Moment): readonly string[] {
  return effects.flatMap((effect) => (effect.type === 'setTimer' ? [effect.timer] : []));
}

/** Longer values are whole logs or tables, which often differ before the rule matters. */
const LONGEST = 24;

function hasChanged(fields: readonly Field[], before: readonly Field[]): boolean {
  return fields.some(({ name, value }) => {
    const was = before.find((field) => field.name === name)?.value ?? '';
    return was !== value && Math.max(value.length, was.length) <= LONGEST;
  });
}

/** A changed field means little to a reader, so the rule's own description is shown instead. */
function describeRule({ plugin, scenario }: Branch, ruled: Branch, language: Language): string {
  const rule = scenario.off.find((id) => !ruled.scenario.off.includes(id))!;
  return plainStrings[language].otherwise(firstSentence(plugin.strings[language].rules[rule]?.text || rule));
}
