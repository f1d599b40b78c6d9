/** Works out the hint for a failed test of the Raft track from the run itself. */
import { joinSentences } from '#base/prose.ts';
import type { Language } from '#model/language.ts';
import type { Diagnosis, OwnPlugin } from '#model/own-tests.ts';
import { resolveText } from '#model/text-ref.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { checkResponses } from './clients.ts';
import type { Deviation } from './deviation.ts';
import { checkFirstHeartbeats, checkTerms, checkTimers, checkVotes } from './election.ts';
import { namesOf } from './names.ts';
import { checkPersistence } from './persistence.ts';
import { checkApplied, checkCommits, checkFollowers, checkNextIndex } from './replication.ts';
import { readSteps, type RaftRun } from './steps.ts';
import { diagnosisStrings } from './strings/en.ts';

type Kind = Deviation[1][0];

const CHECKS = [
  checkTerms,
  checkVotes,
  checkTimers,
  checkFirstHeartbeats,
  checkPersistence,
  checkFollowers,
  checkCommits,
  checkNextIndex,
  checkApplied,
  checkResponses,
];

/** These can stall a cluster, but cannot explain the violation of a safety property. */
const ONLY_LIVENESS: ReadonlySet<string> = new Set<Kind>([
  'noTimer',
  'fixedTimeout',
  'heartbeatWithoutRestart',
  'restartForOldLeader',
  'restartForRefusal',
  'stayedCandidate',
  'keptVote',
  'neverBackedUp',
]);

/** These seldom explain a failure, or are normal under faults, so only the test of that rule reports them. */
const ONLY_ON_REQUEST: ReadonlySet<string> = new Set<Kind>([
  'voteWithoutRestart',
  'refusedAgain',
  'lateHeartbeat',
  'resentEntries',
  'neverApplied',
]);

/** These do not apply to a Raft that never restarts its timer, but checks a flag or a deadline when it fires. */
const NEED_RESTARTS: ReadonlySet<string> = new Set<Kind>([
  'heartbeatWithoutRestart',
  'voteWithoutRestart',
  'fixedTimeout',
]);

export const mayStall = (kind: string): boolean => !ONLY_ON_REQUEST.has(kind);
export const mayBeUnsafe = (kind: string): boolean => mayStall(kind) && !ONLY_LIVENESS.has(kind);

/** Finds the first step that breaks one of the rules that `isWanted` selects. */
export function diagnose(
  plugin: OwnPlugin,
  { servers }: Scenario,
  moments: readonly Moment[],
  isWanted: (kind: string) => boolean,
): Diagnosis {
  const names = namesOf(plugin);
  const steps = readSteps(plugin, servers, moments, names);
  const { clientRetries: clientsRetry } = plugin.description;
  const run: RaftRun = { servers, majority: Math.floor(servers.length / 2) + 1, clientsRetry, steps };
  const found = CHECKS.flatMap((check) => [...check(run)]).filter(
    ([, [kind]]) => isWanted(kind) && !(names.pollsTimer && NEED_RESTARTS.has(kind)),
  );
  const [first] = found.toSorted(([a], [b]) => a.seq - b.seq);
  return {
    deviation: first === undefined ? null : { event: first[0].seq, at: first[0].now, text: first[1] },
    leaders: steps.flatMap(({ node, won }) => (won === undefined ? [] : [[node, won] as const])),
    missing: names.missing,
    isSilent: steps.every(({ sent }) => sent.every(({ to }) => !servers.includes(to))),
    applied: moments.some(({ effects }) => effects.some(({ type }) => type === 'invoke'))
      ? steps.reduce((highest, { applied }) => Math.max(highest, applied), 0)
      : null,
  };
}

/** Names the broken rule if the run shows one, and otherwise says what happened. */
export function describeDiagnosis(
  { deviation, leaders, isSilent, applied, missing }: Diagnosis,
  language: Language,
): string {
  const strings = diagnosisStrings[language];
  if (deviation !== null)
    return strings.at(deviation.at, deviation.event, resolveText(strings.deviations, deviation.text as Deviation[1]));
  if (isSilent) return strings.silent;
  const advice = [strings.openTheRun, ...(missing.length === 0 ? [] : [strings.missing(missing)])];
  const last = leaders.at(-1);
  if (last === undefined) return joinSentences([strings.noLeader, ...advice]);
  const elections = leaders.length === 1 ? strings.oneLeader(...last) : strings.leaders(leaders.length, ...last);
  const commits = applied === null ? [] : [applied === 0 ? strings.nothingApplied : strings.applied(applied)];
  return joinSentences([elections, ...commits, ...advice]);
}
