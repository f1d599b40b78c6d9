/** Compares a translation with the English texts and with its record. */
import { fingerprint, textsOf } from './fingerprints.ts';
import type { TranslationRecord } from './record.ts';

/**
 * A text is `changed` if its English is not what the record says was translated, and `unknown` if only the translation has
 * it. Only `outdated` is acceptable in a commit.
 */
export type State = 'missing' | 'changed' | 'unknown' | 'outdated';

export interface Finding {
  readonly id: string;
  readonly state: State;
}

export interface Comparison {
  /** The fingerprint of each English text that needs or has a translation. */
  readonly english: ReadonlyMap<string, string>;
  readonly translated: ReadonlySet<string>;
  readonly record: TranslationRecord;
  readonly findings: readonly Finding[];
}

type TableMap = ReadonlyMap<string, unknown>;

const allTexts = (tables: TableMap): ReadonlyMap<string, unknown> =>
  new Map([...tables].flatMap(([name, table]) => textsOf(name, table)));

/** Symbols and empty lists may be translated, but need not be. */
const hasWords = (text: unknown): boolean => typeof text === 'function' || /\p{L}/u.test(JSON.stringify(text));

export function compare(englishTables: TableMap, translatedTables: TableMap, record: TranslationRecord): Comparison {
  const translated = new Set(allTexts(translatedTables).keys());
  const texts = [...allTexts(englishTables)].filter(([id, text]) => translated.has(id) || hasWords(text));
  const english = new Map(texts.map(([id, text]) => [id, fingerprint(text)]));
  const stateOf = (id: string): State | null => {
    if (!english.has(id)) return 'unknown';
    if (record.outdated.has(id)) return 'outdated';
    if (!translated.has(id)) return 'missing';
    return record.fingerprints.get(id) === english.get(id) ? null : 'changed';
  };
  const findings = [...new Set([...english.keys(), ...translated])].flatMap((id) => {
    const state = stateOf(id);
    return state === null ? [] : [{ id, state }];
  });
  return { english, translated, record, findings };
}

/** Whether a text is one of the `names`, or inside one of them. No names select every text. */
export function isSelected(id: string, names: readonly string[]): boolean {
  return names.length === 0 || names.some((name) => id === name || id.startsWith(`${name}.`));
}

/** The record without the texts that no longer exist. */
function pruned({ english, record }: Comparison): { fingerprints: Map<string, string>; outdated: Set<string> } {
  return {
    fingerprints: new Map([...record.fingerprints].filter(([id]) => english.has(id))),
    outdated: new Set([...record.outdated].filter((id) => english.has(id))),
  };
}

/** Records changed texts as translated. An outdated text must be named, so that it is not approved by accident. */
export function markDone(comparison: Comparison, names: readonly string[]): TranslationRecord {
  const record = pruned(comparison);
  for (const { id, state } of comparison.findings) {
    const isCandidate = state === 'changed' || (state === 'outdated' && names.length > 0);
    if (!isCandidate || !isSelected(id, names) || !comparison.translated.has(id)) continue;
    record.fingerprints.set(id, comparison.english.get(id)!);
    record.outdated.delete(id);
  }
  return record;
}

/** Records changed and missing texts as outdated. */
export function markOutdated(comparison: Comparison, names: readonly string[]): TranslationRecord {
  const record = pruned(comparison);
  for (const { id, state } of comparison.findings) {
    if ((state !== 'changed' && state !== 'missing') || !isSelected(id, names)) continue;
    record.fingerprints.delete(id);
    record.outdated.add(id);
  }
  return record;
}
