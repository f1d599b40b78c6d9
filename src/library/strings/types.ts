/** What the library says of bad input. */
export interface LibraryStrings {
  readonly didYouMean: (name: string) => string;
  readonly nothingViolated: string;
  readonly attachedShrink: string;
  readonly otherProperty: (property: string, broken: string) => string;
  readonly noTrace: string;
  readonly unknownScenario: (name: string, known: readonly string[]) => string;
  readonly unknownTimer: (name: string, known: readonly string[]) => string;
  readonly unknownScheme: (name: string, known: readonly string[]) => string;
}
