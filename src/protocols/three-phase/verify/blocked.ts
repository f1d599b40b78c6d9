/** The definition of a blocked site, which the outlook, the picture and the verdict share. */
import type { Env, NodeId } from '#model/protocol.ts';
import { contactsOf, reaches, runningAmong } from '#model/reach.ts';
import type { Packet, World } from '#model/world.ts';
import type { TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import { packetsAbout } from '#protocols/shared/transactions/verify/in-flight.ts';
import { ruleOn } from '#protocols/three-phase/node/rules.ts';
import { countsVotes, quorumsOf, variantOf } from '#protocols/three-phase/node/settings.ts';
import { decidingSites } from '#protocols/three-phase/node/site.ts';
import type { ActiveTransaction, Entry, Message, Nodes, SiteState } from '#protocols/three-phase/node/state.ts';

interface Situation {
  readonly world: World;
  readonly env: Env;
  /** The running sites that have not decided. */
  readonly lives: ReadonlyMap<NodeId, ActiveTransaction>;
  readonly packets: readonly Packet<Message>[];
}

/** Whether a running site can neither reach nor learn the decision until a fault is repaired. */
export function isBlocked(world: World, node: NodeId, tid: TransactionId): boolean {
  const stateOf = (site: NodeId): SiteState => world.nodes[site]!.state as SiteState;
  const live = world.nodes[node]?.status === 'up' ? stateOf(node).live[tid] : undefined;
  if (live === undefined) return false;
  const { env } = stateOf(node);
  const { sites } = live.entry;
  // At the start of a run, the sites boot one after another.
  if (decidesUnaided(env, live) || sites.some((site) => world.nodes[site]?.boots === 0)) return false;
  const running = runningAmong(world, sites);
  const lives = new Map(
    running.flatMap((site) => (tid in stateOf(site).live ? [[site, stateOf(site).live[tid]!]] : [])),
  );
  const packets = packetsAbout<Message>(world, tid);
  const situation = { world, env, lives, packets };
  // A site may announce a decision at the time when it gets one. Later it only replies to requests.
  const mayTell = (from: NodeId, to: NodeId): boolean =>
    reaches(world, from, to) &&
    (lives.has(from) || reaches(world, to, from) || packets.some((packet) => packet.to === from));
  const heard = new Set([node]);
  for (const to of heard) {
    // A site without the transaction either knows the decision or has not voted, and then aborts when it is asked.
    if (!lives.has(to) || mayDecide(situation, to)) return false;
    for (const from of running) if (mayTell(from, to)) heard.add(from);
  }
  return true;
}

/** Whether timeouts alone lead the site to a decision. */
function decidesUnaided(env: Env, { wait, recovering }: ActiveTransaction): boolean {
  if (wait === 'locks' || wait === 'votes') return true;
  return countsVotes(env) ? !ruleOn(env, 'quorum-needed') : !recovering || !ruleOn(env, 'last-to-fail-decides');
}

function mayDecide({ world, env, lives, packets }: Situation, node: NodeId): boolean {
  const live = lives.get(node)!;
  const arriving = packets.filter(({ to }) => to === node);
  const isArriving = (...types: readonly Message['type'][]): boolean =>
    arriving.some(({ message }) => types.includes(message.type));
  if (decidesUnaided(env, live) || isArriving('DoCommit', 'Abort')) return true;
  const group = contactsOf(world, node, [...lives.keys()]);
  // A reply counts even if its sender has become unreachable since.
  const replies = arriving.filter(({ message }) => ['Ack', 'State', 'Undecided'].includes(message.type));
  const counted = [...repliedTo(live), ...replies.map(({ from }) => from)];
  const entries = Object.fromEntries(group.map((site) => [site, lives.get(site)!.entry]));
  const hasOthers = counted.some((site) => !group.includes(site));
  if (!countsVotes(env))
    return hasOthers || isArriving('StateReq') || decidingSites(env, group, entries).includes(node);
  const isChanging = packets.some(({ message }) => message.type === 'PreCommit' || message.type === 'PreAbort');
  if (!hasOthers && !isChanging) return hasQuorum(env, Object.values(entries));
  const { commit, abort } = quorumsOf(env, live.entry.sites.length);
  return new Set([...group, ...counted]).size >= Math.min(commit, abort);
}

function repliedTo({ wait, said, reported, heard }: ActiveTransaction): Nodes {
  return wait === 'acks' ? said : Object.keys(wait === 'states' ? reported : wait === 'answers' ? heard : {});
}

/** In Skeen's variant, a committable site never becomes abortable, nor the other way round. */
function hasQuorum(env: Env, entries: readonly Entry[]): boolean {
  const { commit, abort } = quorumsOf(env, entries[0]!.sites.length);
  const count = (letter: Entry['state']): number => entries.filter(({ state }) => state === letter).length;
  const [all, p, pa] = [entries.length, count('p'), count('pa')];
  if (variantOf(env) === 'quorum') return (p > 0 && all - pa >= commit) || all - p >= abort;
  const latest = Math.max(...entries.map(({ attempt }) => attempt));
  return all >= (entries.every(({ attempt, state }) => attempt < latest || state === 'p') ? commit : abort);
}
