/** The words of the dialogs. A language is one more file here; a missing key is a compile error. */

export interface DialogStrings {
  readonly request: {
    readonly title: string;
    readonly text: string;
    readonly client: string;
    readonly command: string;
    readonly server: string;
    readonly anyServer: string;
    /** Of a cluster that is parted: so many servers of all. */
    readonly side: (servers: number, of: number) => string;
    readonly send: string;
    readonly examples: string;
  };
  readonly clock: {
    readonly title: (node: string) => string;
    readonly text: string;
    readonly rate: string;
    readonly jump: string;
    readonly slow: string;
    readonly fast: string;
  };
  readonly delay: { readonly title: (packet: string) => string; readonly by: string };
  readonly link: {
    readonly title: (a: string, b: string) => string;
    readonly text: string;
    readonly there: (a: string, b: string) => string;
    readonly latency: string;
    readonly loss: string;
    readonly asNetwork: string;
    readonly min: string;
    readonly max: string;
    readonly bothWays: string;
  };
  readonly partition: {
    readonly title: string;
    readonly text: string;
    readonly group: (letter: string) => string;
    readonly shapes: string;
    readonly shape: {
      readonly one: string;
      readonly halves: string;
      readonly bridge: string;
      readonly ring: string;
      readonly leader: string;
    };
    readonly cut: string;
    readonly oneGroup: string;
    readonly assign: (node: string) => string;
    readonly clientsNote: string;
  };
  readonly network: {
    readonly title: string;
    readonly text: string;
    readonly latency: string;
    readonly min: string;
    readonly max: string;
    readonly loss: string;
    readonly duplication: string;
    readonly reorder: string;
    readonly latencyWrong: string;
  };
  readonly scenario: {
    readonly title: string;
    readonly text: string;
    readonly protocol: string;
    readonly servers: string;
    readonly clients: string;
    readonly seed: string;
    readonly plan: string;
    readonly planHint: (command: string) => string;
    /** Of a plan: what a line says that the protocol does not know. */
    readonly misfit: (line: number, why: string) => string;
    readonly noTimer: (name: string, known: readonly string[]) => string;
    readonly setAside: (lines: number) => string;
    readonly start: string;
    readonly invalid: string;
    readonly settings: string;
    readonly changed: (count: number) => string;
    readonly rules: string;
    readonly off: (count: number) => string;
    readonly coming: string;
    readonly failed: string;
    readonly again: string;
  };
  readonly share: {
    readonly asExercise: string;
    readonly handIn: string;
    readonly title: string;
    readonly text: string;
    readonly link: string;
    readonly copy: string;
    readonly copied: string;
    readonly working: string;
    readonly length: (characters: number) => string;
    readonly long: string;
    readonly tooLong: string;
    readonly save: string;
    readonly picture: string;
    readonly embed: string;
    /** `formats`: by name; one that is not listed is shown by its name. */
    readonly exports: {
      readonly label: string;
      readonly run: string;
      readonly oneRun: string;
      readonly runNamed: (letter: string, title: string) => string;
      readonly save: string;
      readonly failed: string;
      readonly expression: string;
      readonly copyExpression: string;
      readonly formats: { readonly [name: string]: string };
    };
  };
  readonly branches: {
    readonly title: string;
    readonly text: string;
    readonly name: (id: number) => string;
    readonly first: string;
  };
}
