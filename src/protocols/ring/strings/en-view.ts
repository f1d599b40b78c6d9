/** English labels for nodes, messages and panels. */
import { percent, plural, quantity } from '#base/english.ts';
import type { RingKey } from '#model/panels/panels.ts';
import { commandText } from '#protocols/ring/node/commands.ts';
import { answerOf, type Item } from '#protocols/shared/conflicts/node/items.ts';
import { versionOf } from '#protocols/ring/node/membership.ts';
import type { MessageOf, Request } from '#protocols/ring/node/state.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';

type Nodes = readonly string[];

/** Formats an item as a read would return it. */
const value = (item: Item | null) => [answerOf(item) ?? '–'].flat().join(' | ');

const ago = (ms: number) => (ms < 1_000 ? `${ms} ms` : `${Math.round(ms / 100) / 10} s`);

const ORDINALS = ['second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth'];

export const englishView = {
  statuses: { joining: 'joining', normal: 'on the ring', leaving: 'leaving', gone: 'not on the ring' },
  down: 'down',
  none: '–',
  tabs: {
    ring: 'Keys on each server',
    membership: 'Membership',
    copies: 'Copies',
    requests: 'Quorums',
    repair: 'Repair',
  },
  fields: {
    store: 'store',
    hints: 'hints for others',
    ring: 'ring',
    names: 'former server names',
    coordinates: 'coordinates',
    suspects: 'suspects',
    handed: 'handing over',
    fetched: 'ranges received',
    contexts: 'versions read',
    knows: 'known ring version',
  },
  /** Message labels, by message type. */
  labels: {
    Forward: ({ request }: MessageOf<'Forward'>) => commandText(request.command),
    ForwardOk: ({ done }: MessageOf<'ForwardOk'>): string => (done ? 'handled' : 'in progress'),
    Put: ({ key, item, home }: MessageOf<'Put'>) => (home === null ? `${key}←${value(item)}` : `${key} for ${home}`),
    PutOk: 'stored',
    Get: ({ key }: MessageOf<'Get'>) => `${key}?`,
    GetOk: ({ item }: MessageOf<'GetOk'>) => `= ${value(item)}`,
    Repair: ({ key }: MessageOf<'Repair'>) => `repair ${key}`,
    Handoff: ({ key, why }: MessageOf<'Handoff'>) => (why === 'hint' ? `hint: ${key}` : `take over ${key}`),
    HandoffOk: ({ key }: MessageOf<'HandoffOk'>) => `has ${key}`,
    Fetch: ({ arcs }: MessageOf<'Fetch'>) => `fetch ${quantity(arcs.length, 'range')}`,
    Stream: ({ items }: MessageOf<'Stream'>) => quantity(items.length, 'key'),
    Compare: ({ nodes }: MessageOf<'Compare'>) => quantity(nodes.length, 'hash', 'hashes'),
    Exchange: ({ items }: MessageOf<'Exchange'>) => quantity(items.length, 'key'),
    Gossip: ({ ring }: MessageOf<'Gossip'>) => `ring ${versionOf(ring)}`,
    Ping: 'ping',
    Pong: 'pong',
  },
  ring: {
    title: 'Keys on each server',
    empty: 'No server is on the ring.',
    owner: (node: string, status: string, share: number, keys: number) =>
      `${node}, ${status}: primary owner of ${percent(share, 1)} of the ring, with ${quantity(keys, 'key')} on its disk`,
    arc: (share: number, natural: Nodes, future: Nodes | null, others: Nodes) =>
      `${percent(share, 1)} of the ring, stored by ${list(natural)}${future === null ? '' : `; soon by ${list(future)}`}${others.length === 0 ? '' : `; ${list(others)} ${plural(others.length, 'does', 'do')} not know this yet`}`,
    key: (key: string, state: RingKey['state'], servers: Nodes, hinted: Nodes) =>
      `${key}, stored by ${list(servers)}: ${
        {
          agreed: 'the copies are equal',
          differs: 'the copies differ',
          siblings: 'several concurrent values',
          hinted: `${list(hinted)} ${plural(hinted.length, 'keeps', 'keep')} it for another server`,
          lost: 'an acknowledged write is lost',
        }[state]
      }`,
    version: (version: number) => `Ring version ${version}: each key belongs to the next N servers clockwise.`,
    moving: (node: string, status: string) => `${node} is ${status}: its ranges are being transferred.`,
    behind: (node: string, version: number) => `${node} still has ring version ${version}.`,
  },
  membership: { title: 'The ring', empty: 'No server is on the ring.' },
  walk: {
    replica: (index: number, key: string) =>
      index === 0 ? `first replica after ${key}` : `${ORDINALS[index - 1]} replica`,
    future: 'future replica',
    fallback: (home: string) => `stands in for ${home}`,
    value: (key: string, values: readonly string[]) =>
      values.length === 0 ? `${key} deleted` : `${key} = ${values.join(' | ')}`,
    coming: 'on its way',
    nothing: 'no copy',
    unsynced: 'not on disk',
    timestamp: (at: number) => `timestamp ${at}`,
    version: (dot: string) => `version ${dot}`,
    hint: (home: string) => `hint for ${home}`,
    was: (values: readonly string[]) => `was ${values.join(' | ')}`,
    lacksSiblings: (values: readonly string[]) =>
      values.length === 1 ? `lacks sibling “${values[0]!}”` : `lacks ${values.length} siblings`,
    keepsHints: (homes: Nodes) => `keeps ${plural(homes.length, 'a hint', 'hints')} for ${list(homes)}`,
    overwrote: (key: string, values: readonly string[]) => `wrongly overwrote ${key} = ${values.join(' | ')}`,
    discarded: (text: string | null, at: number) =>
      `discarded ${text === null ? 'a delete' : `“${text}”`} (timestamp ${at})`,
    outranks: (text: string, at: number) => `beats “${text}” (timestamp ${at})`,
    deletedHint: (home: string) => `deleted its hint for ${home}`,
    askedBy: (client: string) => `asked directly by ${client}`,
    inReadQuorum: 'in the read’s quorum',
    shortOfQuorum: {
      'write-done-early': (count: number, needs: number) => `acknowledged with ${count} of ${needs} copies`,
      'read-done-early': (count: number, needs: number) => `waited for only ${count} of ${needs} responses`,
      'gives-up': (count: number, needs: number) => `gave up with ${count} of ${quantity(needs, 'response')}`,
    },
  },
  change: {
    count: (moving: number, all: number) => `${moving} of ${all}`,
    caption: 'keys change owner',
  },
  summary: {
    rule: (copies: number) => `A key belongs on the next ${copies === 1 ? 'server' : `${copies} servers`} clockwise.`,
    keys: (count: number) => (count === 0 ? 'There are no keys yet.' : `The ring holds ${quantity(count, 'key')}.`),
    switchTo: (copies: number, quorum: number) =>
      `Run again with ${quantity(copies, 'copy', 'copies')} of each key and R = W = ${quorum}`,
    everywhere: 'Every key belongs on every server.',
    belongs: (key: string, replicas: Nodes) => `${key} belongs on ${list(replicas, 'no server')}.`,
    live: (count: number) => `It has ${quantity(count, 'live copy', 'live copies')} on its replicas.`,
    stale: (count: number, reads: number) => `Stale reads: ${count} of ${reads}.`,
    alreadyRead: (key: string, text: string) => `Another read has already returned ${key} = ${text}.`,
    reverted: (node: string, from: number, to: number) => `${node} went back from ring version ${from} to ${to}.`,
    wrote: (client: string, values: readonly string[]) => `${client} wrote ${values.join(' → ')}.`,
    hadNotSeen: (client: string, text: string, replaced: readonly string[]) =>
      `${client}’s write of “${text}” had not seen “${replaced.join(' | ')}”.`,
    descends: (text: string, replaced: readonly string[]) =>
      `“${text}” descends from “${replaced.join(' | ')}”, so the clocks do not matter.`,
    joined: (node: string) => `${node} has joined, and now serves reads.`,
    treesMatch: (pair: Nodes) => `The hash trees of ${list(pair)} matched.`,
    treesDiffer: (pair: Nodes, levels: number) =>
      `${list(pair)} compared ${quantity(levels, 'level')} of their hash trees.`,
    needs: {
      put: (quorum: number) => `A write needs W = ${quantity(quorum, 'copy', 'copies')}.`,
      get: (quorum: number) => `A read needs R = ${quantity(quorum, 'response')}.`,
    },
  },
  copies: {
    title: 'Copies of each key',
    empty: 'There are no keys yet.',
    key: 'key',
    agreement: 'copies',
    nothing: '–',
    /** Marks for positions in the preference list. */
    places: ['①', '②', '③', '④', '⑤', '⑥', '⑦', '⑧', '⑨'],
    states: { agreed: 'equal', differs: 'differ', siblings: 'siblings', hinted: 'hinted', lost: 'lost' },
    deleted: 'deleted',
    versioned: (value: string, version: string) => `${value} (version ${version})`,
    timed: (value: string, at: number) => `${value} (timestamp ${at})`,
    hint: (home: string, text: string) => `for ${home}: ${text}`,
  },
  requests: {
    title: 'Pending operations',
    empty: 'No operation is pending.',
    line: (node: string, { op, kind, key, asked, heard, answered }: Request, needs: number) => {
      const silent = Object.keys(asked).filter((server) => !(server in heard));
      const missing = list(
        silent.map((server) => (asked[server] == null ? server : `${server} (for ${asked[server]})`)),
      );
      const quorum = kind === 'put' ? `W = ${needs}` : `R = ${needs}`;
      return `${node}, ${op} ${kind} ${key}: ${list(Object.keys(heard), 'no server')} replied, ${quorum}${answered ? ', the client has its response' : ''}${silent.length === 0 ? '' : `; no reply from ${missing} yet`}.`;
    },
  },
  repair: {
    title: 'Hints, repairs and hash trees',
    empty: 'There are no hints and no repairs, and no hash trees have been compared.',
    hint: (node: string, home: string, key: string, since: number) =>
      `${node} has kept ${key} for ${home} for ${ago(since)}.`,
    repair: (node: string, home: string, key: string, since: number) =>
      `A read at ${node} found a stale copy of ${key} on ${home} ${ago(since)} ago.`,
    compared: (pair: Nodes, past: number, equal: boolean, compared: readonly number[], keys: Nodes) =>
      `${list(pair)}, ${ago(past)} ago: ${quantity(
        compared.reduce((sum, count) => sum + count, 0),
        'hash',
        'hashes',
      )} compared${compared.length > 1 ? ` (${compared.join(' + ')}, level by level)` : ''}, ${equal ? 'none differs' : keys.length === 0 ? 'some differ' : `different keys exchanged: ${list(keys)}`}.`,
  },
  staleness: {
    title: 'Staleness of reads',
    empty: 'Nothing has been read yet.',
    measured: (reads: number, stale: number) =>
      `${stale} of ${quantity(reads, 'read')} missed a write that was acknowledged before the read began: ${percent(stale / reads, 1)}.`,
    within: (k: number, count: number, reads: number, theory: number) =>
      `${percent(count / reads, 1)} of the reads returned ${k === 1 ? 'the latest version' : `one of the latest ${k} versions`}. If writes reached only W random servers, it would be ${percent(theory, 1)}.`,
    strict: (n: number, r: number, w: number, sloppy: boolean) =>
      `R + W = ${r} + ${w} is more than N = ${n}, so every read quorum overlaps every write quorum.${sloppy ? ' Sloppy quorums also count other servers, so a read may still miss a write.' : ''}`,
    partial: (n: number, r: number, w: number) =>
      `R + W = ${r} + ${w} is not more than N = ${n}, so a read may miss a write. Writes reach the remaining servers later, so fewer reads are stale than with exactly W copies.`,
  },
  legend: {
    following: 'on the ring',
    seeking: 'leaving',
    learning: 'joining',
  },
};

export type ViewStrings = typeof englishView;
