/** Finds the choices that repeat a step in a run whose servers, links or messages may differ. */
import { allRepairsAt } from '#app/play/faults/heal.ts';
import { asSplitOfSites, hasOtherLayout, moveLine } from '#app/play/start/layout-names.ts';
import { addNodes, removeNodes } from '#app/play/start/other-nodes.ts';
import { dropsLastMessage, dropsOf, messagesFrom } from '#app/run/last-messages.ts';
import { reconnectAt, resolveLineAt } from '#app/run/reconnect.ts';
import { nextMoment } from '#app/run/simulate.ts';
import type { Step } from '#app/run/steps.ts';
import { isSymbolic, pressOf, type Button } from '#app/share/step-lines.ts';
import type { Miss } from '#app/share/steps.ts';
import { addCuts, isolateNode } from '#kernel/cuts.ts';
import { reasonWithoutEffect } from '#kernel/idle-lines.ts';
import { linksBetween, linksWithin } from '#kernel/partitions.ts';
import { refusal } from '#kernel/permits.ts';
import { serversInRole } from '#kernel/plan.ts';
import { LEADER, type Choice, type ChoiceOf } from '#model/choice.ts';
import { freeClientNames } from '#model/clients.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { serversIn } from '#model/servers.ts';
import { parse, print } from '#model/text.ts';
import { endsOf, type Moment, type World } from '#model/world.ts';
import { isResized, type Cast } from './cast.ts';
import type { Replay } from './clicks.ts';
import { contentOf, counterpart, type Situation } from './counterpart.ts';
import { followFault, followRepair } from './follow-fault.ts';
import { matchTargets, recast, type Casting } from './recast.ts';
import { ownSpares } from './spares.ts';

/** The run in which a step was made, and the event before it. They give its names their meaning. */
export interface Origin {
  readonly run: Replay;
  readonly seq: number;
}

export interface Attempt {
  /** `index` is the step's choice that the event repeats. It is null for a client that had to be added first. */
  readonly events: readonly { readonly choice: Choice; readonly moment: Moment; readonly index: number | null }[];
  readonly miss: Miss | null;
  /** The choices that were not possible, unless the step failed as a whole. */
  readonly failed?: readonly Choice[];
}

/** Computes the events of a step at the end of `run`, which it does not change. Without an origin, its names are literal. */
export function attemptStep(step: Step, origin: Origin | null, run: Replay, at: Millis, cast: Cast): Attempt {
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
    const to = events.length === 0 ? run : { ...run, moments: [...run.moments, ...events.map(({ moment }) => moment)] };
    const from = origin && {
      ...origin.run,
      world: (origin.run.moments[origin.seq + index] ?? origin.run.moments.at(-1)!).world,
    };
    const choices = translate(choice, step.message, { ...to, world }, from && { from, to: { ...to, world }, cast });
    return 'kind' in choices ? choices : (choices.map((one) => make(one, index)).find((miss) => miss !== null) ?? null);
  });
  const isRequest = step.choices.at(-1)!.type === 'request';
  if (isRequest && misses.at(-1) !== null) return { events: [], miss: misses.at(-1)! };
  // A request may no longer have to cancel the script or its client's previous request.
  const isNeedless = ({ type }: Choice): boolean => isRequest && (type === 'skip' || type === 'fire');
  const failed = step.choices.filter((choice, index) => misses[index] !== null && !isNeedless(choice));
  const miss = misses[step.choices.indexOf(failed[0]!)] ?? (events.length === 0 ? { kind: 'unchanged' } : null);
  return { events, miss, failed };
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

function translate(
  choice: Choice,
  message: Step['message'],
  to: Replay & Situation,
  casting: Casting | null,
): readonly Choice[] | Miss {
  const button = pressOf(choice);
  if (button !== null) return press(button, to, casting);
  if ('packet' in choice && message !== undefined) return findMessage(choice, message, to);
  const present = 'packet' in choice ? choice : removeNodes(choice, absentClients(to, to.world));
  const line = casting === null ? present : asLine(present, casting);
  if (line !== null) return resolveLineAt(to, to.moments.length - 1, line);
  const { from } = casting!;
  const choices = repeatChoice(present, casting!);
  if ('kind' in choices || choice.type !== 'partition' || restoresLinks(from.world, choice)) return choices;
  // A drawn partition only cuts, so it must not restore a link that an edit has cut before it.
  return choices.map((one) =>
    one.type === 'partition' && restoresLinks(to.world, one)
      ? (addCuts(to.world, one) ?? { type: 'cut', links: linksBetween(one.groups) })
      : one,
  );
}

