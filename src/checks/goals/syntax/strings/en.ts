import { defineStrings } from '#model/language.ts';

export type NameKind =
  | 'condition'
  | 'law'
  | 'rule'
  | 'setting'
  | 'value'
  | 'note'
  | 'node'
  | 'client'
  | 'action'
  | 'outcome';

const en = {
  empty: "the goal is empty; write a condition such as 'leads n3'",
  tooLong: (most: number) => `a goal has at most ${most} characters`,
  missingAfter: (word: string) => `a condition is missing after '${word}'`,
  missingBefore: (word: string) => `a condition is missing before '${word}'`,
  unexpected: (word: string) => `'${word}' is not expected here; join conditions with 'and', 'or' or 'then'`,
  unclosed: (sign: string) => `a closing ${sign} is missing`,
  missingTime: (word: string) => `'${word}' needs a time, as in '${word} 500ms' or '${word} 2s'`,
  malformed: (condition: string, examples: readonly string[]) =>
    `'${condition}' cannot be read; write it like ${examples.map((example) => `'${example}'`).join(' or ')}`,
  misspelt: (kind: NameKind, typed: string, meant: string) => `there is no ${kind} '${typed}'; did you mean ${meant}?`,
  unknown: (kind: NameKind, typed: string, known: readonly string[]) =>
    `there is no ${kind} '${typed}'; ${known.length === 0 ? 'this run has none' : `use one of: ${known.join(', ')}`}`,
  /** `seen` was used with a property that can only be violated, or the other way round. */
  otherVerb: (typed: string, meant: string) => `'${typed}' never comes true; write '${meant}'`,
  tooManyServers: (condition: string, servers: number) =>
    `'${condition}' never comes true: the number of servers is ${servers}`,
  onlyPlacement: "'moved' is a goal of the key placement tool, not of a run",
};

export type SyntaxStrings = typeof en;

export const syntaxStrings = defineStrings('syntax', en);
