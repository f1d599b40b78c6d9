/** The panels of three-phase commit: recent transactions as lanes, which guarantees hold, and the tables. */
import { lastItems } from '#base/cut-list.ts';
import { toObject } from '#base/key-table.ts';
import { joinPhrases, withLabel, withRemark } from '#base/prose.ts';
import { items } from '#base/sequence.ts';
import type { Language } from '#model/language.ts';
import type { Panel, Statement, StatementsPanel, TableCell, TablePanel } from '#model/panels/panels.ts';
import type { Env, NodeId } from '#model/protocol.ts';
import type { Topics } from '#model/view.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { latestOf, writtenOf } from '#protocols/shared/kit/verify/records.ts';
import { runningServers } from '#protocols/shared/kit/verify/running.ts';
import { contentsText, statement, tablePanel } from '#protocols/shared/kit/view/panels.ts';
import { colourOf } from '#protocols/shared/transactions/node/placement.ts';
import { arrangeCharts } from '#protocols/shared/transactions/view/lanes.ts';
import { ruleOn } from '#protocols/three-phase/node/rules.ts';
import type { ThreePhaseObserved } from '#protocols/three-phase/verify/observer.ts';
import { entryIn, type SiteMoment, type SiteWorld } from '#protocols/three-phase/verify/records.ts';
import { isOver, type SeenTransaction } from '#protocols/three-phase/verify/seen.ts';
import { countsVotes, decidesAlone, quorumsOf, variantOf } from '#protocols/three-phase/node/settings.ts';
import {
  STATE_LETTERS,
  type StateLetter,
  type ActiveTransaction,
  type Outcome,
} from '#protocols/three-phase/node/state.ts';
import type { ViewStrings } from '#protocols/three-phase/strings/en-view.ts';
import { lanesPanel } from './lanes.ts';

type Rows = TablePanel['rows'];

/** How many recent transactions, and recent decisions per site, are shown. */
const SHOWN = 3;

export function threePhasePanels(
  { world }: SiteMoment,
  observed: ThreePhaseObserved,
  topics: Topics,
  strings: ViewStrings,
  language: Language,
): readonly Panel[] {
  const env = runningServers(world)[0]?.[1].env ?? null;
  const counting = env !== null && countsVotes(env);
  const all = observed.seen.toReversed();
  const undecided = all.filter((seen) => !isOver(seen));
  const shown = all.filter(({ tid }) => topics.includes(tid));
  const charts = [...new Set([...shown, ...undecided, ...all])]
    .slice(0, SHOWN)
    .map((seen) => ({ tid: seen.tid, ops: seen.ops, panel: lanesPanel(seen, observed, world, strings) }));
  const quorums = undecided.map((seen) => quorumRow(seen, world, env, strings));
  const columns = ['transaction', 'uncertain', 'committable', 'commit', 'abortable', 'abort', 'attempt'] as const;
  return [
    verdictsPanel(observed, env, strings),
    ...arrangeCharts(charts, topics, world, language),
    terminationPanel(world, strings),
    ...(counting ? [tablePanel(strings, 'quorums', columns, quorums)] : []),
    concurrencyPanel(observed, counting, strings),
    locksPanel(world, strings),
    sitesPanel(world, strings),
  ];
}

/** Summarises agreement across all transactions. For conflicting decisions, it lists which site decided what. */
function verdictsPanel(
  { firsts, seen }: ThreePhaseObserved,
  env: Env | null,
  { lines, panels }: ViewStrings,
): StatementsPanel {
  const splits = seen.flatMap(({ tid, endings }): readonly Statement[] => {
    const who = (outcome: Outcome) => Object.keys(endings).filter((site) => endings[site]!.outcome === outcome);
    const [commit, abort] = [who('commit'), who('abort')];
    return commit.length === 0 || abort.length === 0
      ? []
      : [statement('bad', withLabel(tid, lines.split(commit, abort)), 'BHG §7.3, AC1')];
  });
  const decided = items(firsts).filter((first) => first !== null).length;
  const mistakes = seen.flatMap(({ tid, misjudged }) =>
    misjudged.length === 0 ? [] : [statement('bad', withLabel(tid, lines.misjudged(mistaken(misjudged))), 'BHG §7.5')],
  );
  const statements = [
    ...splits,
    ...(splits.length === 0 && decided > 0 ? [statement('good', lines.agreed(decided), 'BHG §7.3, AC1')] : []),
    ...mistakes,
    ...(env === null || countsVotes(env) ? [] : [statement('muted', lines.assumption(decidesAlone(env)), 'BHG §7.5')]),
  ];
  return { type: 'statements', id: 'verdicts', tab: panels.lanes.title, ...panels.verdicts, statements };
}

