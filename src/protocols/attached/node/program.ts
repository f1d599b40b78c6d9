/** The step of a node that stands for a process: what the process wrote becomes a message or a note. */
import type { Input } from '#model/protocol.ts';
import { nodeAt } from './names.ts';
import { parseOutput } from './output.ts';
import { messageOf, type AttachedTurn, type Message, type ProgramState } from './state.ts';

export function stepProgram(turn: AttachedTurn<ProgramState>, input: Input<Message>): void {
  const { state } = turn;
  if (input.type === 'message') state.received += 1;
  if (input.type !== 'request') return;
  const output = parseOutput(input.command);
  if (output.kind !== 'message') return turn.note(output.kind, { text: output.text });
  const { dest, body, repeats } = output;
  const to = nodeAt(dest);
  if (!state.env.servers.includes(to) && !state.env.clients.includes(to))
    return turn.note('unknown-destination', { dest });
  state.sent += 1;
  turn.send(to, repeats === undefined ? messageOf(body) : { ...messageOf(body), repeats });
}
