import type { TablePanel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import type { ServerDurable, ServerState } from '#protocols/paxos/node/state.ts';
import type { PaxosExpectation } from '#protocols/paxos/story/outlook.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { allSucceed, foldStates, never, storedAt } from '#testing/clicks/evidence.ts';
import type { Oracle } from './oracle.ts';

interface Votes {
  /** The acceptors that have ever voted for each ballot and value. */
  readonly voters: { readonly [proposal: string]: readonly NodeId[] };
  readonly chosen: readonly string[];
}

const stateOf = ({ nodes }: World, node: NodeId) => nodes[node]!.state as ServerState | null;

const votesBy = foldStates<ServerState, Votes>({ voters: {}, chosen: [] }, (known, { vBal, vVal, env, roles }) => {
  const proposal = `${vBal} ${vVal}`;
  if (vVal === null || known.voters[proposal]?.includes(env.self) === true) return known;
  const voters = [...(known.voters[proposal] ?? []), env.self];
  const isNew = 2 * voters.length > roles.acceptors.length && !known.chosen.includes(vVal);
  return { voters: { ...known.voters, [proposal]: voters }, chosen: isNew ? [...known.chosen, vVal] : known.chosen };
});

export const paxosOracle: Oracle<PaxosExpectation> = {
  quietMs: () => 3_000,
  hasTakenEffect: ({ command }, evidence) => votesBy(evidence).chosen.includes(command.split(' ')[1]!),
  hopes: ['responds'],

  comesTrue(expects, evidence) {
    const { world, leg, requests } = evidence;
    if (expects.kind === 'stays-chosen') {
      const atEnd = { ...evidence, world: leg.branch.moments.at(-1)!.world };
      return [evidence, atEnd].every((one) => votesBy(one).chosen.join() === expects.value);
    }
    const { kind, nodes } = expects;
    // A client repeats its proposal until it gives up, so a pending one counts too.
    const asked = requests.filter(({ attempts }) =>
      attempts.some(({ seq, to }) => seq > world.seq && nodes.includes(to)),
    );
    if (kind === 'responds') return allSucceed(evidence, asked);
    return never(evidence, (later) =>
      nodes.some(
        (node) =>
          stateOf(later, node)!.ballot > stateOf(world, node)!.ballot && stateOf(later, node)!.phase === 'accept',
      ),
    );
  },

  failures: (evidence) => ({ Agreement: votesBy(evidence).chosen.length > 1 }),

  *picture({ conclusion, rows }: TablePanel, evidence) {
    const { headline } = conclusion!;
    yield [headline, (headline.match(/(?<=“)\w+/g) ?? []).toSorted(), votesBy(evidence).chosen.toSorted()];
    for (const { node, cells } of rows) {
      const { promised = 0, vVal = null } = storedAt<ServerDurable | null>(evidence.world, node!) ?? {};
      const [, promise, vote, learned] = cells.map((cell) => (typeof cell === 'string' ? null : cell));
      const known = stateOf(evidence.world, node!)?.chosen?.value;
      yield [`the row of ${node}`, [promise?.epoch ?? 0, vote?.text, learned?.text], [promised, vVal, known]];
    }
  },

  *badge({ node, detail = '', counter }, evidence) {
    const state = stateOf(evidence.world, node);
    yield ['it counts responses', counter !== undefined, state?.phase === 'prepare' || state?.phase === 'accept'];
    if (state === null) return;
    const { promised, ballot, value } = state;
    if (detail !== '' || promised > 0)
      yield ['the tag', detail.split(' ')[1], ballotLabel(detail.startsWith('ballot') ? ballot : promised)];
    for (const other of counter?.nodes ?? []) {
      const hasPromised = evidence.hasReplacedDisk || storedAt<ServerDurable>(evidence.world, other).promised >= ballot;
      const hasVoted = votesBy(evidence).voters[`${ballot} ${value}`]?.includes(other);
      yield [`the response of ${other}`, true, counter!.unit === 'promise' ? hasPromised : hasVoted];
    }
  },
};