/** Groups the sites that made the same false suspicions. */
function mistaken(misjudged: SeenTransaction['misjudged']) {
  const groups = new Map<string, { readonly sites: readonly NodeId[]; readonly by: readonly NodeId[] }>();
  for (const by of new Set(misjudged.map((mistake) => mistake.by))) {
    const sites = [...new Set(misjudged.flatMap((mistake) => (mistake.by === by ? [mistake.site] : [])))];
    const key = sites.toSorted().join();
    const known = groups.get(key) ?? { sites, by: [] };
    groups.set(key, { ...known, by: [...known.by, by] });
  }
  return [...groups.values()];
}

/**
 * Lists every site that is coordinating an undecided transaction, with the rule that it applies. There may be several
 * after a partition or a pause.
 */
function terminationPanel(world: SiteWorld, strings: ViewStrings): TablePanel {
  const rows: Rows = runningServers(world).flatMap(([node, { live, env }]) =>
    Object.values(live)
      .filter(({ leader, recovering, wait }) => leader === node && !recovering && wait !== 'answers')
      .map((each) => {
        const { wait, entry } = each;
        const transaction = { text: entry.tid, epoch: colourOf(entry.tid) };
        const rule = { text: ruleOf(each, env, strings), mood: wait === 'retry' ? 'bad' : 'plain' } as const;
        const rank = ballotLabel(entry.elected);
        return { node, cells: [transaction, node, rank, strings.waits[wait], answersOf(each, strings), rule] };
      }),
  );
  return tablePanel(strings, 'termination', ['transaction', 'coordinator', 'rank', 'waits', 'answers', 'rule'], rows);
}

function answersOf({ entry, wait, said, reported }: ActiveTransaction, { states, none }: ViewStrings): string {
  if (wait === 'votes' || wait === 'acks') return joinPhrases(said);
  const answers = entry.sites.flatMap((site) =>
    reported[site] === undefined ? [] : [`${site} ${states[reported[site].state]}`],
  );
  return joinPhrases(answers) || none;
}

/** The termination rule that applies to the replies received so far. */
function ruleOf({ entry: { sites }, wait, reported }: ActiveTransaction, env: Env, { rules }: ViewStrings): string {
  const all = sites.filter((site) => reported[site] !== undefined);
  if (all.length === 0) return wait === 'votes' || wait === 'acks' ? rules.first : rules.asks;
  const by = (state: string) => all.filter((site) => reported[site]!.state === state);
  const [w, p, pa] = [by('w'), by('p'), by('pa')];
  const variant = variantOf(env);
  if (variant === 'quorum') {
    const { commit, abort } = quorumsOf(env, sites.length);
    return rules.quorum(commit, abort, w.length, p.length, pa.length);
  }
  if (variant !== 'e3pc') return p.length > 0 ? rules.tr4(p, ruleOn(env, 'tr4-precommits-first')) : rules.tr3(w);
  const attempt = Math.max(...all.map((site) => reported[site]!.attempt));
  const latest = all.filter((site) => reported[site]!.attempt === attempt);
  return rules.attempt(
    ballotLabel(attempt),
    latest.every((site) => p.includes(site)),
  );
}

/** For the quorum-based variants, counts the states of all sites, whether they are reachable or not. */
function quorumRow(
  { tid, sites, letters }: SeenTransaction,
  { nodes }: SiteWorld,
  env: Env | null,
  strings: ViewStrings,
): Rows[number] {
  const { commit, abort } = env === null ? { commit: 0, abort: 0 } : quorumsOf(env, sites.length);
  const count = (wanted: readonly StateLetter[], need: number): TableCell => {
    const names = sites.filter((site) => wanted.includes(letters[site]!));
    const text = names.length === 0 ? '0' : `${names.length} (${names.join(', ')})`;
    return { text, mood: names.length >= need ? 'good' : 'plain' };
  };
  const attempts = sites.flatMap((site) => {
    const { attempt = 0 } = entryIn(latestOf(nodes[site]), tid) ?? {};
    return attempt === 0 ? [] : [`${site} ${ballotLabel(attempt)}`];
  });
  return {
    node: null,
    cells: [
      { text: tid, epoch: colourOf(tid) },
      count(['w'], Infinity),
      count(['p', 'c'], commit),
      String(commit),
      count(['pa', 'a'], abort),
      String(abort),
      joinPhrases(attempts) || strings.none,
    ],
  };
}

