/**
 * Golden transcripts of the paper's figures and the best-known bugs: the commands, the explanations shown, and the
 * final logs.
 */
import type { Moment } from '#model/world.ts';
import { golden } from '#testing/vitest/datadriven.ts';
import { scenarioPlayer } from '#testing/runs/scenario-player.ts';
import { readdirSync } from 'node:fs';
import { test } from 'vitest';
import { entryText } from '#protocols/raft/node/log.ts';
import raft from '#protocols/raft/index.ts';
import { latestOf, memoryOf, type RaftWorld } from '#protocols/raft/verify/records.ts';

const FOLDER = new URL('./testdata/scenarios/', import.meta.url);

/** Notes that only report success. They are omitted because they would drown out the rest. */
const QUIET = [
  'append-accepted',
  'vote-counted',
  'vote-not-counted',
  'restarted',
  'synced',
  'pre-vote-granted',
  'client-registers',
  'session-opened',
];

function logs(moment: Moment): string {
  const { nodes } = moment.world as RaftWorld;
  return Object.entries(nodes)
    .flatMap(([id, record]) => {
      const disk = latestOf(record);
      const state = memoryOf(record);
      if (disk === null) return [];
      const entries = disk.log.entries.map((entry) => `${entry.term}:${entryText(entry)}`).join(' | ');
      return [
        `${id} ${state?.role ?? 'down'} term ${disk.currentTerm} committed ${state?.commitIndex ?? '-'}: ${entries}`,
      ];
    })
    .join('\n');
}

test.each(readdirSync(FOLDER))('%s', async (name) => {
  await golden(new URL(name, FOLDER), scenarioPlayer(raft, { quiet: QUIET, shows: { logs } }));
});
