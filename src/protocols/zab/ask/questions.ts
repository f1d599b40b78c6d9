/** ZAB's questions: `lost 1.2` and `committed 1.2`. A proposal is lost once a later epoch starts broadcasting without it. */
import type { NodeId } from '#model/protocol.ts';
import { defineQuestioner, type CellStatus, type Question } from '#model/question.ts';
import { eventsByKey, factsOf, routeOf } from '#protocols/shared/kit/ask/questions.ts';
import { claimsOf } from '#protocols/shared/kit/verify/claims.ts';
import type { ClaimParams } from '#protocols/zab/node/notes.ts';
import type { ZabRule } from '#protocols/zab/node/rules.ts';
import type { Durable, Message, State } from '#protocols/zab/node/state.ts';
import { epochOf, isEpochStart, zxidText, type Zxid } from '#protocols/zab/node/zxid.ts';
import { MAX_REPLAYED } from '#protocols/zab/node/limits.ts';
import { zabAskStrings, type ZabPhrase } from '#protocols/zab/strings/en-ask.ts';
import { committedAt, type ZabObserved } from '#protocols/zab/verify/observer.ts';
import type { ZabMoment } from '#protocols/zab/verify/records.ts';
import { authorOf, doubtAboutStart, has, latest, needsQuietStart, whyNot, type ZabSituation } from './arguments.ts';
import { zabTactics } from './tactics.ts';
import { parseZxid } from '#protocols/zab/text/format.ts';

const claimed = claimsOf<ClaimParams>();

const MOST_SUGGESTED = 5;

export const zabQuestioner = defineQuestioner<State, Message, Durable, ZabObserved, ZabPhrase>({
  strings: zabAskStrings,
  examples: ['lost 1.2', 'committed 1.2'],
  harmless: [
    'finalize-wait',
    'compare-leader-and-epoch-only',
    'leader-gives-up-without-quorum',
    'idempotent-txns',
    'session-table',
    'sync-through-leader',
  ] satisfies ZabRule[],
  at(situation) {
    const { env, start, world, observed } = situation;
    const logged = (): readonly string[] => {
      const zxids = env.servers.flatMap((id) => latest(env, world, id).log.txns.map(({ zxid }) => zxid));
      return [...new Set(zxids)].sort((a, b) => a - b).map(zxidText);
    };
    let index: ReturnType<typeof indexPast> | undefined;
    const indexed = () => (index ??= indexPast(situation.past()));
    const exists = (zxid: Zxid): boolean =>
      isInSnapshot(situation, zxid) ||
      env.servers.some((id) => has(latest(env, start, id), zxid)) ||
      indexed().proposed.has(zxid);
    return {
      doubt: doubtAboutStart(situation),
      list: () => logged().flatMap((zxid) => [`lost ${zxid}`, `committed ${zxid}`]),
      pose(verb, subject) {
        const zxid = parseProposal(situation, subject);
        if (zxid === null || !exists(zxid))
          return { problem: ['noProposal', subject, logged().slice(-MOST_SUGGESTED)] };
        return { ...aboutProposal(situation, zxid, verb === 'lost'), deciders: indexed().decidersOf(zxid) };
      },
      statusOf(subject): CellStatus {
        const zxid = parseProposal(situation, subject);
        if (zxid === null) return 'open';
        const isAnnounced = zxid <= (observed.commits[epochOf(zxid)] ?? 0);
        if (isAnnounced || committedAt(observed, zxid) !== null || isInSnapshot(situation, zxid)) return 'committed';
        if (Object.keys(observed.commits).some((epoch) => Number(epoch) > epochOf(zxid))) return 'lost';
        const proof = whyNot(env, world, zxid, true);
        return proof === null || needsQuietStart(situation, zxid, proof.servers) ? 'open' : 'safe';
      },
    };
  },
});

