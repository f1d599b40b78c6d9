/** An earlier round has told that acceptors report their votes, so a proposer must not seem to ignore one. */
import { joinSentences } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import { compareNodes } from '#model/strings/en-phrases.ts';
import { ruleOn } from '#protocols/multi-paxos/node/rules.ts';
import { inSlot, knownSlots } from '#protocols/multi-paxos/node/slots.ts';
import type { ReportedVote, SlotRange } from '#protocols/multi-paxos/node/state.ts';
import { valueKey, valueText } from '#protocols/multi-paxos/node/value-text.ts';
import type { MultiPaxosStoryStrings } from '#protocols/multi-paxos/strings/en-story.ts';
import { latestOf } from '#protocols/shared/kit/verify/records.ts';
import type { LogScene } from './scene.ts';

/** With one of these off, counting another promise need not change the value. */
const RULES = ['report-votes', 'adopt-reported', 'adopt-highest'] as const;

/** The votes in an acceptor's promise. If that is not in flight, it may have been lost, and the acceptor still has them. */
function reportOf(
  { world }: LogScene,
  acceptor: NodeId,
  { ballot, fromSlot, toSlot }: SlotRange,
): readonly ReportedVote[] {
  for (const { from, message } of world.packets)
    if (from === acceptor && message.type === 'PrepareReply' && message.ballot === ballot && message.toSlot === toSlot)
      return message.votes.filter(({ slot }) => slot >= fromSlot);
  const record = latestOf(world.nodes[acceptor]);
  // A leader uses one ballot for all slots, so only a slot's own promise shows that this Prepare arrived.
  const promised = record && (toSlot === null ? record.promised : inSlot(record.promises, toSlot));
  if (record === null || promised !== ballot) return [];
  const votes = knownSlots(record.accepted, fromSlot, toSlot).map(([slot, vote]) => ({ slot, ...vote }));
  // A vote in this very ballot shows that the ballot is being reused, so the acceptor may have promised it long ago.
  return votes.some((vote) => vote.ballot === ballot) ? [] : votes;
}

/** Follows the sentence that ends phase 1 with the first vote that another promise would have made the proposer adopt. */
export function withUncounted(
  strings: MultiPaxosStoryStrings,
  scene: LogScene,
  range: SlotRange,
  counted: readonly NodeId[],
  text: string,
): string {
  const { env, reported, proposals, decided } = scene.state;
  if (!RULES.every((rule) => ruleOn(env, rule))) return text;
  const votes = env.servers
    .filter((acceptor) => !counted.includes(acceptor))
    .flatMap((by) => reportOf(scene, by, range).map((vote) => ({ ...vote, by })))
    .toSorted((a, b) => a.slot - b.slot || b.ballot - a.ballot);
  const missed = votes.find(({ slot, ballot, value }, index) => {
    if (votes[index - 1]?.slot === slot || inSlot(decided, slot) !== null) return false;
    const adopted = proposals[slot]?.reported ?? reported[slot];
    return adopted === undefined || (ballot > adopted.ballot && valueKey(value) !== valueKey(adopted.value));
  });
  if (missed === undefined) return text;
  const { slot, value } = missed;
  const voters = votes
    .filter((vote) => vote.slot === slot && valueKey(vote.value) === valueKey(value))
    .map(({ by }) => by);
  return joinSentences([
    text,
    strings.didNotWait(scene.node, voters.toSorted(compareNodes), { slot, value: valueText(value) }),
  ]);
}
