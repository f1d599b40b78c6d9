/**
 * Golden transcripts of the best-known scenarios: the commands, the explanations shown, and the final ballot panels.
 */
import type { Moment } from '#model/world.ts';
import type { LadderPanel, MatrixPanel } from '#model/panels/panels.ts';
import { golden } from '#testing/vitest/datadriven.ts';
import { scenarioPlayer } from '#testing/runs/scenario-player.ts';
import { readdirSync } from 'node:fs';
import { test } from 'vitest';
import paxos from '#protocols/paxos/index.ts';

const FOLDER = new URL('./testdata/scenarios/', import.meta.url);

/** Notes that only report success. They are omitted because they would drown out the rest. */
const QUIET = [
  'promise-counted',
  'promise-not-counted',
  'accept-counted',
  'accept-not-counted',
  'vote-heard',
  'nack-ignored',
  'client-sends',
  'request-taken',
];

/** The matrix row by row, its arrows and lines, and the ladder. */
function panel(moment: Moment, observed: unknown): string {
  const panels = paxos.views.en.panels(moment, observed);
  const matrix = panels.find(({ type }) => type === 'matrix') as MatrixPanel;
  const ladder = panels.find(({ type }) => type === 'ladder') as LadderPanel;
  return [
    `ballots ${matrix.columns.map(({ label, chosen }) => (chosen === null ? label : `${label}=${chosen.label}`)).join(' ')}`,
    ...matrix.rows.map(({ node, tone, promised, cells }) =>
      `${node} ${tone} promised ${promised?.label ?? '–'}: ${cells.map(({ column, label, state }) => `${matrix.columns.find(({ key }) => key === column)!.label} ${label} (${state})`).join(', ')}`.trimEnd(),
    ),
    ...matrix.arrows.map(({ text }) => `arrow: ${text}`),
    ...ladder.rungs.map(
      ({ text, safe, marks }) =>
        `rung: ${text}; safe: ${safe}; ${marks.map(({ node, kind }) => `${node} ${kind}`).join(', ')}`,
    ),
    ...matrix.lines.map(({ mood, text }) => `${mood}: ${text}`),
  ].join('\n');
}

test.each(readdirSync(FOLDER))('%s', async (name) => {
  await golden(new URL(name, FOLDER), scenarioPlayer(paxos, { quiet: QUIET, shows: { panel } }));
});
