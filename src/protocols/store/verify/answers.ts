/** Feeds each event to the checks of responses and durability, and keeps the wrong answers that they find. */
import { withField } from '#base/copies.ts';
import { append, sequence, type Sequence } from '#base/sequence.ts';
import type { WrongAnswer } from '#model/load.ts';
import type { Draft, Effect, NodeId, OpId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import type { StoreClaims } from '#protocols/store/node/notes.ts';
import { shardOfNode } from '#protocols/store/node/topology.ts';
import type { Item, Operation } from '#protocols/store/node/wire.ts';
import {
  forgetEpoch,
  NO_WRITES,
  recordAcknowledged,
  recordRestore,
  recordTakeover,
  type Durability,
} from './durability.ts';
import {
  abandonRequests,
  beginRequest,
  checkResponse,
  endRequest,
  NO_RESPONSES,
  requestOf,
  type ResponseProblem,
  type Responses,
} from './responses.ts';

/** Further wrong answers are only counted. */
const MOST_LISTED = 100_000;

export type Problem = ResponseProblem | 'lost-write' | 'lost-update';

/** The property that each problem violates. */
export const PROPERTY_OF = {
  'stale-read': 'NoStaleReads',
  'lost-write': 'AcknowledgedWritesSurvive',
  'lost-update': 'NoLostUpdates',
  'write-out-of-order': 'ValidResponses',
  'applied-twice': 'ValidResponses',
  'unknown-value': 'ValidResponses',
  'refused-write-applied': 'ValidResponses',
} as const satisfies { readonly [problem in Problem]: string };

/** `value` is what the request returned, and `newer` what it should at least have seen. */
export type AnswerParams = {
  readonly problem: Problem;
  readonly id: OpId;
  readonly value: OpId | null;
  readonly newer: OpId | null;
};

export interface Answers extends Responses, Readonly<Durability> {
  readonly counts: { readonly [property: string]: number };
  readonly listed: Sequence<WrongAnswer>;
  /** For each property, the first wrong answer of the latest event that had one. */
  readonly latest: { readonly [property: string]: WrongAnswer };
  /** Once the network has duplicated a message, one copy of a request can be refused and the other executed. */
  readonly hasDuplicates: boolean;
}

export const NO_ANSWERS: Answers = {
  ...NO_RESPONSES,
  ...NO_WRITES,
  counts: {},
  listed: sequence(),
  latest: {},
  hasDuplicates: false,
};

/** Listing the fields is faster than a spread. */
function draftOf(answers: Answers): Draft<Answers> {
  const { newest, ledgers, restores, takeovers, writes, counts, listed, latest, hasDuplicates } = answers;
  return { newest, ledgers, restores, takeovers, writes, counts, listed, latest, hasDuplicates };
}

export function observeAnswers(before: Answers, moment: Moment): Answers {
  const { node, choice, effects, world } = moment;
  let next: Draft<Answers> | null = null;
  if (choice?.type === 'restart' && choice.disk !== undefined && shardOfNode(choice.node) !== null)
    forgetEpoch((next ??= draftOf(before)), shardOfNode(choice.node)!);
  for (const effect of effects) {
    if (effect.type === 'invoke')
      beginRequest((next ??= draftOf(before)), node!, effect.op, effect.command as Operation, world.seq);
    else if (effect.type === 'reply') onReply((next ??= draftOf(before)), moment, node!, effect);
    else if (effect.type === 'fact' && effect.fact.type === 'claims') {
      const { claim, with: params } = effect.fact;
      if (claim !== 'takes-over' && claim !== 'restores') continue;
      next ??= draftOf(before);
      const lost =
        claim === 'restores'
          ? recordRestore(next, params as StoreClaims['restores'])
          : recordTakeover(next, params as StoreClaims['takes-over']);
      for (const { value } of lost) report(next, moment, { problem: 'lost-write', id: value, value, newer: null });
    }
  }
  if (node !== null && node in before.ledgers && world.nodes[node]!.state === null)
    abandonRequests((next ??= draftOf(before)), node, world.seq);
  if (!before.hasDuplicates && (world.network.duplicate > 0 || choice?.type === 'duplicate'))
    (next ??= draftOf(before)).hasDuplicates = true;
  return next ?? before;
}

type ReplyEffect = Extract<Effect<never, never>, { readonly type: 'reply' }>;

/** A second response to a request is left to the load generator's own property. */
function onReply(all: Draft<Answers>, moment: Moment, client: NodeId, reply: ReplyEffect): void {
  const id = reply.op;
  const request = requestOf(all, client, id);
  if (request === undefined) return;
  const outcome = reply.outcome === 'fail' && all.hasDuplicates ? 'unknown' : reply.outcome;
  if (outcome === 'ok') {
    const item = reply.result as Item | null;
    const [problem, value] = [checkResponse(all, id, request, item), item?.value ?? null];
    if (problem !== null) report(all, moment, { problem, id, value, newer: request.floor?.value ?? null });
    if (request.isWrite && item?.update?.read !== item?.update?.replaced)
      report(all, moment, { problem: 'lost-update', id, value, newer: null });
    if (request.isWrite && value === id && recordAcknowledged(all, item!))
      report(all, moment, { problem: 'lost-write', id, value, newer: null });
  } else if (outcome === 'fail' && request.version !== null)
    report(all, moment, { problem: 'refused-write-applied', id, value: id, newer: null });
  endRequest(all, client, request.number, outcome, moment.world.seq);
}

function report(all: Draft<Answers>, { world: { now: at, seq } }: Moment, params: AnswerParams): void {
  const property = PROPERTY_OF[params.problem];
  const wrong: WrongAnswer = { at, seq, property, params };
  all.counts = withField(all.counts, property, (all.counts[property] ?? 0) + 1);
  if (all.latest[property]?.seq !== seq) all.latest = withField(all.latest, property, wrong);
  if (all.listed.length < MOST_LISTED) all.listed = append(all.listed, wrong);
}
