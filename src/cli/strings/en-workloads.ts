export const workloadEnglish = {
  wrong: {
    unknownModel: (name: string, known: readonly string[]) =>
      `--consistency-model: there is no model "${name}"; there are ${known.join(', ')}`,
    unrelatedModels: (models: readonly string[]) =>
      `--consistency-model: none of ${models.join(', ')} includes all the others; make a run for each`,
    availability: (text: string) =>
      `--availability: "${text}" is neither total nor a share from 0 to 1 with at most two decimals, such as 0.95`,
  },
  pass: (properties: readonly string[]) => `pass: ${properties.join('; ')}`,
  fail: (property: string, seq: number, at: number) => `FAIL ${property}  (event ${seq}, ${at} ms)`,
  undecided: (why: string) => `undecided: ${why}`,
  why: {
    nothingAsked: 'nothing was asked',
    nothingAnswered: 'nothing was answered',
    nothingSucceeded: 'no operation succeeded',
    neverSucceeded: (type: string, count: number) => `no ${type} succeeded (${count} asked)`,
    notRead: (servers: readonly string[]) => `no final read of ${servers.join(', ')} was answered`,
    shareNotChecked: 'the run ended before its availability was judged',
    tooManyOrders: 'the search for an order of the operations ended at its limit',
  },
  notLinearizable: (op: string, command: string, server: string, result: string, instead: readonly string[]) =>
    `${op} (${command}, at ${server}) ${result}${instead.length === 0 ? ', which no order of the operations explains' : `; in every order of the operations it would have ${instead.join(' or ')}`}.`,
  refusedButSeen: (op: string, command: string, server: string) =>
    `${server} answered that ${op} (${command}) has failed, but another operation has seen its effect.`,
  result(type: string, result: string): string {
    if (type === 'read') return result === 'null' ? 'found nothing' : `found ${result}`;
    return result === 'false' ? 'found another value' : 'succeeded';
  },
  malformed: (count: number, first: string) => `${count} malformed ${count === 1 ? 'reply' : 'replies'}. ${first}`,
  firstError: (op: string, error: string) => `the first error, to ${op}: ${error}`,
};
