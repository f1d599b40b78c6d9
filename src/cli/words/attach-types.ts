/** The words of `attach`. */
export interface AttachWords {
  readonly about: string;
  /** By the flag as the help shows it. */
  readonly options: { readonly [flag: string]: string };
  readonly wrong: {
    readonly noProgram: string;
    readonly noFolder: string;
    readonly rate: (text: string) => string;
    readonly notAFault: (line: string) => string;
    readonly noNode: (line: string, node: string, known: readonly string[]) => string;
  };
  /** `greeting`: 'init' or 'topology'; `lastLines`: what the program wrote that was no message. */
  readonly start: {
    readonly notStarted: (program: string, code: string) => string;
    readonly ended: (node: string, greeting: string, how: string, lastLines: readonly string[]) => string;
    readonly noAnswer: (
      nodes: readonly string[],
      greeting: string,
      seconds: number,
      lastLines: readonly string[],
    ) => string;
    readonly hint: (node: string, greeting: string) => string;
  };
  readonly ended: { readonly [end in 'closed' | 'events' | 'packets' | 'text']: string };
  readonly commands: {
    readonly rerunning: string;
    readonly nothingDue: string;
    readonly noLeader: string;
    readonly ownClock: string;
    readonly ownDisk: string;
    readonly notByHand: (verb: string) => string;
    readonly noEvent: (event: string, last: number) => string;
  };
}
