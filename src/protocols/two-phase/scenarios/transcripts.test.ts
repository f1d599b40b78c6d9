/** Transcripts of the best-known scenarios: the commands, the explanations shown, and each server's final state. */
import type { Moment, World } from '#model/world.ts';
import type { LanesPanel } from '#model/panels/panels.ts';
import { golden } from '#testing/vitest/datadriven.ts';
import { scenarioPlayer } from '#testing/runs/scenario-player.ts';
import { readdirSync } from 'node:fs';
import { test } from 'vitest';
import twoPhase from '#protocols/two-phase/index.ts';

const FOLDER = new URL('./testdata/scenarios/', import.meta.url);

/** Routine notes, which are omitted to keep the transcripts readable. */
const QUIET = [
  'works',
  'work-done',
  'vote-counted',
  'ack-counted',
  'ack-ignored',
  'peer-knows-nothing',
  'peer-is-late',
  'client-sends',
  'takeover-ignored',
  'acceptor-takes-vote',
];

function stores(moment: Moment): string {
  const { nodes } = moment.world as World;
  return Object.entries(nodes)
    .flatMap(([id, record]) => {
      const { role, store, inDoubt, log } = twoPhase.report(record, id) as unknown as {
        role: string;
        store?: object;
        inDoubt?: string[];
        log?: { kind: string; tid: string }[];
      };
      return store === undefined
        ? []
        : [
            `${id} ${role}: ${log!.map(({ kind, tid }) => `${kind} ${tid}`).join(' | ') || 'nothing logged'}; ${JSON.stringify(store)}${inDoubt!.length === 0 ? '' : `; in doubt: ${inDoubt!.join(' ')}`}`,
          ];
    })
    .join('\n');
}

function lines(moment: Moment, observed: unknown): string {
  const panels = twoPhase.views.en
    .panels(moment, observed)
    .filter((panel): panel is LanesPanel => panel.type === 'lanes');
  return panels
    .flatMap(({ title, decision, lines }) => [
      `${title} [${decision?.text ?? 'open'}]`,
      ...lines.map(({ mood, text }) => `  ${mood}: ${text}`),
    ])
    .join('\n');
}

test.each(readdirSync(FOLDER))('%s', async (name) => {
  await golden(new URL(name, FOLDER), scenarioPlayer(twoPhase, { quiet: QUIET, shows: { stores, lines } }));
});
