/** Turns the statistics of the placement lesson into the pictures that the run screen has for a ring. */
import type { Language } from '#model/language.ts';
import type { RingArc, RingKey } from '#model/panels/panels.ts';
import type { KeyRow, RingChange } from '#model/panels/server-ring.ts';
import { rosterOf } from '#placement/lab/plan.ts';
import type { Answer, PlacementStats } from '#placement/lab/stats.ts';
import { LESSON_KEYS, LESSON_PLAN } from './placement-lesson.ts';
import { courseStrings } from './strings/en.ts';

/** Null unless the statistics are those of one of the lesson's plans, in which at most one node joins. */
export function lessonFigureOf(answer: Answer | null, language: Language) {
  if (answer?.question.plan.panes !== LESSON_PLAN.panes) return null;
  const [ring, modulo] = answer.paneStats as readonly [PlacementStats, PlacementStats];
  if (ring.figure.shape !== 'ring') return null;
  const strings = courseStrings[language].placement;
  const nodes = rosterOf(answer.question.plan);
  const newcomer = ring.before === null ? null : nodes.at(-1)!;
  const changeOf = ({ owners, before }: PlacementStats): RingChange | null => {
    if (before === null) return null;
    const keys = LESSON_KEYS.filter((_, key) => owners[key] !== before[key]);
    return { newcomer, keys, count: strings.count(keys.length, LESSON_KEYS.length), caption: strings.move };
  };
  const tokens = Array.from(ring.figure.positions);
  const owners = Array.from(ring.figure.owners, (place) => nodes[place]!);
  const arcs = tokens.map((to, index): RingArc => {
    const owner = owners[index]!;
    const move = owner === newcomer ? { move: { from: owners[(index + 1) % owners.length]!, to: owner } } : {};
    const text = strings.arc(owner);
    return { from: tokens.at(index - 1)!, to, owner, copies: [owner], state: 'settled', label: owner, text, ...move };
  });
  const keys = LESSON_KEYS.map((label, key): RingKey => {
    return { at: ring.positions[key]!, label, state: 'agreed', text: strings.key(label, nodes[ring.owners[key]!]!) };
  });
  const seats = nodes.map((node, place) => seatOf(ring, node, place, [tokens[owners.indexOf(node)]!]));
  return {
    ring: { arcs, keys, seats, walk: null, change: changeOf(ring) },
    modulo: { seats: nodes.map((node, place) => seatOf(modulo, node, place, [])), change: changeOf(modulo) },
  };
}

/** Each key is listed once, so that the share of cells that are marked is the share of keys that move. */
function seatOf({ owners, before }: PlacementStats, node: string, place: number, tokens: readonly number[]): KeyRow {
  const keys = LESSON_KEYS.flatMap((key, i): KeyRow['keys'] =>
    owners[i] === place ? [{ key, state: (before ?? owners)[i] === place ? 'stored' : 'coming' }] : [],
  );
  return { node, tokens, isMember: true, isDown: false, keys };
}
