/**
 * Finds the ways in which two runs did not get the same experiment. It reads only the runs, so it is also right after
 * Undo, and for a link or a file.
 */
import { removeNodes } from '#app/play/start/other-nodes.ts';
import { routeOf } from '#app/run/address-request.ts';
import type { Branch } from '#app/run/branch.ts';
import { dropsLastMessage } from '#app/run/last-messages.ts';
import { items } from '#base/sequence.ts';
import { leaderOf } from '#kernel/plan.ts';
import { renameNodes } from '#model/choice-nodes.ts';
import { CATEGORY, LEADER, type Choice } from '#model/choice.ts';
import { isTrafficRequest } from '#model/clients.ts';
import type { Language } from '#model/language.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { print, printPlan } from '#model/text.ts';
import type { Planned } from '#model/trace.ts';
import { endsOf, wasPlanned, type World } from '#model/world.ts';
import { isResized } from '#app/play/repeat/cast.ts';
import { canRunLine } from './other-protocol.ts';
import { LETTERS, mapPair, otherSide, SIDES, type Pair } from './pair.ts';
import { firstMembersOf, ownSpares } from '#app/play/repeat/spares.ts';
import { WriterFinder } from '#checks/summary/writer.ts';
import { serversIn } from '#model/servers.ts';
import { comparisonStrings } from './strings/en.ts';
import type { Position } from './summary.ts';

export interface Mismatch {
  readonly kind: 'members' | 'disks' | 'plan' | 'actions' | 'messages' | 'leader' | 'unread' | 'loss' | 'participant';
  readonly text: string;
}

interface Action {
  readonly line: Planned;
  readonly before: World;
}

/** Two runs of one system have none, because their actions or their sizes are what is being compared. */
export function findMismatches(ends: Pair<Position>, language: Language): readonly Mismatch[] {
  const [a, b] = mapPair(ends, ({ branch }) => branch.scenario);
  const isOneProtocol = a.protocol === b.protocol;
  if (isOneProtocol && JSON.stringify([a.config, a.off]) === JSON.stringify([b.config, b.off])) return [];
  if (isResized(ends[0].branch, ends[1].branch)) return [];
  const strings = comparisonStrings[language].mismatch;
  const found: Mismatch[] = [];
  const sizes = mapPair(ends, ({ branch }) => firstMembersOf(branch).length);
  if (!isOneProtocol && a.servers.length === b.servers.length && sizes[0] !== sizes[1])
    found.push({ kind: 'members', text: strings.members(...sizes) });
  if (!isOneProtocol && ends.every(hasRandomLoss)) found.push({ kind: 'loss', text: strings.loss });
  for (const side of SIDES) {
    const [own, other] = [ends[side], ends[otherSide(side)]];
    const letter = LETTERS[side];
    const report = (kind: Mismatch['kind'], lines: readonly Planned[]): void => {
      const texts = lines.map((line) => printPlan([line]).trim());
      if (texts.length > 0) found.push({ kind, text: strings.actions(letter, texts) });
    };
    report('actions', [...(isOneProtocol ? [] : refusedLines(own, other)), ...unmatchedActions(own, other)]);
    const lost = lostLinks(own).filter((link) => !lostLinks(other).some((one) => one.join() === link.join()));
    for (const sender of new Set(lost.map(([from]) => from))) {
      const receivers = new Set(lost.flatMap(([from, to]) => (from === sender ? [to] : [])));
      found.push({ kind: 'messages', text: strings.messages(letter, sender, [...receivers]) });
    }
    if (isOneProtocol) continue;
    report('plan', unsupportedLines(own, other.branch));
    if (dependsOnDisks(own) && Object.keys(other.branch.scenario.disks).length === 0)
      found.push({ kind: 'disks', text: strings.disks(letter) });
    const loss = findOwnLeaderLoss(own, other);
    if (loss !== undefined) found.push({ kind: 'leader', text: strings.leader(letter, ...loss) });
    const unread = findUnreadOverwrite(own);
    if (unread !== undefined) found.push({ kind: 'unread', text: strings.unread(letter, ...unread) });
    const lone = findLoneParticipant(own);
    if (lone !== undefined) found.push({ kind: 'participant', text: strings.participant(letter, lone) });
  }
  return found;
}

