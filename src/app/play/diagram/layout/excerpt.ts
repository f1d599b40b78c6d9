/** The part of a run that one diagram covers. */
import type { Beat } from '#app/narration/rounds/beats.ts';
import { isFaultOrRepair } from '#app/narration/rounds/narrator.ts';
import type { DiagramSource, RoundRange } from '#app/play/diagram/source.ts';
import { diagramStrings, type DiagramStrings } from '#app/play/diagram/strings/en.ts';
import { beatsIn } from '#app/play/stepping/round-at.ts';
import { extendTracks, tracksOf, type Tracks } from '#app/play/tracks/tracks.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { countWhile } from '#base/binary-search.ts';
import type { Round } from '#model/story/story.ts';

export interface NumberedRound extends Round {
  readonly number: number;
  readonly isFolded: boolean;
  readonly beats: readonly Beat[];
  /** The events that it narrates, in order. There is at least one. */
  readonly events: readonly number[];
  /** It is a fault, a violation or a main event, or tells a fault's consequence. */
  readonly isKey: boolean;
}

export interface Excerpt extends Omit<DiagramSource, 'rounds'> {
  readonly tracks: Tracks;
  readonly strings: DiagramStrings;
  readonly rounds: readonly NumberedRound[];
  /** The first and the last event of those rounds. */
  readonly start: number;
  readonly end: number;
  /** Their messages are followed up to this event, and count as in flight if they arrive later. */
  readonly horizon: number;
}

export function excerptOf(source: DiagramSource, { first, last }: RoundRange): Excerpt {
  const { branch, language, reached } = source;
  const tracks = tracksOf(branch, viewOf(branch.plugin, language));
  extendTracks(tracks, branch, reached + 1);
  const rounds = source.rounds.slice(first - 1, last).map((round, index) => ({
    ...round,
    number: first + index,
    isFolded: source.isFolded?.(round) === true,
    beats: beatsIn(round),
    events: narratedEvents(source, round),
    isKey: round.kind !== 'protocol' || round.key === 'event' || beatsIn(round).some(({ line }) => line.isConsequence),
  }));
  const next = source.rounds[last];
  // A fault that is not drawn must not destroy messages that are.
  const horizon = next?.action === undefined ? (next?.to ?? reached) : narratedEvents(source, next)[0]! - 1;
  const [start, end] = [rounds[0]?.from ?? 1, rounds.at(-1)?.to ?? 0];
  return { ...source, tracks, strings: diagramStrings[language], rounds, start, end, horizon };
}

function narratedEvents({ branch: { moments } }: DiagramSource, round: Round): readonly number[] {
  if (round.kind !== 'fault') return [...new Set([...beatsIn(round).map(({ seq }) => seq), round.to])];
  const events = [round.to];
  for (let seq = round.to - 1; seq >= round.from; seq--) {
    const { choice, world } = moments[seq]!;
    if (world.now < round.at || !isFaultOrRepair(choice!)) break;
    events.unshift(seq);
  }
  return events;
}

/** The items from event `from` to event `to` of a list that is sorted by event. */
export function between<T extends { readonly seq: number }>(items: readonly T[], from: number, to: number): T[] {
  const countBefore = (seq: number): number => countWhile(items.length, (index) => items[index]!.seq < seq);
  return items.slice(countBefore(from), countBefore(to + 1));
}
