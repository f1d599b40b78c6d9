import type { PairingErrorStrings } from './types.ts';

export const pairingErrorsEnglish: PairingErrorStrings = {
  alreadyOpen: (index, process, since) =>
    `event ${index}: process ${process} invokes an operation, but its operation of event ${since} has not ended`,
  neverAsked: (index, process) => `event ${index}: process ${process} has a result, but has not invoked an operation`,
  otherQuestion: (index, process, answered, asked) =>
    `event ${index}: process ${process} has a result of '${answered}', but invoked '${asked}'`,
  afterUnknown: (index, process, since) =>
    `event ${index}: process ${process} invokes another operation, but the outcome of event ${since} is unknown; after that its client needs a new process number`,
};
