export interface LearnStrings {
  readonly title: string;
  readonly text: string;
  readonly close: string;
  readonly contents: string;
  readonly list: {
    readonly title: string;
    readonly text: string;
    readonly start: (title: string) => string;
    readonly continue: (title: string) => string;
    readonly core: string;
    readonly coreOnly: (count: number) => string;
    readonly finished: string;
    readonly count: (finished: number, of: number) => string;
    readonly known: string;
    readonly knownPart: (part: string) => string;
  };
  readonly progress: {
    readonly title: string;
    readonly text: string;
    readonly notStored: string;
    readonly export: string;
    readonly import: string;
    readonly imported: (lessons: number, challenges: number) => string;
    readonly notImported: (file: string, why: string) => string;
    readonly forget: string;
    readonly confirm: string;
    readonly forgetAll: string;
    readonly keep: string;
    readonly forgotten: string;
  };
}
