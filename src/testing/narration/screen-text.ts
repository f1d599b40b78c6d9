/** The English words that the run screen shows, from the functions that its components call. */
import type { Lab } from '#app/lab.ts';
import { panelsOf, viewOf } from '#app/plugins/plugin-view.ts';
import { roundAt, runWithStop } from '#app/play/stepping/round-at.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { mainPanelOf } from '#model/panels/main-panel.ts';
import type { Panel } from '#model/panels/panels.ts';

/** The caption and the verdict on screen, and the rounds, servers, messages and main picture from event `from` on. */
export async function screenTextSince(lab: Lab, from: number): Promise<string> {
  const { branch, cursor, plugin } = lab.store.getState();
  const [view, stage, reading] = [viewOf(plugin, 'en'), (await plugin.stageView!()).en, await readingOf(branch, 'en')];
  const caption = controllerOf(lab).guide?.captionAt(cursor);
  const { state, text } = outcomeAt(branch, cursor, 'en');
  const hasFailed = state === 'violated' || state === 'failed-not-guaranteed';
  const events = branch.moments.slice(Math.min(from, cursor), cursor + 1).map((moment) => {
    const { seq, nodes, packets } = moment.world;
    const { observed } = branch.checkStates[seq]!;
    const round = roundAt(reading, branch, seq, runWithStop(controllerOf(lab), branch, seq))?.round;
    return [
      [round?.name, round?.text],
      branch.scenario.servers.map((id) => [view.node(nodes[id]!, id).role, stage.server(nodes[id]!, id, observed)]),
      packets
        .filter(({ reset }) => reset !== true)
        .map(({ message }) => [(message as { readonly type: string }).type, stage.message(message)]),
      drawnPartOf(mainPanelOf(view, panelsOf(branch, seq, 'en'))!),
    ];
  });
  const shown = [
    caption?.say,
    caption?.hint,
    caption?.question,
    hasFailed && nameOperations(text, branch, cursor, 'en'),
    events,
  ];
  return [...new Set(stringsIn(shown))].join(' | ');
}

function drawnPartOf(panel: Panel): unknown {
  if (panel.type !== 'ring' || panel.servers?.isPlain !== true) return panel;
  return [panel.title, panel.servers.summary, panel.servers.walk?.stops.map(({ value }) => value.text)];
}

/** Leaves out the identifiers of panels and of their questions, which are not shown. */
function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, part]) => (key === 'id' || key === 'subject' ? [] : stringsIn(part)));
}
