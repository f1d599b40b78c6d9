/**
 * A goal is a condition on a moment of a run, written as text that fits into a guide, a link or a file.
 *
 *     note election-won n3       n3 (or any node) writes this note, optionally with parameters: `note synced index=2`
 *     asks c1.1                  a client starts this operation
 *     reply c1.2 ok 7            the operation ends, optionally with this outcome and result
 *     leads n3                   n3 (or any node) becomes leader
 *     decides tea                this value (or any value) is decided
 *     up n1, down n1             a node starts or stops
 *     cut n1>n2, mend n1>n2      a link is cut or restored
 *     event 120                  the run reaches its 120th event
 *     time 1500ms                the run's first event at or after this time
 *     does crash n1              the user, the plan or the scheduler makes this choice
 *     broken NAME, seen NAME     a property is first violated, or a `sometimes` property is first seen
 *
 * Goals joined by ` and ` must come true at the same moment. Guides need only these events. `evaluate.ts` builds goals
 * over whole runs from them.
 */
import type { CheckState, Verdict } from '#checks/properties.ts';
import type { Goal } from '#model/story/guide.ts';
import type { Plain } from '#model/protocol.ts';
import { sentence, TextError } from '#model/sentence.ts';
import { print } from '#model/text.ts';
import { millisIn } from '#model/time-text.ts';
import { goalStrings } from './strings/en.ts';
import type { Moment, World } from '#model/world.ts';

/** A moment with the previous world and its check results. */
export interface CheckedMoment {
  readonly moment: Moment;
  readonly was: World;
  readonly checkState: CheckState;
}

export type GoalTest = (at: CheckedMoment) => boolean;

/** Parses a goal. Throws a TextError that lists the valid kinds. */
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
  time([text = '']) {
    const at = millisIn(text) ?? Infinity;
    return ({ moment: { world }, was }) => world.now >= at && (was.now < at || was.seq === 0);
  },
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
