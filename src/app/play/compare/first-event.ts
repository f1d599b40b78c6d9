/** Compares two runs of the same protocol event by event, and describes how an event differs. */
import type { Branch } from '#app/run/branch.ts';
import { choiceText } from '#app/play/choices/choice-text.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { notesOf } from '#app/learn/guide/plain-moments.ts';
import { propertyTitle } from '#app/plugins/property-strings.ts';
import { timerText } from '#model/protocol-strings.ts';
import { FIXED_LANGUAGE, type Language } from '#model/language.ts';
import type { Field } from '#model/panels/panels.ts';
import { isSameChoice } from '#app/play/repeat/counterpart.ts';
import { mapPair, otherSide, type Pair } from './pair.ts';
import { violatedAt } from './summary.ts';
import { comparisonStrings } from './strings/en.ts';

/** Values longer than this do not fit in a sentence. */
const LONGEST = 40;

/**
 * Compares an event that both runs have. Fields and violations are included, because a rule may change only a node's
 * state.
 */
export function isSameEvent([a, b]: Pair<Branch>, seq: number): boolean {
  const seen = (branch: Branch) =>
    JSON.stringify([branch.moments[seq]!.effects, fieldsAt(branch, seq, FIXED_LANGUAGE), violatedAt(branch, seq)]);
  return isSameChoice(a.moments[seq], b.moments[seq]) && seen(a) === seen(b);
}

/** Returns the fields of the node that acted. */
function fieldsAt({ plugin, moments }: Branch, seq: number, language: Language): readonly Field[] {
  const { node, world } = moments[seq]!;
  return node === null ? [] : viewOf(plugin, language).node(world.nodes[node]!, node).fields;
}

export function eventTitle({ plugin, moments }: Branch, seq: number, language: Language): string {
  return choiceText(plugin, language, moments[seq]!, moments[seq - 1]!.world).title;
}

/**
 * For each run, describes the most significant thing that only that run does in this event, or null if there is
 * nothing.
 */
export function whatDiffers(branches: Pair<Branch>, seq: number, language: Language): Pair<string | null> {
  const levels = mapPair(branches, (branch) => statements(branch, seq, language));
  for (const level of levels[0].keys()) {
    const own = mapPair(
      levels,
      (said, side) => said[level]!.find((text) => !levels[otherSide(side)][level]!.includes(text)) ?? null,
    );
    if (own.some((text) => text !== null)) return own;
  }
  const differ = (...types: readonly string[]): boolean => {
    const [a, b] = mapPair(branches, ({ moments }) => moments[seq]!.effects.filter(({ type }) => types.includes(type)));
    return JSON.stringify(a) !== JSON.stringify(b);
  };
  const part = differ('persist', 'write') ? 'disk' : differ('send') ? 'message' : 'state';
  return [eventTitle(branches[0], seq, language), comparisonStrings[language].event.otherwise[part]];
}

/** Returns statements about an event, grouped from most to least significant. */
function statements(branch: Branch, seq: number, language: Language): readonly (readonly string[])[] {
  const { plugin, scenario } = branch;
  const moment = branch.moments[seq]!;
  const { effects } = moment;
  const node = moment.node ?? '';
  const strings = comparisonStrings[language].event;
  const view = viewOf(plugin, language);
  const sent = effects.flatMap((one) => (one.type === 'send' ? [{ ...view.message(one.message), to: one.to }] : []));
  const order = effects.map(({ type }) => type).filter((type) => type === 'persist' || type === 'send');
  const short = (fields: readonly Field[]) => fields.map((field) => ({ ...field, value: shortened(field.value) }));
  return [
    [eventTitle(branch, seq, language)],
    notesOf(branch, moment, scenario.off, language).map(({ title }) => title),
    sent.map(({ type, to }) => strings.sends(node, type, to)),
    order.includes('persist') ? [strings.forces(node)] : [],
    order.includes('persist') && order[0] === 'send' ? [strings.sendsFirst(node)] : [],
    sent.flatMap(({ type, to, fields: all }) => short(all).map((field) => strings.sendsField(node, type, to, field))),
    effects.flatMap((one) =>
      one.type === 'setTimer' ? [strings.sets(node, timerText(plugin.strings[language], one.timer), one.after)] : [],
    ),
    short(fieldsAt(branch, seq, language)).map((field) => strings.has(node, field)),
    violatedAt(branch, seq).map((property) =>
      comparisonStrings[language].milestone.violated(propertyTitle(plugin, language, property)),
    ),
  ];
}

function shortened(value: string): string {
  return value.length <= LONGEST ? value : `${value.slice(0, LONGEST)}…`;
}
