/** Narrates a step that does not explain itself, from what it received, changed and sent. */
import type { NodeId, Params } from '#model/protocol.ts';
import type { Line, Scene, Weight } from '#model/story/story.ts';
import { talliesIn } from '#protocols/own/node/explanations.ts';
import { heartbeatTimers, kindOf } from '#protocols/own/node/message-kinds.ts';
import {
  fieldsOf,
  type Disk,
  type Durable,
  type Message,
  type ServerState,
  type State,
} from '#protocols/own/node/state.ts';
import { MAX_NAMED_CHANGES, type Action, type Cause, type Changes } from '#protocols/own/strings/story.ts';
import type { Observed } from '#protocols/own/verify/observer.ts';
import { isClientAnswer, isClientCall } from '#protocols/shared/client/node/wire.ts';
import { changesBetween, isTransition } from './changes.ts';
import { contentOf } from './messages.ts';
import { commandsIn, commandText, textOf, truncate } from './text.ts';
import type { Words } from './words.ts';

const MAX_VALUE_CHARS = 40;
const MAX_LOG_CHARS = 60;

export type Notes = { readonly [note: string]: Params };
export type OwnScene = Scene<Notes, State, Message, Durable>;
export type OwnLine = Line<Params, OwnScene>;

const statesOf = ({ was, node, state }: OwnScene) => [was.nodes[node]!.state, state] as [ServerState, ServerState];
export const sentIn = ({ moment }: OwnScene) => moment.effects.filter((effect) => effect.type === 'send');
const messageText = (message: Message, words: Words): string =>
  words.story.message(message.type, contentOf(message, words));

/** The variables that the step changed, with their new values. */
function changesIn(scene: OwnScene): Changes {
  const [before, after] = statesOf(scene);
  if (before.json === after.json) return [];
  const old = fieldsOf(before);
  return Object.entries(fieldsOf(after))
    .filter(([field, value]) => JSON.stringify(old[field]) !== JSON.stringify(value))
    .map(([field, value]) => [field, truncate(textOf(value), MAX_VALUE_CHARS)]);
}

/** A periodic message is taken for a retry, unless its timer is a leader's, has run since the start or is called a heartbeat. */
function isHeartbeat(message: Message, from: NodeId, to: NodeId, { world, observed }: OwnScene): boolean {
  const kind = kindOf(message);
  const origin = world.nodes[kind === 'heartbeat' ? from : to]!.state;
  const timer = heartbeatTimers.get(message) ?? '';
  const runsAlways = /heartbeat/i.test(timer) || (observed as Observed).story?.startTimers.includes(timer) === true;
  return kind.startsWith('heartbeat') && (runsAlways || (origin?.kind === 'server' && origin.leads !== null));
}

/** The step's changes by their paths, if there are few enough to name. Transitions displace all others. */
function updatesIn(scene: OwnScene): { readonly changes: Changes; readonly hasTransition: boolean } {
  const [before, after] = statesOf(scene);
  const all = before.json === after.json ? [] : changesBetween(fieldsOf(before), fieldsOf(after));
  const hasTransition = all.some(isTransition);
  const named = hasTransition ? all.filter(isTransition) : all;
  if (!hasTransition && named.length > MAX_NAMED_CHANGES) return { changes: changesIn(scene), hasTransition };
  const short = (text: string): string => truncate(text, MAX_VALUE_CHARS);
  return { changes: named.map((one) => [short(one.path), short(textOf(one.after))]), hasTransition };
}

function roleActions(scene: OwnScene, words: Words): readonly Action[] {
  const [before, { display, leads }] = statesOf(scene);
  const term = display.term ?? leads;
  const epoch = term === null ? null : `${words.epoch} ${term}`;
  const hasWon = leads !== null && leads !== before.leads;
  if (hasWon || (display.role !== undefined && display.role !== before.display.role))
    return [{ type: 'becomes', role: words.translate(display.role ?? words.story.leader), epoch }];
  return epoch !== null && term !== (before.display.term ?? before.leads) ? [{ type: 'moves', epoch }] : [];
}

