/**
 * The kinds of question that the lab generates from runs. A maker proposes questions, and `rightGoal` decides which are
 * suitable.
 */
import type { Branch } from '#app/run/branch.ts';
import { leaderAt } from '#app/learn/guide/names.ts';
import { items } from '#base/sequence.ts';
import type { Operation } from '#checks/history.ts';
import { decisionQuestions } from './decision-questions.ts';
import { chunksSent, fileSurvives } from './file-questions.ts';
import { notesAt, notesBefore, outcomeOf, type Note } from './notes.ts';
import { lastIntervention, type QuestionMaker } from './question.ts';
import { cacheResult, shardOfKey } from './store-questions.ts';
import { reviewStrings } from './strings/en.ts';

/** Any more would not fit in the guide's bar on a phone. */
const MOST_WRITES = 3;
const MOST_PROPERTIES = 3;

/**
 * Asked just before the first election timeout, and only if that server wins, because a split vote cannot be predicted.
 */
const nextLeader: QuestionMaker = (branch, seq, language) => {
  const { moments, scenario } = branch;
  const { effects, node, world } = moments[seq]!;
  if (!effects.some((effect) => effect.type === 'fact' && effect.fact.type === 'leads')) return [];
  const since = lastIntervention(branch, seq);
  const timeout = moments.findIndex(
    ({ choice }, at) => at > since && at <= seq && choice?.type === 'fire' && choice.timer === 'election',
  );
  if (moments[timeout]?.node !== node || leaderAt({ branch, cursor: timeout - 1 }) !== null) return [];
  const strings = reviewStrings[language].leader;
  const up = scenario.servers.filter((id) => world.nodes[id]!.status === 'up');
  return [
    {
      kind: 'leader',
      asked: timeout - 1,
      answered: seq,
      given: strings.given,
      ask: strings.ask,
      options: up.map((on) => ({ on, comes: `leads ${on}` })),
      outcome: strings.outcome(node!),
    },
  ];
};

/** Asks whether a Raft leader commits a client's command, or steps down because it cannot reach a majority. */
const entryCommitted: QuestionMaker = (branch, seq, language) => {
  const end = notesAt(branch, seq).find(({ name }) => name === 'committed' || name === 'steps-down-no-quorum');
  if (end === undefined || branch.scenario.protocol !== 'raft') return [];
  const { node } = end;
  const entry = notesBefore(branch, seq).findLast((note) => note.name === 'proposed' && note.node === node);
  if (entry === undefined || entry.params['client'] === null) return [];
  const index = entry.params['index'] as number;
  const strings = reviewStrings[language].entry;
  const options = [
    { say: strings.commits, comes: `note committed ${node} index=${index}` },
    { say: strings.stepsDown, comes: `note steps-down-no-quorum ${node}` },
  ];
  return [
    {
      kind: 'committed',
      asked: entry.seq,
      answered: seq,
      given: strings.given(node, index),
      ask: strings.ask(node),
      options,
      outcome: outcomeOf(branch, end, language),
    },
  ];
};

/** What a participant can do after voting yes, and the note for each. The last applies only to two-phase commit. */
const AFTER_YES = [
  ['commits', 'commits'],
  ['aborts', 'aborts'],
  ['waits', 'inquires'],
] as const;

const transactionOutcome: QuestionMaker = (branch, seq, language) => {
  const end = notesAt(branch, seq).find(({ name }) => AFTER_YES.some(([, note]) => note === name));
  const tid = end?.params['tid'];
  if (end === undefined || typeof tid !== 'string') return [];
  const votes = notesBefore(branch, seq).filter(
    ({ name, params }) => /^votes-(yes|no)$/.test(name) && params['tid'] === tid,
  );
  const [yes, no] = ['votes-yes', 'votes-no'].map((vote) =>
    votes.filter(({ name }) => name === vote).map(({ node }) => node),
  );
  if (!yes!.includes(end.node)) return [];
  const strings = reviewStrings[language].transaction;
  const options = AFTER_YES.filter(([, name]) => name in branch.plugin.notes).map(([option, name]) => ({
    say: strings[option],
    comes: `note ${name} ${end.node} tid=${tid}`,
  }));
  return [
    {
      kind: 'vote',
      asked: Math.max(votes.at(-1)!.seq, lastIntervention(branch, seq)),
      answered: seq,
      given: strings.given(yes!, no!),
      ask: strings.ask(end.node),
      options,
      outcome: outcomeOf(branch, end, language),
    },
  ];
};

/** Parses a command's key and value. A Paxos proposal both writes and reads the single value. */
function accessOf({ plugin }: Branch, operation: Operation) {
  const text = plugin.commands.print(operation.command);
  const [verb, key, value] = text.split(' ');
  if (verb === 'propose') return { ...operation, text, key: '', reads: true, writes: key };
  return { ...operation, text, key, reads: verb === 'get', writes: verb === 'put' ? value : undefined };
}

