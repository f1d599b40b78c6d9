/** Terms on the labels of the ring store, explained. */
import { defineStrings } from '#model/language.ts';
import { glossary } from '#protocols/kit/strings/glossary.ts';

const en = glossary({
  'ring, [the ring]':
    'Keys and servers are placed on a circle by their hashes. A key belongs to the next servers clockwise.',
  'ring version, known ring version':
    'It grows with every change of the ring’s members. Servers send each other the newest one (gossip).',
  'copies, replica, replicas': 'The values that servers store for a key. N servers store each key.',
  'quorum, quorums':
    'A write waits for W copies, a read for R answers. If R + W is more than N, any R and any W of the N servers share one.',
  'coordinator, coordinates':
    'The server that handles a client’s request and asks the servers to which the key belongs.',
  'siblings, sibling': 'Values of concurrent writes, whose clients had not read each other’s. A client can merge them.',
  'hint, hints, hints for others, hinted handoff':
    'A write that is stored for an unavailable server and sent to it when it is back (hinted handoff).',
  'repair, read repair':
    'Copies that differ are made equal when a read notices it, or when servers compare hash trees.',
  'staleness of reads': 'How many acknowledged writes the reads missed.',
  'tombstone, tombstones': 'A mark that replaces a deleted value, so that an old copy does not bring it back.',
  suspects: 'Servers that have not answered and may be down.',
  'versions read': 'The versions that the client has read. Its next write to the key replaces these.',
  'preference list, preference lists':
    'The servers that store a key, in the order in which they follow it on the ring.',
  'sloppy quorum, sloppy quorums':
    'A quorum in which other servers stand in for unreachable ones. A read and a write may then share no server.',
  'version, versions, version vector, version vectors':
    'Each value carries counters that say which writes its writer had seen. They tell a newer value from a concurrent one.',
  'anti-entropy': 'Servers compare their copies in the background and exchange what differs.',
  'hash tree, hash trees, Merkle tree, Merkle trees':
    'Hashes of keys, and hashes of those hashes. Two servers find a differing key without sending all keys.',
  gossip: 'Servers regularly tell each other which members the ring has, until all know.',
  '[store]': 'The keys that this server stores, with their values and versions.',
});

export const ringGlossary = defineStrings('ringGlossary', en);
