/** What a diagram marks besides messages and roles: decisions, timers and cuts in the network. */
import { isBuiltIn } from '#app/plugins/notation.ts';
import { countWhile } from '#base/binary-search.ts';
import { stringOrJson } from '#base/value-text.ts';
import type { NodeId } from '#model/protocol.ts';
import type { DecisionFact } from '#model/stage-view.ts';
import type { World } from '#model/world.ts';
import type { Column, Stretch } from './columns.ts';
import { between, type Excerpt } from './excerpt.ts';

export interface Mark {
  readonly seq: number;
  readonly node: NodeId;
}

export interface Decision extends Mark {
  readonly text: string;
  /** The node only learns what has already been decided. */
  readonly isLearned: boolean;
  /** The entries that it decides, if they are in a log. */
  readonly entries?: Entries | undefined;
}

interface Entries {
  readonly kind: keyof Excerpt['strings']['severalDecisions'];
  readonly first: { readonly slot: number; readonly name: string };
  readonly last: Entries['first'];
}

/** A period in which some links are cut. `to` is Infinity if it outlasts the excerpt. */
export interface Cut extends Stretch {
  readonly links: World['links'];
}

export function listDecisions(excerpt: Excerpt): readonly Decision[] {
  const { branch, tracks, start, end } = excerpt;
  if (excerpt.hidesDecisions === true || tracks.view.decisionsAreRoutine === true) return [];
  const newSlots = Map.groupBy(between(tracks.decisions, start, end), ({ seq }) => seq);
  const decisions: Decision[] = [];
  for (let seq = start; seq <= end; seq++) {
    const { node, effects } = branch.moments[seq]!;
    if (node === null) continue;
    // Decisions outside a log have slot 0, which the tracks leave out.
    const slots = new Set(newSlots.get(seq)?.map(({ number }) => number) ?? [0]);
    const facts = effects.flatMap((one) =>
      one.type === 'fact' && one.fact.type === 'decides' && slots.has(one.fact.slot) ? [one.fact] : [],
    );
    const words = wordDecision(excerpt, seq, facts);
    if (words !== null) decisions.push({ seq, node, ...words });
  }
  return decisions;
}

/** One event can decide several entries of a log, which then share a mark. */
function wordDecision(
  excerpt: Excerpt,
  seq: number,
  facts: readonly DecisionFact[],
): Omit<Decision, keyof Mark> | null {
  const { plugin, checkStates } = excerpt.branch;
  const { decisions: words, severalDecisions } = excerpt.strings;
  const [first = null, last = null] = [facts[0], facts.at(-1)];
  const [opening, shown] = [first, last].map((fact) =>
    excerpt.stage.decision?.(fact, checkStates[seq]!.observed, checkStates[seq - 1]!.observed),
  );
  const areSeveral = first?.slot !== last?.slot;
  const entriesOf = (kind: Entries['kind'], from: string, to: string): Entries | undefined =>
    first === null || last === null || first.slot === 0
      ? undefined
      : { kind, first: { slot: first.slot, name: from }, last: { slot: last.slot, name: to } };
  if (shown != null) {
    if (!('value' in shown)) return { text: words[shown.kind], isLearned: false };
    const { kind, value } = shown;
    if (opening?.kind === kind && kind !== 'chosen' && kind !== 'learned') {
      const text = areSeveral ? severalDecisions[kind](opening.value, value) : words[kind](value);
      return { text, isLearned: false, entries: entriesOf(kind, opening.value, value) };
    }
    return { text: words[kind](value), isLearned: kind === 'learned' };
  }
  if (first === null || last === null) return null;
  if (!isBuiltIn(plugin))
    return { text: words.value(facts.map(({ value }) => stringOrJson(value)).join(', ')), isLearned: false };
  const nameOf = ({ slot }: DecisionFact): string => plugin.strings[excerpt.language].slotText?.(slot) ?? String(slot);
  const text = areSeveral ? severalDecisions.numbered(nameOf(first), nameOf(last)) : words.numbered(nameOf(last));
  return { text, isLearned: false, entries: entriesOf('numbered', nameOf(first), nameOf(last)) };
}

/** Within a fold, a node's consecutive entries share one mark, as do its equal decisions. It is at the latest of them. */
export function mergeFoldedDecisions({ rounds, strings }: Excerpt, folded: readonly Decision[]): readonly Decision[] {
  const shown = rounds.filter(({ isFolded }) => !isFolded);
  const foldOf = (seq: number): number => countWhile(shown.length, (index) => shown[index]!.events[0]! <= seq);
  const groups = Map.groupBy(
    folded,
    ({ seq, node, text, entries }) => `${foldOf(seq)} ${node} ${entries?.kind ?? text}`,
  );
  return [...groups.values()].flatMap((group) => {
    if (group[0]!.entries === undefined) return group.slice(-1);
    const merged: Decision[] = [];
    for (const decision of group.toSorted((a, b) => a.entries!.first.slot - b.entries!.first.slot)) {
      const before = merged.at(-1);
      if (before === undefined || before.entries!.last.slot + 1 !== decision.entries!.first.slot) {
        merged.push(decision);
        continue;
      }
      const entries = { ...decision.entries!, first: before.entries!.first };
      const text = strings.severalDecisions[entries.kind](entries.first.name, entries.last.name);
      merged[merged.length - 1] = { ...decision, seq: Math.max(before.seq, decision.seq), text, entries };
    }
    return merged;
  });
}

/** The timers that make an idle node act. Those in the middle of an exchange are mostly syncs to disk. */
export function listTimers({ branch }: Excerpt, columns: readonly Column[]): readonly Mark[] {
  const wasIdle = (node: NodeId, before: Column | undefined): boolean => {
    if (before === undefined || before.wait > 0 || before.fold !== null) return true;
    return before.arrows.length > 0 && before.arrows.every(({ from, to }) => from !== node && to !== node);
  };
  return columns.flatMap(({ round }, index) =>
    (round?.events ?? []).flatMap((seq) => {
      const { choice, node } = branch.moments[seq]!;
      return choice?.type === 'fire' && node !== null && wasIdle(node, columns[index - 1]) ? [{ seq, node }] : [];
    }),
  );
}

export function listCuts({ branch: { moments }, start, end }: Excerpt): readonly Cut[] {
  const cutLinks = (links: World['links']): string =>
    Object.entries(links)
      .flatMap(([id, { cut }]) => (cut ? id : []))
      .join();
  const changes = [{ from: start - 1, links: moments[start - 1]!.world.links }];
  for (let seq = start; seq <= end; seq++) {
    const [before, links] = [moments[seq - 1]!.world.links, moments[seq]!.world.links];
    if (links !== before && cutLinks(links) !== cutLinks(before)) changes.push({ from: seq, links });
  }
  return changes
    .map((change, index) => ({ ...change, to: changes[index + 1]?.from ?? Infinity }))
    .filter(({ links }) => cutLinks(links) !== '');
}
