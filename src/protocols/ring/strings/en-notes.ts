/** English for what servers do, and why: as coordinators, as replicas, and when they join and leave. */
import { capitalise, plural, quantity } from '#base/english.ts';
import { allOn, noteTexts } from '#protocols/kit/strings/texts.ts';
import type { RingRule } from '#protocols/ring/verify/rules.ts';
import { DEPTH } from '#protocols/ring/node/merkle.ts';
import type { NoteParams } from '#protocols/ring/node/notes.ts';
import { hasOrHave, list } from '#protocols/kit/strings/en-phrases.ts';
import { itOrThem, versions, writtenValue } from './en-phrases.ts';

type Off = readonly RingRule[];

const REASONS: { readonly [why: string]: string } = {
  'unknown-server': 'is not a server of this cluster',
  'on-the-ring': 'is already on the ring',
  'not-on-the-ring': 'is not on the ring, or was asked to remove itself instead of leaving',
  'somebody-moves': 'has to wait, because another server is joining or leaving',
};

const writes = (op: string, value: string | null) => (value === null ? `${op} deletes it` : `${op} writes “${value}”`);

/** What a new version replaces. `seen`: the version vector that its client has read. */
function replaced(seen: readonly string[], actor: string, off: Off): string {
  if (!allOn(off, 'client-context'))
    return 'It replaces all versions that are there, because the rule that it replaces only what the client has read is off.';
  if (!allOn(off, 'dots'))
    return `It replaces what the client has read, and all earlier versions with numbers of ${actor}, because the rule that tells them apart is off.`;
  return seen.length === 0
    ? 'The client names no version that it has read, so none is replaced.'
    : `It replaces what the client has read: versions up to ${list(seen)}.`;
}

