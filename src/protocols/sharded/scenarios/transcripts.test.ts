/** Golden transcripts of the main scenarios: commands, explanations and the final state of every server. */
import { keyCount, toObject } from '#base/key-table.ts';
import type { Moment } from '#model/world.ts';
import raft from '#protocols/raft/index.ts';
import { golden } from '#testing/vitest/datadriven.ts';
import { scenarioPlayer } from '#testing/runs/scenario-player.ts';
import { readdirSync } from 'node:fs';
import {} from 'vitest';
import sharded from '#protocols/sharded/index.ts';
import { groupMachines, type ShardedObserved } from '#protocols/sharded/verify/observer.ts';
import { memberReport } from '#protocols/raft/view/group.ts';
import { logCommandText } from '#protocols/sharded/node/log-text.ts';
import { latestOf } from '#protocols/shared/kit/verify/records.ts';
import type { ShardedWorld } from '#protocols/sharded/verify/records.ts';
import { sweep } from '#testing/vitest/sweep.ts';

const FOLDER = new URL('./testdata/scenarios/', import.meta.url);

/** Raft's own scenarios and the behaviour of clients are tested elsewhere. */
const QUIET = [...Object.keys(raft.notes).filter((note) => note !== 'election-won'), 'asks-for-map', 'client-sends'];

/** `g1 config 1: 0 2 3 (a=12)`. */
function shards(_moment: Moment, observed: unknown): string {
  return [...groupMachines(observed as ShardedObserved)]
    .map(([group, machine]) => {
      const own = Object.entries(machine.shards).map(
        ([id, { state, other, data }]) =>
          `${id}${other === null ? '' : ` ${state} ${other}`}${
            keyCount(data) === 0
              ? ''
              : ` (${Object.entries(toObject(data))
                  .map(([key, value]) => `${key}=${value}`)
                  .join(' ')})`
          }`,
      );
      return `${group} config ${machine.config.num}: ${own.join(', ')}`.trimEnd();
    })
    .join('\n');
}

/** Every group's log, taken from the server that has the longest copy. */
function logs({ world }: Moment): string {
  const longest = new Map<string, readonly string[]>();
  for (const record of Object.values((world as ShardedWorld).nodes)) {
    for (const [group, part] of Object.entries(latestOf(record)?.groups ?? {})) {
      const [member, disk] = 'raft' in part ? [part.raft, undefined] : [undefined, part];
      const entries = memberReport(member, disk, logCommandText).log.map(({ command }) => command);
      if (entries.length >= (longest.get(group)?.length ?? 0)) longest.set(group, entries);
    }
  }
  return [...longest]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([group, entries]) => `${group}: ${entries.join(' | ')}`)
    .join('\n');
}

sweep(readdirSync(FOLDER))('%s', async (name) => {
  await golden(new URL(name, FOLDER), scenarioPlayer(sharded, { quiet: QUIET, shows: { shards, logs } }));
});
