/** From a path of states to a run that anybody can replay: the same steps in a real world, checked by the usual check. */
import { checkMoment, initialCheckState, type Verdict } from '#checks/properties.ts';
import { Successors } from '#checks/explore/space.ts';
import { apply } from '#kernel/kernel.ts';
import { play } from '#kernel/replay.ts';
import { scriptScheduler, clockScheduler } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scripted, Trace } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import type { PluginSpace } from './space.ts';
import { choiceIn, decompose } from './worlds.ts';

/** Between two choices, virtual ms: so that a person can follow. */
export const CHOICE_INTERVAL = 20;

/** A real world, and the state of it before symmetry. */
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

  /** What may follow, as the search has it. */
  successors(out: Successors): void {
    out.clear();
    this.space.expand(this.state, 0, out);
  }

  /** Takes an action of the search in the real world; returns the choice that this is. */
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

/** A run through these states (the first one is the booted cluster), such that its last step breaks that property. */
export interface Proof {
  readonly trace: Trace;
  readonly verdict: Verdict;
}

/**
 * The proof that a property can be broken: the run through these states, replayed and checked by the usual check.
 * null: there is no such run, or it does not violate the property: then the search is wrong, and that must be said.
 */
export function proveViolation(space: PluginSpace, path: readonly Int32Array[], property: string): Proof | null {
  const choices = choicesThrough(space, path, property);
  if (choices === null) return null;
  const {
    plugin,
    cluster: { nodes, scenario },
  } = space;
  for (const pace of [CHOICE_INTERVAL, 0]) {
    const script = choices.map((choice, i): Scripted => [nodes.length + i, (i + 1) * pace, choice]);
    const trace: Trace = { version: 1, scenario, script, length: nodes.length + script.length };
    const verdict = propertiesViolatedBy(plugin, trace).find((violated) => violated.property === property);
    if (verdict !== undefined) return { trace, verdict };
  }
  return null;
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

/** Every property that a run breaks. */
export function propertiesViolatedBy(plugin: ProtocolPlugin, { scenario, script, length }: Trace): readonly Verdict[] {
  let verdict = initialCheckState(plugin, scenario);
  let was: World | null = null;
  for (const moment of play(plugin.protocol, scenario, scriptScheduler(script, clockScheduler(scenario)), length)) {
    if (was !== null) verdict = checkMoment(plugin, verdict, moment, was);
    was = moment.world;
  }
  return verdict.violated;
}
