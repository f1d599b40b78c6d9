/** Prints and reads the text of the Action field, which uses the page's words, such as `write x = 2 on n3`. */
import { isCommand, typedCommand } from '#app/play/faults/typed-command.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Step } from '#app/run/steps.ts';
import {
  planErrorSentence,
  planLineProblem,
  requireWholeOperation,
  suggestRequest,
} from '#app/share/plan-line-problem.ts';
import { problemIn, withNodeNames } from '#app/share/scenario.ts';
import { buttonOf, choiceFor } from '#app/share/step-lines.ts';
import { nodesOf, renameNodes } from '#model/choice-nodes.ts';
import { ALL_WRITES, zoneIn, type Choice, type ChoiceOf } from '#model/choice.ts';
import { printLinks } from '#model/link-text.ts';
import { UnknownActionError } from '#model/plan-syntax-error.ts';
import {
  beginsPhrase,
  requireOneRequest,
  requireValue,
  translatePlanLine,
  withBlindBeforeServer,
} from '#model/plan-words.ts';
import type { NodeId } from '#model/protocol.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import { serversOf, withCurrentNodes } from '#model/servers.ts';
import { withPlannedNodes } from '#model/planned-nodes.ts';
import { assignmentsIn } from '#model/strings/en-phrases.ts';
import { isVerb, parse, print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { stepStrings } from './strings/en.ts';

export interface Action {
  readonly choices: readonly Choice[];
  /** Set for a request that names no client. Its choice then has the scenario's first client. */
  readonly anyClient?: boolean;
  /** Set unless a request is written as a plan's `request` line, which is sent exactly as it is. */
  readonly isTyped?: true;
}

/** Plan lines begin with a time, which the field does not have. */
const NO_TIME = '0ms ';
const SENDER = /^([\p{L}\d][\p{L}\w.,:-]*)(?::\s|：)\s*(.+)$/u;
const USUAL_REQUEST = /^(?:write|read|propose)(?:\s|$)/i;
/** Other commands can contain these prepositions themselves, so only `on` names their server. */
const USUAL_SERVER = /^(.+?)\s+(?:on|at|to|from)\s+(?:the\s+)?(?!\d+(?:\.\d+)?(?:m?s)?$)([\p{L}\d]\S*)$/iu;
const LOSE_MESSAGES = /^lose (?:the )?messages (?:of )?(\S+)$/i;
const SERVER = /^(.+?)\s+on\s+(?:the\s+)?(?!\d+(?:\.\d+)?(?:m?s)?$)([\p{L}\d]\S*)$/iu;

/** The choices that the user sees. Those that only prepare a request, such as placing its client, are left out. */
export function shownChoices({ choices }: Step): readonly Choice[] {
  return choices.at(-1)!.type === 'request' ? choices.slice(-1) : choices;
}

export function printAction(branch: Branch, step: Step): string {
  if (step.isHeal) return 'heal';
  return shownChoices(step)
    .map((choice) => (choice.type === 'request' ? printRequest(branch, choice) : printFault(branch.scenario, choice)))
    .join('; ');
}

/** Writes `Dublin` for `zone:Dublin`, as users do. */
export function withBareSiteNames({ sites }: Scenario, choice: Choice): Choice {
  return sites === undefined ? choice : renameNodes(choice, (id) => zoneIn(id) ?? id);
}

/** Uses the most readable text that is read as the same request. */
function printRequest(branch: Branch, request: ChoiceOf<'request'>): string {
  const { node, to, command } = request;
  const { clients } = branch.scenario;
  const servers = serversOf(branch);
  const assignments = assignmentsIn(command);
  const words = assignments === null ? command.replace(/^get (?=\S+$)/, 'read ') : `write ${assignments.join(', ')}`;
  const isSenderImplied = USUAL_REQUEST.test(words) && !servers.includes(node) && clients.length === 1;
  const server = to === undefined ? '' : ` ${/^read\b/.test(words) ? 'from' : 'on'} ${to}`;
  const texts = [
    `${isSenderImplied ? '' : `${node}: `}${words}${server}`,
    `${node}: ${command}${to === undefined ? '' : ` on ${to}`}`,
  ];
  const isReadBack = (text: string): boolean => {
    const read = readRequest(branch, text)?.choices[0];
    return read?.type === 'request' && read.to === to && read.command === command;
  };
  return texts.find(isReadBack) ?? print(request);
}

/** Some actions that this subject accepts, for the hint below the field. */
export function exampleActions(branch: Branch): readonly string[] {
  const { servers, clients } = branch.scenario;
  const [first, second] = [...servers, ...clients];
  const [node] = clients;
  const [command] = branch.plugin.commands.examples;
  return [
    `crash ${first}`,
    `isolate ${first}`,
    ...(second === undefined ? [] : [`cut ${first}-${second}`, `restore ${first}-${second}`]),
    ...(node === undefined || command === undefined ? [] : [printRequest(branch, { type: 'request', node, command })]),
    'heal',
  ];
}

export function printFault(scenario: Scenario, fault: Choice): string {
  const choice = withBareSiteNames(scenario, fault);
  const button = buttonOf(choice);
  if (button !== null) return `${button.verb} ${button.node}`;
  if (choice.type === 'crash' && choice.lose === ALL_WRITES && !choice.silent) return `power failure ${choice.node}`;
  if (choice.type === 'backup') return `back up ${choice.node}`;
  if (choice.type === 'mend')
    return choice.keepsCuts
      ? `reconnect ${[...new Set(nodesOf(choice))].join()}`
      : `restore ${printLinks(choice.links)}`;
  const isInterrupted = 'cut' in choice || 'lose' in choice;
  if (choice.type === 'fire' && choice.timer === 'election' && !isInterrupted) return `time out ${choice.node}`;
  if (choice.type === 'restart' && choice.disk !== undefined && !isInterrupted)
    return `restart ${choice.node} ${choice.disk === 'empty' ? 'with an empty disk' : 'from the backup'}`;
  return print(choice);
}

/** Also accepts plan lines without their time. Returns what is wrong with the text if it is not a valid action. */
export function readAction(branch: Branch, typed: string): Action | Sentence {
  const { plugin } = branch;
  const text = typed.trim();
  if (text === '') return sentence((language) => stepStrings[language].errors.noAction);
  const scenario = withCurrentNodes(branch.scenario, branch.moments.at(-1)!.world);
  try {
    requireValue(SENDER.exec(text)?.[2] ?? text);
    const request = readRequest(branch, text);
    if (request === null && holdsSeveralRequests(text))
      return sentence((language) => stepStrings[language].errors.oneRequest);
    const action = request ?? { choices: splitActions(text).map((part) => readLine(plugin, scenario, part)) };
    const withAdded = withPlannedNodes(
      plugin.protocol,
      scenario,
      action.choices.map((choice) => [0, choice]),
    );
    for (const choice of action.choices) requireWholeOperation(plugin, choice);
    const problems = action.choices.map((choice) => planLineProblem(plugin, withAdded, choice));
    return problems.find((problem) => problem !== null) ?? action;
  } catch (error) {
    return suggestRequest(plugin, scenario, NO_TIME + text) ?? explainError(branch, scenario, error);
  }
}

/** A plan's message for an unknown word lists every action, which is too long for a field. */
function explainError(branch: Branch, scenario: Scenario, error: unknown): Sentence {
  if (!(error instanceof UnknownActionError) || error.hasSuggestion)
    return planErrorSentence(error, branch.plugin, scenario);
  return sentence((language) => stepStrings[language].errors.unknownAction(error.word, exampleActions(branch)));
}

function holdsSeveralRequests(text: string): boolean {
  return problemIn(() => (requireOneRequest(text), null)) !== null;
}

/** A request's command can contain semicolons itself. */
function splitActions(text: string): readonly string[] {
  return /^(?:hold )?request\s/.test(text) ? [text] : text.split(/\s*;\s*(?=\S)/);
}

function readLine(plugin: Branch['plugin'], scenario: Scenario, text: string): Choice {
  if (text.startsWith('hold request ')) return parse(text);
  const [, node] = LOSE_MESSAGES.exec(text) ?? [];
  if (node !== undefined) return choiceFor({ verb: 'lose messages', node });
  const line = scenario.sites ? withNodeNames(plugin, scenario, NO_TIME + text) : NO_TIME + text;
  return parse(translatePlanLine(line, scenario).slice(NO_TIME.length));
}

/** Reads `[sender:] command [on server]`, where the command is typed as in the Request dialog. Returns null for any other text. */
function readRequest({ plugin: { commands }, scenario }: Branch, text: string): Action | null {
  const [, sender, rest = text] = SENDER.exec(text) ?? [];
  const isUsual = USUAL_REQUEST.test(rest);
  const ordered = isUsual ? withBlindBeforeServer(rest) : rest;
  const [, words = rest, to] = (isUsual ? USUAL_SERVER : SERVER).exec(ordered) ?? [];
  const command = typedCommand(commands, words);
  const node: NodeId | undefined = sender ?? scenario.clients[0];
  const isRequest = sender !== undefined || (isCommand(commands, command) && (isUsual || !mayBeFault(commands, words)));
  if (node === undefined || !isRequest) return null;
  return {
    choices: [{ type: 'request', node, command, ...(to !== undefined && { to }) }],
    anyClient: sender === undefined,
    isTyped: true,
  };
}

/** If the protocol takes any text as a command, even a misspelt fault would be a valid request. */
function mayBeFault(commands: Branch['plugin']['commands'], words: string): boolean {
  const verb = words.split(/\s/)[0]!.toLowerCase();
  return (
    isVerb(verb) ||
    beginsPhrase(verb) ||
    /^(?:isolate|reconnect|lose)$/.test(verb) ||
    isCommand(commands, 'no such command')
  );
}
