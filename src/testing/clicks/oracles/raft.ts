import type { LogPanel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import type { Message, ServerDurable, ServerState } from '#protocols/raft/node/state.ts';
import type { MajorityExpectation } from '#protocols/shared/kit/story/majority-outlook.ts';
import { foldStates, storedAt } from '#testing/clicks/evidence.ts';
import type { Oracle } from './oracle.ts';
import { compareRows, majorityComesTrue, NOTHING_APPLIED, withApplied } from './replicated-log.ts';

const stateOf = ({ nodes }: World, node: NodeId) => nodes[node]!.state as ServerState | null;
const termsIn = (disk: ServerDurable | null): readonly string[] =>
  disk?.log.entries.map(({ term }) => String(term)) ?? [];
const appliedBy = foldStates(NOTHING_APPLIED, (known, state: ServerState, before) => {
  const from = before?.commitIndex ?? 0;
  if (state.commitIndex <= from) return known;
  return withApplied(known, [...known.entries.slice(0, from), ...termsIn(state).slice(from, state.commitIndex)]);
});

const executedBy = foldStates<ServerState, readonly string[]>([], (known, { log, commitIndex }, before) =>
  known.concat(
    log.entries
      .slice(before?.commitIndex ?? 0, commitIndex)
      .flatMap((entry) => (entry.kind === 'command' ? [`${entry.client}.${entry.seq}`] : [])),
  ),
);

function leads(world: World, node: NodeId): number | null {
  const state = stateOf(world, node);
  return state?.role === 'leader' ? state.currentTerm : null;
}

export const raftOracle: Oracle<MajorityExpectation> = {
  quietMs: () => 400,
  leads,
  hasTakenEffect: ({ op }, evidence) => executedBy(evidence).includes(op),
  hopes: ['commits', 'elects'],
  comesTrue: (expects, evidence) => majorityComesTrue(expects, evidence, leads),
  failures: (evidence) => ({ StateMachineSafety: appliedBy(evidence).hasDiverged }),

  *picture(panel: LogPanel, evidence) {
    const { world, leg } = evidence;
    const applied = appliedBy(evidence);
    yield* compareRows(panel, evidence, applied, (node) => termsIn(storedAt(world, node)));
    yield [
      'there is a leader',
      panel.quorum !== null,
      leg.branch.scenario.servers.some((node) => leads(world, node) !== null),
    ];
    if (panel.quorum === null || applied.hasDiverged) return;
    const { text, index } = panel.quorum;
    if (text.startsWith('enough servers')) yield [text, true, index > applied.entries.length];
    else yield [text, Number(/^committed up to entry (\d+)/.exec(text)?.[1] ?? 0), applied.entries.length];
  },

  *badge({ node, tone, epoch, counter }, { world, leg, hasReplacedDisk }) {
    const state = stateOf(world, node);
    yield ['the crown', tone === 'leading', state?.role === 'leader'];
    yield ['it counts votes', counter?.unit === 'vote', state?.role === 'candidate'];
    if (state === null) return;
    yield ['the term', epoch, state.currentTerm];
    if (counter === undefined) return;
    const size = leg.branch.scenario.servers.length;
    yield ['the quorum', [counter.need, counter.of], [(size + 1) / 2, size]];
    if (counter.unit === 'reply') {
      const round = Math.min(...state.reads.map((read) => read.round ?? Infinity));
      const senders = leg.branch.moments.slice(0, world.seq + 1).flatMap(({ packet }) => {
        const message = packet?.to === node ? (packet.message as Message) : null;
        const isReply = message?.type === 'AppendEntriesResponse' && message.term === epoch && message.round >= round;
        return isReply ? [packet!.from] : [];
      });
      yield ['the replies', counter.nodes.toSorted(), [...new Set([node, ...senders])].toSorted()];
      return;
    }
    // A server that has moved on to a later term or lost its disk no longer shows what it did in this one.
    for (const other of hasReplacedDisk ? [] : counter.nodes) {
      const { currentTerm, votedFor, log } = storedAt<ServerDurable>(world, other);
      const hasCopy = log.entries.some(({ index, term }) => index > state.commitIndex && term === epoch);
      if (currentTerm <= state.currentTerm)
        yield [`the ${counter.unit} of ${other}`, true, counter.unit === 'vote' ? votedFor === node : hasCopy];
    }
  },
};