function hasRandomLoss({ branch, cursor }: Position): boolean {
  return branch.moments
    .slice(0, cursor + 1)
    .some(({ world }) =>
      [world.network, ...Object.values(world.links)].some(({ loss }) => loss !== null && loss > 0 && loss < 1),
    );
}

function actionsIn({ branch: { script, moments }, cursor }: Position): readonly Action[] {
  return script.flatMap(([seq, at, choice]) =>
    seq < cursor ? [{ line: [at, choice], before: moments[seq]!.world }] : [],
  );
}

/** The links on which the user has dropped the last messages of a crashed server. */
function lostLinks(end: Position): readonly (readonly [NodeId, NodeId, Millis])[] {
  return actionsIn(end).flatMap(({ line: [at, choice], before }) =>
    'packet' in choice && dropsLastMessage(before, choice) ? [[...endsOf(choice.packet), at] as const] : [],
  );
}

/** Actions match by name, or else by role, because `crash leader` is saved with each run's own leader. */
function unmatchedActions(own: Position, other: Position): readonly Planned[] {
  const spares = [...ownSpares(own.branch, other.branch), ...ownSpares(other.branch, own.branch)];
  const others = [...actionsIn(other)];
  let unmatched = actionsIn(own).filter(({ before, line }) => !dropsLastMessage(before, line[1]));
  for (const isByRole of [false, true]) {
    const keyIn = ({ branch }: Position, { line, before }: Action): string =>
      keyOf(renameNodes(removeNodes(line[1], spares), (id) => (isByRole ? roleOf(branch, before, id) : id)));
    unmatched = unmatched.filter((action) => {
      const index = others.findIndex(
        (one) => one.line[0] === action.line[0] && keyIn(other, one) === keyIn(own, action),
      );
      if (index >= 0) others.splice(index, 1);
      return index < 0;
    });
  }
  return unmatched.map(({ line }) => line);
}

/** Each run numbers its own messages, and chooses its own server for a request. */
function keyOf(choice: Choice): string {
  if ('packet' in choice) return `${choice.type} ${endsOf(choice.packet).join()}`;
  return choice.type === 'request' ? `${choice.node} ${choice.command}` : print(choice);
}

function roleOf({ plugin, scenario }: Branch, world: World, id: NodeId): string {
  if (!serversIn(world, scenario).includes(id)) return id;
  return id === leaderOf(plugin.protocol, world) ? LEADER : world.nodes[id]!.status;
}

/** The lines of both plans that only the other run refused, for example because it had no leader. */
function refusedLines(own: Position, other: Position): readonly Planned[] {
  const [here, there] = mapPair([own, other], ({ branch: { moments, scenario }, cursor }) =>
    moments.slice(1, cursor + 1).flatMap(({ refused, world }, seq) => {
      const isRefused = refused !== null && refused.kind !== 'postponed' && wasPlanned(world, moments[seq]!.world);
      return isRefused ? [printPlan([scenario.plan[world.planned - 1]!])] : [];
    }),
  );
  return linesOf(own).filter((line) => there.includes(printPlan([line])) && !here.includes(printPlan([line])));
}

/** The plan so far, without the timeouts at its start, which only choose the first leader. */
function linesOf({ branch: { scenario, moments }, cursor }: Position): readonly Planned[] {
  const start = scenario.plan.findIndex(([, { type }]) => type !== 'fire');
  return start < 0 ? [] : scenario.plan.slice(start, moments[cursor]!.world.planned);
}

/** The tables of experiments give each system its own servers, operator's commands and form of a read, so those do not count. */
function unsupportedLines(own: Position, { plugin, scenario }: Branch): readonly Planned[] {
  const { servers, plan } = own.branch.scenario;
  const setup = { plugin, scenario: { ...scenario, servers, plan } };
  const countAt = (lines: readonly Planned[], time: Millis): number => lines.filter(([at]) => at === time).length;
  return linesOf(own)
    .filter(([, choice]) => !(choice.type === 'request' && servers.includes(choice.node)) && !canRunLine(setup, choice))
    .filter(([at]) => countAt(scenario.plan, at) < countAt(plan, at));
}

