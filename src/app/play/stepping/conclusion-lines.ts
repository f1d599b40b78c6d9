/** Chooses the lines under a conclusion's headline. The rest goes under Why?. */
import type { Conclusion } from '#model/story/conclusion.ts';
import { MOST_LINES } from './line-limit.ts';

type Fact = Conclusion['facts'][number];

interface Room {
  /** The question of the user's last action, which takes a line. */
  readonly question: string | null;
  /** A small window or the Timeline leaves only one line, which ordinary facts do not get. */
  readonly isCompact?: boolean;
  /** Whether the headline is the scenario's description, which takes a line too. */
  readonly isPoint?: boolean;
  /** Whether there is a hint that says why messages still move, or why none do. */
  readonly hasIdleHint?: boolean;
}

export interface Lines<F = Fact> {
  readonly facts: readonly F[];
  /** The answer to the question, unless it is the headline. It is always shown. */
  readonly answer: F | undefined;
  readonly showsIdleHint: boolean;
  /** The turning point is found later, so it gets only a line that nothing else has. */
  readonly hasFreeLine: boolean;
  /** The sentences under Why?. */
  readonly reasons: readonly string[];
}

export function chooseLines<F extends Fact>(
  conclusion: Omit<Conclusion, 'facts'> & { readonly facts: readonly F[] },
  room: Room,
): Lines<F> {
  const isHeadlineAnswer = conclusion.rank === 'answer';
  const needsAnswer = room.question !== null && !isHeadlineAnswer;
  const answer = needsAnswer ? conclusion.facts.find(({ rank }) => rank === 'answer') : undefined;
  const factLines = countFactLines(room);
  const facts = conclusion.facts
    .filter((fact) => fact !== answer)
    .filter(({ isEssential }, index) => index < factLines || isEssential);
  const shown = answer === undefined ? facts : [...facts, answer];
  let freeLines = countLines(room, isHeadlineAnswer) - shown.length;
  const showsIdleHint = room.hasIdleHint === true && freeLines > 0;
  if (showsIdleHint) freeLines -= 1;
  return { facts, answer, showsIdleHint, hasFreeLine: freeLines > 0, reasons: listReasons(conclusion, shown) };
}

/** The lines that ordinary facts may fill. Essential facts are shown even if there is none. */
function countFactLines({ question, isCompact, isPoint }: Room): number {
  if (isCompact) return 0;
  let lines = MOST_LINES;
  if (isPoint) lines -= 1;
  if (question !== null) lines -= 1;
  return lines;
}

/** The lines that the facts, the answer and the hints share. */
function countLines({ isCompact, isPoint }: Room, isHeadlineAnswer: boolean): number {
  let lines = isCompact ? 1 : MOST_LINES;
  if (isPoint) lines -= 1;
  // The question is then shown above the headline. The compact layout does not take that line from the ones below.
  if (isHeadlineAnswer && !isCompact) lines -= 1;
  return lines;
}

function listReasons({ text, facts, lines, details }: Conclusion, shown: readonly Fact[]): readonly string[] {
  const verdicts = lines.filter(({ kind }) => kind === 'violation' || kind === 'failure');
  const reasons = new Set([...facts.map((fact) => fact.text), ...details, ...verdicts.map((line) => line.text)]);
  for (const line of [{ text }, ...shown]) reasons.delete(line.text);
  return [...reasons];
}
