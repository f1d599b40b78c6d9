/** The conclusion of a run. The page loads this folder only when a story ends. */
import { readable } from '#app/plugins/notation.ts';
import { cutAfter, type Branch } from '#app/run/branch.ts';
import { isPredictable, predictionsIn } from '#app/narration/rounds/outlook.ts';
import { Reading } from '#app/narration/rounds/reading.ts';
import { conclusionStrings } from '#app/narration/rounds/strings/en-conclusion.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import type { RunOutcome } from '#app/narration/verdicts/outcome.ts';
import { joinSentences } from '#base/prose.ts';
import { items } from '#base/sequence.ts';
import type {
  AskedQuestion,
  Concluder,
  Conclusion,
  ConclusionLine,
  EndOfRun,
  Harms,
  Statement,
  Suggestion,
  Summary,
} from '#model/conclusion.ts';
import type { Ending } from '#model/story.ts';
import type { World } from '#model/world.ts';
import { answerTo, isWorthTrying, type Known } from './answers.ts';
import { clientLines, lastRequestIn } from './clients.ts';
import { failuresIn, tellFailure } from './failures.ts';
import { rankStatements, topicsOf } from './ranking.ts';
import { requestStatements } from './requests.ts';
import { resultStatements } from './results.ts';
import { settledEvent } from './settle.ts';
import { accountForWrites, writeStatements } from './writes.ts';

/** How far `wasOver` looks for a further round. */
const EVENTS_AHEAD = 300;

export interface Concluded extends Pick<Summary, 'repairQuestion'> {
  readonly conclusion: Conclusion;
  readonly suggestions: readonly Suggestion[];
}

export interface Conclusions {
  /** False if the subject has no picture that settles, as under load. */
  readonly settles: boolean;
  /** The event to conclude at, if no round follows event `seq`. It may lie beyond the end of the branch. */
  settle(branch: Branch, seq: number): number;
  /** Whether the run had reached its conclusion at event `seq`, before the user acted there. */
  wasOver(branch: Branch, seq: number): boolean;
  /** `ending` supplies the headline if the subject has none, or if the run was cut short. */
  at(branch: Branch, seq: number, ending: Ending, asked?: AskedQuestion): Concluded;
}

/** Rejects if the subject's code cannot be fetched. */
export async function loadConclusions(voice: Voice): Promise<Conclusions> {
  const concluder: Concluder = (await voice.roundTable?.concluder?.()) ?? { summarise: () => ({ statements: [] }) };
  const settles = concluder.progressOf !== undefined;
  return {
    settles,
    wasOver: (branch, seq) =>
      new Reading(voice, branch.moments[0]!).after(cutAfter(branch, seq), seq, seq + EVENTS_AHEAD) === null,
    settle: (branch, seq) => (settles ? settledEvent(concluder, branch, seq) : seq),
    at: (branch, seq, ending, asked) => conclude(voice, concluder, branch, seq, { ...ending, asked }),
  };
}

function endOfRun(voice: Voice, branch: Branch, event: number, outcome: RunOutcome): EndOfRun {
  const { world } = branch.moments[event]!;
  const checkState = branch.checkStates[event]!;
  const operations = items(branch.histories[event]!.operations);
  return {
    scenario: branch.scenario,
    moments: branch.moments.slice(0, event + 1),
    world,
    observed: checkState.observed,
    outlook: predictionsIn(voice, world, checkState),
    isPredictable: isPredictable(checkState),
    failures: failuresIn(outcome),
    operations,
    lastRequest: lastRequestIn(branch, event, operations),
  };
}

