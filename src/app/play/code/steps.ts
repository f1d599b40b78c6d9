/** Chooses the step whose code is shown, which is the one that Why? explains. */
import { mainBeatOf } from '#app/narration/rounds/beat-text.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { beatsIn } from '#app/play/stepping/round-at.ts';
import { explainedBeats, mainNoteOf } from '#app/play/stepping/why.ts';
import type { Params } from '#model/protocol.ts';
import { serversOf } from '#model/servers.ts';
import type { Round } from '#model/story/story.ts';
import type { Moment, World } from '#model/world.ts';

export interface ShownStep {
  readonly was: World;
  readonly moment: Moment;
  /** The index of the explained note among the moment's effects, or -1. */
  readonly noteIndex: number;
}

/** Null for the initial moment, and for an event that has not happened yet. */
export function stepOfEvent(voice: Voice, moments: readonly Moment[], seq: number): ShownStep | null {
  const [before, moment] = [moments[seq - 1], moments[seq]];
  if (before === undefined || moment === undefined) return null;
  return { was: before.world, moment, noteIndex: findNote(moment, mainNoteOf(voice, moment)) };
}

/** A server's step takes precedence over a client's. The round may still be playing. */
export function stepOfRound(voice: Voice, moments: readonly Moment[], round: Round): ShownStep | null {
  const all = beatsIn(round);
  const ofServers = all.filter(({ node }) => serversOf({ scenario: voice.scenario, moments }).includes(node));
  const beats = [explainedBeats(voice, ofServers), ofServers, all].find(({ length }) => length > 0);
  if (beats === undefined) {
    const action = moments.slice(round.from, round.to + 1).findLast(({ choice }) => choice!.type === round.action);
    const step = stepOfEvent(voice, moments, action?.world.seq ?? round.to);
    // The headline is about the action, whose note precedes those of its consequences.
    return step && action ? { ...step, noteIndex: action.effects.findIndex(({ type }) => type === 'note') } : step;
  }
  const beat = mainBeatOf(beats);
  const { was, moment } = beat.scene;
  return { was, moment, noteIndex: findNote(moment, beat) };
}

function findNote({ effects }: Moment, wanted?: { readonly note: string; readonly params: Params }): number {
  const index = effects.findIndex(
    (effect) => effect.type === 'note' && effect.note === wanted?.note && effect.with === wanted.params,
  );
  return index >= 0 ? index : effects.findLastIndex(({ type }) => type === 'note');
}
