/** Golden transcripts of the main scenarios: commands, explanations and the final state of every server. */
import type { Moment, World } from '#model/world.ts';
import type { Panel } from '#model/panels/panels.ts';
import { golden } from '#testing/vitest/datadriven.ts';
import { scenarioPlayer } from '#testing/runs/scenario-player.ts';
import { readdirSync } from 'node:fs';
import { test } from 'vitest';
import ring from '#protocols/ring/index.ts';

const FOLDER = new URL('./testdata/scenarios/', import.meta.url);

/** Routine notes, omitted because they would bury the rest. */
const QUIET = [
  'ack-counted',
  'answer-counted',
  'late-answer',
  'knew-already',
  'trees-equal',
  'compares-roots',
  'client-sends',
  'asks-for-reads',
  'probes',
  'trees-of-other-rings',
  'loses-patience',
];

function stores(moment: Moment): string {
  const { nodes } = moment.world as World;
  return Object.entries(nodes)
    .flatMap(([id, record]) => {
      const { role, clocks, hints } = ring.report(record, id) as unknown as {
        role: string;
        clocks?: Record<string, string>;
        hints?: Record<string, object>;
      };
      if (clocks === undefined) return [];
      const kept = Object.entries(hints!)
        .map(([home, keys]) => `; for ${home}: ${JSON.stringify(keys)}`)
        .join('');
      return [
        `${id} ${role}: ${
          Object.entries(clocks)
            .map(([key, clock]) => `${key} ${clock}`)
            .join(' ') || '–'
        }${kept}`,
      ];
    })
    .join('\n');
}

function said(panel: Panel | undefined): string {
  if (panel?.type === 'statements')
    return [
      panel.title,
      ...(panel.statements.length === 0
        ? [panel.empty]
        : panel.statements.map(({ mood, text }) => `  ${mood}: ${text}`)),
    ].join('\n');
  if (panel?.type === 'ring') return panel.keys.map(({ text }) => `\n  ${text}`).join('');
  return '';
}

const panel = (id: string) => (moment: Moment, observed: unknown) =>
  said(ring.views.en.panels(moment, observed).find((other) => other.id === id));

test.each(readdirSync(FOLDER))('%s', async (name) => {
  await golden(
    new URL(name, FOLDER),
    scenarioPlayer(ring, {
      quiet: QUIET,
      shows: {
        stores,
        ring: (moment, observed) => panel('membership')(moment, observed) + panel('ring')(moment, observed),
        repair: panel('repair'),
        reads: panel('staleness'),
        waits: panel('requests'),
      },
    }),
  );
});
