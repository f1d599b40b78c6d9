/** What a word of a goal can name. */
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

export interface SyntaxStrings {
  readonly empty: string;
  readonly tooLong: (most: number) => string;
  readonly missingAfter: (word: string) => string;
  readonly missingBefore: (word: string) => string;
  readonly unexpected: (word: string) => string;
  readonly unclosed: (sign: string) => string;
  readonly missingTime: (word: string) => string;
  readonly malformed: (condition: string, examples: readonly string[]) => string;
  readonly misspelt: (kind: NameKind, typed: string, meant: string) => string;
  readonly unknown: (kind: NameKind, typed: string, known: readonly string[]) => string;
  /** `seen` of a property that can only be broken, or the other way round. */
  readonly otherVerb: (typed: string, meant: string) => string;
  readonly tooManyServers: (condition: string, servers: number) => string;
  readonly onlyPlacement: string;
  readonly onlyMoved: string;
}
