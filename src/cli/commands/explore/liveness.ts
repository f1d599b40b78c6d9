/** `explore --liveness`: whether a small cluster can go on for ever, or come to an end, without anything good. */
import { checkLiveness, goalsOf } from '#checks/explore/plugin/liveness.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Setup } from '#model/search-config.ts';
import { BadInput, EXIT, writeJson, type Context } from '#cli/command.ts';
import { linkOf } from '#library/run.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import type { LivenessDocument } from '#cli/documents.ts';

const strings = cli.explore;

interface Asked {
  /** Names with commas in between; absent: the plugin's own. */
  readonly goal: string | undefined;
  readonly early: boolean;
  readonly states: number | null;
  readonly json: boolean;
}

/** Default for the number of states that are held. */
const STATES = 4_000;

/** Answers, and returns the exit code: 1 if a run without the goal was found, 4 if nothing is known. */
export async function answerLiveness(
  context: Context,
  plugin: ProtocolPlugin,
  setup: Setup,
  { goal: given, early, states, json }: Asked,
): Promise<number> {
  const known = plugin.properties.filter(({ kind }) => kind === 'sometimes').map(({ name }) => name);
  const goals = given?.split(',') ?? goalsOf(plugin);
  const stranger = goals.find((name) => !known.includes(name));
  if (stranger !== undefined) throw new BadInput(strings.noGoal(stranger, known));
  const { trace, goals: goal, ...found } = checkLiveness(plugin, { setup, goals, early, states: states ?? STATES });
  const liveness = {
    goal,
    timers: early ? 'early' : 'patient',
    ...found,
    link: trace === null ? null : await linkOf(plugin, trace),
  } as const;
  const document: LivenessDocument = {
    subject: plugin.protocol.name,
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