function decisionActions({ moment }: OwnScene): readonly Action[] {
  const decisions = moment.effects.flatMap((one) =>
    one.type === 'fact' && one.fact.type === 'decides' ? [one.fact] : [],
  );
  if (decisions.length === 0) return [];
  const commands = commandsIn(decisions[0]!.value);
  const value = truncate(
    commands.length === 1 ? commandText(commands[0]!) : textOf(decisions[0]!.value),
    MAX_VALUE_CHARS,
  );
  return [{ type: 'decides', value: `“${value}”`, slots: [...new Set(decisions.map(({ slot }) => slot))] }];
}

/** Messages of one type share a phrase, which gives their content only if they all have the same. */
function sendActions(scene: OwnScene, words: Words): readonly Action[] {
  const sent = sentIn(scene).filter(
    ({ message, to }) => !isClientAnswer(message) && !isHeartbeat(message, scene.node, to, scene),
  );
  return [...new Set(sent.map(({ message }) => message.type))].map((type) => {
    const ofType = sent.filter(({ message }) => message.type === type);
    const texts = new Set(ofType.map(({ message }) => messageText(message, words)));
    const message = texts.size === 1 ? [...texts][0]! : type;
    const to = [...new Set(ofType.map((one) => one.to))];
    if (to.length === 1 && to[0] === scene.moment.packet?.from) return { type: 'sends', message, to: 'sender' };
    return {
      type: 'sends',
      message,
      to: to.length > 1 && to.length === scene.scenario.servers.length - 1 ? 'others' : to,
    };
  });
}

function clientActions(scene: OwnScene): readonly Action[] {
  const redirects: Action[] = [];
  const clients = new Set<NodeId>();
  for (const { to, message } of sentIn(scene)) {
    if (!isClientAnswer(message) || message.type !== 'ClientReply') continue;
    if (message.status === 'redirect') redirects.push({ type: 'redirects', client: to, to: message.leader });
    else clients.add(to);
  }
  return clients.size === 0 ? redirects : [...redirects, { type: 'replies', clients: [...clients] }];
}

/** A step with several lines of output is probably being debugged, so only a single line is narrated. */
function logActions({ moment }: OwnScene): readonly Action[] {
  const logs = moment.effects.flatMap((one) => (one.type === 'note' && one.note === 'log' ? [one.with['text']] : []));
  return logs.length === 1 ? [{ type: 'logs', text: truncate(String(logs[0]), MAX_LOG_CHARS) }] : [];
}

function causeOf(scenes: readonly OwnScene[], words: Words): Cause {
  const { choice, packet } = scenes[0]!.moment;
  if (packet === null) return { type: 'timer', timer: choice?.type === 'fire' ? choice.timer : '' };
  const { message } = packet;
  if (isClientCall(message) && message.type === 'ClientRequest')
    return { type: 'request', client: message.client, command: commandText(message.command) };
  const from = [...new Set(scenes.map(({ moment }) => moment.packet!.from))].toSorted();
  const isMixed = from.length > 1 && scenes.some(({ node }) => node !== scenes[0]!.node);
  return { type: 'message', message: messageText(message, words), from: isMixed ? [] : from };
}

function changesRole(scene: OwnScene): boolean {
  const [before, after] = statesOf(scene);
  return before.display.role !== after.display.role || before.leads !== after.leads;
}

/** A first write of the initial values is no change. */
function changesDisk(scene: OwnScene): boolean {
  const { was, world, node } = scene;
  const [before, after] = [was, world].map(({ nodes }) => nodes[node]!.durable as Disk | null);
  if (after == null || before?.json === after.json) return false;
  return before != null || changesIn(scene).some(([field]) => Object.hasOwn(fieldsOf(after), field));
}

