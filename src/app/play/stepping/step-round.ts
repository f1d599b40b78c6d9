/** What Next round, Back and the strip of rounds do. Unlike `Lab.storyRound`, these rest between two events. */
import { endOfWitness } from '#app/play/ask/shown-witness.ts';
import type { GuideSnapshot } from '#app/learn/guide/guide-snapshots.ts';
import { rankOf, type Rank } from '#app/learn/guide/steps.ts';
import type { Lab } from '#app/lab.ts';
import { isAttached, type Stops } from '#app/run/branch.ts';
import { restingTime } from '#app/run/resting-time.ts';
import type { Reading } from '#app/narration/rounds/reading.ts';
import { conclusionsOf, endOfStart, readingOf, stopAt, stopsOf } from '#app/narration/rounds/stops.ts';
import { conclusionBetween } from './earlier-conclusions.ts';
import { foldingOf } from './folding.ts';
import type { Modes } from './modes.ts';
import { pressAfter, pressBefore } from './presses.ts';
import { RoundPace } from './round-pace.ts';

/** More events than this cannot be followed within a second, so the round is shown at once. */
export const MOST_ANIMATED_EVENTS = 400;

interface Options {
  readonly isAnimated: boolean;
}

/** Plays the next round. A press during a round finishes that round at once, so that every press counts. */
export function nextRound(modes: Modes, { isAnimated }: Options): Promise<void> {
  const { lab } = modes;
  const { run, screen } = lab;
  const interrupted = modes.roundTarget;
  const task = async (): Promise<void> => {
    const unfinished = modes.roundTarget;
    lab.pause();
    // Once the round's last event is past, a leap to it would turn the clock back.
    if (unfinished !== null)
      await (unfinished <= run.store.getState().cursor ? comeToRest(lab) : leap(lab, 1, stopAt(unfinished)));
    modes.endPress();
    const player = modes.guide;
    await player?.ready();
    // A quick press must not skip a question before it can have been read.
    const isQuick = (unfinished ?? interrupted) !== null;
    const isUnread = isQuick && player?.isAsking() === true && player.store.getState().answer === null;
    if (modes.exercise?.waits === true) return;
    if (player !== null && (isUnread || player.acting || player.waits || player.turn())) return;
    const reading = await readingOf(run.store.getState().branch, lab.store.getState().language);
    const state = lab.store.getState();
    const { branch, cursor, time } = state;
    // Live programs have no future to look at, so they are stepped until a round is complete.
    if (state.live !== undefined) return leap(lab, 1, stopsOf(reading));
    const round = pressAfter(foldingOf(modes, reading), cursor);
    if (round === null) return conclude(modes, reading);
    const earlier = modes.showsConclusion ? null : await conclusionBetween(modes, reading, cursor, round.to);
    if (earlier !== null) return showConclusion(modes, 1, earlier.to);
    player?.leave();
    const { to } = round;
    if (!isAnimated || to - cursor > MOST_ANIMATED_EVENTS || isAttached(state)) {
      modes.setConcluded(false);
      return leap(lab, 1, stopAt(to));
    }
    screen.playAt(new RoundPace(branch, time, to, round.at, () => lab.pause()));
    modes.beginPress(to, reading);
  };
  return modes.keepingRoundTarget(() => screen.act(run, task, undefined));
}

/** Delivers the messages that follow the last round, so that the conclusion describes a settled picture. */
async function conclude(modes: Modes, reading: Reading): Promise<void> {
  const { lab } = modes;
  const hasAction = modes.hasActionFrom();
  if (modes.isConcluded && !hasAction) return;
  const before = lab.store.getState();
  if (endOfWitness(before.branch) === before.cursor) return modes.setConcluded(true);
  const conclusions = await conclusionsOf(reading);
  // An action that has no round is passed too.
  const to = conclusions.settle(before.branch, hasAction ? before.branch.script.at(-1)![0] + 1 : before.cursor);
  if (to > before.cursor) await leap(lab, 1, stopAt(to));
  const { branch, cursor } = lab.store.getState();
  modes.setConcluded(reading.after(branch, cursor) === null);
}

async function showConclusion(modes: Modes, direction: 1 | -1, seq: number): Promise<void> {
  const { lab } = modes;
  if (seq !== lab.store.getState().cursor) await leap(lab, direction, stopAt(seq));
  modes.setConcluded(lab.store.getState().cursor === seq);
}

export async function previousRound(modes: Modes): Promise<void> {
  const { lab } = modes;
  const playing = modes.roundTarget;
  const task = async (): Promise<GuideSnapshot | undefined> => {
    const { branch, cursor, language } = lab.store.getState();
    const reading = await readingOf(branch, language);
    const player = modes.guide;
    await player?.ready();
    if (modes.isConcluded && endOfWitness(branch) === cursor) {
      modes.setConcluded(false);
      return undefined;
    }
    // The conclusion may be at the same event as the last round.
    const last = modes.isConcluded ? reading.latest(branch, cursor) : null;
    modes.setConcluded(false);
    const from = Math.max(cursor, playing ?? 0);
    if (player?.isAtCaption === true && from === cursor) {
      const earlier = player.marks.upTo(player.rank - 1).at(-1);
      const isInPast = earlier?.run.runId === branch.runId && earlier!.moment.world.seq < cursor;
      if (!isInPast || earlier!.shown.phase === 'task') return earlier;
    }
    const to = last?.round.to ?? pressBefore(foldingOf(modes, reading), from);
    const earlier = await conclusionBetween(modes, reading, to, from);
    if (earlier !== null && earlier.to <= cursor) await showConclusion(modes, -1, earlier.to);
    else await leap(lab, -1, stopAt(Math.min(cursor, to || endOfStart(branch))));
    return undefined;
  };
  const caption = await lab.screen.act(lab.run, task, undefined);
  if (caption !== undefined) await showCaption(modes, rankOf(caption.progress));
}

/** Returns to a guide's caption, or goes forward to it. A question or a task on the way is not skipped. */
export async function showCaption(modes: Modes, rank: Rank): Promise<void> {
  const { lab } = modes;
  const player = modes.guide;
  if (player === null || player.acting) return;
  if (rank <= player.rank) {
    const mark = player.marks.upTo(rank).at(-1)!;
    await player.restore(mark);
    const { branch, cursor } = lab.store.getState();
    return showRound(modes, cursor || (rank === 0 && player.openedAt) || endOfStart(branch));
  }
  const task = async (): Promise<void> => {
    await player.ready();
    for (let reached = -1; reached < player.rank && player.rank < rank;) {
      reached = player.rank;
      if (!player.turn() && player.target !== null) await leap(lab, 1, stopAt(player.target.seq));
      if (player.isAsking()) return;
    }
  };
  return lab.screen.act(lab.run, task, undefined);
}

/** Goes to the end of a round, which may not have been simulated yet. */
export function showRound(modes: Modes, to: number): Promise<void> {
  const { lab } = modes;
  modes.setConcluded(false);
  return lab.screen.act(lab.run, () => leap(lab, 1, stopAt(to)), undefined);
}

async function leap(lab: Lab, direction: 1 | -1, stops: Stops): Promise<void> {
  const { run, screen } = lab;
  if (screen.note(await (lab.paired ?? run).leap(direction, stops)) === 'advanced') await comeToRest(lab);
}

async function comeToRest({ run }: Lab): Promise<void> {
  const { branch, cursor, time } = run.store.getState();
  const rest = isAttached(branch) ? time : restingTime(branch, cursor);
  if (rest > time) await run.reach(rest);
}
