/** Which of a file's handlers ran, as paths such as `start` or `messages.Vote`. */
import type { Branch } from '#app/run/branch.ts';
import { RANK } from '#app/narration/rounds/beats.ts';
import { beatsOfRounds } from '#app/narration/rounds/narrator.ts';
import type { Round } from '#model/story/story.ts';
import type { Moment } from '#model/world.ts';

/** The handler follows from the step's input, because a step that crashes leaves no note. */
export function handlersAt({ scenario }: Branch, moment: Moment | undefined): readonly string[] {
  if (moment?.node == null || moment.refused !== null || !scenario.servers.includes(moment.node)) return [];
  if (moment.choice?.type === 'restart') return ['start'];
  if (moment.choice?.type === 'fire') return [`timers.${moment.choice.timer}`];
  if (moment.packet === null) return [];
  const { type } = moment.packet.message as { readonly type: string };
  return [type === 'ClientRequest' ? 'request' : `messages.${type}`];
}

/** Only the steps that the round narrates count, and its main step comes first. */
export function handlersIn(branch: Branch, round: Round): readonly string[] {
  const beats = (beatsOfRounds.get(round) ?? []).toSorted((a, b) => RANK[b.line.weight] - RANK[a.line.weight]);
  const moments = beats.length > 0 ? beats.map(({ scene }) => scene.moment) : [branch.moments[round.to]];
  return [...new Set(moments.flatMap((moment) => handlersAt(branch, moment)))];
}