/** Starting disks decide who can lead. Without a leader, they matter only if a request uses one of their keys. */
function dependsOnDisks({ branch, cursor }: Position): boolean {
  const { plugin, scenario, histories } = branch;
  if (Object.keys(scenario.disks).length === 0) return false;
  if (firstElectionIn({ branch, cursor }) !== null) return true;
  const words = new Set(JSON.stringify(scenario.disks).match(/[\p{L}\p{N}_-]+/gu));
  return items(histories[cursor]!.operations).some(
    ({ command }) => plugin.spec?.touches?.(command).some((key) => words.has(key)) ?? true,
  );
}

/** A write that follows another replaces it in most protocols, but on the ring only if its client has read the key since. */
function findUnreadOverwrite({ branch, cursor }: Position): readonly [client: NodeId, key: string] | undefined {
  const { plugin, scenario, moments, histories } = branch;
  const served = items(histories[cursor]!.operations).filter(({ returned }) => returned?.outcome === 'ok');
  for (const { client, command, invoked } of served) {
    if (isTrafficRequest(moments[invoked.seq]!)) continue;
    const route = routeOf({ plugin, scenario, world: moments[invoked.seq - 1]!.world }, plugin.commands.print(command));
    const [key] = plugin.spec?.touches?.(command) ?? [];
    if (key === undefined || route?.readFirst?.(client) == null) continue;
    const previous = served
      .filter((one) => one.returned!.seq <= invoked.seq && plugin.spec?.touches?.(one.command).includes(key))
      .findLast((one) => one.client === client || !plugin.spec?.reads?.(one.command));
    if (previous !== undefined && !plugin.spec?.reads?.(previous.command)) return [client, key];
  }
  return undefined;
}

/** The other protocols replicate every write, whereas a transaction involves only the servers that own its keys. */
function findLoneParticipant({ branch, cursor }: Position): NodeId | undefined {
  for (const { effects } of branch.moments.slice(0, cursor + 1)) {
    const begun = effects.find((effect) => effect.type === 'note' && effect.note === 'begins');
    const { participants } = begun?.type === 'note' ? begun.with : {};
    if (Array.isArray(participants) && participants.length === 1) return participants[0] as NodeId;
  }
  return undefined;
}

/** When the first leader was elected, or null if the run began with a leader or has had none. */
export function firstElectionIn({ branch: { plugin, moments }, cursor }: Position): Millis | null {
  const world = moments.find((one) => leaderOf(plugin.protocol, one.world) !== null)?.world;
  return world === undefined || world.now === 0 || world.seq > cursor ? null : world.now;
}

/** Faults name servers, so one that removes an elected leader may hit only a follower in the other run. */
function findOwnLeaderLoss(own: Position, other: Position): readonly [Millis, NodeId] | undefined {
  if (firstElectionIn(own) === null) return undefined;
  const others = leadersAtFaults(other);
  const loss = [...leadersAtFaults(own)].find(([at, { isLost }]) => isLost && others.get(at)?.isLost === false);
  return loss && [loss[0], loss[1].leader];
}

/** For each time at which faults met a working leader, whether they stopped it or took its majority. */
function leadersAtFaults({ branch, cursor }: Position): ReadonlyMap<Millis, { leader: NodeId; isLost: boolean }> {
  const { plugin, scenario, moments } = branch;
  const finder = new WriterFinder(plugin, scenario);
  const leaders = new Map<Millis, { leader: NodeId; isLost: boolean }>();
  for (const { choice, world } of moments.slice(1, cursor + 1)) {
    if (CATEGORY[choice!.type] !== 'fault') continue;
    const before = moments[world.seq - 1]!.world;
    const leader = leaderOf(plugin.protocol, before);
    if (leader !== null && finder.reachesQuorum(before, leader))
      leaders.set(world.now, { leader, isLost: !finder.reachesQuorum(world, leader) });
  }
  return leaders;
}
