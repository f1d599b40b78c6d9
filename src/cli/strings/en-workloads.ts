import type { WorkloadStrings } from './workload-types.ts';

export const workloadEnglish: WorkloadStrings = {
  wrong: {
    unknownModel: (name, known) => `--consistency-model: there is no model "${name}"; there are ${known.join(', ')}`,
    unrelatedModels: (models) =>
      `--consistency-model: none of ${models.join(', ')} includes all the others; make a run for each`,
    availability: (text) =>
      `--availability: "${text}" is neither total nor a share from 0 to 1 with at most two decimals, such as 0.95`,
  },
  pass: (properties) => `pass: ${properties.join('; ')}`,
  fail: (property, seq, at) => `FAIL ${property}  (event ${seq}, ${at} ms)`,
  undecided: (why) => `undecided: ${why}`,
  why: {
    nothingAsked: 'nothing was asked',
    nothingAnswered: 'nothing was answered',
    nothingSucceeded: 'no operation succeeded',
    neverSucceeded: (type, count) => `no ${type} succeeded (${count} asked)`,
    notRead: (servers) => `no final read of ${servers.join(', ')} was answered`,
    shareNotChecked: 'the run ended before its availability was judged',
    tooManyOrders: 'the search for an order of the operations ended at its limit',
  },
  notLinearizable: (op, command, server, result, instead) =>
    `${op} (${command}, at ${server}) ${result}${instead.length === 0 ? ', which no order of the operations explains' : `; in every order of the operations it would have ${instead.join(' or ')}`}.`,
  refusedButSeen: (op, command, server) =>
    `${server} answered that ${op} (${command}) has failed, but another operation has seen its effect.`,
  result(type, result) {
    if (type === 'read') return result === 'null' ? 'found nothing' : `found ${result}`;
    return result === 'false' ? 'found another value' : 'succeeded';
  },
  malformed: (count, first) => `${count} malformed ${count === 1 ? 'reply' : 'replies'}. ${first}`,
  firstError: (op, error) => `the first error, to ${op}: ${error}`,
};