/** A leader's history loses no proposal while it leads, so its first commit shows which ones it has left out. */
function indexPast(past: readonly ZabMoment[]): {
  readonly proposed: ReadonlySet<Zxid>;
  readonly decidersOf: (zxid: Zxid) => readonly ZabMoment[];
} {
  const decisions = eventsByKey(past, (moment) => factsOf(moment, 'decides').map(({ slot }) => slot));
  const hasCommitted = new Map<NodeId | null, boolean>();
  const starts = past.filter((moment) => {
    if (factsOf(moment, 'leads').length > 0) hasCommitted.set(moment.node, false);
    if (claimed(moment, 'commits').length === 0 || hasCommitted.get(moment.node) === true)
      return moment.choice === null;
    hasCommitted.set(moment.node, true);
    return true;
  });
  return {
    proposed: new Set(past.flatMap((moment) => claimed(moment, 'proposes').map(({ zxid }) => zxid))),
    decidersOf: (zxid) => [...starts, ...(decisions.get(zxid) ?? [])].sort((a, b) => a.world.seq - b.world.seq),
  };
}

function parseProposal({ env, start }: ZabSituation, text: string): Zxid | null {
  const { snapshot, counterOffset = 0 } = latest(env, start, env.self);
  const zxid = parseZxid(text, { [epochOf(snapshot.zxid)]: counterOffset });
  return zxid === null || isEpochStart(zxid) ? null : zxid;
}

/** An initial snapshot covers what was committed before the run. */
function isInSnapshot({ env, start }: ZabSituation, zxid: Zxid): boolean {
  return env.servers
    .map((id) => latest(env, start, id))
    .some(
      (disk) =>
        zxid <= disk.snapshot.zxid &&
        (has(disk, zxid) || (zxid <= disk.log.base && epochOf(zxid) === epochOf(disk.log.base))),
    );
}

function aboutProposal(
  situation: ZabSituation,
  zxid: Zxid,
  isLoss: boolean,
): Question<State, Message, Durable, ZabPhrase> {
  const { env } = situation;
  const isTooLong = env.servers.some((id) => latest(env, situation.start, id).log.txns.length > MAX_REPLAYED);
  const author = isLoss ? authorOf(env, situation.world, zxid) : undefined;
  return {
    text: ['canProposal', zxidText(zxid), isLoss],
    outcome(moment) {
      if (moment.choice === null) return isInSnapshot(situation, zxid) ? !isLoss : null;
      if (factsOf(moment, 'decides').some(({ slot }) => slot === zxid)) return !isLoss;
      if (!claimed(moment, 'commits').some(({ epoch }) => epoch > epochOf(zxid))) return null;
      const history = latest(env, moment.world, moment.node!);
      return history.log.base < zxid && !has(history, zxid) ? isLoss : null;
    },
    recall({ node, world }, outcome) {
      if (node === null) return ['inSnapshot'];
      return outcome === isLoss
        ? ['wasLost', node, latest(env, world, node).currentEpoch, world.now]
        : ['wasCommitted', node, world.now];
    },
    whyNot(world) {
      const proof = whyNot(env, world, zxid, isLoss);
      return proof && { ...proof, needsQuietStart: needsQuietStart(situation, zxid, proof.servers) };
    },
    obstacle: isTooLong ? ['tooLong', MAX_REPLAYED] : author === undefined ? null : ['mayTruncate', author],
    describe(moments) {
      const truncating = moments.filter(
        ({ packet, node }) => node !== null && packet?.message.type === 'TRUNC' && packet.from === author,
      );
      const crashed = truncating.flatMap(({ node, world }) => {
        const next = moments.find((moment) => moment.world.seq === world.seq + 1);
        return next?.choice?.type === 'crash' && next.node === node ? [node!] : [];
      });
      const route = routeOf(
        moments,
        ({ node, world }, before) =>
          has(latest(env, world, node!), zxid) && !has(latest(env, before.world, node!), zxid),
      );
      return {
        actor: route.node,
        summary: isLoss ? ['leavesOut', route, crashed] : ['commits', route],
        closing: ['proposalNow', zxidText(zxid), isLoss],
      };
    },
    tactics: zabTactics(env, zxid, isLoss),
  };
}
