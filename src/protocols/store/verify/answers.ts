/** Feeds each event to the checks of responses and durability. */
import type { Draft, Effect, OpId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import type { StoreClaims } from '#protocols/store/node/notes.ts';
import type { StoreConfig } from '#protocols/store/node/settings.ts';
import { CACHE, MONITOR, shardOfNode } from '#protocols/store/node/topology.ts';
import type { Item, Operation } from '#protocols/store/node/wire.ts';
import { contradictionCause, lostUpdateCause, staleReadCause } from './causes.ts';
import { auditLeaders, checkAcknowledged, forgetEpoch, recordRestore, recordTakeover } from './durability.ts';
import { draftOf, report, type Answers, type Cause, type Problem } from './findings.ts';
import {
  abandonRequests,
  beginRequest,
  changeRequest,
  checkValue,
  compareItems,
  endRequest,
  findRequest,
  openRequest,
  type Contradiction,
} from './responses.ts';

type EffectOf<T> = Extract<Effect<unknown, unknown>, { readonly type: T }>;

const REFUSED_BUT_READ: Contradiction = { problem: 'refused-write-applied', other: null };

export function observeAnswers(before: Answers, moment: Moment, config: StoreConfig): Answers {
  const { node, choice, effects, world } = moment;
  let next: Draft<Answers> | null = null;
  if (choice?.type === 'restart' && choice.disk !== undefined && shardOfNode(choice.node) !== null)
    forgetEpoch((next ??= draftOf(before)), shardOfNode(choice.node)!);
  if (!before.hasDuplicates && (world.network.duplicate > 0 || choice?.type === 'duplicate'))
    (next ??= draftOf(before)).hasDuplicates = true;
  for (const effect of effects) {
    if (effect.type === 'invoke')
      beginRequest((next ??= draftOf(before)), node!, effect.op, effect.command as Operation);
    else if (effect.type === 'reply') onReply((next ??= draftOf(before)), moment, config, effect);
    else if (effect.type === 'note') {
      if (isWatched(effect, node)) onNote((next ??= draftOf(before)), moment, config, effect);
    } else if (effect.type === 'fact' && effect.fact.type === 'claims') {
      const { claim, with: params } = effect.fact;
      if (claim === 'takes-over')
        recordTakeover((next ??= draftOf(before)), { moment, config }, params as StoreClaims['takes-over']);
      else if (claim === 'restores')
        recordRestore((next ??= draftOf(before)), { moment, config }, params as StoreClaims['restores']);
    }
  }
  if (node !== null && node in before.ledgers && world.nodes[node]!.state === null)
    abandonRequests((next ??= draftOf(before)), node);
  return next ?? before;
}

function isWatched({ note }: EffectOf<'note'>, node: Moment['node']): boolean {
  return node === CACHE ? note === 'cache-hit' : node === MONITOR && (note === 'ends-move' || note === 'ends-restore');
}

function onNote(all: Draft<Answers>, moment: Moment, config: StoreConfig, effect: EffectOf<'note'>): void {
  if (effect.note !== 'cache-hit') return auditLeaders(all, { moment, config });
  const id = effect.with['id'] as OpId;
  if (findRequest(all, id)?.status === 'open') changeRequest(all, id, { status: 'cached' });
}

/** A second response to a request is left to the load generator's own property. */
function onReply(all: Draft<Answers>, moment: Moment, config: StoreConfig, reply: EffectOf<'reply'>): void {
  const { op: id, outcome } = reply;
  const request = openRequest(all, moment.node!, id);
  if (request === undefined) return;
  const { key, isWrite, floor } = request;
  const item = outcome === 'ok' ? (reply.result as Item | null) : request.item;
  const fail = (problem: Problem, cause: Cause | null, newer: Item | null = null) =>
    report(all, moment, { problem, id, key, value: item?.value ?? null, newer: newer?.value ?? null, cause });
  const isRefusedButRead = outcome === 'fail' && item !== null;
  const wrong = outcome === 'ok' ? checkValue(all, id, request, item) : isRefusedButRead ? REFUSED_BUT_READ : null;
  if (wrong !== null) fail(wrong.problem, contradictionCause(all, config, wrong, item), wrong.other);
  const isKnown = wrong?.problem !== 'unknown-value';
  endRequest(all, moment.node!, request, outcome, isKnown ? item : request.item);
  if (outcome !== 'ok' || !isKnown) return;
  if (isWrite) {
    if (item!.update?.read !== item!.update?.replaced) fail('lost-update', lostUpdateCause(all, config, item!));
    checkAcknowledged(all, { moment, config }, key, item!);
  } else if (compareItems(item, floor) < 0) fail('stale-read', staleReadCause(all, config, request), floor);
}
