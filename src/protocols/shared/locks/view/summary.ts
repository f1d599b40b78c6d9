/** The sentence above the chart, which says who thinks it holds a lock and to whom the service has granted it. */
import { joinSentences } from '#base/prose.ts';
import type { Severity, Statement } from '#model/panels/panels.ts';
import { statement } from '#protocols/shared/kit/view/panels.ts';
import type { BeliefSpan } from '#protocols/shared/locks/verify/beliefs.ts';
import { grantNamed } from '#protocols/shared/locks/verify/ledger.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import { conflict } from '#protocols/shared/locks/node/commands.ts';
import {
  believedUntil,
  distinct,
  grantFor,
  grantsInForce,
  keeperOf,
  locksOf,
  presentBeliefs,
  promisedUntil,
  victimsOf,
  waitersFor,
  type Scene,
} from './scene.ts';

const WORST_FIRST: readonly Severity[] = ['bad', 'warn', 'good', 'plain', 'muted'];

/** If there are several locks, the one in the worst state is described in full. */
export function summaryOf(scene: Scene): Statement {
  const strings = scene.strings.summary;
  const [first, ...others] = locksOf(scene)
    .map((lock) => ({ lock, ...withLateAccess(scene, lock, ofLock(scene, lock)) }))
    .toSorted((a, b) => WORST_FIRST.indexOf(a.mood) - WORST_FIRST.indexOf(b.mood));
  if (first === undefined) return statement('plain', strings.noLock);
  const rest = others.flatMap(({ lock }) => {
    const holders = distinct(grantsInForce(scene).flatMap((grant) => (grant.lock === lock ? [grant.client] : [])));
    return holders.length === 0 ? [] : [strings.other(lock, holders)];
  });
  return statement(first.mood, joinSentences([first.text, ...rest]));
}

/** A refused or harmful access comes first, until the next access or grant. */
function withLateAccess(scene: Scene, lock: string, usual: Statement): Statement {
  const { accesses, grants } = scene.observed.ledger;
  const strings = scene.strings.summary;
  const access = accesses.findLast((one) => one.lock === lock);
  if (access === undefined || (access.accepted && access.overwritten.length === 0)) return usual;
  if (grants.some((grant) => grant.lock === lock && grant.from > access.at)) return usual;
  const erased = accesses.findLast(({ op, kind }) => kind === 'write' && op === access.overwritten.at(-1));
  const late = access.accepted
    ? strings.overwrote(access, victimsOf(access), erased?.token ?? null)
    : strings.refused(keeperOf(scene), access, access.refusal!);
  const isInUse = [...presentBeliefs(scene), ...grantsInForce(scene)].some((one) => one.lock === lock);
  const text = isInUse || waitersFor(scene, lock).length > 0 ? joinSentences([late, usual.text]) : late;
  return statement(access.accepted ? 'bad' : usual.mood, text);
}

function ofLock(scene: Scene, lock: string): Statement {
  const { moment, observed } = scene;
  const strings = scene.strings.summary;
  const beliefs = presentBeliefs(scene).filter((belief) => belief.lock === lock);
  const grants = grantsInForce(scene).filter((grant) => grant.lock === lock);
  const waiters = waitersFor(scene, lock);
  const waiting = waiters.length === 0 ? [] : [strings.waiting(waiters)];
  if (beliefs.length + grants.length === 0)
    return statement('plain', joinSentences([ofFreeLock(scene, lock), ...waiting]));

  const servers = lockServers(observed.cluster);
  const server = servers.length === 1 ? servers[0]! : null;
  const holders = distinct(grants.map(({ client }) => client));
  const only = grants.length === 1 ? grants[0]! : null;
  const ungranted = beliefs.filter((belief) => grantFor(scene, belief) === undefined);
  const ended = ({ client, grant }: BeliefSpan) =>
    strings.ended(client, grantNamed(observed.ledger, grant)?.end ?? null);
  // One reader does not displace another, so in that case the summary says how the grant ended.
  const isDisplaced = (belief: BeliefSpan) =>
    !holders.includes(belief.client) && grants.some(({ mode }) => conflict(mode, belief.mode));
  const ofHolders =
    ungranted.length === 0
      ? strings.promised(server, holders, only && promisedUntil(scene, only))
      : strings.given(server, holders, only?.from ?? null);
  const ofService = [
    ...ungranted.filter((belief) => !isDisplaced(belief)).map(ended),
    ...(holders.length === 0 ? [] : [ofHolders]),
  ];
  const down = holders.filter((client) => moment.world.nodes[client]!.status === 'down');
  const twice = grants.some((a) => grants.some((b) => a.client !== b.client && conflict(a.mode, b.mode)));
  const atRisk = beliefs.some(({ doubt, client }) => doubt || moment.world.nodes[client]!.status === 'paused');
  const isWrong = twice || ungranted.some(({ doubt }) => !doubt);
  const mood = isWrong ? 'bad' : atRisk || down.length > 0 ? 'warn' : beliefs.length > 0 ? 'good' : 'plain';
  const failed = isWrong ? null : ofFailure(scene, lock, beliefs);
  const [head, next] = observed.ledger.queue.filter((place) => place.lock === lock);
  const who =
    mood === 'good' && next !== undefined && head!.id === only?.id
      ? strings.first(only.client, lock)
      : strings.sentence(ofClients(scene, lock, ungranted.length === 0 ? beliefs : ungranted), ofService);
  // The state of a paused or unsure holder matters more than a failure that the settings permit.
  const lead = failed !== null && (mood === 'good' || failed.mood === 'bad') ? failed : statement(mood, who);
  return statement(
    lead.mood,
    joinSentences([lead.text, ...(down.length === 0 ? [] : [strings.down(down)]), ...waiting, ...woken(scene, lock)]),
  );
}

