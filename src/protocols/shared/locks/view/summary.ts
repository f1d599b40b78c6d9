/** The sentence above the chart, which says who thinks it holds a lock and to whom the service has granted it. */
import { joinSentences } from '#base/prose.ts';
import type { Severity, Statement } from '#model/panels.ts';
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
  locksOf,
  presentBeliefs,
  promisedUntil,
  waitersFor,
  type Scene,
} from './scene.ts';

const WORST_FIRST: readonly Severity[] = ['bad', 'warn', 'good', 'plain', 'muted'];

/** If there are several locks, the one in the worst state is described in full. */
export function summaryOf(scene: Scene): Statement {
  const strings = scene.strings.summary;
  const [first, ...others] = locksOf(scene)
    .map((lock) => ({ lock, ...ofLock(scene, lock) }))
    .toSorted((a, b) => WORST_FIRST.indexOf(a.mood) - WORST_FIRST.indexOf(b.mood));
  if (first === undefined) return statement('plain', strings.noLock);
  const rest = others.flatMap(({ lock }) => {
    const holders = distinct(grantsInForce(scene).flatMap((grant) => (grant.lock === lock ? [grant.client] : [])));
    return holders.length === 0 ? [] : [strings.other(lock, holders)];
  });
  return statement(first.mood, joinSentences([first.text, ...rest]));
}

function ofLock(scene: Scene, lock: string): Statement {
  const { moment, observed } = scene;
  const strings = scene.strings.summary;
  const beliefs = presentBeliefs(scene).filter((belief) => belief.lock === lock);
  const grants = grantsInForce(scene).filter((grant) => grant.lock === lock);
  const waiters = waitersFor(scene, lock);
  const waiting = waiters.length === 0 ? [] : [strings.waiting(waiters)];
  if (beliefs.length + grants.length === 0) return statement('plain', joinSentences([strings.free(lock), ...waiting]));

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
  const text = joinSentences([
    strings.sentence(ofClients(scene, lock, ungranted.length === 0 ? beliefs : ungranted), ofService),
    ...(down.length === 0 ? [] : [strings.down(down)]),
    ...waiting,
  ]);

  const twice = grants.some((a) => grants.some((b) => a.client !== b.client && conflict(a.mode, b.mode)));
  if (twice || ungranted.some(({ doubt }) => !doubt)) return statement('bad', text);
  const atRisk = beliefs.some(({ doubt, client }) => doubt || moment.world.nodes[client]!.status === 'paused');
  return statement(atRisk || down.length > 0 ? 'warn' : beliefs.length > 0 ? 'good' : 'plain', text);
}

/** A paused client keeps thinking it holds the lock after its timer is due, so no end time is shown for it. */
function ofClients(scene: Scene, lock: string, beliefs: readonly BeliefSpan[]): readonly string[] {
  const strings = scene.strings.summary;
  if (beliefs.length === 0) return [strings.nobodyBelieves(lock)];
  const isPaused = ({ client }: BeliefSpan) => scene.moment.world.nodes[client]!.status === 'paused';
  const readers = beliefs.filter((belief) => belief.mode === 'shared' && !belief.doubt && !isPaused(belief));
  const together = readers.length > 1 ? readers : [];
  const single = beliefs
    .filter((belief) => !together.includes(belief))
    .map((belief) => {
      const hold = { ...belief, until: believedUntil(scene, belief) };
      if (belief.doubt) return strings.unsure(hold);
      return isPaused(belief) ? strings.paused(hold) : strings.believes(hold);
    });
  const clients = together.map(({ client }) => client);
  return together.length === 0 ? single : [strings.readers(clients, lock), ...single];
}
