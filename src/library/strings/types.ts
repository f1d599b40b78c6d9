/** What the library says of bad input. */
export interface LibraryWords {
  readonly didYouMean: (name: string) => string;
  readonly nothingBroken: string;
  readonly attachedShrink: string;
  readonly otherLaw: (law: string, broken: string) => string;
  readonly noTrace: string;
  readonly unknownScenario: (name: string, known: readonly string[]) => string;
  readonly unknownTimer: (name: string, known: readonly string[]) => string;
  readonly unknownScheme: (name: string, known: readonly string[]) => string;
}
