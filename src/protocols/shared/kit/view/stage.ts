/** Building blocks for a protocol's stage view (`model/stage-view.ts`). */
import { colourOfValue, type StageView, type Label, type ShownValue } from '#model/stage-view.ts';
import { inEachLanguage, type Language, type Localized } from '#model/language.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { localTime, type Moment } from '#model/world.ts';
import { sharedStageStrings, type SharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';

/** `make` receives the shared strings in the user's language. */
export function defineStageView<S, M, D, G>(
  make: (words: SharedStageStrings, language: Language) => StageView<S, M, D, G>,
): Localized<StageView<S, M, D, G>> {
  return inEachLanguage((language) => make(sharedStageStrings[language], language));
}

/** A note with its parameters. `N` maps a protocol's notes to their parameters. */
export type EmittedNote<N> = { [K in keyof N]: { readonly note: K; readonly with: N[K] } }[keyof N];

/** The notes that a node emitted in the recent moments. The latest comes first. */
export function notesBy<N>(node: NodeId, recent: readonly Moment[]): readonly EmittedNote<N>[] {
  const notes = recent
    .filter((moment) => moment.node === node)
    .flatMap(({ effects }) => effects.filter(({ type }) => type === 'note').toReversed());
  return notes as unknown as readonly EmittedNote<N>[];
}

/** A leader's lease, which ends at `end` on its own clock. `isValid` adds any other conditions of the protocol. */
export function leaseNote(
  { lease }: SharedStageStrings,
  node: NodeId,
  recent: readonly Moment[],
  end: Millis | null,
  isValid: (clock: Millis) => boolean,
): string {
  const clockAt = ({ world }: Moment): Millis => localTime(world.nodes[node]!.clock, world.now);
  const clock = clockAt(recent[0]!);
  if (end === null) return lease.none;
  if (clock < end) return isValid(clock) ? lease.left(end - clock) : lease.none;
  const wasPaused = recent.find((one) => clockAt(one) < end)?.world.nodes[node]!.status === 'paused';
  return wasPaused ? lease.expiredInPause : lease.expired;
}

/** Creates a label in the colour of the given value. */
export function labelFor(text: string, value: string): Label {
  return { text, colour: colourOfValue(value) };
}

/** "x = 1" */
export function valueLabel(words: SharedStageStrings, key: string, value: string): Label {
  return labelFor(words.value(key, value), value);
}

export function storeValues(
  words: SharedStageStrings,
  store: { readonly [key: string]: string },
  state: ShownValue['state'] = 'settled',
): readonly ShownValue[] {
  return Object.entries(store).map(([key, value]) => ({ ...valueLabel(words, key, value), state }));
}

/** The values, or a placeholder if there are none. */
export function orPlaceholder(values: readonly ShownValue[], text: string): readonly ShownValue[] {
  return values.length > 0 ? values : [{ text, state: 'none' }];
}

/** Beyond this number, pending entries are shown only as a count. */
const MAX_PENDING = 3;

/** The values of a replica: its store, then the entries of its log that it has not applied yet. */
export function replicaValues(
  words: SharedStageStrings,
  store: { readonly [key: string]: string },
  unapplied: readonly (Label | null)[],
): readonly ShownValue[] {
  const pending = unapplied.flatMap((label) => (label === null ? [] : [{ ...label, state: 'pending' as const }]));
  const count: ShownValue = { text: words.log.entries(unapplied.length), state: 'pending' };
  return orPlaceholder(
    [...storeValues(words, store), ...(pending.length > MAX_PENDING ? [count] : pending)],
    words.empty,
  );
}

/**
 * Labels a message that carries log entries with the single entry, or else with their number. Internal entries are
 * null.
 */
export function entriesLabel(words: SharedStageStrings, entries: readonly (Label | null)[]): Label | null {
  const shown = entries.filter((label) => label !== null);
  return shown.length > 1 ? { text: words.log.entries(entries.length) } : (shown[0] ?? null);
}
