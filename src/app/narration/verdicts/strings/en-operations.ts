/** How the run screen names the operations in a checker's English sentence. */
import { defineStrings } from '#model/language.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import { commandText, requestText, withAssignments } from '#model/strings/en-phrases.ts';
import { ID, ID_START, WORD_END } from '#model/operation-ids.ts';

export interface NamedOperation {
  readonly client: NodeId;
  /** Null if the run does not record it, as for a load generator's requests. */
  readonly command: string | null;
}

/**
 * An id, with the words around it that its name makes redundant: 'The read c2.1 of x' or '“put x 2” (c1.2)'. A workload
 * writes ids as values, so an id in quotes or after '=' is not a mention. A transaction's id may have a suffix: 'c1.2/2'.
 */
const MENTION = new RegExp(
  [
    String.raw`“[^”]+”(?: \((?<aside>${ID})\))?|`,
    String.raw`\b(?<lead>the client sent |version |(?:[Tt]he )?(?:[Rr]equest|[Oo]peration|[Rr]ead|[Ww]rite) )?`,
    String.raw`${ID_START}(?<id>${ID})(?:/\w+(?:\.\d+)?)?${WORD_END}(?: of (?<key>[\w-]+))?(?: \((?:“[^”]*”|(?:put|add|remove|increment|decrement) [^)]*)\))?`,
  ].join(''),
  'g',
);

/** 'read of x', 'write x = 1', 'transaction' or '“cas x 1 2”'. */
const nounOf = (command: string): string =>
  command.includes(';') ? 'transaction' : requestText(command).replace(/^request /, '');

function named(text: string, find: (op: OpId) => NamedOperation | null): string {
  const replaced = text.replaceAll(MENTION, (whole: string, ...rest: readonly unknown[]) => {
    const { aside, lead, id, key } = rest.at(-1) as { readonly [group: string]: string | undefined };
    const op = aside ?? id;
    const operation = op === undefined ? null : find(op);
    if (operation === null) return whole;
    const { client, command } = operation;
    if (command === null)
      return `${client}’s request number ${op!.slice(client.length + 1)}${key === undefined ? '' : ` of ${key}`}`;
    const ofKey = key === undefined || command.split(' ').includes(key) ? '' : ` of ${key}`;
    if (lead === 'version ') return `the version ${commandText(command)}${ofKey}`;
    return `${lead === 'the client sent ' ? `${client} sent its` : `${client}’s`} ${nounOf(command)}${ofKey}`;
  });
  return withAssignments(replaced);
}

export const operationStrings = defineStrings('operation-names', { named });
