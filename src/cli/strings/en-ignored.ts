/** The warnings about flags without effect. Each says what to type instead. */
import { joinList, plural } from '#base/english.ts';

export const ignoredEnglish = {
  unread: (count: number, command: string) => `leave ${plural(count, 'it', 'them')} out (see: help ${command})`,
  repeated: (flag: string, kept: string, dropped: readonly string[]) =>
    `${flag} is repeated, so '${kept}' replaces ${joinList(dropped.map((value) => `'${value}'`))}; give only one value`,
  planReplaced: (count: number, lines: readonly string[] | null) =>
    `--plan replaces the scenario’s own plan, and drops ${count} of its lines; to keep them, ${
      lines === null
        ? 'save the scenario with run --save FILE and add your lines to the plan in that file'
        : `add "${lines.join('; ')}" to your plan`
    }`,
  unreached: (lines: readonly string[]) =>
    `the run ends before "${lines.join('; ')}"; to go further, use a later --until`,
  add: (...choices: readonly string[]) => `add ${joinList(choices, 'or')}`,
  choose: (...choices: readonly string[]) => `use ${joinList(choices, 'or')}`,
  referenceModel: (model: string, protocol: string) =>
    `${model} is a reference model with fixed rules and faults, so name a protocol instead, as in: explore ${protocol}`,
  notForLiveness: 'to search for safety violations with these options, leave out --liveness',
  onlyRules: 'to run the tests, leave out --rules',
  savedRun: 'this is a saved run, so to check it as a history, export it first with trace --format',
  notALog: 'this is a run, so name a log file instead',
  noPoints: 'this scheme has no positions or slots, so choose another one, such as ring',
  notRandom: 'this method does not pick at random, so add --rate to measure random arrivals',
  notHashed: 'this method does not hash that part of a request, so choose one in the file that does',
  loadTest: 'the file’s duration and warm-up have no effect here; to measure it, use store or balance --scenario',
  oneProgram: 'these faults occur between programs, so run at least two',
  rerunDecides: 'the saved run determines what is checked',
  scriptNotShrunk: 'a script of faults is shrunk only together with random faults, so add --nemesis',
  faultNotInjected: (fault: string) =>
    `the fault "${fault}" was never injected; check that its message is sent, or its time reached, while the clients run`,
  oneRun: 'a single run uses one thread, so add --sweep or --variants',
};
