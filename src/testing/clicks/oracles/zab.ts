import type { LogPanel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import type { MajorityExpectation } from '#protocols/shared/kit/story/majority-outlook.ts';
import type { ServerDurable, ServerState } from '#protocols/zab/node/state.ts';
import { counterOf, zxidText } from '#protocols/zab/node/zxid.ts';
import { foldStates, storedAt } from '#testing/clicks/evidence.ts';
import type { Oracle } from './oracle.ts';
import { compareRows, majorityComesTrue, NOTHING_APPLIED, withApplied } from './replicated-log.ts';

const ROLES = {
  LOOKING: 'looking',
  FOLLOWING: 'follower',
  LEADING: 'leader',
  OBSERVING: 'observer',
  STOPPED: 'stopped',
};

const stateOf = ({ nodes }: World, node: NodeId) => nodes[node]!.state as ServerState | null;

const ZXID_ORDER = new Intl.Collator('en', { numeric: true });

/** A log is placed after the transactions in its snapshot, whose zxid may be the start of an epoch. */
const appliedBy = foldStates(NOTHING_APPLIED, (known, { log, lastCommitted }: ServerState) =>
  withApplied(known, [
    ...known.entries.filter((entry) => ZXID_ORDER.compare(entry, zxidText(log.base)) <= 0),
    ...log.txns.filter(({ zxid }) => zxid <= lastCommitted).map(({ zxid }) => zxidText(zxid)),
  ]),
);

const executedBy = foldStates<ServerState, readonly string[]>([], (known, { log, lastCommitted }, before) =>
  lastCommitted === before?.lastCommitted
    ? known
    : known.concat(
        log.txns.flatMap((txn) =>
          txn.kind === 'set' && txn.zxid <= lastCommitted ? [`${txn.client}.${txn.seq}`] : [],
        ),
      ),
);

function leads(world: World, node: NodeId): number | null {
  const state = stateOf(world, node);
  return state?.role === 'LEADING' && state.phase === 'BROADCAST' ? state.currentEpoch : null;
}

/** Includes what a synchronising follower has received but not logged. */
function historyOf(world: World, node: NodeId): readonly string[] {
  const logged = storedAt<ServerDurable | null>(world, node)?.log.txns ?? [];
  const received = stateOf(world, node)?.following?.sync?.packetsNotCommitted ?? [];
  return [...new Set([...logged, ...received].map(({ zxid }) => zxidText(zxid)))];
}

export const zabOracle: Oracle<MajorityExpectation> = {
  // A worse vote resets the timer with which a better one is resent, so an election can take many timeouts.
  quietMs: (world) =>
    Object.keys(world.nodes).filter((node) => stateOf(world, node)?.role === 'LOOKING').length > 1 ? 30_000 : 2_400,
  leads,
  hasTakenEffect: ({ op }, evidence) => executedBy(evidence).includes(op),
  hopes: ['commits', 'elects'],
  comesTrue: (expects, evidence) => majorityComesTrue(expects, evidence, leads),
  failures: (evidence) => ({ PrefixConsistency: appliedBy(evidence).hasDiverged }),

  *picture(panel: LogPanel, evidence) {
    const { world, hasReplacedDisk } = evidence;
    yield* compareRows(panel, evidence, appliedBy(evidence), (node) => historyOf(world, node));
    const text = panel.quorum?.text ?? '';
    const [, leader, last] = /^(n\d) (?:has committed everything up to (\S+)|knows of no committed)/.exec(text) ?? [];
    if (leader !== undefined) {
      const { log } = stateOf(world, leader)!;
      const end = log.txns.at(-1)?.zxid ?? log.base;
      // A zxid with the counter 0 marks the start of an epoch, and does not tell which transaction came before it.
      if (end === 0 || counterOf(end) > 0) yield [text, last ?? zxidText(0), zxidText(end)];
    }
    const [, open, holders = ''] = /^(\S+) is acknowledged by ([^;]+)/.exec(text) ?? [];
    for (const node of hasReplacedDisk ? [] : (holders.match(/n\d/g) ?? []))
      yield [text, true, historyOf(world, node).includes(open!)];
  },

  *badge({ node, tone, role, detail, counter }, { world }) {
    const state = stateOf(world, node);
    yield ['the crown', tone === 'leading', state?.role === 'LEADING'];
    if (state === null) return;
    yield ['the role', role, ROLES[state.role]];
    const serving = state.phase === 'BROADCAST' ? `epoch ${state.currentEpoch}` : 'synchronising';
    yield ['the tag', detail, state.role === 'LOOKING' ? `votes for ${state.vote.leader}` : serving];
    if (counter !== undefined) yield ['the quorum', [counter.need, counter.of], [2, 3]];
  },
};