function weightOf(scene: OwnScene, actions: readonly Action[]): Weight {
  const { effects, packet } = scene.moment;
  if (effects.some(({ type }) => type === 'fact')) return 'result';
  if (packet === null || isClientCall(packet.message) || actions.some(({ type }) => type === 'replies')) return 'step';
  // As a detail, a one-way message would be left out whenever its sender has done something since.
  if (kindOf(packet.message) === 'request' && actions[0]!.type === 'updates') return 'step';
  return sentIn(scene).some(({ message }) => kindOf(message) === 'request') ? 'step' : 'detail';
}

/** New values are left out unless the sentence has them, so that servers that update the same lists share one. */
function keyOf(action: Action): unknown {
  return action.type === 'updates'
    ? action.changes.map(([field, value]) => (/^[[{]/.test(value) ? field : [field, value]))
    : action;
}

/** The name of the timer or message that set the step off. */
export function causeName(scene: OwnScene, words: Words): string {
  const cause = causeOf([scene], words);
  if (cause.type === 'timer') return words.story.timer(cause.timer);
  return cause.type === 'request' ? words.story.request : scene.moment.packet!.message.type;
}

/** Heartbeats, idle timers and responses that are only counted are not narrated, unless they report a quorum. */
export function inferredLine(scene: OwnScene, words: Words): OwnLine | null {
  const { packet, effects } = scene.moment;
  const visible = [
    ...roleActions(scene, words),
    ...decisionActions(scene),
    ...sendActions(scene, words),
    ...clientActions(scene),
  ];
  const changes = changesIn(scene);
  const kind = packet === null ? null : kindOf(packet.message);
  const isLasting = changesRole(scene) || changesDisk(scene);
  const { changes: updates, hasTransition } = updatesIn(scene);
  const isAsked =
    kind === 'request' || (kind === 'heartbeat' && !isHeartbeat(packet!.message, packet!.from, scene.node, scene));
  if (
    !isLasting &&
    !hasTransition &&
    visible.length === 0 &&
    talliesIn(effects).length === 0 &&
    !isAsked &&
    (changes.length === 0 || kind === 'reply' || kind === 'heartbeatReply')
  )
    return null;
  const quiet: Action = changes.length > 0 ? { type: 'updates', changes: updates } : { type: 'nothing' };
  const told = [...visible, ...(visible.length > 0 || changes.length > 0 ? logActions(scene) : [])];
  // A message alone would not say what has changed.
  const isUnsaid = changes.length > 0 && told.every(({ type }) => type === 'sends' || type === 'replies');
  const actions: readonly Action[] = told.length === 0 ? [quiet] : isUnsaid ? [quiet, ...told] : told;
  const usual = weightOf(scene, actions);
  // A transition is narrated however often its handler has run, but only once, because it may recur forever.
  const isNews = hasTransition && !isLasting && actions[0] === quiet;
  const weight = isNews ? 'result' : usual === 'detail' && isLasting ? 'step' : usual;
  const isRetry = packet === null && sentIn(scene).length > 0 && roleActions(scene, words).length > 0;
  const { story } = words;
  return {
    name: causeName(scene, words),
    weight,
    // The lab cannot know which of several concurrent steps matters, so it tells all that start or change something.
    isEssential: weight !== 'detail' || (kind === 'request' && changes.length > 0),
    // A candidate that only raises its term again and again is summed up as retrying.
    isAlwaysTold: isRetry ? changesRole(scene) : isLasting,
    ...(isRetry && { retry: true }),
    // The whole message tells a new request from a repeated one.
    same: () =>
      JSON.stringify(
        isNews
          ? [actions.map(keyOf), (scene.observed as Observed).story?.inputs]
          : [weight === 'detail', actions.map(keyOf), packet?.message ?? sentIn(scene).map(({ message }) => message)],
      ),
    say: (_, { nodes, scenes }) => story.step(nodes.toSorted(), causeOf(scenes, words), actions),
    why: (_, { node }) => (changes.length === 0 ? undefined : story.changes(node, changes)),
  };
}