function conclude(
  voice: Voice,
  concluder: Concluder,
  branch: Branch,
  event: number,
  { asked, ...ending }: Ending & { readonly asked: AskedQuestion | undefined },
): Concluded {
  const { language } = voice;
  const outcome = outcomeAt(branch, event, language);
  const end = endOfRun(voice, branch, event, outcome);
  const summary = concluder.summarise(end);
  const { statements: own, leader = null, stuck = [], details = [], suggestions = [] } = summary;
  const account = summary.statusOf && accountForWrites(voice, concluder, summary, end.operations, end.moments);
  const postponed = postponedLines(voice, end.world);
  const { accounts = [] } = account ?? {};
  const known = { end, summary, accounts };
  const usual = gatherStatements(voice, branch, outcome, known, concluder.harmsIn?.(end));
  const answer = asked && answerTo(voice, branch, asked, { ...known, statements: usual });
  const statements = answer == null ? usual : rankStatements([...usual, { ...answer, rank: 'answer' }]);
  const told = statements
    .filter(({ rank }) => rank !== 'detail')
    .flatMap(({ rank, text, kind, sequel }) => [
      { rank, text, ...(kind && { kind }) },
      ...(sequel ? [{ rank, text: sequel }] : []),
    ]);
  // If the run is cut short, only damage is final. A subject that tells no fates of writes describes the present anyway.
  const isPremature = ending.isCutShort && (summary.statusOf !== undefined || own.length === 0);
  const hasHeadline = told.some(({ rank }) =>
    isPremature ? rank === 'harm' || rank === 'loss' : own.length > 0 || rank !== 'state',
  );
  const stock = { rank: 'state', text: ending.text } as const;
  const { text, rank } = hasHeadline ? told[0]! : stock;
  const verdict: ConclusionLine = {
    kind: outcome.state === 'violated' ? 'violation' : 'failure',
    text: nameOperations(outcome.text, branch, event, language),
  };
  const further = [...own, ...end.outlook];
  const conclusion: Conclusion = {
    name: hasHeadline && !ending.isCutShort ? conclusionStrings[language].name : ending.name,
    text,
    rank,
    facts: hasHeadline ? [...told.slice(1), ...(ending.isCutShort ? [stock] : [])] : told,
    event,
    lines: [
      ...(account?.lines ?? clientLines(voice, end.operations, end.moments)),
      ...postponed,
      ...(end.failures.length === 0 ? [] : [verdict]),
    ],
    details: [...new Set([...details, ...further.map((one) => one.text)])].filter((one) => !text.includes(one)),
    leader,
    stuck,
    writes: accounts.map(({ write }) => write),
    failed: end.failures.map(({ name }) => name),
  };
  return {
    conclusion: readable(voice.plugin, conclusion),
    repairQuestion: summary.repairQuestion,
    suggestions: suggestions.filter((one) => account === undefined || isWorthTrying(one, accounts)),
  };
}

/** The subject's own statements, and the lab's about whatever they leave out. */
function gatherStatements(
  voice: Voice,
  branch: Branch,
  outcome: RunOutcome,
  { end, summary, accounts }: Omit<Known, 'statements'>,
  harms: Harms = {},
): readonly Statement[] {
  const { operations, moments, world, lastRequest } = end;
  const topics = topicsOf(summary.statements);
  const told = [
    ...summary.statements,
    ...resultStatements(voice, accounts, lastRequest),
    ...writeStatements(
      voice,
      accounts.filter(({ write }) => !topics.has(write.op)),
      lastRequest,
    ),
    ...requestStatements(voice, branch, end, new Set([...topics, ...accounts.map(({ write }) => write.op)])),
  ];
  const covered = topicsOf(told);
  // A client's requests may be counted, so either all of them are included or none.
  const clients = new Set(operations.flatMap(({ op, client }) => (covered.has(op) ? [] : [client])));
  const untold = summary.statusOf === undefined ? operations.filter(({ client }) => clients.has(client)) : [];
  return rankStatements(
    [
      ...told,
      ...tellFailure(branch, world.seq, voice.language, outcome, told, harms),
      ...postponedLines(voice, world).map((line): Statement => ({ ...line, rank: 'blocked' })),
      ...clientLines(voice, untold, moments).map((line): Statement => ({ ...line, rank: 'state' })),
    ],
    lastRequest?.op,
  );
}

/** A request that has never been sent is not in the clients' history. */
function postponedLines({ strings }: Voice, { postponed }: World): Conclusion['lines'] {
  if (postponed?.due !== null) return [];
  const texts = postponed.requests.flatMap((one) =>
    one.type === 'request' ? [strings.actions.postpones(one.node, one.command)] : [],
  );
  return [{ kind: 'open', text: joinSentences(texts) }];
}
