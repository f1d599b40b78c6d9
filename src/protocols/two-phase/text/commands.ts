/** The commands of the cluster: transactions, and an operator's decision for a participant that is blocked. */
import type { CommandLanguage } from '#model/spec.ts';
import type { Plain } from '#model/protocol.ts';
import { errorSentence, sentenceIn } from '#model/sentence.ts';
import { withTraffic, withWorkload } from '#protocols/shared/client/text/workload.ts';
import { TRANSACTION_OPS, transactionCommands } from '#protocols/shared/transactions/text/commands.ts';
import { heuristicIn, isHeuristic, type HeuristicCommand } from '#protocols/two-phase/node/operator.ts';
import { inputError } from '#protocols/two-phase/strings/errors.ts';

function parseHeuristic(text: string): HeuristicCommand | null {
  const command = heuristicIn(text);
  if (command === null && /^\s*heuristic\b/.test(text)) throw inputError((strings) => strings.heuristicUsage);
  return command;
}

function parseOther(text: string): Plain {
  try {
    return transactionCommands.parse(text);
  } catch (error) {
    const word = text.trim().split(/[\s;]+/)[0]!;
    if (word === '' || TRANSACTION_OPS.includes(word)) throw error;
    const said = errorSentence(error);
    throw inputError((strings, language) => strings.orHeuristic(sentenceIn(said, language)));
  }
}

export const twoPhaseCommands: CommandLanguage = withTraffic(
  withWorkload({
    parse: (text) => parseHeuristic(text) ?? parseOther(text),
    print: (command) =>
      isHeuristic(command)
        ? ['heuristic', command.node, command.decision, command.tid].filter((word) => word !== null).join(' ')
        : transactionCommands.print(command),
    examples: transactionCommands.examples,
  }),
);
