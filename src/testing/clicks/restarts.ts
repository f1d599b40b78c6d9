/** Reads the sentence about a restart as a user would, and compares each phrase with the server's disk and memory. */
import { canonical } from '#base/fingerprint.ts';
import { keyCount, toObject, valueAt, type KeyTable } from '#base/key-table.ts';
import { items, type Sequence } from '#base/sequence.ts';
import type { Moment } from '#model/world.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { zxidText } from '#protocols/zab/node/zxid.ts';

type Table<T> = Readonly<Record<string, T>>;
type Slots = { readonly items: readonly unknown[] };
type Entry = { readonly tid: string; readonly state: string; readonly elected: number };
type Open = { readonly phase: string; readonly acks?: readonly string[]; readonly votes?: readonly unknown[] };
type Log = { base?: number; entries?: readonly unknown[]; txns?: readonly { readonly zxid: number }[] };
type Counter = 'currentTerm' | 'commitIndex' | 'promised' | 'vBal' | 'round' | 'acceptedEpoch' | 'commitUpTo';

/** The fields of the seven subjects' states and disks that the sentences speak of. */
export type Server = Partial<
  Record<Counter, number> &
    Record<'votedFor' | 'vVal' | 'role' | 'phase' | 'leaderId', string | null> &
    Record<'leader' | 'following' | 'locks' | 'ring', unknown> &
    Record<'acceptor' | 'requests', Table<unknown>> &
    Record<'coordinating' | 'participating', Table<Open>> &
    Record<'accepted' | 'promises', Slots> & {
      log: Log | { readonly kind: string }[];
      snapshot: { readonly zxid?: number; readonly upTo?: number };
      chosen: { readonly value: string } | null;
      entries: Table<Entry>;
      live: Table<{ readonly entry: Entry }>;
      endings: Sequence<{ readonly outcome: string } | null>;
      store: KeyTable<unknown>;
      hints: Table<KeyTable<unknown>>;
      suspects: readonly string[];
      disk: Server;
    }
>;

const size = (table: object = {}): number => Object.keys(table).length;
const filled = (slots?: Slots): readonly unknown[] => slots?.items?.filter((item) => item != null) ?? [];
const logOf = ({ log = {} }: Server): Log => (Array.isArray(log) ? {} : log);
const lastIndex = (one: Server): number => (logOf(one).base ?? 0) + (logOf(one).entries?.length ?? 0);
const lastZxid = (one: Server): number => Math.max(logOf(one).txns?.at(-1)?.zxid ?? 0, one.snapshot?.zxid ?? 0);
const hintsOf = ({ hints = {} }: Server): readonly unknown[] =>
  Object.values(hints).flatMap((slots) => Object.values(toObject(slots)));
const openIn = (one: Server): readonly Open[] => Object.values({ ...one.participating, ...one.coordinating });
const entriesOf = ({ live, entries = {} }: Server): readonly Entry[] =>
  live === undefined ? Object.values(entries) : Object.values(live).map(({ entry }) => entry);

/** The records of these kinds in either commit protocol. */
function records(one: Server, ...kinds: string[]): readonly unknown[] {
  return [
    ...(Array.isArray(one.log) ? one.log.filter(({ kind }) => kinds.includes(kind)) : []),
    ...entriesOf(one).flatMap(({ tid, state }) => (kinds.includes(state) ? [tid] : [])),
    ...(one.endings === undefined ? [] : items(one.endings).filter((end) => end && kinds.includes(end.outcome))),
  ];
}

const atLeast = (count: string, found: readonly unknown[]): unknown => found.length >= (Number(count) || 1) && found;