/** A lock that looks healthy is not, if a property has failed while its present holders have had it. */
function ofFailure(
  { failures, properties, strings }: Scene,
  lock: string,
  beliefs: readonly BeliefSpan[],
): Statement | null {
  const failure = failures.find(
    ({ at, params }) => (params['lock'] ?? lock) === lock && beliefs.some(({ from }) => from <= at),
  );
  if (failure === undefined) return null;
  const { property, params, at, isViolation } = failure;
  const text = properties[property]?.violation(params) ?? strings.summary.wrongResult;
  return statement(isViolation ? 'bad' : 'warn', strings.summary.failed(at, text));
}

/** The stage shows each server's own copy, which may not have the release yet. */
function ofFreeLock(scene: Scene, lock: string): string {
  const { moment, observed, service, strings } = scene;
  const last = observed.ledger.grants.findLast((grant) => grant.lock === lock);
  if (last?.end?.why !== 'released' || waitersFor(scene, lock).includes(last.client)) return strings.summary.free(lock);
  const behind = lockServers(observed.cluster).filter((server) =>
    service
      .holders(moment.world.nodes[server]!)
      ?.some((one) => one.lock === lock && one.client === last.client && !one.waits),
  );
  return behind.length === 0 ? strings.summary.free(lock) : strings.summary.released(last.client, lock, behind);
}

/** Names the clients that the last handover woke, if there were several. */
function woken({ observed: { ledger }, strings }: Scene, lock: string): readonly string[] {
  const ended = ledger.grants.findLast((grant) => grant.lock === lock && grant.end !== null);
  const clients = ledger.wakeups.find((one) => one.lock === lock && one.by === ended?.id)?.clients ?? [];
  return clients.length > 1 ? [strings.summary.woken(clients.map(({ client }) => client).toSorted())] : [];
}

/** A client that is or was paused can think it holds the lock after its timer is due, so no end time is shown then. */
function ofClients(scene: Scene, lock: string, beliefs: readonly BeliefSpan[]): readonly string[] {
  const strings = scene.strings.summary;
  if (beliefs.length === 0) return [strings.nobodyBelieves(lock)];
  const isPaused = ({ client }: BeliefSpan) => scene.moment.world.nodes[client]!.status === 'paused';
  const readers = beliefs.filter((belief) => belief.mode === 'shared' && !belief.doubt && !isPaused(belief));
  const together = readers.length > 1 ? readers : [];
  const single = beliefs
    .filter((belief) => !together.includes(belief))
    .map((belief) => {
      const until = believedUntil(scene, belief);
      const hold = { ...belief, until: until !== null && until < scene.moment.world.now ? null : until };
      if (belief.doubt) return strings.unsure(hold);
      return isPaused(belief) ? strings.paused(hold) : strings.believes(hold);
    });
  const clients = together.map(({ client }) => client);
  return together.length === 0 ? single : [strings.readers(clients, lock), ...single];
}
