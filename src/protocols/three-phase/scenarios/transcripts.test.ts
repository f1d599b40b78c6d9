/** Transcripts of the best-known scenarios: the commands, the explanations shown, and each site's final state. */
import type { Moment } from '#model/world.ts';
import { golden } from '#testing/vitest/datadriven.ts';
import { scenarioPlayer } from '#testing/runs/scenario-player.ts';
import { readdirSync } from 'node:fs';
import {} from 'vitest';
import threePhase from '#protocols/three-phase/index.ts';
import { sweep } from '#testing/vitest/sweep.ts';

const FOLDER = new URL('./testdata/scenarios/', import.meta.url);

/** Routine notes, which are omitted to keep the transcripts readable. */
const QUIET = [
  'vote-counted',
  'ack-counted',
  'state-counted',
  'client-sends',
  'knows-already',
  'restarted',
  'state-not-counted',
  'coordinates-already',
  'client-no-answer',
  'client-ignores',
  'under-way',
];

function sites(moment: Moment): string {
  return Object.entries(moment.world.nodes)
    .flatMap(([id, record]) => {
      const { role, undecided, decided, store } = threePhase.report(record, id);
      if (role === 'client') return [];
      const open = (undecided as readonly { readonly tid: string; readonly state: string }[]).map(
        ({ tid, state }) => `${tid} ${state}`,
      );
      const ended = (decided as readonly { readonly tid: string; readonly outcome: string }[]).map(
        ({ tid, outcome }) => `${tid} ${outcome}`,
      );
      return [`${id} ${String(role)}: ${[...open, ...ended].join(', ') || 'nothing'}; store ${JSON.stringify(store)}`];
    })
    .join('\n');
}

sweep(readdirSync(FOLDER))('%s', async (name) => {
  await golden(new URL(name, FOLDER), scenarioPlayer(threePhase, { quiet: QUIET, shows: { sites } }));
});
