/** What kind of command a client is given, according to the plugin's parser. */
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

export function endsWorkload(command: Plain): boolean {
  const { every, rate, users } = fieldsOf(command);
  return every === null || rate === 0 || users === 0;
}
