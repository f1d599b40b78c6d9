/** What the latest recovery restored and lost, from the same figures as the picture. */
import { keyCount } from '#base/key-table.ts';
import { items } from '#base/sequence.ts';
import {
  defineConcluder,
  ranked,
  type Concluder,
  type EndOfRun,
  type Rank,
  type Statement,
} from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { Query } from '#protocols/recovery/node/queries.ts';
import { archiveOf } from '#protocols/recovery/node/settings.ts';
import type { Durable, Message, State } from '#protocols/recovery/node/state.ts';
import { recoveryStrings } from '#protocols/recovery/strings/en.ts';
import type { ViewStrings } from '#protocols/recovery/strings/en-view.ts';
import type { Attempt, Observed } from '#protocols/recovery/verify/observed.ts';
import {
  costOf,
  describeArchive,
  describeAttempt,
  exposedWrites,
  lostWrites,
} from '#protocols/recovery/view/measurements.ts';
import { latestRequest } from '#protocols/shared/kit/story/latest-action.ts';
import { suggestForRecovery } from './suggestions.ts';

type End = EndOfRun<State, Message, Durable, Observed>;

const LOSS = 'AcknowledgedWritesSurvive';
/** A later recovery can make up for these failures, so the conclusion tells the present state instead. */
const TOLD_PROPERTIES = [LOSS, 'MistakeUndone', 'RecoverySucceeds', 'NoArchiveGap'];

export function recoveryConcluder(language: Language): Concluder {
  const { view } = recoveryStrings[language];
  const strings = view.conclusion;
  return defineConcluder<State, Message, Durable, Observed>({
    commandResults: ['restore-point-created', 'file-removed', 'command-rejected'],
    summarise(end) {
      const { observed, operations } = end;
      const { attempts, primary, downSince, mistakeAt } = observed;
      const latest = attempts.at(-1);
      const succeeded = operations.filter((one) => one !== latestRequest(end) && one.returned?.outcome === 'ok');
      const troubles = [
        ...(downSince === null ? [] : [strings.down(primary)]),
        ...(mistakeAt === null || latest?.opened?.keepsMistake ? [] : [strings.deleted]),
      ];
      const archive = tellArchive(end, view);
      const hasTrouble = troubles.length > 0 || archive.rank === 'blocked';
      const attempt = latest === undefined ? [] : [tellAttempt(latest, view, rankOf(latest, end, hasTrouble))];
      const before = end.moments[(end.action[0]?.world.seq ?? 0) - 1]?.world;
      const wasAway = before !== undefined && tellArchive({ ...end, world: before }, view).rank === 'blocked';
      const returns = wasAway && archive.rank !== 'blocked' ? [strings.archiveIsBack] : [];
      const statements: readonly Statement[] = [
        ...tellOtherLosses(end, view),
        ...tellNewBackup(end, view),
        ...attempt,
        ...ranked('blocked', troubles),
        ...ranked('result', returns),
        { ...archive, about: [...TOLD_PROPERTIES, ...succeeded.map(({ op }) => op)] },
      ];
      return {
        statements,
        suggestions: suggestForRecovery(end, language),
        answer({ kind, node, asksAbout }) {
          // Both crashes that are suggested ask whether something is still possible.
          if (kind === 'crash' && node === archiveOf(end.scenario)) return { ...tellArchive(end, view), reply: 'no' };
          if (kind === 'crash' && downSince !== null) return { reply: 'no', text: strings.down(primary) };
          if (kind === 'restore' && attempt[0] !== undefined)
            return { ...attempt[0], ...(troubles.length === 0 && mistakeAt === null && { reply: 'yes' }) };
          return asksAbout === 'recovery' && troubles.length === 0
            ? { reply: 'yes', text: strings.serving(primary) }
            : null;
        },
      };
    },
  });
}

/** Whether an action or a backup has followed this recovery, other than a read of a row that it lost. */
function isPast({ opened, endedAt }: Attempt, end: End): boolean {
  if (opened === null || opened.keepsMistake) return false;
  const query = end.lastRequest?.command as Query | undefined;
  const isAffected =
    query?.op === 'get' &&
    items(opened.lost).some(({ record: { change } }) => 'key' in change && change.key === query.key);
  const actedAt = end.action[0]?.world.now ?? 0;
  return !isAffected && (actedAt > endedAt! || end.observed.backups.some(({ at }) => at > endedAt!));
}

/** A finished recovery gives way to whatever has come since, because its loss would seem to be the result of that. */
function rankOf(attempt: Attempt, end: End, hasTrouble: boolean): Rank {
  const { opened } = attempt;
  if (opened === null) return 'blocked';
  if (isPast(attempt, end)) return end.action.length === 0 ? 'state' : 'detail';
  if (hasTrouble) return 'state';
  if (opened.keepsMistake || opened.lost.length > 0) return 'loss';
  return end.lastRequest === null ? 'state' : 'result';
}

/** Counts all lost writes, if the latest recovery does not account for them. */
function tellOtherLosses(end: End, view: ViewStrings): readonly Statement[] {
  const { attempts } = end.observed;
  const lost = lostWrites(end.observed);
  if (lost.length <= (attempts.at(-1)?.opened?.lost.length ?? 0)) return [];
  const past = new Set(
    attempts
      .filter((one) => isPast(one, end))
      .flatMap(({ opened }) => items(opened!.lost).map(({ record }) => record.op)),
  );
  const isOld = end.action.length > 0 && lost.every(({ op }) => past.has(op));
  return [{ rank: isOld ? 'detail' : 'loss', text: view.conclusion.lost(lost.length), about: [LOSS] }];
}

/** The latest backup, if it is newer than the user's latest action and any recovery. */
function tellNewBackup({ observed, action: [first] }: End, view: ViewStrings): readonly Statement[] {
  const [latest, attempt] = [observed.backups.at(-1), observed.attempts.at(-1)];
  const recoveredAt = attempt?.opened == null ? null : attempt.endedAt;
  if (recoveredAt === null && first?.choice?.type !== 'request') return [];
  const isNew = latest !== undefined && latest.at > Math.max(recoveredAt ?? 0, first?.world.now ?? 0);
  return isNew ? ranked('result', [view.conclusion.backedUp(latest.backup.name)]) : [];
}

function tellArchive({ observed, world }: End, view: ViewStrings): Statement {
  const { isAvailable, sentences } = describeArchive(exposedWrites(observed, world), world, view);
  const [text, sequel] = sentences;
  return { rank: isAvailable ? 'state' : 'blocked', text: text!, ...(sequel && { sequel }) };
}

function tellAttempt(attempt: Attempt, view: ViewStrings, rank: Rank): Statement {
  const { node, opened, reached } = attempt;
  if (opened === null) return { rank, text: describeAttempt(attempt, view) };
  const { lost, cause, keepsMistake } = opened;
  const { rtoMs } = costOf(attempt);
  const rows = keyCount(reached?.rows);
  return {
    rank,
    text: view.conclusion.recovered({ node, rows, lost: lost.length, cause, keepsMistake }),
    about: lost.length > 0 ? [LOSS, node] : [],
    ...(rtoMs ? { sequel: view.conclusion.downtime(rtoMs) } : {}),
  };
}
