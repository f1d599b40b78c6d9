/** The words of `compare`. */
export interface CompareStrings {
  readonly differences: string;
  readonly more: (count: number) => string;
  readonly at: (time: number) => string;
  readonly withoutEffect: (line: string, why: string) => string;
  readonly noSecond: string;
  readonly oneRun: string;
  readonly notOff: (rule: string, off: readonly string[]) => string;
  readonly notForSaved: (flag: string) => string;
}