type Concurrent = ThreePhaseObserved['concurrent'];

/**
 * Skeen §4: the states that may be concurrent with each state, if the protocol is followed and a timeout proves a
 * crash.
 */
const THEORY: Concurrent = {
  q: ['q', 'w', 'a'],
  w: ['q', 'w', 'p', 'a'],
  p: ['w', 'p', 'c'],
  pa: [],
  c: ['p', 'c'],
  a: ['q', 'w', 'a'],
};
/** In the quorum-based variants, an outvoted or absent site may be uncertain while others are in any state. */
const COUNTED: Concurrent = {
  q: ['q', 'w', 'pa', 'a'],
  w: ['q', 'w', 'p', 'pa', 'c', 'a'],
  p: ['w', 'p', 'pa', 'c', 'a'],
  pa: ['q', 'w', 'p', 'pa', 'c', 'a'],
  c: ['w', 'p', 'pa', 'c'],
  a: ['q', 'w', 'p', 'pa', 'a'],
};

function concurrencyPanel({ concurrent }: ThreePhaseObserved, counting: boolean, strings: ViewStrings): TablePanel {
  const theory = counting ? COUNTED : THEORY;
  const name = (letter: StateLetter) => withRemark(strings.states[letter], letter);
  const text = (letters: readonly StateLetter[]) =>
    joinPhrases(STATE_LETTERS.filter((letter) => letters.includes(letter)).map(name)) || strings.none;
  const rows: Rows = STATE_LETTERS.filter((letter) => counting || letter !== 'pa').map((letter) => {
    const seen = concurrent[letter];
    const torn = seen.includes('c') && seen.includes('a');
    const odd = seen.some((other) => !theory[letter].includes(other));
    const cell: TableCell = { text: text(seen), mood: torn ? 'bad' : odd ? 'warn' : 'plain' };
    return { node: null, cells: [name(letter), text(theory[letter]), cell] };
  });
  return tablePanel(strings, 'concurrency', ['state', 'theory', 'seen'], rows);
}

/** A cell that is highlighted as a warning if the list is not empty. */
function warning(all: readonly string[], { none }: ViewStrings): TableCell {
  return { text: joinPhrases(all) || none, mood: all.length > 0 ? 'warn' : 'plain' };
}

function locksPanel(world: SiteWorld, strings: ViewStrings): TablePanel {
  const rows: Rows = runningServers(world).flatMap(([node, { locks }]) =>
    Object.entries(locks).map(([key, lock]) => {
      const [held, waiting] = [lock.held.map(({ tid }) => tid), lock.waiting.map(({ tid }) => tid)];
      return { node, cells: [node, key, held.join(', '), warning(waiting, strings)] };
    }),
  );
  return tablePanel(strings, 'locks', ['site', 'key', 'holder', 'waiting'], rows);
}

function sitesPanel({ nodes }: SiteWorld, strings: ViewStrings): TablePanel {
  const rows: Rows = Object.entries(nodes).flatMap(([node, record]) => {
    if (latestOf(record) === null) return [];
    const { entries, endings, store } = writtenOf(record) ?? { entries: {}, endings: { chunks: [] }, store: null };
    const undecided = Object.values(entries).map(({ tid, state }) => `${tid} ${strings.states[state]}`);
    const decided = endings.chunks
      .flat()
      .flatMap((ending) => (ending === null ? [] : [`${ending.tid} ${strings.outcomes[ending.outcome]}`]));
    const last = joinPhrases(lastItems(decided, SHOWN));
    return [
      {
        node,
        cells: [node, warning(undecided, strings), last || strings.none, contentsText(toObject(store), strings.none)],
      },
    ];
  });
  return tablePanel(strings, 'sites', ['site', 'undecided', 'decided', 'store'], rows);
}