/** The choice as a line that the other run resolves itself, or null if its servers have to be matched one by one. */
export function asLine(choice: Choice, { from, to }: Casting): Choice | null {
  const isLine = 'keepsCuts' in choice || isSymbolic(choice, from);
  if (!hasOtherLayout(from.scenario, to.scenario)) return isLine ? choice : null;
  if (isLine) return moveLine(choice, from.scenario, to.scenario);
  const split = asSplitOfSites(choice, from.scenario);
  if (split === null) return null;
  return moveLine(
    restoresLinks(from.world, choice as typeof split) ? split : { ...split, keepsCuts: true },
    from.scenario,
    to.scenario,
  );
}

/** Works out again which links or messages the button acts on. */
function press(button: Button, to: Replay & Situation, casting: Casting | null): readonly Choice[] | Miss {
  const { moments, world } = to;
  const node = findTarget(button, to, casting);
  if (typeof node !== 'string') return node;
  if (!(node in world.nodes)) return node === LEADER ? { kind: 'no-leader' } : { kind: 'no-node', node };
  if (button.verb === 'lose messages') {
    const { status } = world.nodes[node]!;
    const drops = dropsOf(messagesFrom(world, node));
    return status !== 'down' ? { kind: 'status', node, status } : drops.length > 0 ? drops : { kind: 'no-message' };
  }
  const choice = button.verb === 'isolate' ? isolateNode(world, node) : reconnectAt(moments, world.seq, [node]);
  return choice === null ? { kind: 'unchanged' } : [choice];
}

function findTarget({ verb, node }: Button, to: Situation, casting: Casting | null): NodeId | Miss {
  const [holder] = serversInRole(to.plugin.protocol, to.scenario, to.world, node);
  if (holder !== undefined || casting === null || !(node in casting.from.world.nodes)) return holder ?? node;
  if (isByRole(casting))
    return matchTargets([node], verb !== 'isolate', casting) ?? casting.cast.partnerOf(node) ?? node;
  return verb === 'isolate' ? node : followFault(node, verb === 'reconnect' ? 'isolated' : 'down', casting.from, to);
}

/** Finds a message on the same link with this content, and prefers the one with the same number. */
function findMessage(choice: Extract<Choice, { packet: unknown }>, content: string, at: Situation): Choice[] | Miss {
  const [sender, receiver] = endsOf(choice.packet);
  const alike = at.world.packets.filter(
    (one) => one.from === sender && one.to === receiver && contentOf(at, one) === content,
  );
  const match = alike.find(({ id }) => id === choice.packet) ?? alike[0];
  return match === undefined ? { kind: 'no-message' } : [{ ...choice, packet: match.id }];
}

function isByRole({ from, to, cast }: Casting): boolean {
  return cast.isByRole || isResized(from, to);
}

function restoresLinks({ links }: World, { groups }: ChoiceOf<'partition'>): boolean {
  return linksWithin(groups).some((link) => links[link]?.cut);
}

/** Servers are matched by role if the cluster was resized, and otherwise by name. */
export function repeatChoice(choice: Choice, casting: Casting): readonly Choice[] | Miss {
  const { from, to } = casting;
  if (isByRole(casting)) {
    const same = recast(choice, casting);
    return 'kind' in same ? same : [same];
  }
  const isOtherSystem = from.scenario.protocol !== to.scenario.protocol || from.scenario.config !== to.scenario.config;
  if (isOtherSystem && 'packet' in choice && [from, to].every(({ world }) => dropsLastMessage(world, choice)))
    return loseLastMessages(choice.packet, from, to) ?? { kind: 'no-message' };
  const shared = serversIn(from.world, from.scenario).filter((id) => serversIn(to.world, to.scenario).includes(id));
  const adapted = addNodes(
    removeNodes(followRepair(choice, from, to), ownSpares(from, to)),
    ownSpares(to, from),
    shared,
  );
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