/** Asks what a read returns. The options are the values that were written. */
const clientAnswer: QuestionMaker = (branch, seq, language) => {
  if (!branch.moments[seq]!.effects.some(({ type }) => type === 'reply')) return [];
  const all = items(branch.histories[seq]!.operations).map((operation) => accessOf(branch, operation));
  const read = all.find(({ returned, reads }) => reads && returned?.seq === seq);
  const result = read?.returned!.result;
  if (read === undefined || typeof result !== 'string') return [];
  const { client, op, text, invoked } = read;
  const asked = Math.max(invoked.seq, lastIntervention(branch, seq));
  const writes = all
    .filter((other) => other.key === read.key && other.writes !== undefined && other.invoked.seq <= asked)
    .slice(-MOST_WRITES);
  const strings = reviewStrings[language].answer;
  const others = writes.filter((write) => write !== read);
  const open = others.filter(({ returned }) => returned?.outcome !== 'ok' || returned.seq > invoked.seq);
  const earlier = others.map((write) => (open.includes(write) ? strings.unanswered(write.text) : write.text));
  const server = branch.moments[invoked.seq]!.effects.find((effect) => effect.type === 'send')?.to;
  // The winner among concurrent writes cannot be predicted.
  if (server === undefined || open.length > 1) return [];
  const options = [...new Set(writes.map((write) => write.writes!))].map((say) => ({
    say,
    comes: `reply ${op} ok ${say}`,
  }));
  const { wrong, lost } = branch.monitors[seq] ?? {};
  const verdict =
    wrong?.seq === seq ? strings.notLinearizable : wrong === null && lost == null ? strings.linearizable : '';
  return [
    {
      kind: 'answer',
      asked,
      answered: seq,
      given: strings.given(earlier),
      ask: strings.ask(client, text, server),
      options,
      outcome: { title: strings.outcome(client, result), text: verdict },
    },
  ];
};

/** Asks how many rows a server has after a client has deleted all of them. */
const rowCount: QuestionMaker = (branch, seq, language) => {
  if (!branch.moments[seq]!.effects.some(({ type }) => type === 'reply')) return [];
  const all = items(branch.histories[seq]!.operations).map((operation) => accessOf(branch, operation));
  const read = all.find(({ returned, text }) => text === 'count' && returned?.seq === seq);
  const deleted = all.findIndex(({ text }) => text === 'delete-all');
  if (read === undefined || deleted < 0) return [];
  const { client, op, text, invoked, returned } = read;
  const server = branch.moments[invoked.seq]!.effects.find((effect) => effect.type === 'send')?.to;
  const rows = new Set(all.slice(0, deleted).flatMap(({ key, writes }) => (writes === undefined ? [] : [key]))).size;
  if (server === undefined || rows === 0) return [];
  const strings = reviewStrings[language].answer;
  return [
    {
      kind: 'answer',
      asked: Math.max(invoked.seq, lastIntervention(branch, seq)),
      answered: seq,
      given: strings.deletedAll(rows),
      ask: strings.ask(client, text, server),
      options: [0, rows].map((count) => ({ say: String(count), comes: `reply ${op} ok ${count}` })),
      outcome: { title: strings.outcome(client, String(returned!.result as number)), text: '' },
    },
  ];
};

/** The wrong options are properties that guard other rules and hold to the end of the run. */
const violatedProperty: QuestionMaker = ({ plugin, checkStates }, seq, language) => {
  const { violated } = checkStates.at(-1)!;
  const verdict = violated.find((other) => other.seq === seq);
  if (verdict === undefined) return [];
  const { properties } = plugin.strings[language];
  const holding = [...new Set(plugin.rules.flatMap(({ guards }) => guards.slice(0, 1)))].filter(
    (property) => property in properties && violated.every((other) => other.property !== property),
  );
  const start = seq % Math.max(1, holding.length - 1);
  const options = [verdict.property, ...holding.slice(start)]
    .slice(0, MOST_PROPERTIES)
    .toSorted()
    .map((property) => ({ say: properties[property]!.title, comes: `broken ${property}` }));
  const strings = reviewStrings[language].property;
  const said = properties[verdict.property]!;
  return [
    {
      kind: 'law',
      asked: seq - 1,
      answered: seq,
      given: strings.given,
      ask: strings.ask,
      options,
      outcome: { title: strings.outcome(said.title), text: said.violation(verdict.params) },
    },
  ];
};

/** Asked only where the answer might surprise: round robin picks a server although it is still busy. */
const nextPick: QuestionMaker = (branch, seq, language) => {
  const isPick = ({ name, params }: Note) => name === 'picks-server' && params['reason'] === 'round-robin';
  const pick = notesAt(branch, seq).find(isPick);
  if (pick === undefined || pick.params['open'] === 0) return [];
  const earlier = notesBefore(branch, seq).filter((note) => isPick(note) && note.node === pick.node);
  const round = earlier.slice(-3).map(({ params }) => String(params['server']));
  if (new Set(round).size < 3) return [];
  const strings = reviewStrings[language].pick;
  const options = round.toSorted().map((on) => ({ on, comes: `note picks-server ${pick.node} server=${on}` }));
  const given = strings.given(pick.node, round);
  const outcome = outcomeOf(branch, pick, language);
  return [{ kind: 'pick', asked: seq - 1, answered: seq, given, ask: strings.ask, options, outcome }];
};

export const MAKERS = [
  nextLeader,
  decisionQuestions,
  entryCommitted,
  transactionOutcome,
  clientAnswer,
  rowCount,
  nextPick,
  shardOfKey,
  cacheResult,
  chunksSent,
  fileSurvives,
  violatedProperty,
];
