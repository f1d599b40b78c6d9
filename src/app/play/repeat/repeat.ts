/** Finds the choices that repeat a step in a run whose servers, links or messages may differ. */
import { allRepairsAt } from '#app/play/faults/heal.ts';
import { addNodes, removeNodes } from '#app/play/start/other-nodes.ts';
import type { Branch } from '#app/run/branch.ts';
import { dropsLastMessage, dropsOf, messagesFrom } from '#app/run/last-messages.ts';
import { reconnectAt, resolveLineAt } from '#app/run/reconnect.ts';
import { nextMoment } from '#app/run/simulate.ts';
import type { Miss, Step } from '#app/run/steps.ts';
import { addCuts, isolateNode } from '#kernel/cuts.ts';
import { reasonWithoutEffect } from '#kernel/idle-lines.ts';
import { linksBetween, linksWithin } from '#kernel/partitions.ts';
import { refusal } from '#kernel/permits.ts';
import { nodeOf, nodesOf } from '#model/choice-nodes.ts';
import type { Choice, ChoiceOf } from '#model/choice.ts';
import { freeClientNames } from '#model/clients.ts';
import type { Millis } from '#model/protocol.ts';
import { parse, print } from '#model/text.ts';
import { endsOf, type Moment, type World } from '#model/world.ts';
import { isResized, type Cast } from './cast.ts';
import { buttonOf, type Button } from './clicks.ts';
import { counterpart, type Situation } from './counterpart.ts';
import { matchTargets, recast, type Casting } from './recast.ts';
import { ownSpares } from './spares.ts';

/** A run that is being computed, without its checks. */
export type Replay = Pick<Branch, 'plugin' | 'scenario' | 'script' | 'moments'>;

export interface Attempt {
  /** `index` is the step's choice that the event repeats. It is null for a client that had to be added first. */
  readonly events: readonly { readonly choice: Choice; readonly moment: Moment; readonly index: number | null }[];
  readonly miss: Miss | null;
}

/** Computes the events of a step at the end of `run`, which it does not change. */
export function attemptStep(step: Step, run: Replay, at: Millis, cast: Cast): Attempt {
  const events: Attempt['events'][number][] = [];
  let { world } = run.moments.at(-1)!;
  const make = (wanted: Choice, index: number | null = null): Miss | null => {
    // As in `Run.choose`, links get the order in which a saved run has them. Otherwise the replay would drift.
    const choice = 'links' in wanted ? parse(print(wanted)) : wanted;
    const refused = refusal(run.scenario, world, choice, run.plugin.protocol);
    if (refused !== null) return refused;
    const moment = nextMoment(run, world, [at, choice]);
    events.push({ choice, moment, index });
    world = moment.world;
    return null;
  };
  if (step.isHeal) {
    allRepairsAt(run, world.seq).forEach((repair) => make(repair));
    return { events, miss: events.length === 0 ? { kind: 'nothing-to-heal' } : null };
  }
  const misses = step.choices.map((choice, index) => {
    // The step that added this client may have been deleted or moved.
    if (choice.type === 'request' && absentClients(run, world).includes(choice.node)) {
      const { servers } = run.scenario;
      make({ type: 'client', node: choice.node, to: servers.find((id) => id === choice.to) ?? servers[0]! });
    }
    const choices = translate(step, index, { ...run, world }, cast);
    return 'kind' in choices ? choices : (choices.map((one) => make(one, index)).find((miss) => miss !== null) ?? null);
  });
  const isRequest = step.choices.at(-1)!.type === 'request';
  if (isRequest && misses.at(-1) !== null) return { events: [], miss: misses.at(-1)! };
  // A request may no longer have to cancel the script or its client's previous request.
  const isNeedless = ({ type }: Choice): boolean => isRequest && (type === 'skip' || type === 'fire');
  return { events, miss: misses.find((miss, index) => miss !== null && !isNeedless(step.choices[index]!)) ?? null };
}

/** Whether a change to the network changed nothing. An action on a server or a message is refused instead. */
export function isIdleAt({ moments }: Replay, seq: number): boolean {
  const moment = moments[seq]!;
  if (moment.choice === null || 'node' in moment.choice || 'packet' in moment.choice) return false;
  return reasonWithoutEffect(moment, moments[seq - 1]!.world) !== null;
}

function absentClients({ scenario }: Replay, world: World): readonly string[] {
  return freeClientNames(scenario).filter((id) => !(id in world.nodes));
}

