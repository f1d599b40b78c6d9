/**
 * Reads and writes a server's state. QuickJS spends most of a step on JSON, and most of that on log entries that never
 * change. `SHARED_LOG` therefore parses each entry of `state.log` once, and hands the same frozen entry to later steps.
 * A step that changes one throws, and `sandbox.ts` then repeats it with `PLAIN`.
 */
import { requireJson } from './json.ts';

export type State = Record<string, unknown>;

export interface StateCodec {
  parse(text: string): State;
  /** Serialises a state or its persistent fields. */
  print(fields: State): string;
  /** Validates the changed state that was printed last. */
  accept(state: State, text: string): void;
}

interface Log {
  readonly entries: readonly unknown[];
  /** The entries' JSON, without the brackets. */
  readonly text: string;
}

/** `rest` is the state's text with a placeholder for its log. */
interface Parts {
  readonly rest: string;
  readonly log: Log;
}

const MAX_KEPT_CHARS = 500_000;
const PLACEHOLDER = '<log>';
const EMPTY: Log = { entries: [], text: '' };

const known = new Map<string, Parts>();
let keptChars = 0;
let before = EMPTY;
let printed: { readonly rest: string; readonly text: string; readonly unchanged: number; readonly added: string };

export const PLAIN: StateCodec = {
  parse(text) {
    known.clear();
    return JSON.parse(text);
  },
  print: (fields) => JSON.stringify(fields),
  accept: (state) => requireJson(state, 'state'),
};

function freeze(value: unknown): unknown {
  if (typeof value === 'object' && value !== null) Object.values(Object.freeze(value)).forEach(freeze);
  return value;
}

export const SHARED_LOG: StateCodec = {
  parse(text) {
    const parts = known.get(text);
    before = parts?.log ?? EMPTY;
    const state = JSON.parse(parts?.rest ?? text);
    if (parts !== undefined) state.log = before.entries.slice();
    return state;
  },
  print(fields) {
    const { log } = fields;
    if (!Array.isArray(log)) return JSON.stringify(fields);
    const { entries } = before;
    let unchanged = 0;
    while (unchanged < entries.length && log[unchanged] === entries[unchanged]) unchanged++;
    if (unchanged < entries.length) unchanged = 0;
    const added = unchanged === log.length ? '' : JSON.stringify(log.slice(unchanged)).slice(1, -1);
    const text = unchanged === 0 ? added : added === '' ? before.text : `${before.text},${added}`;
    fields['log'] = PLACEHOLDER;
    const rest = JSON.stringify(fields);
    fields['log'] = log;
    const at = rest.indexOf(PLACEHOLDER);
    if (rest.includes(PLACEHOLDER, at + 1)) throw new Error('The state contains the placeholder');
    printed = { rest, text, unchanged, added };
    return rest.slice(0, at - 1) + '[' + text + ']' + rest.slice(at + PLACEHOLDER.length + 1);
  },
  accept(state, text) {
    const { log } = state;
    if (!Array.isArray(log)) return PLAIN.accept(state, text);
    if (Object.values(log).length !== log.length) throw new Error('The log has holes or named fields');
    const { rest, unchanged, added } = printed;
    state['log'] = log.slice(unchanged);
    requireJson(state, 'state');
    state['log'] = log;
    const kept = unchanged === 0 ? [] : before.entries;
    const entries = added === '' ? kept : kept.concat(freeze(JSON.parse(`[${added}]`)));
    keptChars += text.length;
    if (keptChars > MAX_KEPT_CHARS) {
      known.clear();
      keptChars = text.length;
    }
    known.set(text, { rest, log: { entries, text: printed.text } });
  },
};
