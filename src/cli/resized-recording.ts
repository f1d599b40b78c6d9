/** Gives a run that was made in the page another number of servers, from its stored start and steps, as the page does. */
import { replayToBranch } from '#app/narration/rounds/tell-run.ts';
import { setupAfter } from '#app/play/compare/changed-setup.ts';
import { realise } from '#app/play/repeat/realise.ts';
import { derivedNodes, foundersOf } from '#app/play/start/founders.ts';
import { LIMITS } from '#model/world.ts';
import { BadInput, type Context } from './command.ts';
import { describeNotes, recordingIn, type Recording } from './recording.ts';
import { cli, LANGUAGE } from './strings/strings.ts';

/** `total` includes the spare servers. Returns undefined if the recording has no steps, or if its size cannot become that. */
export async function resizeRecording(
  context: Context,
  recording: Recording,
  total: number,
): Promise<Recording | undefined> {
  const { plugin, shared, isIntact, opensAt } = recording;
  const { scenario } = shared.trace;
  const size = total - (scenario.servers.length - foundersOf(plugin, scenario).length);
  const isPossible = size >= 1 && total <= (plugin.protocol.limits ?? LIMITS).servers;
  const isFixed = derivedNodes(plugin, scenario.config).includes('servers');
  const hasCurrentCode = (scenario.uncorrected ?? []).length === 0;
  if (shared.steps === undefined || !isIntact || !hasCurrentCode || !isPossible || isFixed) return undefined;
  if (total === scenario.servers.length) return undefined;

  const branch = { ...replayToBranch(plugin, shared.trace), steps: shared.steps };
  const setup = await setupAfter({ branch, original: { scenario, scenarioId: null } }, { size });
  if (!('scenario' in setup)) throw new BadInput(setup[LANGUAGE]);
  const { trace, moments, steps, repeated, leftOut } = await realise(branch, setup, setup.wanted);
  const impossible = [...setup.leftOut, ...leftOut];
  if (impossible.length > 0) context.warn(cli.recording.notRepeated(impossible));
  for (const { at, choices, notes } of repeated)
    for (const warning of describeNotes([at, choices.at(-1)!], notes)) context.warn(warning);
  const position = moments.findLastIndex(({ world }) => world.now <= opensAt);
  const resized = recordingIn({ ...recording, shared: { ...shared, trace, steps, position, checksum: null } });
  return resized && { ...resized, losesActions: impossible.length > 0 };
}
