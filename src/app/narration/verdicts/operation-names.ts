/** Puts a checker's sentence into the words of the rounds. Verdicts in JSON and in exports keep the ids of operations. */
import { wasTyped, type RunInput } from '#app/plugins/notation.ts';
import type { Branch } from '#app/run/branch.ts';
import { items } from '#base/sequence.ts';
import type { Language } from '#model/language.ts';
import { splitOperationId } from '#model/operation.ts';
import type { OpId } from '#model/protocol.ts';
import { operationStrings } from './strings/en-operations.ts';

/** Replaces ids such as `c2.1` with “c2’s read of x”. Only operations that began by event `seq` are known. */
export function nameOperations(text: string, branch: Branch, seq: number, language: Language): string {
  return nameRecordedOperations(text, branch, language, (id) => {
    const operation = items(branch.histories[seq]!.operations).find(({ op }) => op === id);
    return operation && branch.plugin.commands.print(operation.command);
  });
}

/** The same for any record of a run. An operation whose command is not recorded is named by its number. */
export function nameRecordedOperations(
  text: string,
  run: RunInput,
  language: Language,
  commandOf: (op: OpId) => string | undefined,
): string {
  const { plugin, scenario } = run;
  // The logs of attached programs are searched by these ids, and their clients repeat the same commands.
  if (plugin.protocol.attached !== undefined) return text;
  return operationStrings[language].named(text, (id) => {
    const [client, command] = [splitOperationId(id)[0], commandOf(id) ?? null];
    // Random tests often write a request's own id. Its name then contains that value, so both readings stay true.
    const [verb, key, value] = command?.split(' ') ?? [];
    const writesOwnId = verb === 'put' && key !== id && value === id;
    if (!writesOwnId && wasTyped(run, id)) return null;
    const isGenerator = plugin.measurable !== undefined && scenario.clients.includes(client);
    return command !== null || isGenerator ? { client, command } : null;
  });
}
