import type { SyntaxStrings } from './types.ts';

export const en: SyntaxStrings = {
  empty: "the goal is empty; write a condition such as 'leads n3'",
  tooLong: (most) => `a goal has at most ${most} characters`,
  missingAfter: (word) => `a condition is missing after '${word}'`,
  missingBefore: (word) => `a condition is missing before '${word}'`,
  unexpected: (word) => `'${word}' is not expected here; join conditions with 'and', 'or' or 'then'`,
  unclosed: (sign) => `a closing ${sign} is missing`,
  missingTime: (word) => `'${word}' needs a time, as in '${word} 500ms' or '${word} 2s'`,
  malformed: (condition, examples) =>
    `'${condition}' cannot be read; write it like ${examples.map((example) => `'${example}'`).join(' or ')}`,
  misspelt: (kind, typed, meant) => `there is no ${kind} '${typed}'; did you mean ${meant}?`,
  unknown: (kind, typed, known) =>
    `there is no ${kind} '${typed}'; ${known.length === 0 ? 'this run has none' : `one of: ${known.join(', ')}`}`,
  otherVerb: (typed, meant) => `'${typed}' never comes true; write '${meant}'`,
  tooManyServers: (condition, servers) => `'${condition}' never comes true: the number of servers is ${servers}`,
  onlyPlacement: "'moved' is a goal of the placement lab, not of a run",
  onlyMoved: "the placement lab has only goals such as 'moved <= 25%', joined by 'and', 'or' and 'not'",
};
