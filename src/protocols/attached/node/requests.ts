/** What clients ask, and what a reply says about it (Maelstrom's doc/protocol.md and doc/workloads.md). */
import type { Outcome, Plain } from '#model/protocol.ts';
import type { Body } from './json.ts';

/** A client's command. `final`: a read at the end of the run, by which eventual promises are judged. */
export type Request = { readonly body: Body; readonly final?: true };

export function isRead({ type }: Body): boolean {
  return type === 'read' || type === 'poll' || type === 'list_committed_offsets';
}

/** Codes of errors that say that the request has not taken effect, and will not. */
const DEFINITE: readonly unknown[] = [1, 10, 11, 12, 14, 20, 21, 22, 30];

export function resultOf(request: Body, reply: Body): readonly [Outcome, Plain] {
  const { type, in_reply_to: _, msg_id: __, ...fields } = reply;
  if (type === 'error') return [DEFINITE.includes(fields['code']) ? 'fail' : 'unknown', fields['text'] ?? null];
  if (type !== `${String(request['type'])}_ok`) return ['unknown', type ?? null];
  const values = Object.values(fields);
  return ['ok', values.length > 1 ? fields : (values[0] ?? null)];
}
