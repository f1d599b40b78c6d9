/** `explore --liveness`: checks whether a small cluster can loop forever, or stop, without reaching a goal. */
import { checkLiveness, goalsOf } from '#checks/explore/plugin/liveness.ts';
import { shortName } from '#model/own-name.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Setup } from '#model/search-config.ts';
import { BadInput, EXIT, writeJson, type Context } from '#cli/command.ts';
import { linkOfFinding } from '#library/run.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import type { LivenessDocument } from '#cli/documents.ts';

const strings = cli.explore;

interface Asked {
  /** Comma-separated property names. The default is the plugin's own goals. */
  readonly goal: string | undefined;
  readonly early: boolean;
  readonly states: number | null;
  readonly json: boolean;
}

/** The default limit on the number of stored states. */
const STATES = 4_000;

/** Prints the result and returns the exit code: 1 if a run misses the goal, and 4 if the result is unknown. */
export async function answerLiveness(
  context: Context,
  plugin: ProtocolPlugin,
  setup: Setup,
  { goal: given, early, states, json }: Asked,
): Promise<number> {
  const known = plugin.properties.filter(({ kind }) => kind === 'sometimes').map(({ name }) => name);
  if (known.length === 0) throw new BadInput(strings.noGoals(plugin.strings[LANGUAGE].name));
  const goals = given?.split(',') ?? goalsOf(plugin);
  const stranger = goals.find((name) => !known.includes(name));
  if (stranger !== undefined) throw new BadInput(strings.noGoal(stranger, known));
  const { trace, goals: goal, ...found } = checkLiveness(plugin, { setup, goals, early, states: states ?? STATES });
  const liveness = {
    goal,
    timers: early ? 'early' : 'patient',
    ...found,
    link: trace === null ? null : await linkOfFinding(plugin, trace),
  } as const;
  const document: LivenessDocument = {
    subject: shortName(plugin.protocol.name),
    off: setup.scenario.off,
    liveness,
    answer: strings.liveness(plugin.strings[LANGUAGE].name, liveness),
  };
  if (json) writeJson(context, document);
  else context.write(`${report(document)}\n`);
  return found.verdict === 'reached' ? EXIT.ok : found.verdict === 'unknown' ? EXIT.undecided : EXIT.broken;
}

function report({ answer, liveness: { stem, loop, link } }: LivenessDocument): string {
  const numbered = (steps: readonly string[]) => steps.map((step, i) => `${String(i + 1).padStart(4)}  ${step}`);
  return [
    answer,
    ...numbered(stem),
    ...(loop.length > 0 ? [strings.round, ...numbered(loop)] : []),
    ...(link === null ? [] : [link]),
  ].join('\n');
}
