/** The dialog *Compare with*, and the screen of two runs. */
export interface CompareStrings {
  readonly comparison: string;
  readonly run: (letter: string) => string;
  readonly violated: string;
  readonly keep: (letter: string) => string;
  readonly keepHint: (letter: string) => string;
  readonly close: string;
  readonly searching: string;
  readonly isFirst: string;
  readonly isLater: string;
  readonly first: string;
  readonly next: string;
  readonly locked: string;
  readonly lockedHint: string;
  readonly unlockedHint: string;
  readonly both: string;
  readonly details: (letter: string) => string;
  readonly at: (time: string) => string;
  readonly nodes: string;
  readonly field: (node: string, field: string) => string;
  readonly dialog: {
    readonly title: string;
    readonly text: string;
    readonly kind: string;
    readonly kinds: { readonly [kind in 'rule' | 'setting' | 'protocol' | 'branch']: string };
    readonly submit: string;
    readonly replace: string;
    readonly switched: (isOn: boolean) => string;
    readonly valueIn: (letter: string) => string;
    readonly onIn: (letter: string) => string;
    readonly sameValue: string;
    readonly sameScript: string;
    readonly notLoaded: string;
    readonly noRules: string;
    readonly noSettings: string;
    readonly noBranches: string;
  };
}
