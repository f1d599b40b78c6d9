/** What became of the updates to the resource: whether it was harmed, or its check protected it. */
import type { Statement } from '#model/story/conclusion.ts';
import type { Millis } from '#model/protocol.ts';
import { claims } from '#protocols/shared/kit/verify/properties.ts';
import type { Access, LockClaims } from '#protocols/shared/locks/node/claims.ts';
import { resourceOf } from '#protocols/shared/locks/node/cluster.ts';
import type { LockCommand } from '#protocols/shared/locks/node/commands.ts';
import type { CycleNotes } from '#protocols/shared/locks/node/notes.ts';
import type { ResourceDisk } from '#protocols/shared/locks/node/resource.ts';
import { protectionOf } from '#protocols/shared/locks/node/settings.ts';
import { grantNamed } from '#protocols/shared/locks/verify/ledger.ts';
import { rankAt, tellLoss, type LockEnding } from './ending.ts';

type TimedAccess = Access & { readonly at: Millis };

/** Each update's write or refusal. The ledger keeps only the latest, and a replicated resource reports each several times. */
function outcomesIn({ moments }: LockEnding): readonly TimedAccess[] {
  const found = new Map<string, TimedAccess>();
  for (const moment of moments)
    for (const change of claims<LockClaims['locks']>(moment, 'locks').flatMap(({ changes }) => changes))
      if (change.type === 'accessed' && (change.kind === 'write' || !change.accepted) && !found.has(change.op))
        found.set(change.op, { ...change, at: moment.world.now });
  return [...found.values()];
}

function storedUpdates({ world, observed: { cluster } }: LockEnding, writes: readonly Access[]): ReadonlySet<string> {
  const disk = world.nodes[resourceOf(cluster) ?? '']?.durable as ResourceDisk | null | undefined;
  const lists =
    protectionOf(cluster) === 'transaction' ? Object.fromEntries(writes.map((one) => [one.lock, one])) : disk?.items;
  return new Set(Object.values<{ readonly value: string }>(lists ?? {}).flatMap(({ value }) => value.split(' ')));
}

/** How the client had lost its lock before this access, if it had. */
function lossBefore(end: LockEnding, access: TimedAccess): string | null {
  const grant = grantNamed(end.observed.ledger, access.grant);
  return grant?.end != null && grant.end.at <= access.at ? tellLoss(end, grant) : null;
}

/** `verdict` is the harm or the refusal, if there was one. */
export function tellUpdates(end: LockEnding): Record<'verdict' | 'stored' | 'abandoned', readonly Statement[]> {
  const { strings, lastRequest } = end;
  const outcomes = outcomesIn(end);
  const writes = outcomes.filter(({ accepted }) => accepted);
  const stored = storedUpdates(end, writes);
  const lost = writes.filter(({ op }) => !stored.has(op));
  const abandoned = tellAbandoned(end, outcomes);
  if (lost.length > 0) return { verdict: [tellHarm(end, lost, writes)], stored: [], abandoned };
  const refused = outcomes.findLast(({ accepted }) => !accepted);
  const own = writes.find(({ op }) => op === lastRequest?.op);
  const text = strings.stored((own ? [own] : writes).map(({ client }) => client));
  return {
    verdict: refused === undefined ? [] : [tellRefusal(end, refused)],
    stored: writes.length === 0 ? [] : [{ rank: own ? 'result' : 'state', kind: 'succeeded', text }],
    abandoned,
  };
}

function tellHarm(end: LockEnding, lost: readonly Access[], writes: readonly TimedAccess[]): Statement {
  const { client, op } = lost.at(-1)!;
  const eraser = writes.findLast(({ overwritten }) => overwritten.includes(op));
  const sequel = eraser && lossBefore(end, eraser);
  const text = end.strings.lostUpdate(client, eraser?.client ?? null, Boolean(sequel), lost.length);
  return { rank: 'harm', kind: 'lost', text, about: ['NoLostUpdate'], ...(sequel && { sequel }) };
}

function tellRefusal(end: LockEnding, access: TimedAccess): Statement {
  const sequel = lossBefore(end, access);
  const { strings, observed } = end;
  const grant = grantNamed(observed.ledger, access.grant);
  if (grant !== undefined && (grant.end?.at ?? Infinity) > access.at)
    return { rank: rankAt(end, access.at), kind: 'lost', text: strings.refused(access) };
  const text = strings.fenced(protectionOf(observed.cluster), access);
  return { rank: rankAt(end, access.at), kind: 'succeeded', text, ...(sequel && { sequel }) };
}

/** The clients whose latest update ended without a write, after a crash or because they gave it up. */
function tellAbandoned(end: LockEnding, outcomes: readonly Access[]): readonly Statement[] {
  const { operations, moments, strings, observed } = end;
  return observed.cluster.clients.flatMap((client): readonly Statement[] => {
    const update = operations.findLast((one) => one.client === client);
    if (update === undefined || outcomes.some(({ op }) => op === update.op)) return [];
    if ((update.command as LockCommand).op !== 'cycle') return [];
    if (update.returned === null) {
      const crash = moments.slice(update.invoked.seq).find(({ world }) => world.nodes[client]!.status === 'down');
      return crash
        ? [{ rank: rankAt(end, crash.world.now), kind: 'lost', text: strings.abandoned.crashed(client) }]
        : [];
    }
    const { effects, world } = moments[update.returned.seq]!;
    const note = effects.find((effect) => effect.type === 'note' && effect.note === 'ends-cycle');
    if (note?.type !== 'note') return [];
    const why = (note.with as CycleNotes['ends-cycle']).why === 'lost' ? 'lost' : 'timeout';
    return [{ rank: rankAt(end, world.now), kind: 'lost', text: strings.abandoned[why](client) }];
  });
}
