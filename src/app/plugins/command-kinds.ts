/** What kind of command a client is given, according to the plugin's parser. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain } from '#model/protocol.ts';
import type { CommandLanguage } from '#model/spec.ts';

/** The fields that the commands of the shared client and of the load generator have. */
const fieldsOf = (command: Plain) => (command ?? {}) as Partial<Record<'op' | 'every' | 'rate' | 'users', Plain>>;

export function parseIfValid(commands: CommandLanguage, text: string): Plain | null {
  try {
    return commands.parse(text);
  } catch {
    return null;
  }
}

/** A workload or traffic belongs to its client, and chooses its own servers. */
export const isWorkload = (command: Plain): boolean => fieldsOf(command).op === 'workload';

export function isWrite({ spec }: ProtocolPlugin, command: Plain): boolean {
  return command !== null && !isWorkload(command) && spec?.reads?.(command) === false;
}

export function endsWorkload(command: Plain): boolean {
  const { every, rate, users } = fieldsOf(command);
  return every === null || rate === 0 || users === 0;
}
