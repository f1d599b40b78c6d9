export const pairingErrorsEnglish = {
  alreadyOpen: (index: number, process: string, since: number) =>
    `event ${index}: process ${process} invokes an operation, but its operation of event ${since} has not ended`,
  neverAsked: (index: number, process: string) =>
    `event ${index}: process ${process} has a result, but has not invoked an operation`,
  /** `answered` and `asked` are the functions that the two events name. */
  otherQuestion: (index: number, process: string, answered: string, asked: string) =>
    `event ${index}: process ${process} has a result of '${answered}', but invoked '${asked}'`,
  afterUnknown: (index: number, process: string, since: number) =>
    `event ${index}: process ${process} invokes another operation, but the outcome of event ${since} is unknown; after that its client needs a new process number`,
};

export type PairingErrorStrings = typeof pairingErrorsEnglish;
