/** The appearance of the servers and their messages, the operator's menu, and the panels. */
import { toObject } from '#base/key-table.ts';
import { joinPhrases } from '#base/prose.ts';
import type { Panel } from '#model/panels/panels.ts';
import type { NodeView, View } from '#model/view.ts';
import type { NodeRecord } from '#model/world.ts';
import { clientView } from '#protocols/shared/client/view/view.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { messageViews } from '#protocols/shared/kit/view/message-view.ts';
import { contentsText, tablePanel } from '#protocols/shared/kit/view/panels.ts';
import { titled, viewOf } from '#protocols/shared/kit/view/view.ts';
import { printTarget } from '#protocols/recovery/node/commands.ts';
import type { Backup, Durable, History, Message, RestoreOptions, Segment } from '#protocols/recovery/node/state.ts';
import type { ServerDurable, State, WalRecord } from '#protocols/recovery/node/state.ts';
import { megabytesOf, targetBeforeDelete, timelineOf } from '#protocols/recovery/node/wal.ts';
import type { RecoveryStrings } from '#protocols/recovery/strings/en.ts';
import type { ViewStrings } from '#protocols/recovery/strings/en-view.ts';
import { recoveryCommands } from '#protocols/recovery/text/commands.ts';
import type { Observed } from '#protocols/recovery/verify/observed.ts';
import { chartPanel } from './chart.ts';
import { logPanel } from './log.ts';
import { archiveIn, describeAttempt, roleOf, TONES, type Cluster, type Role } from './measurements.ts';

export function recoveryView(strings: RecoveryStrings): View<State, Message, Durable, Observed> {
  return viewOf<State, Message, Durable, Observed>({
    strings,
    commands: recoveryCommands,
    server: (record) => serverView(record, strings.view),
    client: (state) => ({ ...clientView(state, recoveryCommands, strings.client), acts: ['delete-all', 'count'] }),
    message: (message) => messageView(message, strings),
    panels: ({ world }, observed) => [
      logPanel(observed, world, strings.view),
      chartPanel(observed, world, strings.view),
      ...tables(observed, world, strings.view),
    ],
    epochsRise: false,
  });
}

const RESTORES = ['restore latest', 'restore before-delete'];

function operationsFor(role: Role, { db, archive }: ServerDurable): readonly string[] {
  switch (role) {
    case 'primary': {
      const incremental = db.lastBackup === null ? [] : ['basebackup incremental'];
      return ['basebackup', ...incremental, 'snapshot', 'switch-wal', ...RESTORES];
    }
    case 'replica':
      return targetBeforeDelete(db.received) === null ? ['promote'] : ['promote', 'promote before-delete'];
    case 'archive':
      return [
        ...archive.backups.slice(-2).map(({ name }) => `remove backup=${name}`),
        ...archive.segments.slice(-3).map(({ number, timeline }) => `remove segment=${number} timeline=${timeline}`),
      ];
    default:
      return role === 'paused' ? ['promote', ...RESTORES] : RESTORES;
  }
}

function serverView(record: NodeRecord<State, Durable>, strings: ViewStrings): NodeView {
  const server = latestOf(record);
  const role = roleOf(server);
  const isUp = memoryOf(record) !== null;
  const look = { role: strings.roles[role], tone: isUp ? TONES[role] : 'idle' } as const;
  const timer =
    ['recovery-step', 'backup-step', 'apply-delay', 'archive-timeout'].find((name) => name in record.timers) ?? null;
  if (server === null) return { ...look, epoch: null, timer, fields: [] };
  const { db, archive } = server;
  const acts = operationsFor(role, server);
  if (role === 'archive') {
    const backups = archive.backups.map(({ name }) => name).join(', ') || strings.none;
    const fields = titled(strings.fields, 'disk', { backups, segments: String(archive.segments.length) });
    return { ...look, shape: 'database', epoch: null, timer, fields, acts };
  }
  const fields = titled(strings.fields, role === 'recovering' || role === 'paused' ? 'memory' : 'disk', {
    rows: contentsText(toObject(db.rows), strings.none),
    timeline: String(timelineOf(db.history)),
    xid: String(db.last.xid),
    segment: String(db.segment),
    unarchived: role === 'primary' ? String(db.unarchived.length) : undefined,
    received: role === 'replica' ? String(db.received.length) : undefined,
  });
  if (role === 'spare') return { ...look, epoch: null, timer, fields: [], acts };
  return {
    ...look,
    epoch: role === 'recovering' ? null : timelineOf(db.history),
    timer,
    fields,
    acts,
  };
}

const timelines = (history: History): string => history.map(({ timeline }) => timeline).join(' → ');
const reply = { kind: 'reply' } as const;

const messageView = messageViews<Message, ViewStrings>({
  commands: recoveryCommands,
  looks: {
    WalData: {},
    WalReceived: { ...reply, answer: ({ follows }) => (follows ? 'yes' : 'no') },
    ArchiveSegment: {},
    SegmentArchived: { ...reply },
    StoreBackup: { kind: 'snapshot' },
    BackupStored: { ...reply },
    FetchBackup: {},
    BackupFiles: { kind: 'snapshot' },
    BackupUnavailable: { ...reply, answer: 'no' },
    FetchSegment: {},
    SegmentFile: { ...reply, answer: ({ segment }) => (segment === null ? 'no' : 'yes') },
    CreateTimeline: {},
    TimelineCreated: { ...reply },
    FindPrimary: {},
    NewPrimary: {},
  },
  fields: {
    history: timelines,
    parent: timelines,
    records: (records: readonly WalRecord[], { chart }) =>
      joinPhrases(records.map(({ change }) => chart.change(change))),
    segment: (one: Segment | number, { file }) => (typeof one === 'number' ? String(one) : file(one)),
    backup: (backup: Backup) => contentsText(backup.rows),
    chain: (chain: readonly Backup[]) => chain.map(({ name }) => name).join(' + '),
    options: ({ target }: RestoreOptions) => printTarget(target),
    target: printTarget,
  },
  epoch: () => null,
});

/** The most rows that a table shows. */
const MAX_ROWS = 20;

/** A row that stands for the earlier items, if some are left out. */
const earlier = (all: readonly unknown[]): readonly string[][] => (all.length > MAX_ROWS ? [['…', '']] : []);

function tables(observed: Observed, world: Cluster, strings: ViewStrings): readonly Panel[] {
  const { backups, segments } = archiveIn(world);
  const files = [
    ...earlier(backups),
    ...backups.slice(-MAX_ROWS).map((one) => [one.name, strings.backup(one, megabytesOf([one]))]),
    ...earlier(segments),
    ...segments
      .slice(-MAX_ROWS)
      .map((one) => [strings.file(one), joinPhrases(one.records.map(({ change }) => strings.chart.change(change)))]),
  ];
  const attempts = observed.attempts.slice(-MAX_ROWS).map((attempt) => ({
    node: attempt.node,
    cells: [{ text: printTarget(attempt.target), code: true }, describeAttempt(attempt, strings)],
  }));
  return [
    tablePanel(
      strings,
      'recoveries',
      ['target', 'result'],
      [...earlier(observed.attempts).map((cells) => ({ node: null, cells })), ...attempts],
    ),
    tablePanel(
      strings,
      'files',
      ['file', 'contents'],
      files.map((cells) => ({ node: null, cells })),
    ),
  ];
}
