/**
 * Goals: what a moment of a run must show, as text that fits into a guide, a link or a file.
 *
 *     note election-won n3       n3 (or anybody) writes this note, with these terms if any are given: `note synced index=2`
 *     asks c1.1                  a client begins this operation
 *     reply c1.2 ok 7            it ends, in this way and with this result if they are given
 *     leads n3                   n3 (or anybody) begins to lead
 *     decides tea                a value is decided: this one, or any
 *     up n1, down n1             a node starts, or stops
 *     cut n1>n2, mend n1>n2      a link is cut, or heals
 *     event 120                  the run has come to its 120th event
 *     does crash n1              this was chosen, by hand, by the plan or by the clock; as a plan writes it
 *     broken LAW, seen LAW       a property breaks here for the first time, or what it looks for is seen
 *
 * Several are joined by ` and `: they come true at the same moment.
 * These are the events of the language, and all that guides need. `evaluate.ts` builds goals over whole runs on them.
 */
import type { CheckState, Verdict } from '#checks/properties.ts';
import type { Goal } from '#model/guide.ts';
import type { Plain } from '#model/protocol.ts';
import { sentence, TextError } from '#model/sentence.ts';
import { print } from '#model/text.ts';
import { goalStrings } from './strings/strings.ts';
import type { Moment, World } from '#model/world.ts';

/** A moment, the world before it, and how it was checked. */
export interface CheckedMoment {
  readonly moment: Moment;
  readonly was: World;
  readonly checkState: CheckState;
}

export type GoalTest = (at: CheckedMoment) => boolean;

/** Reads a goal. Throws a TextError that says which there are. */
export function goalTest(goal: Goal): GoalTest {
  const tests = goal.split(' and ').map((part) => {
    const [kind = '', ...words] = part.trim().split(/\s+/);
    const read = Object.hasOwn(KINDS, kind) ? KINDS[kind as keyof typeof KINDS] : undefined;
    if (read === undefined) throw unknown(part.trim());
    return read(words);
  });
  return (at) => tests.every((test) => test(at));
}

function unknown(goal: string): TextError {
  return new TextError(sentence((language) => goalStrings[language].notAGoal(goal, Object.keys(KINDS))));
}

type Read = (words: readonly string[]) => GoalTest;

const KINDS = {
  note(words) {
    const [note, node] = words.filter((word) => !word.includes('='));
    const params = words.filter((word) => word.includes('=')).map((word) => splitAt(word, word.indexOf('=')));
    return ({ moment: { effects, node: acting } }) =>
      (node === undefined || node === acting) &&
      effects.some(
        (effect) =>
          effect.type === 'note' &&
          effect.note === note &&
          params.every(([name, value]) => textOf(effect.with[name]) === value),
      );
  },
  asks:
    ([op]) =>
    ({ moment: { effects } }) =>
      effects.some((effect) => effect.type === 'invoke' && effect.op === op),
  reply:
    ([op, outcome, ...result]) =>
    ({ moment: { effects } }) =>
      effects.some(
        (effect) =>
          effect.type === 'reply' &&
          effect.op === op &&
          (outcome === undefined || effect.outcome === outcome) &&
          (result.length === 0 || textOf(effect.result) === result.join(' ')),
      ),
  leads:
    ([node]) =>
    ({ moment }) =>
      (node === undefined || node === moment.node) &&
      moment.effects.some((effect) => effect.type === 'fact' && effect.fact.type === 'leads'),
  decides(words) {
    const value = words.join(' ');
    return ({ moment: { effects } }) =>
      effects.some(
        (effect) =>
          effect.type === 'fact' &&
          effect.fact.type === 'decides' &&
          (value === '' || textOf(effect.fact.value) === value),
      );
  },
  up: (words) => becomes(words, 'up'),
  down: (words) => becomes(words, 'down'),
  cut: (words) => isCut(words, true),
  mend: (words) => isCut(words, false),
  event:
    ([seq]) =>
    ({ moment: { world } }) =>
      world.seq === Number(seq),
  does: (words) => {
    const text = words.join(' ');
    return ({ moment: { choice } }) => choice !== null && print(choice) === text;
  },
  broken:
    ([property]) =>
    (at) =>
      isNews(at, at.checkState.violated, property),
  seen:
    ([property]) =>
    (at) =>
      isNews(at, at.checkState.sighted, property),
} satisfies { readonly [kind: string]: Read };

function becomes([node = '']: readonly string[], status: 'up' | 'down'): GoalTest {
  return ({ moment: { world }, was }) => world.nodes[node]?.status === status && was.nodes[node]?.status !== status;
}

function isCut([link = '']: readonly string[], cut: boolean): GoalTest {
  return ({ moment: { world }, was }) =>
    (world.links[link]?.cut ?? false) === cut && (was.links[link]?.cut ?? false) !== cut;
}

function isNews(
  { moment: { world } }: CheckedMoment,
  verdicts: readonly Verdict[],
  property: string | undefined,
): boolean {
  return verdicts.some((verdict) => verdict.property === property && verdict.seq === world.seq);
}

function splitAt(text: string, at: number): readonly [string, string] {
  return [text.slice(0, at), text.slice(at + 1)];
}

export function textOf(value: Plain | undefined): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
