/** Reads a request in the notation of the picture and the narration, such as `x = 5`. */
import type { CommandLanguage } from '#model/spec.ts';

const WRITE = /^(?:(?:write|put|set)\s+)?([^\s=]+)\s*=\s*([^\s=]+(?:\s+blind)?)$/i;
const SET = /^(?:write|put|set)\s+(\S+)\s+(?!=$)(\S+)$/i;
const DELETE = /^del(?:ete)?\s+(\S+)$/i;
const READ = /^(?:read|get)\s+(\S+)$/i;

/** Returns the command that the text stands for. A text that is a command already, or stands for none, stays as it is. */
export function typedCommand(commands: CommandLanguage, typed: string): string {
  const text = typed.trim();
  const parts = text
    .split(/[;,]/)
    .map((part) =>
      part
        .trim()
        .replace(WRITE, 'put $1 $2')
        .replace(SET, 'put $1 $2')
        .replace(READ, 'get $1')
        .replace(DELETE, 'delete $1'),
    );
  return [text, parts.join('; ')].find((candidate) => isCommand(commands, candidate)) ?? text;
}

/** What a text that is not a command may have meant: a write whose value has spaces, or a value on its own. */
export function guessCommand(
  commands: CommandLanguage,
  typed: string,
): { readonly problem: 'spaces' | 'bareValue'; readonly text: string } | null {
  const [, key, value] = /^(?:(?:write|put|set)\s+)?([^\s=]+)\s*=\s*([^\s=;,]+(?:\s+[^\s=;,]+)+)$/i.exec(typed) ?? [];
  const isValid = (text: string): boolean => isCommand(commands, typedCommand(commands, text));
  if (value !== undefined) {
    const text = `${key} = ${value.replaceAll(/\s+/g, '-')}`;
    return isValid(text) ? { problem: 'spaces', text } : null;
  }
  const isValue = /^[^\s=]+$/.test(typed) && !commands.examples.some((example) => example.startsWith(typed));
  const text = isValue ? [`x = ${typed}`, `propose ${typed}`].find(isValid) : undefined;
  return text === undefined ? null : { problem: 'bareValue', text };
}

export function isCommand(commands: CommandLanguage, text: string): boolean {
  try {
    commands.parse(text);
    return true;
  } catch {
    return false;
  }
}
