/**
 * Formats operations for display, for example `read 4`, `cas 1 → 2`, `get x → "ab"` or, for a transaction, `x = 1, y ←
 * 2`.
 */
import type { Plain } from '#model/protocol.ts';
import type { OpenedHistory } from '#app/tool-pages/histories/open-history.ts';

const LONGEST = 60;
/** Matches a string that, without quotes, would look like nothing, like several values or like a value of another type. */
const AMBIGUOUS = /^(?:|nil|null|true|false|[-+]?[\d.]+(?:e[-+]?\d+)?|[[{].*)$|\s/i;

/** With `keyed`, the text includes the operation's key. */
export function operationText(
  operation: Pick<CheckedOperation, 'f' | 'value' | 'result' | 'key' | 'return'>,
  keyed: boolean,
): string {
  const { result, ...request } = operation;
  if (result !== undefined) return `${operationText(request, keyed)} → ${valueText(result)}`;
  const { f, value, key, return: returned } = operation;
  if (f === 'txn' && Array.isArray(value)) return cut((value as readonly Plain[]).map(partText).join(', '));
  const object = keyed && key !== undefined ? ` ${valueText(key)}` : '';
  const reads = f === 'read' || f === 'get';
  if (reads) return returned === null ? `${f}${object} → ?` : `${f}${object} → ${valueText(value)}`;
  if (f === 'cas' && Array.isArray(value) && value.length === 2)
    return `${f}${object} ${valueText(value[0] as Plain)} → ${valueText(value[1] as Plain)}`;
  return value === null ? `${f}${object}` : `${f}${object} ${valueText(value)}`;
}

/** Formats a value, so that values that differ look different. Long text is truncated. */
export function valueText(value: Plain): string {
  return cut(whole(value));
}

function cut(text: string): string {
  return text.length > LONGEST ? `${text.slice(0, LONGEST / 2)}…${text.slice(-LONGEST / 2)}` : text;
}

/** One read or write of a transaction. */
function partText(part: Plain): string {
  const [f, key = null, value = null] = Array.isArray(part) ? (part as readonly Plain[]) : [];
  if (f === 'r' || f === 'read') return `${whole(key)} = ${whole(value)}`;
  return f === 'w' || f === 'write' || f === 'append' ? `${whole(key)} ← ${whole(value)}` : whole(part);
}

function whole(value: Plain): string {
  if (value === null) return 'nil';
  if (typeof value === 'string') return AMBIGUOUS.test(value) ? `“${value}”` : value;
  if (typeof value !== 'object') return String(value);
  if (Array.isArray(value)) return `[${value.map((one: Plain) => whole(one)).join(' ')}]`;
  const fields = Object.entries(value);
  return fields.length === 0 ? '{}' : fields.map(([name, field]) => `${name}=${whole(field as Plain)}`).join(' ');
}

/** One operation from its call to its return, in the checker's terms. */
export type CheckedOperation = OpenedHistory['checkResult']['operations'][number];
