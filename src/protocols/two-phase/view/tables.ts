/**
 * The tables: the disks, measured and expected costs, locks with their holders and waiting transactions, and the
 * stores.
 */
import { toObject } from '#base/key-table.ts';
import { joinPhrases, joinSentences, withRemark } from '#base/prose.ts';
import type { TableCell, TablePanel } from '#model/panels/panels.ts';
import type { Env } from '#model/protocol.ts';
import { compareNodes } from '#model/strings/en-phrases.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { latestOf } from '#protocols/shared/kit/verify/records.ts';
import { runningServers } from '#protocols/shared/kit/verify/running.ts';
import { contentsText, tablePanel } from '#protocols/shared/kit/view/panels.ts';
import type { LockClaim } from '#protocols/shared/transactions/node/locks.ts';
import { numberIn } from '#protocols/shared/transactions/node/placement.ts';
import { transactionOf, type KnownTransaction, type TwoPhaseObserved } from '#protocols/two-phase/verify/observer.ts';
import { logOf, memoryOf, writtenOf, type TwoPhaseMoment } from '#protocols/two-phase/verify/records.ts';
import type { Timeline } from '#protocols/two-phase/verify/timeline.ts';
import { acceptorsIn, participantsIn, presumption, booleanSetting } from '#protocols/two-phase/node/settings.ts';
import type { LogRecord } from '#protocols/two-phase/node/state.ts';
import type { ViewStrings } from '#protocols/two-phase/strings/en-view.ts';
import { measuredCost, costReasons, expectedCost, type Cost } from './costs.ts';
import { outcomeOf } from './outcome.ts';

type Rows = TablePanel['rows'];

/** How many recent transactions are shown per acceptor. */
const ACCEPTED = 3;

export function tables(
  { world }: TwoPhaseMoment,
  observed: TwoPhaseObserved,
  strings: ViewStrings,
): readonly TablePanel[] {
  const { none } = strings;
  const up = runningServers(world);
  const env = up[0]?.[1].env;
  const costs: Rows = observed.timelines.toReversed().flatMap((timeline) => {
    const known = transactionOf(observed, timeline.tid);
    if (env === undefined || known === undefined) return [];
    const outcome = outcomeOf(world, known, timeline)?.outcome ?? null;
    return [costsRow(env, { ...known, outcome }, timeline, strings)];
  });
  const claims = (of: readonly LockClaim[]) =>
    joinPhrases(of.map(({ tid, mode }) => withRemark(tid, strings.modes[mode]))) || none;
  const locks: Rows = up.flatMap(([node, state]) =>
    Object.entries(state.locks).map(([key, { held, waiting }]) => {
      const epoch = held[0] === undefined ? null : numberIn(held[0].tid);
      return { node, cells: [{ text: key, epoch }, node, claims(held), claims(waiting)] };
    }),
  );
  const logs: Rows = Object.entries(world.nodes).flatMap(([node, record]) => {
    const { forced, unforced } = logOf(record);
    const soft = { text: recordsText(unforced, strings), mood: unforced.length === 0 ? 'muted' : 'warn' } as const;
    return writtenOf(record) === null ? [] : [{ node, cells: [node, recordsText(forced, strings), soft] }];
  });
  const stores: Rows = Object.entries(world.nodes).flatMap(([node, record]) => {
    const state = memoryOf(record);
    const store = toObject(latestOf(record)?.store);
    const owns = state === null ? Object.keys(store).length > 0 : participantsIn(state.env).includes(node);
    return owns ? [{ node, cells: [node, contentsText(store, none)] }] : [];
  });
  const acceptors: Rows = up.flatMap(([node, state]) =>
    (acceptorsIn(state.env).includes(node) ? state.acceptor : [])
      .slice(-ACCEPTED)
      .toReversed()
      .map(([tid, { promised, accepted }]) => {
        const alike = Map.groupBy(
          Object.keys(accepted).toSorted(compareNodes),
          (voter) => `${accepted[voter]!.vote} ${accepted[voter]!.ballot}`,
        );
        const votes = [...alike.values()].map((voters) => {
          const { vote, ballot } = accepted[voters[0]!]!;
          return strings.ballots.accepted(
            joinPhrases(voters),
            strings.votes[vote],
            ballot === 0 ? '0' : ballotLabel(ballot),
          );
        });
        return {
          node,
          cells: [node, { text: tid, epoch: numberIn(tid) }, ballotLabel(promised), votes.join(' · ') || none],
        };
      }),
  );
  return [
    tablePanel(strings, 'costs', ['transaction', 'messages', 'coordinator', 'participants', 'why'], costs),
    tablePanel(strings, 'locks', ['key', 'server', 'holder', 'waiting'], locks),
    tablePanel(strings, 'logs', ['server', 'onDisk', 'notForced'], logs),
    tablePanel(strings, 'stores', ['server', 'contents'], stores),
    ...(env !== undefined && booleanSetting(env, 'paxosCommit')
      ? [tablePanel(strings, 'acceptors', ['server', 'transaction', 'promised', 'accepted'], acceptors)]
      : []),
  ];
}

/** Three figures, each measured and expected, and why they differ. */
function costsRow(
  env: Env,
  known: KnownTransaction,
  timeline: Timeline,
  { costs: says, none }: ViewStrings,
): Rows[number] {
  const { tid, number, outcome, participants: all } = known;
  const figures = ({ messages, coordinator, participants }: Cost) => [
    String(messages),
    says.writes(coordinator),
    says.writes(participants),
  ];
  const book = outcome === null ? null : figures(expectedCost(env, outcome, all.length));
  const cells = figures(measuredCost(timeline)).map((is, place) => ({ is, right: book?.[place] ?? none }));
  const found = costReasons(env, known, timeline);
  const variant = says.variant(presumption(env), booleanSetting(env, 'paxosCommit'));
  const because = joinSentences(found.map((reason) => says.reasons[reason.why](reason))) || says.other(variant);
  const why = cells.every(({ is, right }) => is === right) ? says.expected(variant) : because;
  return {
    node: null,
    cells: [
      { text: tid, epoch: number },
      // The figures always differ until the transaction has finished.
      ...cells.map(({ is, right }): TableCell => ({
        text: `${is} / ${right}`,
        mood: timeline.over === null || book === null || is === right ? 'plain' : 'warn',
      })),
      says.remark(outcome, book === null ? says.reasons.running() : why),
    ],
  };
}

/** How many recent log records are shown. */
const SHOWN = 8;

export function recordsText(log: readonly LogRecord[], { none, record }: ViewStrings): string {
  const latest = log.slice(-SHOWN).map((entry) => record(entry));
  return log.length === 0 ? none : `${log.length > SHOWN ? '… ' : ''}${latest.join(' · ')}`;
}
