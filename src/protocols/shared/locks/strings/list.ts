/** The protected list stores operations (`c1.1 c2.1`), but sentences and pictures show the names of their clients. */
import { splitOperationId } from '#model/operation.ts';
import type { NodeId, OpId } from '#model/protocol.ts';

export const writerOf = (update: OpId): NodeId => splitOperationId(update)[0];

/** Shows only the end of a long list. */
export function listText(value: string, most = 3): string {
  const names = value.split(' ').map(writerOf);
  return `${names.length > most ? '… ' : ''}${names.slice(-most).join(', ')}`;
}