/** Each function returns what the phrase refers to, or something falsy if the server does not have it. */
const PHRASES: readonly (readonly [RegExp, (one: Server, ...parts: string[]) => unknown])[] = [
  [/its vote for (\S+) in term (\d+)/, (one, node, term) => one.votedFor === node && one.currentTerm === Number(term)],
  [
    /its vote for (\S+) in ballot ([\w:]+)/,
    (one, value, ballot) => one.vVal === value && ballotLabel(one.vBal!) === ballot,
  ],
  [/its votes? in (\w+) slots?/, (one, count) => atLeast(count, filled(one.accepted))],
  [/its vote\b/, (one) => one.votedFor],
  [/term (\d+)/, (one, term) => one.currentTerm === Number(term)],
  [/its log up to entry (\d+)/, (one, last) => lastIndex(one) === Number(last)],
  [/log entr(?:y|ies \d+ \w+) (\d+)/, (one, last) => lastIndex(one) === Number(last) && one.log],
  [/its promise for ballot ([\w:]+)/, ({ promised }, ballot) => promised && ballotLabel(promised) === ballot],
  [/its promises? for (\w+) slots?/, (one, count) => atLeast(count, filled(one.promises))],
  [/its last ballot number/, (one) => one.round],
  [/its snapshot up to slot (\d+)/, (one, slot) => one.snapshot?.upTo === Number(slot)],
  [/(?:the record that it accepted )?epoch (\d+)/, (one, epoch) => one.acceptedEpoch === Number(epoch)],
  [/its history up to (\d+\.\d+)/, (one, zxid) => zxidText(lastZxid(one)) === zxid],
  [/its history after (\d+\.\d+)/, (one, zxid) => zxidText(lastZxid(one)) !== zxid],
  [/(\w+) yes votes?/, (one, count) => atLeast(count, records(one, 'prepared', 'w'))],
  [/(\w+) pre-commits?/, (one, count) => atLeast(count, records(one, 'p'))],
  [/(\w+) pre-aborts?/, (one, count) => atLeast(count, records(one, 'pa'))],
  [/(\w+) end records?/, (one, count) => atLeast(count, records(one, 'end'))],
  [/the decision to (\w+)/, (one, decision) => atLeast('1', records(one, decision))],
  [/(\d+) decisions/, (one, count) => atLeast(count, records(one, 'commit', 'abort'))],
  [
    /(\w+) undecided transactions?/,
    (one, count) => atLeast(count, [...records(one, 'collecting', 'q'), ...openIn(one)]),
  ],
  [/its state as an acceptor/, (one) => size(one.acceptor)],
  [/its record of the newest coordinator/, (one) => entriesOf(one).map(({ elected }) => elected)],
  [/its (?:data for|latest changes to) (\d+) keys/, (one, count) => atLeast(count, Object.values(toObject(one.store)))],
  [/(\w+) hints?/, (one, count) => atLeast(count, hintsOf(one))],
  [/its (?:latest )?view of the ring/, (one) => one.ring],
  [
    /its (?:data for|latest changes to) (\w+)(?: and (\w+))?/,
    ({ store }, key, other = key) => valueAt(store, other) && valueAt(store, key),
  ],
  [/that it led/, (one) => /^lead/i.test(one.role!)],
  [/that it was a candidate/, (one) => one.role === 'candidate' || one.role === 'preparing'],
  [/who led/, (one) => one.leaderId ?? one.following ?? one.leader],
  [/its commit index|which slots were chosen last/, (one) => one.commitIndex ?? one.commitUpTo],
  [/its own proposal/, (one) => one.phase !== 'idle'],
  [/that (\S+) is chosen/, (one, value) => one.chosen?.value === value],
  [
    /who acknowledged/,
    (one) =>
      atLeast(
        '1',
        openIn(one).flatMap(({ acks = [] }) => acks),
      ),
  ],
  [
    /the votes that it had received/,
    (one) =>
      atLeast(
        '1',
        openIn(one).flatMap(({ votes = [] }) => votes),
      ),
  ],
  [/(\w+) pending requests?/, (one, count) => size(one.requests) === (Number(count) || 1)],
  [/which servers it suspected/, (one) => one.suspects?.length],
];

interface Start {
  readonly state: Server;
  readonly disk: Server;
  /** The types of its messages and the names of its timers. */
  readonly sent: string;
  readonly timers: string;
}

