import { defineStrings } from '#model/language.ts';
import type { GlossaryEntry } from '#model/protocol-strings.ts';

/** Defines words that are too common to mark in sentences, so that they are explained only as labels. */
const label = (...forms: readonly string[]) => ({ forms, labelsOnly: forms });

const lab: readonly GlossaryEntry[] = [
  {
    ...label('event', 'events'),
    text: 'One step of the run: a message arrives, a timer fires, or you take an action. Nothing changes between events.',
  },
  {
    forms: ['property', 'properties', 'law', 'laws'],
    text: 'A condition that the protocol guarantees, for example “at most one leader per term”. The lab checks every property after every event.',
  },
  {
    ...label('rule', 'rules'),
    text: 'Something that the protocol does to uphold its guarantees. You can switch a rule off to see which property is then violated.',
  },
  {
    ...label('client', 'clients'),
    text: 'A program that sends commands to the servers and waits for responses. The responses are all that it can see.',
  },
  {
    forms: ['linearizable', 'linearizability'],
    text: 'The system behaves like a single server that executes one command at a time, each at some point between its request and its response.',
  },
  {
    forms: ['sequential consistency', 'sequentially consistent'],
    text: 'All clients see the commands in the same order, and that order preserves each client’s own order. A read may not reflect other clients’ latest writes.',
  },
  {
    forms: ['eventual consistency', 'eventually consistent'],
    text: 'Once writes and faults stop, all replicas converge. Until then, a read may return a stale value.',
  },
  {
    forms: ['round trip', 'round trips'],
    text: 'A request and its response. Consecutive round trips add up to the time that a client waits.',
  },
  {
    forms: ['two-phase commit'],
    text: 'A protocol for a transaction on several servers. A coordinator collects their votes, and commits only if all of them vote yes.',
  },
  {
    forms: ['compare-and-set'],
    text: 'An atomic command that changes a value only if it still equals the value that the client expects: cas x old new.',
  },
  {
    forms: ['partition'],
    text: 'A network failure in which the servers stay up, but those on one side cannot reach those on the other.',
  },
  {
    ...label('branch', 'branches'),
    text: 'An alternative version of the same run. Taking an action at an earlier event starts a new branch and keeps the original.',
  },
  {
    forms: ['key event', 'key events', 'landmark', 'landmarks'],
    text: 'An important event, for example the election of a leader or a decision.',
  },
  {
    ...label('on disk'),
    text: 'State that a server has written to disk. Unlike state in memory, it survives a crash.',
  },
  { ...label('in memory'), text: 'State that a server holds while it is running and loses when it crashes.' },
];

/** The terms of the manual's page on storage. */
const storage: readonly GlossaryEntry[] = [
  {
    forms: ['NAS', 'network-attached storage'],
    text: 'Network-attached storage: a server that shares the files on its disks with other machines.',
  },
  {
    forms: ['DAS', 'direct-attached storage'],
    text: 'Direct-attached storage: disks that belong to one machine and that only it can use.',
  },
  {
    forms: ['NFS', 'Network File System'],
    text: 'Network File System: a protocol for using a server’s files as if they were local. Clients cache them, and check for changes when a file is opened.',
  },
  {
    forms: ['RAID'],
    text: 'Redundant array of independent disks: several disks of one machine that act as one, using mirrors or parity to survive a failed disk. It is not a backup.',
  },
  {
    forms: ['virtualisation', 'virtualization', 'virtual machine', 'hypervisor', 'container'],
    text: 'Running several virtual machines, containers or disks on shared hardware. Servers that look separate can then fail or pause together.',
  },
  {
    forms: ['compression', 'Deflate', 'Huffman coding', 'LZ77', 'LZ78', 'LZMA'],
    text: 'Storing data in fewer bytes by encoding its repetitions, as Huffman coding, LZ77, LZ78, Deflate and LZMA do. It gains nothing on encrypted data.',
  },
  {
    forms: ['encryption', 'AES', 'RSA'],
    text: 'Making data unreadable without a key. AES uses one key and encrypts bulk data, while RSA uses a pair of keys. A hash such as SHA-256 is not encryption.',
  },
  {
    forms: ['HDFS', 'Hadoop Distributed File System', 'NameNode', 'DataNode'],
    text: 'Hadoop’s distributed file system. A NameNode keeps the metadata, and DataNodes in several racks store the blocks of large files.',
  },
  {
    forms: ['Ceph', 'CRUSH'],
    text: 'A store for objects, block devices and files. Its monitors agree on a cluster map with Paxos, from which the CRUSH algorithm computes where each object is.',
  },
  {
    forms: ['GlusterFS', 'Gluster'],
    text: 'A distributed file system in which the client finds a file’s server by hashing its name.',
  },
  {
    forms: ['S3', 'Amazon S3', 'object store'],
    text: 'Amazon’s object store. It keeps whole objects by key, and a read that starts after a successful write sees that write.',
  },
];

const en = {
  title: 'Glossary',
  text: 'Definitions of the terms on screen. You can also hover over, tap or focus any word with a dotted underline to see its definition, and use the arrow keys to move between the terms in a paragraph. On the stage, on the timeline, in table headers and in the property bar, hover over or tap a word, or focus the item that it belongs to.',
  /** Shown under an explanation that was opened with the keyboard. */
  otherWords: '← → other terms in this paragraph',
  /** Used in a tooltip that is not attached to the word itself. */
  line: (word: string, meaning: string) => `${word}: ${meaning}`,
  /** The heading above the terms of one protocol. */
  of: (protocol: string) => `In ${protocol}`,
  ofLab: 'In the lab',
  /** Terms that apply to every protocol. */
  lab,
  storage,
};

export const glossaryStrings = defineStrings('glossary', en);