/** Whether the choice has a name that is resolved when it runs, as in `crash leader`. */
export function isSymbolic(choice: Choice, { moments }: { readonly moments: readonly Moment[] }): boolean {
  const { nodes } = moments.at(-1)!.world;
  return nodeOf(choice)?.includes(',') === true || nodesOf(choice).some((id) => !(id in nodes));
}

function translate(step: Step, index: number, to: Replay & Situation, cast: Cast): readonly Choice[] | Miss {
  const { made } = step;
  const choice = step.choices[index]!;
  if (made === undefined) return resolveLineAt(to, to.moments.length - 1, choice);
  const from = { ...made.run, world: (made.run.moments[made.seq + index] ?? made.run.moments.at(-1)!).world };
  const button = from.scenario.protocol === to.scenario.protocol ? buttonOf(step) : null;
  if (button !== null && button.node in from.world.nodes) return press(button, to, { from, to, cast });
  if ('keepsCuts' in choice || isSymbolic(choice, made.run)) return resolveLineAt(to, to.moments.length - 1, choice);
  const present = 'packet' in choice ? choice : removeNodes(choice, absentClients(to, to.world));
  const choices = repeatChoice(present, { from, to, cast });
  if ('kind' in choices || choice.type !== 'partition' || restoresLinks(from.world, choice)) return choices;
  // A drawn partition only cuts, so it must not restore a link that an edit has cut before it.
  return choices.map((one) =>
    one.type === 'partition' && restoresLinks(to.world, one)
      ? (addCuts(to.world, one) ?? { type: 'cut', links: linksBetween(one.groups) })
      : one,
  );
}

/** Works out again which links the button changes. */
function press({ verb, node: original }: Button, { moments }: Replay, casting: Casting): readonly Choice[] | Miss {
  const { from, to, cast } = casting;
  const miss = isResized(from, to) ? matchTargets([original], verb === 'reconnect', casting) : null;
  if (miss !== null) return miss;
  const node = cast.partnerOf(original) ?? original;
  if (!(node in to.world.nodes)) return { kind: 'no-node', node };
  const choice = verb === 'isolate' ? isolateNode(to.world, node) : reconnectAt(moments, moments.length - 1, [node]);
  return choice === null ? { kind: 'unchanged' } : [choice];
}

function restoresLinks({ links }: World, { groups }: ChoiceOf<'partition'>): boolean {
  return linksWithin(groups).some((link) => links[link]?.cut);
}

/** Servers are matched by role if the cluster was resized, and otherwise by name. */
export function repeatChoice(choice: Choice, casting: Casting): readonly Choice[] | Miss {
  const { from, to } = casting;
  if (isResized(from, to)) {
    const same = recast(choice, casting);
    return 'kind' in same ? same : [same];
  }
  const isOtherSystem = from.scenario.protocol !== to.scenario.protocol || from.scenario.config !== to.scenario.config;
  if (isOtherSystem && 'packet' in choice && [from, to].every(({ world }) => dropsLastMessage(world, choice)))
    return loseLastMessages(choice.packet, from, to) ?? { kind: 'no-message' };
  const shared = from.scenario.servers.filter((id) => to.scenario.servers.includes(id));
  const adapted = addNodes(removeNodes(choice, ownSpares(from, to)), ownSpares(to, from), shared);
  const same = counterpart(adapted, from, to);
  if (same !== null) return [same];
  return { kind: 'packet' in choice ? 'no-message' : 'not-understood' };
}

/**
 * A crash takes the server's last messages with it, whatever their type and number. Once one run has lost all of them on
 * a link, or on every link, so has the other.
 */
function loseLastMessages(packet: string, from: Situation, to: Situation): readonly Choice[] | null {
  const [sender, receiver] = endsOf(packet);
  const sent = messagesFrom(from.world, sender);
  const theirs = messagesFrom(to.world, sender);
  const onLink = dropsOf(theirs.filter((one) => one.to === receiver));
  if (onLink.length === 0) return null;
  if (dropsOf(sent).length === 1) return dropsOf(theirs);
  if (dropsOf(sent.filter((one) => one.to === receiver)).length === 1) return onLink;
  const same = counterpart({ type: 'drop', packet }, from, to);
  // The link's last drop still needs a message to lose.
  return onLink.length > 1 ? [same ?? onLink[0]!] : [];
}
