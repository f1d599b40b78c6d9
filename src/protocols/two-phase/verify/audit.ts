/** The audit of two-phase commit: no key stays locked, and each has the value that the committed transactions give it. */
import type { Rng } from '#base/rng.ts';
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { Operation } from '#model/operation.ts';
import { parsePlan } from '#model/text.ts';
import type { Planned } from '#model/trace.ts';
import { leavesMajority } from '#protocols/shared/client/verify/audit.ts';
import { timesLongest } from '#protocols/shared/kit/verify/audit.ts';
import { operationsOnKey } from '#protocols/shared/kit/verify/operations-by-key.ts';
import { keysAcross, ownerOf } from '#protocols/shared/transactions/node/placement.ts';
import { transactionAudit } from '#protocols/shared/transactions/verify/audit.ts';
import { heuristicIn, isHeuristic } from '#protocols/two-phase/node/operator.ts';
import { acceptorsIn, coordinatorsIn, participantsIn } from '#protocols/two-phase/node/settings.ts';

export function twoPhaseAudit(run: AuditedRun): AuditPlan {
  const { env } = run;
  let guesses: readonly Guess[] | undefined;
  return {
    ...transactionAudit(run),
    correctResult: (key, result) =>
      transactionAudit({ ...run, operations: operationsOn(run, key, (guesses ??= guessesIn(run))) }).correctResult!(
        key,
        result,
      ),
    drill: { risks: 'HeuristicDamage', plan: (rng) => heuristicDrill(rng, run) },
    patience:
      timesLongest(run, 10, 'voteTimeout', 'prepareTimeout', 'lockTimeout', 'decisionTimeout', 'resendAfter') + 5_000,
    servers: coordinatorsIn(env),
    survivesPowerFailure: true,
    // Only Paxos Commit can finish the transactions of a coordinator that stays down.
    tolerates: (down) =>
      env.config['paxosCommit'] === true &&
      !participantsIn(env).some((id) => down.includes(id)) &&
      coordinatorsIn(env).some((id) => !down.includes(id)) &&
      leavesMajority(acceptorsIn(env), down),
  };
}

type Guess = ReturnType<typeof guessesIn>[number];

/** The heuristic decisions that operators have asked for. */
function guessesIn({ operations, actions, began }: AuditedRun) {
  const direct = actions.flatMap((action) => {
    if (action.type !== 'request') return [];
    const command = heuristicIn(action.command);
    return command?.node === null ? { ...command, node: action.node, until: began } : [];
  });
  const requested = operations.flatMap(({ command, returned }) =>
    isHeuristic(command) && returned?.outcome !== 'fail'
      ? { ...command, until: returned?.outcome === 'ok' ? returned.seq : Infinity }
      : [],
  );
  return [...direct, ...requested];
}

/** The outcome of a transaction counts as unknown if the key's owner may have been given the opposite heuristic decision. */
function operationsOn({ env, operations }: AuditedRun, key: string, all: readonly Guess[]): readonly Operation[] {
  const guesses = all.filter(({ node }) => node === ownerOf(key, participantsIn(env)));
  return operationsOnKey(operations, key).map((operation) => {
    const { op, invoked, returned } = operation;
    const opposite = returned?.outcome === 'ok' ? 'abort' : 'commit';
    const mayDiffer = guesses.some(
      ({ decision, tid, until }) => decision === opposite && invoked.seq <= until && (tid?.split('/')[0] ?? op) === op,
    );
    return mayDiffer ? { ...operation, returned: null } : operation;
  });
}

/** The coordinator is cut off during each of a few transactions, and another client decides for a participant. */
function heuristicDrill(rng: Rng, { env, world }: AuditedRun): readonly Planned[] {
  const participants = participantsIn(env);
  const [coordinator] = coordinatorsIn(env);
  const links = participants.filter((id) => id !== coordinator).map((id) => `${coordinator}>${id}`);
  if (links.length === 0) return [];
  const [writer, operator = writer] = Object.keys(world.nodes).filter((id) => !env.servers.includes(id));
  const writeAll = (at: number) =>
    `${at} request ${writer}>${coordinator} ${keysAcross(participants)
      .map((key) => `put ${key} drill${at}`)
      .join('; ')}`;
  const lines = ['0 latency 10ms', '0 duplication 30%'];
  for (let at = 0; at < 2_400; at += 600) {
    const node = rng.pick(participants);
    lines.push(
      writeAll(at),
      // PREPARE has arrived by now.
      `${at + 45} ${rng.once(3) ? `crash ${coordinator}` : `cut ${links.join()}`}`,
      `${at + 45} request ${operator} heuristic ${node} ${rng.pick(['commit', 'abort'])}`,
      ...(rng.once(3) ? [`${at + 150} crash ${node}`, `${at + 150} restart ${node}`] : []),
      `${at + 350} heal`,
      `${at + 350} restart ${coordinator}`,
    );
  }
  // An operator guesses in order to free a key. The next write to it is fast enough to finish before the outcome arrives.
  const freed = rng.pick(keysAcross(participants));
  lines.push(
    writeAll(2_400),
    `2445 cut ${links.join()}`,
    `2445 request ${operator} heuristic ${ownerOf(freed, participants)} commit`,
    '2600 latency 1ms',
    '2600 heal',
    `2600 request ${operator}>${coordinator} put ${freed} freed`,
    '2900 latency 10ms',
  );
  return parsePlan(lines.join('\n'));
}
