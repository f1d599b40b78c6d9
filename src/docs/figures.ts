/** Generates the message diagram with which a core subject's page opens. */
import { replayToBranch } from '#app/narration/rounds/tell-run.ts';
import { loadSource } from '#app/play/diagram/source.ts';
import { printSvg } from '#app/site/exports/svg.ts';
import { playScenario } from '#cli/presets.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';

/** The width of the manual's text, so that a figure is not scaled down there. */
const WIDTH_PX = 800;

/** The file has one element per line, so that its changes can be reviewed. */
export async function drawFirstStory(plugin: ProtocolPlugin): Promise<string> {
  const { scenario, until } = openingScenario(plugin);
  const source = await loadSource(
    replayToBranch(plugin, playScenario(plugin, scenario, until).shared.trace),
    FIXED_LANGUAGE,
  );
  const svg = await printSvg(source, { first: 1, last: source.rounds.length }, WIDTH_PX);
  return `${svg.replaceAll('><', '>\n<')}\n`;
}

/** The Markdown that shows the figure, whose file is beside the page. */
export function showFirstStory(plugin: ProtocolPlugin): string {
  const { title } = plugin.strings[FIXED_LANGUAGE].scenarios[openingScenario(plugin).id]!;
  return `![Message diagram: ${title}](${plugin.protocol.name}.svg)`;
}
