/** The English sentences of the file store's rounds. */
import { formatNumber, groupedQuantity, joinList, plural, quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId, Outcome } from '#model/protocol.ts';
import { does, nodeList } from '#model/strings/en-phrases.ts';
import type { Refusal } from '#protocols/file-store/node/state.ts';
import { explainRefusal, REFUSALS } from './en-notes.ts';

type Nodes = readonly NodeId[];

const chunks = (count: number): string => quantity(count, 'chunk');
const theChunks = (count: number): string => (count === 1 ? 'the only chunk' : `the ${count} chunks`);
const copies = (count: number): string => quantity(count, 'copy', 'copies');

function ends(client: NodeId, op: string, file: string, outcome: Outcome, reason: string): string {
  const request = `${op === 'delete' ? 'deletion' : op} of ${file}`;
  if (outcome === 'fail') return `${client}’s ${request} fails, because ${reason}.`;
  if (outcome === 'unknown') return `${client} gives up on its ${request}, without knowing the outcome.`;
  return op === 'read' ? `${client} finds no file ${file}.` : `${client} learns that its ${request} succeeded.`;
}

const en = {
  names: {
    split: 'Split',
    plan: 'Upload plan',
    transfer: 'Transfer',
    store: 'Store',
    commitRequest: 'Commit request',
    commit: 'Commit',
    delete: 'Delete',
    lookup: 'Lookup',
    fetch: 'Fetch',
    reply: 'Reply',
    refused: 'Refused',
    timeout: 'Timeout',
    garbage: 'Garbage collection',
    command: 'Command',
    leader: 'Leader elected',
    dead: 'Server lost',
    returned: 'Server back',
    repair: 'Repair',
    repaired: 'Repaired',
    checksum: 'Checksum',
    corruption: 'Corruption',
    destroyed: 'Server down',
  },
  /** For the conclusion. `action` and `cause` are clauses. */
  results: {
    uploaded(client: NodeId, file: string, sent: number, total: number) {
      if (sent === 0) return `${client} uploaded ${file} without sending any chunk, because the store needed none.`;
      return `${client} uploaded ${file}, and had to send ${sent < total ? `only ${sent} of its ${chunks(total)}` : total === 1 ? 'its only chunk' : `all ${chunks(total)}`}.`;
    },
    read: (client: NodeId, file: string, size: number, decoded: number) =>
      `${client} read the ${groupedQuantity(size, 'byte')} of ${file}${decoded === 0 ? '' : `, using parity to decode ${chunks(decoded)}`}.`,
    notFound: (client: NodeId, file: string) => `${client} found no file ${file}.`,
    deleted: (client: NodeId, file: string) => `${client} deleted ${file}.`,
    destroyed: (node: NodeId) => `${node} was destroyed`,
    mismatch: (nodes: Nodes) => `a checksum failed on ${nodeList(nodes)}`,
    unnoticed: (node: NodeId) => `A copy on ${node} is corrupt, and no read or scrub has found that yet.`,
    scrubbed: (node: NodeId, count: number) => `${node} checked ${copies(count)} and found no corruption.`,
    elected: (action: string, node: NodeId) => `After ${action}, ${node} became the metadata leader.`,
    rebuilt: (cause: string, nodes: Nodes, count: number) =>
      `After ${cause}, ${nodeList(nodes)} rebuilt ${copies(count)}.`,
    rebuiltFor: (nodes: Nodes, count: number, owners: readonly { readonly server: NodeId; readonly count: number }[]) =>
      `${nodeList(nodes)} rebuilt ${copies(count)}, replacing ${joinList(owners.map((one) => `${one.count} from ${one.server}`))}.`,
    notRebuilt: (cause: string) => `No copy has been rebuilt since ${cause}.`,
    dropped: (action: string, count: number) =>
      `After ${action}, the store dropped ${quantity(count, 'surplus copy', 'surplus copies')}.`,
    collected: (count: number) => `Garbage collection removed ${chunks(count)}.`,
  },
  leader: 'the metadata leader',
  leads: (node: NodeId) => `${node} becomes the leader of the metadata servers.`,
  splits: (client: NodeId, file: string, count: number) =>
    `${client} splits ${file} into ${chunks(count)} and sends only ${plural(count, 'its hash', 'their hashes')} to the metadata service.`,
  plans: (node: NodeId, client: NodeId, file: string, missing: number, total: number) =>
    missing === 0
      ? `${node} finds that the store already has every chunk of ${file}.`
      : `${node} finds that the store needs ${missing === total ? '' : `${missing} of `}${theChunks(total)} of ${file}, and tells ${client} where to send ${plural(missing, 'it', 'them')}.`,
  sends: (client: NodeId, file: string, servers: number, commits: boolean) =>
    servers === 0
      ? `${client} has no data to send for ${file}${commits ? ', and asks to commit it' : ''}.`
      : `${client} sends the data of ${file} directly to ${quantity(servers, 'chunk server')}${commits ? ', and asks to commit it without waiting' : ''}.`,
  store: (nodes: Nodes, count: number) =>
    `${does(nodes, 'stores', 'store')} ${copies(count)}${nodes.length > 1 ? ' in all' : ''}.`,
  requestsCommit: (client: NodeId, file: string) => `Every copy is acknowledged, so ${client} asks to commit ${file}.`,
  commits: (node: NodeId, file: string, count: number) =>
    `${node} commits ${file}, a file of ${chunks(count)}, in the metadata log. That makes it visible.`,
  locates: (node: NodeId, client: NodeId, file: string, exists: boolean) =>
    `${node} tells ${client} ${exists ? `which servers hold the chunks of ${file}` : `that there is no file ${file}`}.`,
  fetches: (client: NodeId, file: string, count: number) =>
    `${client} fetches ${theChunks(count)} of ${file} directly from the chunk servers.`,
  fetchesAgain: (client: NodeId, file: string) =>
    `${client} asks the chunk servers for the parts of ${file} that it still lacks.`,
  assembles: (client: NodeId, file: string, size: number, decoded: number) =>
    `${client} puts together the ${groupedQuantity(size, 'byte')} of ${file}${decoded === 0 ? '' : `, using parity to decode ${chunks(decoded)}`}.`,
  ends,
  refusals: REFUSALS,
  refuses: (node: NodeId, client: NodeId, file: string, why: Refusal) =>
    `${node} refuses ${client}’s request for ${file}. ${explainRefusal(why)}`,
  noResponse: (client: NodeId, from: NodeId | null) =>
    `${client} gets no response${from === null ? '' : ` from ${from}`}, and asks again.`,
  declaresDead: (node: NodeId, servers: Nodes) =>
    `${nodeList(servers)} ${plural(servers.length, 'has', 'have')} missed too many heartbeats, so ${node} declares ${plural(servers.length, 'it', 'them')} dead.`,
  startRepair: (nodes: Nodes, count: number, sources: number) =>
    `${does(nodes, 'starts', 'start')} to rebuild ${copies(count)}. ${plural(count, 'It', 'Each')} needs ${sources === 1 ? 'one other copy' : `${sources} other parts`} of its chunk.`,
  rebuilt: (nodes: Nodes, count: number, bytes: number, bytesRead: number) =>
    `${does(nodes, 'has', 'have')} rebuilt ${copies(count)}, reading ${groupedQuantity(bytesRead, 'byte')} to write ${formatNumber(bytes)}.`,
  restored: (node: NodeId) =>
    `According to the reports that ${node} has, every part of every file is on a live server again.`,
  mismatch: (node: NodeId, isScrub: boolean) =>
    `A copy on ${node} fails its checksum ${isScrub ? 'during a scrub' : 'when it is read'}, so ${node} no longer serves it.`,
  corrupted: (node: NodeId) => `Data on ${node}’s disk is corrupted, and ${node} does not notice.`,
  destroyed: (node: NodeId, count: number) => `${node} is destroyed. Its disk held ${copies(count)}.`,
};

export type FileStoreStoryStrings = typeof en;

export const fileStoreStoryStrings = defineStrings('fileStoreStory', en);