export const englishNotes = noteTexts<NoteParams, RingRule>({
  // Coordinating
  forwards: ({ op, key, to, owners }, node) => `${node} forwards ${op} to ${to}
    A write is coordinated by one of the servers that will store it. For ${key} these are ${list(owners)}.`,
  'nobody-to-ask': ({ op, key }, node) => `${node} drops ${op}
    It does not store ${key}, and either knows no server to forward the request to, or the request was forwarded too often.`,
  'writes-version': ({ op, key, value, seen, beside, actor }, node, off) => `${node} creates a new version of ${key}
    ${writes(op, value)}. ${replaced(seen, actor, off)} The version gets the next number of ${actor}.
    ${beside.length === 0 ? '' : `${capitalise(versions(beside))} ${plural(beside.length, 'stays as a sibling', 'stay as siblings')}, because the client had not read ${itOrThem(beside)}.`}`,
  'stamps-version': ({ op, key, value, at }, node, off) => `${node} writes ${key} with timestamp ${at}
    ${writes(op, value)}. The timestamp is the time of ${node}’s own clock.
    ${allOn(off, 'greatest-timestamp') ? 'The greatest timestamp wins, whichever write comes last.' : ''}`,
  'stamp-too-small': ({ op, key, value, at, kept, keptAt }, node) => `${node} does not change ${key}
    ${writes(op, value)}, with timestamp ${at}. But ${writtenValue(kept)} with timestamp ${keptAt} is there, and the greater timestamp wins.
    The write is acknowledged all the same.`,
  'forgets-key': ({ op, key }, node) => `${node} deletes ${key} without a tombstone
    ${op} deletes it, and the rule that a tombstone stays is off. Servers with an old copy cannot learn that it was deleted.`,
  'asks-for-copies': ({ op, key, to, needs }, node, off) => `${node} writes ${key} to ${list(to)}
    ${allOn(off, 'write-quorum') ? `${op} is acknowledged when W = ${needs} of them have it.` : `${op} is acknowledged at once, because the rule that waits for W = ${needs} is off.`}`,
  'stands-in': ({ op, key, node: other, home }, _node, off) => `${other} stores ${key} for ${home}
    ${home} does not answer, so the copy of ${op} goes to ${other}, with a hint that it belongs to ${home} (sloppy quorum).
    ${allOn(off, 'hinted-handoff') ? `When ${home} is back, ${other} sends it there.` : ''}`,
  'keeps-hint': ({ key, home, counts }, node) => `${node} keeps a hint for ${home}
    ${home} has not confirmed ${key}. ${counts ? 'The hint counts as a copy, because the rule against it is off.' : 'The hint does not count towards W, because reads do not ask for it here.'}`,
  'ack-counted': ({ op, from, home, count, needs }, node) => `${node} counts the copy of ${from}
    ${from} has stored ${op}${home === null ? '' : ` in place of ${home}`}: ${count} of ${needs} needed copies.`,
  'ack-not-counted': ({ op, from, home }, node) => `${node} does not count the copy of ${from}
    ${from} has stored ${op}${home === null ? '' : ` for ${home}`}, but is not one of the servers to which the key belongs.`,
  'write-done': ({ op, key, nodes, needs }, node, off) => `${node} acknowledges ${op}
    ${allOn(off, 'hints-do-not-count') ? `${list(nodes)} ${hasOrHave(nodes)} stored ${key}` : `It counts ${list(nodes)} for ${key}, and counts hints, too`}. W = ${quantity(needs, 'is', 'are')} needed.`,
  'write-done-early': ({ op, key, nodes, needs }, node) => `${node} acknowledges ${op} too early
    Only ${list(nodes)} ${hasOrHave(nodes)} stored ${key}, but W = ${needs}. The rule that waits for W copies is off.`,
  'asks-for-reads': ({ op, key, to, needs }, node, off) => `${node} reads ${key} from ${list(to)}
    ${allOn(off, 'read-quorum') ? `${op} is answered after R = ${needs} of these answers.` : `${op} is answered after the first of these answers, because the rule that waits for R = ${needs} is off.`}`,
  'answer-counted': ({ op, from, found, count, needs }, node) => `${node} receives the answer of ${from}
    ${from} has ${versions(found)}. ${op} has ${count} of ${needs} needed answers.`,
  'read-done': ({ op, key, nodes, values, siblings }, node) => `${node} answers ${op}
    ${list(nodes)} answered. The result for ${key} is ${values.length === 0 ? 'nothing' : list(values.map((value) => `“${value}”`))}.
    ${siblings ? 'These are siblings: the client can merge them and write the result.' : ''}`,
  'read-done-early': ({ op, key, nodes, needs }, node) => `${node} answers ${op} too early
    Only ${list(nodes)} ${hasOrHave(nodes)} answered for ${key}, but R = ${needs}. The rule that waits for R answers is off.`,
  'read-failed': ({ op, key, nodes, needs }, node) => `${node} cannot answer ${op}
    Only ${list(nodes)} ${hasOrHave(nodes)} answered for ${key}, but R = ${needs}.
    The client will ask again.`,
  repairs: ({ op, key, to }, node) => `${node} repairs ${key} on ${list(to)}
    The read ${op} found ${plural(to.length, 'an old copy', 'old copies')} there, so ${node} sends the current one (read repair).`,
  'leaves-stale': ({ op, key, nodes }, node) => `${node} does not repair ${key} on ${list(nodes)}
    The read ${op} found ${plural(nodes.length, 'an old copy', 'old copies')} there, but the rule of read repair is off.`,
  'request-again': ({ client, seq }, node) => `${node} ignores a repeated request
    It has already received operation ${seq} of ${client}, or a later one.`,
  'loses-patience': ({ op, nodes, answered }, node) => `${node} stops waiting for ${op}
    ${nodes.length === 0 ? 'All servers have answered.' : `${list(nodes)} ${hasOrHave(nodes)} not answered in time.`}${answered ? ' The client already has its answer.' : ''}`,
  'gives-up': ({ op, nodes, needs }, node) => `${node} gives up on ${op}
    Only ${list(nodes)} ${hasOrHave(nodes)} stored it, but W = ${needs}. The write is not undone, and may still reach other servers.
    The client gets no answer, because the outcome is unknown.`,
  'late-answer': ({ op, from }, node) => `${node} ignores an answer of ${from}
    It no longer needs it for ${op}.`,

  // Replicas
  'keeps-copy': ({ key, from, ids, fell }, node) => `${node} stores ${key}
    It comes from ${from}. ${node} now has ${versions(ids)}${fell.length === 0 ? '' : `, which ${plural(ids.length, 'replaces', 'replace')} ${versions(fell)}`}.`,
  'keeps-for': ({ key, from, home }, node) => `${node} stores ${key} for ${home}
    ${from} could not reach ${home}. ${node} keeps the copy apart from its own keys, with a hint that it belongs to ${home}.`,
  'knew-already': ({ key, from }, node) => `${node} already has this version of ${key}
    The copy from ${from} changes nothing.`,
  'forgets-copy': ({ key, from }, node) => `${node} deletes ${key} without a tombstone
    ${from} asks for it. The rule that a tombstone stays is off.`,

  // Suspicion and hints
  suspects: ({ nodes }, node) => `${node} suspects ${list(nodes)}
    ${plural(nodes.length, 'It has', 'They have')} not answered, and may be down. ${node} does not tell the other servers.
    It sends ${itOrThem(nodes)} a ping from time to time.`,
  'trusts-again': ({ node: other, hints }, node) => `${node} no longer suspects ${other}
    It has received a message from ${other}${hints === 0 ? '' : `, for which it keeps ${quantity(hints, 'key')}`}.`,
  probes: ({ nodes }, node) => `${node} sends a ping to ${list(nodes)}
    It has had no answer from ${itOrThem(nodes)} for some time.`,
  'delivers-hints': ({ home, keys }, node) => `${node} delivers its hints for ${home}
    It sends ${list(keys)}, stored while ${home} did not answer (hinted handoff).`,
  'hint-delivered': ({ key, home }, node) => `${node} deletes its hint for ${home}
    ${home} has confirmed ${key}.`,
  'hint-changed': ({ key, home }, node) => `${node} keeps its hint for ${home}
    ${key} has changed since it was sent, so the new version must be sent, too.`,
  'hint-dropped-early': ({ key, home }, node) => `${node} deletes its hint for ${home} too early
    It has sent ${key} but does not know whether it will arrive. The rule that it waits for the confirmation is off.`,

  // Anti-entropy
  'compares-roots': ({ peer, arcs }, node, off) => `${node} compares its data with ${peer}
    Both store ${quantity(arcs, 'range')}. ${node} sends the root hash of each. ${allOn(off, 'hash-versions') ? 'Equal hashes mean equal data.' : 'The hashes cover only keys, not versions, because the rule is off.'}`,
  'trees-equal': ({ peer, compared }, node, off) => `${node} finds no difference from ${peer}
    ${compared === 1 ? 'The hash is' : `All ${compared} hashes are`} equal.${allOn(off, 'hash-versions') ? '' : ' They cover only keys, so versions may still differ.'}`,
  'trees-differ': ({ peer, compared, differ, depth }, node) => `${node} finds a difference from ${peer}
    ${differ} of ${quantity(compared, 'hash', 'hashes')} ${plural(differ, 'differs', 'differ')}, ${depth === 0 ? 'at the root' : `${quantity(depth, 'level')} below the root`}.
    ${depth === DEPTH ? 'Only the keys under these leaves are exchanged.' : 'Only the hashes below are compared next.'}`,
  exchanges: (
    { peer, leaves, keys },
    node,
  ) => `${node} sends ${peer} the keys under ${quantity(leaves, 'leaf', 'leaves')}
    ${keys.length === 0 ? 'It has none there' : list(keys)}. ${peer} sends back what differs.`,
  exchanged: ({ peer, keys }, node) => `${node} has received keys from ${peer}
    ${keys.length === 0 ? 'Nothing changes.' : `New or changed: ${list(keys)}.`}`,
  'trees-of-other-rings': ({ peer }, node) => `${node} cannot compare its data with ${peer}
    They have different versions of the ring, so their ranges differ.
    ${node} sends ${peer} its version.`,

  // Membership
  'ring-changed': ({ from, version, changes }, node) => `${node} has ring version ${version}
    ${changes.length === 0 ? 'No server has changed' : `Changed: ${list(changes)}`}${from === null ? '' : `. It comes from ${from}`}. The ring is on disk.`,
  'ring-went-back': ({ from, version, was }, node) => `${node} goes back to an older ring
    ${from} sent ring version ${version}; ${node} had version ${was}. The rule that only newer changes are accepted is off.`,
  'begins-to-join': ({ arcs, sources }, node, off) => `${node} fetches its ranges
    ${quantity(arcs, 'range')}, from ${list(sources)}. ${allOn(off, 'write-to-joining') ? `Meanwhile writes for them go to ${node}, too, but reads do not.` : 'Reads do not ask it yet.'}`,
  'begins-to-leave': ({ keys }, node) => `${node} begins to leave
    ${keys === 0 ? 'It has no keys.' : `It first sends its ${quantity(keys, 'key')} to their new owners, and serves them until then.`}`,
  'change-refused': ({ node: other, why }, node) => `${node} refuses to change the ring
    ${other} ${REASONS[why] ?? why}.`,
  streams: ({ to, arcs, keys }, node) => `${node} sends ${quantity(arcs, 'range')} to ${to}
    They contain ${quantity(keys, 'key')}.`,
  'stream-arrived': ({ from, keys, arrived, of }, node) => `${node} has received range ${arrived} of ${of}
    It comes from ${from}, with ${quantity(keys, 'key')}.`,
  serves: ({ arcs }, node) => `${node} has joined the ring
    ${arcs === 0 ? 'It had no ranges to fetch.' : `It has received ${arcs === 1 ? 'its range' : `all ${arcs} ranges`}.`} From now on it answers reads.`,
  'serves-unready': ({ arcs }, node) => `${node} joins the ring without data
    It owns ${quantity(arcs, 'range')} at once, but has received none of the keys. The rule that it fetches them first is off.`,
  'hands-over': ({ keys, to, why }, node) => `${node} sends ${list(keys)} to ${list(to)}
    ${why === 'leaving' ? `${node} is leaving, and ${to.length === 1 ? `${to[0]} takes` : 'they take'} its place.` : `By the ring ${plural(keys.length, 'this key belongs', 'these keys belong')} there and not to ${node}.`}`,
  'handed-over': ({ key, to }, node) => `${node} has handed over ${key}
    ${list(to)} ${hasOrHave(to)} confirmed it.`,
  'drops-unasked': ({ keys }, node) => `${node} deletes ${list(keys)}
    By the ring ${plural(keys.length, 'this key no longer belongs', 'these keys no longer belong')} to it. Whether the owners have ${itOrThem(keys)} is not checked, because the rule is off.`,
  'has-left': ({ keys }, node) => `${node} has left the ring
    ${keys === 0 ? 'It had no keys.' : `The new owners have confirmed ${keys === 1 ? 'its key' : `all of its ${keys} keys`}.`}`,
  removes: ({ node: other }, node) => `${node} removes ${other} permanently
    Its ranges now belong to the next servers on the ring.`,
  'learns-removed': ({ keys }, node, off) => `${node} learns that it was removed
    ${keys === 0 ? 'It has no keys left.' : `It still has ${quantity(keys, 'key')}${allOn(off, 'keep-until-handed-over') ? `, and sends ${plural(keys, 'it', 'them')} to the owners` : ''}.`}`,

  // Boot
  restarted: ({ keys, hints, version }, node) => `${node} restarts
    Its disk has ${quantity(keys, 'key')}, ${quantity(hints, 'hint')} and ring version ${version}. The operations that it coordinated are lost.`,
});
