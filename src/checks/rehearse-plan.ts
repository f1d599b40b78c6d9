/** Plays a plan as far as its last line, to find the lines that do nothing. */
import { idleLine, type IdleLine } from '#kernel/idle-lines.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { FIXED_LANGUAGE, type Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { sentenceIn } from '#model/sentence.ts';
import { print, printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { isOutOfReach } from './out-of-reach.ts';

interface Options {
  readonly until: Millis;
  readonly events: number;
  readonly language?: Language;
  readonly onEvent?: () => void;
}

interface Rehearsal {
  readonly idle: readonly IdleLine[];
  /** The lines after the end of the run, and the requests that still wait for a leader then. */
  readonly unreached: readonly string[];
  /** The requests whose client is cut off from the server that they name. */
  readonly outOfReach: readonly (readonly [line: string, client: NodeId, server: NodeId])[];
}

export function rehearsePlan(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  { until, events, language = FIXED_LANGUAGE, onEvent }: Options,
): Rehearsal {
  const idle: IdleLine[] = [];
  const outOfReach: Rehearsal['outOfReach'][number][] = [];
  let was: World | undefined;
  for (const moment of play(plugin.protocol, scenario, clockSchedulerUntil(scenario, until), events)) {
    const { world, choice } = moment;
    const line = was && idleLine(scenario, moment, was);
    if (line) idle.push(line);
    if (!line && choice?.type === 'request' && choice.to && isOutOfReach(scenario, world, choice.node, choice.to))
      outOfReach.push([printPlan([[world.now, choice]]), choice.node, choice.to]);
    const ignored = was && plugin.whyIgnored?.(moment);
    if (ignored) {
      const why = { kind: 'stated', why: sentenceIn(ignored, language) } as const;
      idle.push({ seq: world.seq, line: printPlan([[world.now, choice!]]), why });
    }
    was = world;
    onEvent?.();
    if (world.planned === scenario.plan.length && !world.restOfLine && !world.postponed) break;
  }
  const waiting = was!.postponed?.requests.map((request) => print(request)) ?? [];
  return {
    idle,
    outOfReach,
    unreached: [...waiting, ...scenario.plan.slice(was!.planned).map((line) => printPlan([line]))],
  };
}
