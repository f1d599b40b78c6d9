/** Suggests the API's names, and the names that the file itself declares, from the text before the cursor. */
import type { Language } from '#model/language.ts';
import { apiStrings } from './strings/en-api.ts';

export interface Suggestion {
  readonly label: string;
  /** The parameters of a function. */
  readonly detail?: string;
  readonly info?: string;
}

export interface Suggestions {
  /** The position at which the word that is being completed begins. */
  readonly from: number;
  readonly options: readonly Suggestion[];
}

const PARAMETERS: { readonly [name: string]: string } = {
  'node.send': '(to, message, label?)',
  'node.setTimer': '(name, min, max?)',
  'node.cancelTimer': '(name)',
  'node.persist': '()',
  'node.reply': '(request, result?)',
  'node.redirect': '(request, to)',
  'node.decide': '(slot, value)',
  'node.enabled': '(rule)',
  'node.explain': '(sentence, values?)',
  'node.quorum': '(counted, need?, of?, label?)',
  'protocol.initialState': '()',
  'protocol.start': '(node)',
  'protocol.request': '(node, request)',
  'protocol.leads': '(node)',
  'protocol.display': '(node)',
};

/** Returns the keys of the object literal that a field of the protocol has or returns. */
type KeysOf = (field: string) => readonly string[];

/**
 * `path` has the keys that lead from the protocol's definition to the object literal in which the cursor begins a new
 * key. It is null anywhere else. Returns null if the API has nothing to offer here.
 */
export function suggestionsFor(
  before: string,
  { path, keysOf }: { readonly path: readonly string[] | null; readonly keysOf: KeysOf },
  language: Language,
): Suggestions | null {
  const strings = apiStrings[language];
  const from = before.length - /[\w-]*$/.exec(before)![0].length;
  const head = before.slice(0, from);
  const declared = (field: string): Suggestions => ({ from, options: keysOf(field).map((label) => ({ label })) });
  const members = (owner: keyof typeof strings): Suggestions => ({
    from,
    options: Object.entries(strings[owner]).map(([label, info]) => {
      const detail = PARAMETERS[`${owner}.${label}`];
      return { label, info, ...(detail !== undefined && { detail }) };
    }),
  });
  if (/\bnode\.$/.test(head)) return members('node');
  if (/\brequest\.$/.test(head)) return members('request');
  if (/\bstate\.$/.test(head)) return declared('initialState');
  if (/\.enabled\(['"]$/.test(head)) return declared('rules');
  if (/\.(set|cancel)Timer\(['"]$/.test(head)) return declared('timers');
  if (/\btype: *['"]$/.test(head)) return declared('messages');
  if (/\bpersistent: *\[[^\]]*['"]$/.test(head)) return declared('initialState');
  if (/\blayout: *['"]$/.test(head)) return { from, options: [{ label: 'chain' }, { label: 'ring' }] };
  if (path?.length === 0) return members('protocol');
  return path?.length === 2 && path[0] === 'scenarios' ? members('scenario') : null;
}
