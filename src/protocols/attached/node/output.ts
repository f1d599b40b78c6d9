/** What a program writes, as the text of the choice `say`. Saved runs hold these texts: their form is data. */
import type { PacketId } from '#model/ids.ts';
import { isRecord, parseJson, printJson, type Body } from './json.ts';

/** What the lab noticed about a process. */
const NOTICES = ['exit', 'not-a-message', 'too-long', 'throttled', 'log-skipped'] as const;

export type Notice = (typeof NOTICES)[number];

export type Output =
  /** `{"dest":"n1","body":{…}}`. `repeats`: the first message on this link with the same body, apart from `msg_id`. */
  | { readonly kind: 'message'; readonly dest: string; readonly body: Body; readonly repeats?: PacketId }
  /** `# …`: a line of standard error. */
  | { readonly kind: 'log'; readonly text: string }
  /** `! exit code 3` */
  | { readonly kind: Notice; readonly text: string };

export function printOutput(output: Output): string {
  if (output.kind === 'message') return printJson({ dest: output.dest, body: output.body, repeats: output.repeats });
  return `${output.kind === 'log' ? '#' : `! ${output.kind}`} ${output.text}`.trim();
}

/** A text that is none of these, as in a file that was edited, is read as a line that is not a message. */
export function parseOutput(text: string): Output {
  if (text.startsWith('#')) return { kind: 'log', text: text.slice(2) };
  const notice = NOTICES.find((kind) => text.startsWith(`! ${kind}`));
  if (notice !== undefined) return { kind: notice, text: text.slice(notice.length + 3) };
  return messageIn(text) ?? { kind: 'not-a-message', text };
}

/** A line of Maelstrom's protocol; null if it is none. */
export function messageIn(line: string): Extract<Output, { kind: 'message' }> | null {
  let read: unknown;
  try {
    read = parseJson(line);
  } catch {
    return null;
  }
  if (!isRecord(read)) return null;
  const { dest, body, repeats } = read;
  if (typeof dest !== 'string' || !isRecord(body)) return null;
  return typeof repeats === 'string' ? { kind: 'message', dest, body, repeats } : { kind: 'message', dest, body };
}
