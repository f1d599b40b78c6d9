import { formatNumber, quantity } from '#base/english.ts';
import { LIMITS } from '#model/world.ts';

export const workloadEnglish = {
  wrong: {
    unknownModel: (name: string, known: readonly string[]) =>
      `--consistency-model: unknown model "${name}"; use one of: ${known.join(', ')}`,
    unrelatedModels: (models: readonly string[]) =>
      `--consistency-model: none of ${models.join(', ')} implies all the others; test each in a separate run`,
    availability: (text: string) =>
      `--availability: "${text}" is not valid; use total, or a fraction from 0 to 1 with at most two decimals, for example 0.95`,
  },
  pass: (properties: readonly string[]) => `pass: ${properties.join('; ')}`,
  fail: (property: string, seq: number, at: number) => `FAIL ${property}  (event ${seq}, ${at} ms)`,
  undecided: (why: string) => `undecided: ${why}`,
  why: {
    nothingAsked: 'no requests were sent',
    nothingAnswered: 'no request got a reply',
    nothingSucceeded: 'no operation succeeded',
    neverSucceeded: (type: string, count: number) => `no ${type} succeeded (${count} requested)`,
    onlyWrites: 'no read or cas succeeded',
    notRead: (servers: readonly string[]) => `no final read of ${servers.join(', ')} got a reply`,
    shareNotChecked: 'the run ended before its availability was checked',
    malformed: (count: number) => `${quantity(count, 'reply was', 'replies were')} malformed and could not be checked`,
    behind: (delay: number) =>
      `the lab fell behind by up to ${delay} ms, so this run says little about the program; lower --rate, use fewer nodes or --jobs, or use a less busy machine`,
    tooManyOrders: 'the search for a valid order of the operations reached its limit',
  },
  notLinearizable: (op: string, command: string, server: string, result: string, instead: readonly string[]) =>
    `${op} (${command}, at ${server}) ${result}${instead.length === 0 ? ', which is impossible in any order of the operations' : `; in any valid order of the operations it would have ${instead.join(' or ')}`}.`,
  refusedButSeen: (op: string, command: string, server: string) =>
    `${server} replied that ${op} (${command}) failed, but another operation saw its effect.`,
  result(type: string, result: string): string {
    if (type === 'read') return result === 'null' ? 'found nothing' : `found ${result}`;
    return result === 'false' ? 'found a different value' : 'succeeded';
  },
  malformed: (count: number, first: string) => `${count} malformed ${count === 1 ? 'reply' : 'replies'}. ${first}`,
  note: (text: string, count: number) => `${text}${count === 1 ? '' : ` (${count} times)`}`,
  notCounted: (violation: string) => `Not counted, because the lab’s delay may have caused it: ${violation}`,
  idle: 'With --rate 0 there are no operations, so the workload was not checked.',
  stoppedEarly: (millis: number) =>
    `The clients stopped after ${(millis / 1_000).toFixed(1)} s, because a run is limited to ${formatNumber(LIMITS.moments)} events.`,
  fewSucceeded: (ok: number, ended: number) =>
    `Only ${ok} of ${ended} operations succeeded. Use --availability to require a minimum success rate.`,
  timeout: {
    lost: (op: string, packet: string, type: string) => `${op} timed out because a fault dropped ${packet} (${type}).`,
    silent: (op: string, server: string) => `${op} timed out: ${server} sent no message while the client waited.`,
    sent: (op: string, server: string, dest: string, body: string) =>
      `${op} timed out. While the client waited, ${server} sent this to ${dest}: ${body}`,
  },
  lastLines: (server: string, lines: readonly string[]) => `The last lines that ${server} logged: ${lines.join(' | ')}`,
  rate: (reached: number, requested: number) => `rate: ${reached} operations per second (${requested} requested)`,
  lag: (mean: number, max: number) => `the lab’s own delay: mean ${mean} ms, maximum ${max} ms`,
  firstError: (op: string, error: string) => `first error, in reply to ${op}: ${error}`,
};