const STEPS: readonly (readonly [RegExp, (start: Start, ...parts: string[]) => boolean])[] = [
  [/^is a follower/, ({ state }) => state.role === 'follower'],
  [/in term (\d+)/, ({ state }, term) => state.currentTerm === Number(term)],
  [/waits /, ({ sent }) => sent === ''],
  [/^looks for a leader/, ({ state }) => state.role === 'LOOKING'],
  [/^refuses to run/, ({ state }) => state.role === 'STOPPED'],
  [/^will ask the acceptors/, ({ timers }) => timers.includes('query')],
  [/asks for the outcome/, ({ sent }) => /INQUIRY|DecisionReq/.test(sent)],
  [/^locks ([a-z]\w*)/, ({ state }, key) => JSON.stringify(state.locks).includes(`"${key}"`)],
  [/^resends/, ({ sent }) => /COMMIT|ABORT/.test(sent)],
  [/^decides to abort/, ({ sent }) => sent.includes('ABORT')],
  [/^decides without asking/, ({ state, disk }) => size(state.live) < size(disk.entries)],
  [/^turns to the acceptors/, ({ sent }) => /PHASE_1A|INQUIRY/.test(sent)],
  [/^will presume/, ({ state }) => size(state.coordinating) === 0],
  [/^resumes moving data/, ({ sent }) => /Handoff|Fetch/.test(sent)],
  [/^resumes gossiping/, ({ timers }) => timers.includes('gossip')],
];

/** How much a server has of each thing that belongs on disk. */
const amountsIn = (one: Server): readonly number[] => [
  ...[one.currentTerm, one.promised, one.vBal, one.acceptedEpoch].map((count) => count ?? 0),
  ...[
    filled(one.accepted),
    hintsOf(one),
    records(one, 'prepared', 'commit', 'abort', 'w', 'p', 'pa'),
    records(one, 'p'),
  ].map(({ length }) => length),
  Number(one.votedFor != null),
  logOf(one).entries === undefined ? lastZxid(one) : lastIndex(one),
  one.ring === undefined ? 0 : keyCount(one.store),
];

/** The phrases that are not true of `has`, that are just as true of `lacks`, or that are unknown. */
function falsePhrases(list: string, has: Server, lacks?: Server): readonly string[] {
  const mistakes: string[] = [];
  let rest = list;
  for (const [pattern, find] of PHRASES) {
    const [phrase, ...parts] = pattern.exec(rest) ?? [];
    if (phrase === undefined) continue;
    rest = rest.replace(phrase, '|');
    const found = find(has, ...parts);
    if (!found || (lacks !== undefined && canonical(find(lacks, ...parts) ?? null) === canonical(found)))
      mistakes.push(phrase);
  }
  return /^(\||,| |and)*$/.test(rest) ? mistakes : [...mistakes, rest];
}

const SENTENCE =
  /\. It (?:has nothing to recover, )?(?:keeps (.+?), )?(?:has lost (.+?), )?(?:forgets (.+?), )?and ([^.]+)\./;

/** `memory` is the state at the crash, and `disk` is what the server started from. */
export function restartMistakes(
  text: string,
  memory: Server,
  disk: Server,
  { world, node, effects }: Moment,
): readonly string[] {
  const [, kept = '', lost = '', forgotten = '', next = text] = SENTENCE.exec(text) ?? [];
  const record = world.nodes[node!]!;
  const state = record.state as Server;
  const had = { ...memory.disk, ...memory };
  const sent = effects.flatMap((one) => (one.type === 'send' ? [(one.message as { type: string }).type] : [])).join();
  const start = { state, disk, sent, timers: Object.keys(record.timers).join() };
  const steps = STEPS.filter(([pattern]) => pattern.test(next));
  const isNextTrue =
    steps.length > 0 && steps.every(([pattern, isTrue]) => isTrue(start, ...pattern.exec(next)!.slice(1)));
  const stored = amountsIn(disk);
  return [
    ...falsePhrases(kept, disk),
    ...falsePhrases(lost, had, disk),
    ...falsePhrases(forgotten, memory, state),
    ...(isNextTrue ? [] : [next]),
    ...(lost === '' && amountsIn(had).some((amount, index) => amount > stored[index]!) ? ['a loss is not told'] : []),
    ...(kept === '' && lost === '' && stored.some((amount) => amount > 0) ? ['what it keeps is not told'] : []),
  ];
}
