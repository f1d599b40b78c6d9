/** Answers the questions of suggested experiments that are the same in every subject. */
import type { Branch } from '#app/run/branch.ts';
import { conclusionStrings } from '#app/narration/rounds/strings/en-conclusion.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { joinSentences } from '#base/prose.ts';
import { hasSucceeded } from '#model/story/conclusion.ts';
import type {
  Answer,
  AskedQuestion,
  EndOfRun,
  Statement,
  Suggestion,
  Summary,
  WriteFate,
} from '#model/story/conclusion.ts';
import type { Outcome } from '#model/protocol.ts';
import { rankStatements, topicsOf } from './ranking.ts';
import { findStale, tellRequest } from './requests.ts';
import { writeStatements, type Account } from './writes.ts';

export interface Findings {
  readonly end: EndOfRun;
  readonly summary: Summary;
  readonly accounts: readonly Account[];
  /** The subject's and the lab's. They are ranked before a question is answered. */
  readonly statements: readonly Statement[];
}

export function answerTo(voice: Voice, branch: Branch, asked: AskedQuestion, findings: Findings): Answer | null {
  const subjectAnswer = findings.summary.answer?.(asked);
  if (subjectAnswer != null) return subjectAnswer;
  if (asked.asksAbout === 'survival') return tellSurvivors(voice, findings);
  if (asked.asksAbout === 'recovery') return tellRecovery(findings);
  return tellResult(voice, branch, asked, findings);
}

/** The answer replaces the statement that is its reason. If that is a harm, it stays, and only the yes or no follows. */
export function insertAnswer(
  { language }: Voice,
  statements: readonly Statement[],
  { reply, ...reason }: Answer,
): readonly Statement[] {
  const answer: Statement = { ...reason, rank: 'answer' };
  const all = rankStatements([...statements, answer]);
  if (reply === undefined) return all;
  const word = conclusionStrings[language].replies[reply];
  if (!all.includes(answer)) return rankStatements([...all, { rank: 'answer', text: word }]);
  return all.map((one) => (one === answer ? { ...answer, text: joinSentences([word, answer.text]) } : one));
}

function tellRecovery({ summary, statements }: Findings): Answer | null {
  const blocked = statements.find(({ rank, kind }) => rank === 'blocked' && kind !== 'open');
  if (blocked !== undefined) return { ...blocked, reply: 'no' };
  const state = summary.statements.find(({ rank }) => rank === 'state');
  if (state === undefined) return null;
  return summary.stuck?.length === 0 ? { ...state, reply: 'yes' } : state;
}

function tellResult(
  voice: Voice,
  branch: Branch,
  { asksAbout, ops, at }: AskedQuestion,
  { end, summary, accounts, statements }: Findings,
): Answer | null {
  const sent = end.lastRequest !== null && end.lastRequest.invoked.seq > at ? end.lastRequest : undefined;
  // A fault's question is about the request that had just begun.
  const begun = end.operations.findLast(({ op, invoked }) => asksAbout && (ops?.includes(op) ?? invoked.seq === at));
  // A repair may release a held write, and the user's later requests with it.
  const released =
    asksAbout && ops?.length === 0
      ? accounts.find(({ operation: { op, invoked } }) => invoked.seq > at && !end.background.has(op))
      : undefined;
  const request = released?.operation ?? sent ?? begun;
  if (request === undefined) return statements.find(({ rank }) => rank !== 'harm') ?? null;
  const account = accounts.find(({ operation }) => operation === request);
  const result =
    summary.statements.find(({ about }) => about?.includes(request.op)) ??
    (account === undefined
      ? tellRequest(voice, branch, end, summary, request)
      : writeStatements(voice, [account], request)[0]!);
  if (asksAbout === undefined) return result;
  if (asksAbout === 'staleness') return { ...result, reply: findStale(voice, branch, request) === null ? 'no' : 'yes' };
  const reply = replyAboutSuccess(account?.write.fate, request.returned?.outcome);
  return reply === undefined ? result : { ...result, reply };
}

/** Only writes have a fate. There is no reply if the lab cannot tell. */
function replyAboutSuccess(fate: WriteFate | undefined, outcome: Outcome | undefined): Answer['reply'] {
  if ((fate ?? outcome) === 'unknown') return undefined;
  if (fate === undefined) return outcome === undefined ? 'notYet' : outcome === 'ok' ? 'yes' : 'no';
  if (!hasSucceeded(fate)) return fate === 'open' ? 'notYet' : 'no';
  // A write can be stored on too few replicas for its request to succeed.
  return fate === 'committed' || outcome === 'ok' ? 'yes' : 'unconfirmed';
}

/** It leaves a lost write to the statement beside it, if there is one, because that also gives the cause. */
function tellSurvivors({ language }: Voice, { accounts, statements }: Findings): Answer {
  const kept = accounts.filter(({ write }) => hasSucceeded(write.fate));
  const lost = accounts.filter(({ write, harm }) => write.fate === 'lost' || harm !== undefined);
  const explained = topicsOf(statements.filter(({ rank }) => rank === 'harm' || rank === 'loss'));
  const unexplained = lost.filter(({ write }) => !explained.has(write.op));
  const namesOf = (some: readonly Account[]): readonly string[] => some.map(({ name }) => name);
  return {
    text: conclusionStrings[language].survivors(namesOf(kept), namesOf(unexplained), lost.length > unexplained.length),
    about: [...kept, ...unexplained].map(({ write }) => write.op),
  };
}

/** A server's card reads x, so a stale read needs a server that has a value of x, but not the latest. */
export function isWorthTrying({ asksAbout, node }: Suggestion, accounts: readonly Account[]): boolean {
  if (asksAbout !== 'staleness') return true;
  const held = accounts
    .filter(({ write }) => write.told === 'ok' && write.command.startsWith('put x '))
    .map(({ write }) => write.servers.includes(node));
  return held.includes(true) && held.at(-1) === false;
}
