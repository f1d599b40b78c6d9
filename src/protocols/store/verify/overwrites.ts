/**
 * Finds the lost updates that no response shows. A request can time out, or its client can crash, and its write can still
 * overwrite another user's update.
 */
import { lookUp, withEntry } from '#base/persistent-map.ts';
import type { Draft, OpId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import type { StoreClaims } from '#protocols/store/node/notes.ts';
import { lostUpdateCause } from './causes.ts';
import { report, type AnswerParams, type Answers, type Context } from './findings.ts';
import { findRequest } from './responses.ts';

/** A leader reports the write again for every call that repeats it. */
export function recordOverwrites(all: Draft<Answers>, context: Context, claim: StoreClaims['overwrites']): void {
  for (const { id, key } of claim.writes) {
    if (lookUp(all.overwrites, id) !== undefined) continue;
    const cause = lostUpdateCause(all, context.config, key);
    const params: AnswerParams = { problem: 'lost-update', id, key, value: id, newer: null, cause };
    all.overwrites = withEntry(all.overwrites, id, params);
    const status = findRequest(all, id)?.status;
    if (status === 'unknown' || status === 'fail') report(all, context.moment, params);
  }
}

/** Call this when a request ends without success. */
export function reportOverwrite(all: Draft<Answers>, moment: Moment, id: OpId): void {
  const params = lookUp(all.overwrites, id);
  if (params !== undefined) report(all, moment, params);
}
