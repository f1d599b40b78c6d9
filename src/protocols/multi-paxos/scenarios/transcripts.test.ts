/**
 * Golden transcripts of the variants and the best-known bugs: the commands, the explanations shown, and the final
 * slots.
 */
import type { Moment } from '#model/world.ts';
import type { MatrixPanel } from '#model/panels/panels.ts';
import { golden } from '#testing/vitest/datadriven.ts';
import { scenarioPlayer } from '#testing/runs/scenario-player.ts';
import { readdirSync } from 'node:fs';
import {} from 'vitest';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import { sweep } from '#testing/vitest/sweep.ts';

const FOLDER = new URL('./testdata/scenarios/', import.meta.url);

/** Notes that only report success. They are omitted because they would drown out the rest. */
const QUIET = [
  'promised',
  'promise-counted',
  'accepted',
  'ack-not-needed',
  'learned',
  'restarted',
  'client-registers',
  'client-sends',
  'session-opened',
];

/** The matrix as text: what is chosen, and each server's cells. */
function slots(moment: Moment, observed: unknown): string {
  const [panel] = multiPaxos.views.en.panels(moment, observed);
  const { columns, rows, lines } = panel as MatrixPanel;
  const head = `chosen: ${columns.map(({ label, chosen }) => `${label} ${chosen?.label ?? '–'}`).join(' | ')}`;
  return [
    head,
    ...rows.map(
      ({ node, promised, cells }) =>
        `${node} promised ${promised?.label ?? '–'}: ${cells.map(({ column, label, state }) => `${column} ${label} ${state}`).join(' | ')}`,
    ),
    ...lines.map(({ text }) => text),
  ].join('\n');
}

sweep(readdirSync(FOLDER))('%s', async (name) => {
  await golden(new URL(name, FOLDER), scenarioPlayer(multiPaxos, { quiet: QUIET, shows: { slots } }));
});
