/** The writes that were applied more than once, because the network duplicated their requests. */
import { conclusionStrings } from '#app/narration/rounds/strings/en-conclusion.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import type { EndOfRun, Statement } from '#model/story/conclusion.ts';
import type { OpId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { requestIn } from './request-path.ts';
import type { Account } from './writes.ts';

/** By operation, the last event in which a server handled another copy of one request. A retry is a different request. */
function duplicatedIn(moments: readonly Moment[]): ReadonlyMap<OpId, number> {
  const handled = new Set<string>();
  const duplicated = new Map<OpId, number>();
  for (const { node, packet, world } of moments) {
    const op = node === null || packet === null ? null : requestIn(packet);
    if (op === null) continue;
    const request = `${op} ${packet!.seq} ${node}`;
    if (handled.has(request)) duplicated.set(op, world.seq);
    handled.add(request);
  }
  return duplicated;
}

export function tellRepeats({ language }: Voice, accounts: readonly Account[], end: EndOfRun): readonly Statement[] {
  const repeated = accounts.filter(({ executions = 1 }) => executions > 1);
  if (repeated.length === 0) return [];
  const duplicated = duplicatedIn(end.moments);
  const all = repeated.filter(({ write }) => duplicated.has(write.op));
  const last = all.findLast(({ write }) => !end.background.has(write.op)) ?? all.at(-1);
  if (last === undefined) return [];
  const strings = conclusionStrings[language];
  const text = strings.appliedAgain(last.name, last.executions!, all.length - 1);
  // A duplicate that came before the user's last request belongs to an earlier experiment.
  if (duplicated.get(last.write.op)! < (end.lastRequest?.invoked.seq ?? 0))
    return [{ rank: 'state', kind: 'failure', text }];
  const lacksSessions = end.scenario.config['sessions'] === false;
  return [{ rank: 'loss', kind: 'failure', text, ...(lacksSessions && { sequel: strings.sessionsPrevent }) }];
}
