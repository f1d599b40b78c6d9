/** How the checks of format 7 differed. With all rules on, an operator's command or a loss excused every later failure. */
import { items } from '#base/sequence.ts';
import type { OlderChecks } from '#model/older-checks.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import type { Durable, State } from '#protocols/primary-backup/node/state.ts';
import { isFaultFree } from '#protocols/shared/kit/verify/premises.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { lossReason, type Cause, type Relied } from './guarantees.ts';
import { claimed, type Ledger, type Observed } from './observer.ts';
import { SAME_OPTIONS } from './properties.ts';

/** A switchover counted as a manual promotion. */
type Older = Observed & Partial<Readonly<Record<'wasOperated' | 'isManual' | 'hasLost', boolean>>>;

function wasExcused(observed: Older, entry: Relied, cause: Cause): boolean {
  const { current, policy, risks, off, writes, wasOperated = false, isManual = false } = observed;
  if (cause === 'discarded' && policy!.promotionApplies && entry.weakness === null) return false;
  const isSame = ({ index, branch }: Relied): boolean => index === entry.index && branch === entry.branch;
  const write = entry.weakness === null ? entry : (items(writes.all).find(isSame) ?? entry);
  const how = isManual && cause === current!.cause ? 'operator' : cause;
  const known = { ...risks, operator: wasOperated, crashLoss: risks.crashLoss || cause === 'restart' };
  return (off.length === 0 || how !== cause) && lossReason(write, current!.node, how, policy!, known) !== null;
}

const allExcused = (observed: Older, { fresh }: Ledger): boolean =>
  fresh.every((entry) => entry.reason !== null || wasExcused(observed, entry, entry.cause));

export const olderChecks: OlderChecks<State, Message, Durable, Older> = {
  missed: {
    AcknowledgedWritesSurvive: (_params, observed) => allExcused(observed, observed.writes),
    ReadValuesSurvive: (_params, observed) => allExcused(observed, observed.reads),
    StateMatchesLog: (params) => 'op' in params,
    OnePrimary({ node, epoch }, observed) {
      const { pending, current, policy, risks, off, wasOperated, isManual } = observed;
      const isUnfenced = policy!.fencing !== 'lease' || isManual || (off.length === 0 && (wasOperated || risks.clock));
      const isUnsafe = (write: Relied | null) => write?.node === node && wasExcused(observed, write!, current!.cause);
      return epoch !== undefined || (isUnfenced && Object.values(pending).some(isUnsafe));
    },
    ReadYourWrites(_params, { current, off, hasLost = false }, moment) {
      const { role, env } = memoryOf(moment.world.nodes[moment.node!])!;
      const isMajority = claimed(moment, 'read').some(({ concern }) => concern === 'majority');
      const mayLag = role === 'primary' ? env.self !== current?.node || isMajority : !env.config['readYourWrites'];
      return mayLag || (off.length === 0 && hasLost);
    },
    ReplicasCatchUp({ node, primary }, { off, wasOperated = false }, { world }) {
      const state = memoryOf(world.nodes[String(node)])!;
      const isAstray = wasOperated && (state.primary !== primary || off.length === 0);
      return state.blocked !== null || isAstray || !isFaultFree(world, 100, 1.1);
    },
  },
  partsOf(property) {
    if (property.name !== 'ReadYourWrites') return {};
    // A write at a replica excused a read only if that write had already been reported as lost.
    return {
      exemption: (params, observed, moment) =>
        params['reason'] === 'replica-write' && !observed.hasLost
          ? null
          : property.exemption!(params, observed, moment),
    };
  },
  adjust(observed, before, moment) {
    const [promotion] = claimed(moment, 'promoted');
    const isManual = promotion === undefined ? before.isManual === true : promotion.by === 'operator';
    const isCommand = moment.effects.some(
      (one) =>
        one.type === 'note' &&
        one.note === 'command-done' &&
        /^\s*(follow|rewind|rebuild|set|shutdown\s+follow)\b/i.test(String(one.with['command'])),
    );
    // A client's earlier writes still counted after it had restarted.
    const own = { ...before.own, ...observed.own };
    const next = { ...observed, own, isManual, wasOperated: before.wasOperated || isManual || isCommand };
    return { ...next, hasLost: before.hasLost || (next.writes.fresh.length > 0 && allExcused(next, next.writes)) };
  },
  assumptions: [
    {
      kind: SAME_OPTIONS.kind,
      except: SAME_OPTIONS.except!,
      isBrokenBy: ({ choice }) =>
        choice?.type === 'request' &&
        /^\s*(set|follow|rebuild)\b|\bw=['"]?\d|^\s*get .*\b(local|majority)\b/i.test(choice.command),
    },
  ],
};
