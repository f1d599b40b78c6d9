/** The titles of the tests that `verify` adds, and the reasons why a test fails or cannot be run. */
import { formatNumber } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { Refusal } from '#model/refusal.ts';
import { explainRefusal } from '#model/strings/strings.ts';

const oneOf = (known: readonly string[]): string =>
  known.length === 0 ? 'there are none' : `use one of: ${known.join(', ')}`;

export const verifyStrings = defineStrings('verify', {
  randomRuns: (count: number) => `${count} random runs`,
  searches: { crashes: 'Crash points in the scenarios', races: 'Overlapping requests', model: 'Model checking' },
  neverDue: (names: readonly string[]) =>
    `This scenario did not check ${names.join(', ')}, because a fault lasts or the run ends too early. If servers may stay down, set maxDown.`,
  doubts: {
    idle: (line: string, why: Refusal, isInEveryRun: boolean) =>
      `“${line}” had no effect${isInEveryRun ? '' : ' in some runs'}: ${explainRefusal(why, 'en')}.`,
    unreached: (lines: readonly string[], until: number) =>
      `The run ended at ${until} ms, before it reached “${lines.join('; ')}”.`,
    outOfReach: (line: string, client: string, server: string) =>
      `In “${line}”, ${client} is cut off from ${server}, so another server may answer. To reach ${server}, add “mend ${client}-${server}” before that line.`,
    notSplit: (line: string, part: string) => `“${line}” is read as one action, because “${part}” is not a valid line.`,
    unknownName: (condition: string, why: string) => `The condition “${condition}” can never be true (${why}).`,
    trueAtStart: (goal: string) =>
      `The goal “${goal}” is already true at the start, so it checks nothing. Combine it with something that must happen, such as “and c1.1 = ok”.`,
  },
  tear: (node: string, millis: number, call: string) => `At ${millis} ms, ${node} crashed right after ${call}.`,
  hiddenState: {
    title: 'All state is in node.state',
    hint: 'Top-level variables are reset before every step. Keep whatever a server must remember in node.state.',
  },
  coverage: {
    onlyPassed: 'In the tests that passed:',
    crashPoints: (tried: number, all: number) => `Tried ${formatNumber(tried)} of ${formatNumber(all)} crash points.`,
    races: (count: number) => `Played ${count} runs with overlapping requests.`,
    model: (states: number, complete: number, all: number) =>
      `Model checking finished ${complete} of ${all} bounded searches (states: ${formatNumber(states)}).`,
    onlyWithAllUp: (names: readonly string[]) =>
      `Checked only with all servers up: ${names.join(', ')} (a permanent crash needs maxDown).`,
    noRequests: 'No client sent a request.',
    requests: (succeeded: number, sent: number) =>
      `${formatNumber(succeeded)} of ${formatNumber(sent)} requests succeeded.`,
    checked: (names: readonly string[]) => `Checked: ${names.join(', ')}.`,
    notExercised: (names: readonly string[]) => `Never exercised: ${names.join(', ')}.`,
    notDeclared: (names: readonly string[]) => `Not checked: ${names.join(', ')}.`,
    needs: (property: string, field: string) => `${property} (needs ${field})`,
    handlersNotRun: (names: readonly string[]) => `Handlers that never ran: ${names.join(', ')}.`,
  },
  failures: {
    goal: (goal: string) => `The run did not reach its goal: ${goal}`,
    deviates: 'A server did not follow a rule of Figure 2.',
    wrongResult: (client: string, command: string, result: string) =>
      `${client}’s request “${command}” returned ${result}.`,
    notViolated: (property: string) => `The run did not violate ${property}.`,
    tooLong: (events: number) =>
      `The run was stopped after ${events} events. Does a timer fire too often, or does every message cause another one?`,
    hiddenState: (node: string) => `${node} acts differently here if the file’s top-level variables keep their values.`,
    stopped: (seconds: number) =>
      `The code was stopped, because one call ran for more than ${seconds} seconds. Is there an endless loop?`,
    notRun: 'This test was not run, because the code was stopped in an earlier one.',
    unsuitable: (why: string) => `This test cannot be run, because ${why}.`,
    threw: (node: string, error: string) => `${node} threw an error: ${error}`,
  },
  problems: {
    plan: (line: string, why: string) => `the plan line '${line}' is not valid: ${why}`,
    goal: (why: string) => `the goal is not valid: ${why}`,
    noNode: (node: string, known: readonly string[]) => `there is no node ${node}; ${oneOf(known)}`,
    notAClient: (node: string) => `${node} is not a client`,
    noClients: 'the protocol has no `request` handler, so the run has no clients',
    noLiars: 'the protocol does not set `byzantine`, so none of its servers can lie',
    noRule: (rule: string, known: readonly string[]) => `there is no rule '${rule}'; ${oneOf(known)}`,
    noProperty: (property: string, known: readonly string[]) => `there is no property '${property}'; ${oneOf(known)}`,
    otherSize: (wanted: number, fixed: number) =>
      `the run needs ${wanted} servers, but the protocol fixes their number at ${fixed}`,
    electionsWithFaults: 'runs with `elections` choose their own faults, so the test cannot have `faults`',
    noElections: 'runs with `elections` need a timer named `election`, `application: keyValue` and no fixed `servers`',
    noElectionTimer: (known: readonly string[]) =>
      `there is no timer named \`election\`, which the track fires to choose a candidate${known.length === 0 ? '' : ` (the file has ${known.join(', ')})`}`,
    noCrashFault: "`faults` must include 'crash' in a search for crash points",
    noCrashPoints: 'crash points need a scenario among the tests in which a server handles a message or a timer',
    noLeads: 'the file has no `leads`, so the lab cannot tell who the leader is',
    neverLeads: 'its plan names the leader, but `leads` never reports one',
    notKeyValue:
      'graded tests need `application: keyValue`, so that the lab can check the replies itself, unless their file exports its own `application`',
  },
});
