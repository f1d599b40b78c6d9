/** The words of `attach` for its workloads and verdicts. */
export interface WorkloadStrings {
  readonly wrong: {
    readonly unknownModel: (name: string, known: readonly string[]) => string;
    readonly unrelatedModels: (models: readonly string[]) => string;
    readonly availability: (text: string) => string;
  };
  /** `laws`: the titles of those that hold. */
  readonly pass: (properties: readonly string[]) => string;
  readonly fail: (property: string, seq: number, at: number) => string;
  readonly undecided: (why: string) => string;
  readonly why: {
    readonly nothingAsked: string;
    readonly nothingAnswered: string;
    readonly nothingSucceeded: string;
    readonly neverSucceeded: (type: string, count: number) => string;
    readonly notRead: (servers: readonly string[]) => string;
    readonly shareNotChecked: string;
    readonly tooManyOrders: string;
  };
  /** The first operation that no order explains. `instead`: the results that it could have had. */
  readonly notLinearizable: (
    op: string,
    command: string,
    server: string,
    result: string,
    instead: readonly string[],
  ) => string;
  readonly refusedButSeen: (op: string, command: string, server: string) => string;
  /** By the type of a request of lin-kv and its result as JSON. */
  readonly result: (type: string, result: string) => string;
  readonly malformed: (count: number, first: string) => string;
  readonly firstError: (op: string, error: string) => string;
}
