/**
 * Turns a path of states into a replayable run, by taking the same steps in a real world and checking them as usual.
 */
import { tablesAsObjects } from '#base/key-table.ts';
import { checkMoment, initialCheckState, type Verdict } from '#checks/properties.ts';
import { Successors } from '#checks/explore/space.ts';
import { apply } from '#kernel/kernel.ts';
import { refusal } from '#kernel/permits.ts';
import { play, replay } from '#kernel/replay.ts';
import { scriptScheduler, clockScheduler } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { print } from '#model/text.ts';
import type { Scripted, Trace } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import type { PluginSpace } from './space.ts';
import { choiceIn, decompose } from './worlds.ts';

/** The virtual milliseconds between choices, so that a user can follow the run. */
export const CHOICE_INTERVAL_MS = 20;

/** A real world and its state before symmetry reduction. */
export class Replay {
  world: World;
  observed: unknown;
  readonly state: Int32Array;
  private readonly space: PluginSpace;

  constructor(space: PluginSpace) {
    this.space = space;
    const { world, observed } = space.booted();
    this.world = world;
    this.observed = observed;
    this.state = new Int32Array(space.width);
    decompose(space, world, observed, space.faults.begin, this.state, 0);
  }

  /** Writes the successors of the current state. */
  successors(out: Successors): void {
    out.clear();
    this.space.expand(this.state, 0, out);
  }

  /** Applies a search action to the real world, and returns the corresponding choice. */
  take(action: number): Choice {
    const { space, state } = this;
    const { protocol, scenario } = space.cluster;
    const choice = choiceIn(space, this.world, action);
    const moment = apply(protocol, scenario, this.world, choice, 0);
    this.observed = space.verdicts.observe(this.observed, moment, this.world);
    this.world = moment.world;
    decompose(space, moment.world, this.observed, space.spent(state[space.width - 1]!, action), state, 0);
    return choice;
  }
}

/** A run from the booted cluster whose last step violates the property. */
export interface Proof {
  readonly trace: Trace;
  readonly verdict: Verdict;
}

/**
 * Replays the run through these states and checks it. Returns null if there is no such run or it does not violate the
 * property. That means the search is wrong, and callers must report it.
 */
export function proveViolation(space: PluginSpace, path: readonly Int32Array[], property: string): Proof | null {
  const choices = choicesThrough(space, path, property);
  if (choices === null) return null;
  const {
    plugin,
    cluster: { nodes, scenario },
  } = space;
  for (const pace of [CHOICE_INTERVAL_MS, 0]) {
    const script = choices.map((choice, i): Scripted => [nodes.length + i, (i + 1) * pace, choice]);
    const trace: Trace = { version: 1, scenario, script, length: nodes.length + script.length };
    if (!isPermitted(plugin, trace)) continue;
    const verdict = propertiesViolatedBy(plugin, trace).find((violated) => violated.property === property);
    if (verdict !== undefined) return { trace, verdict };
  }
  return null;
}

/** Nodes that read their clocks may act differently once time passes, so that a later choice becomes impossible. */
function isPermitted({ protocol }: ProtocolPlugin, { scenario, script, length }: Trace): boolean {
  const choices = new Map(script.map(([seq, , choice]) => [seq, choice]));
  for (const { world } of play(protocol, scenario, scriptScheduler(script, clockScheduler(scenario)), length)) {
    const next = choices.get(world.seq);
    if (next !== undefined && refusal(scenario, world, next, protocol) !== null) return false;
  }
  return true;
}

function choicesThrough(space: PluginSpace, path: readonly Int32Array[], property: string): readonly Choice[] | null {
  const shadow = new Replay(space);
  const out = new Successors(space.width);
  const choices: Choice[] = [];
  for (let i = 1; i < path.length; i++) {
    shadow.successors(out);
    const ways = [...Array(out.count).keys()].filter((way) =>
      path[i]!.every((word, at) => out.words[way * out.width + at] === word),
    );
    const breaking =
      i < path.length - 1
        ? undefined
        : ways.find((way) => out.verdicts[way]! > 0 && space.breach(out.verdicts[way]!).property === property);
    const way = breaking ?? ways[0];
    if (way === undefined) return null;
    choices.push(shadow.take(out.actions[way]!));
  }
  return choices;
}

/**
 * Describes each choice of a counterexample, with the message that it acts on. The search's own states cannot be used
 * for this, because they rename servers and renumber messages.
 */
export function describeSteps({ protocol }: ProtocolPlugin, trace: Trace): readonly string[] {
  const moments = replay(protocol, trace);
  return trace.script.map(([seq, , choice]) => {
    if (!('packet' in choice)) return print(choice);
    const { message } = moments[seq]!.world.packets.find(({ id }) => id === choice.packet)!;
    return `${print(choice)} ${JSON.stringify(message, tablesAsObjects)}`;
  });
}

/** All properties that a run violates. */
export function propertiesViolatedBy(plugin: ProtocolPlugin, { scenario, script, length }: Trace): readonly Verdict[] {
  let verdict = initialCheckState(plugin, scenario);
  let was: World | null = null;
  for (const moment of play(plugin.protocol, scenario, scriptScheduler(script, clockScheduler(scenario)), length)) {
    if (was !== null) verdict = checkMoment(plugin, verdict, moment, was);
    was = moment.world;
  }
  return verdict.violated;
}
