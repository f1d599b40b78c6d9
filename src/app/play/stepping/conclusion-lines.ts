/** Chooses the lines under a conclusion's headline. The rest goes under Why?. */
import type { Conclusion } from '#model/story/conclusion.ts';

type Fact = Conclusion['facts'][number];

/** The page has this many lines under a headline. */
export const MOST_LINES = 2;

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
  { question, isCompact = false, isPoint = false, hasIdleHint = false }: Room,
): Lines<F> {
  const isAnswered = conclusion.rank === 'answer';
  const answer = isAnswered || question === null ? undefined : conclusion.facts.find(({ rank }) => rank === 'answer');
  const room = isCompact ? 0 : MOST_LINES - Number(isPoint) - Number(question !== null);
  const facts = conclusion.facts
    .filter((fact) => fact !== answer)
    .filter(({ isEssential }, index) => index < room || isEssential);
  const shown = answer === undefined ? facts : [...facts, answer];
  const free = (isCompact ? 1 : MOST_LINES) - shown.length - Number(isPoint) - Number(isAnswered && !isCompact);
  const showsIdleHint = hasIdleHint && free > 0;
  const hasFreeLine = free > Number(showsIdleHint);
  return { facts, answer, showsIdleHint, hasFreeLine, reasons: listReasons(conclusion, shown) };
}

function listReasons({ text, facts, lines, details }: Conclusion, shown: readonly Fact[]): readonly string[] {
  const verdicts = lines.filter(({ kind }) => kind === 'violation' || kind === 'failure');
  const reasons = new Set([...facts.map((fact) => fact.text), ...details, ...verdicts.map((line) => line.text)]);
  for (const line of [{ text }, ...shown]) reasons.delete(line.text);
  return [...reasons];
}
