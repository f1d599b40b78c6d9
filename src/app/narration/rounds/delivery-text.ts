/** Says what a manual delivery, heartbeat or disk sync has changed, or what is still missing, where the round table has no line for it. */
import { messageName, messagePhrase, timerName } from '#app/plugins/notation.ts';
import { laterEpochAt, viewOf } from '#app/plugins/plugin-view.ts';
import { pendingSyncsIn } from '#app/run/disk-syncs.ts';
import { offeredTimers, previewTimer } from '#app/run/timers.ts';
import { countWords, firstSentence, joinSentences } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import { serversIn } from '#model/servers.ts';
import type { Counter } from '#model/stage-view.ts';
import type { Scene, Tally } from '#model/story/story.ts';
import type { World } from '#model/world.ts';
import { explainStep, keepsState, tellChoice } from './action-text.ts';
import type { Wording } from './beat-text.ts';
import { tellSends } from './step-text.ts';
import type { Voice } from './voice.ts';

type Step = Pick<Scene, 'moment' | 'was' | 'node' | 'observed'>;

/** Of a longer explanation, only the first sentence is shown. */
const MOST_WORDS = 28;

/** Null for any other event, and for a protocol that is not built in. */
export function wordManualStep(voice: Voice, event: Omit<Step, 'node'>): Wording | null {
  const { moment, was } = event;
  const { node, packet, choice } = moment;
  if (voice.stageView === null || node === null || was.nodes[node]?.status !== 'up') return null;
  const isSync =
    choice!.type === 'fire' &&
    pendingSyncsIn(voice.plugin, was).some((sync) => sync.node === node && sync.timer === choice!.timer);
  if (!isSync && packet === null) return wordHeartbeat(voice, { ...event, node });
  const name = isSync ? voice.strings.names.diskSync : tellChoice(voice, moment, was).name;
  const text = joinSentences((isSync ? tellSync : tellDelivery)(voice, { ...event, node }));
  const detail = explainStep(voice, moment)?.text ?? '';
  return { kind: 'protocol', name, text, ...(detail !== '' && { details: [detail] }) };
}

/** A leader may wait for a whole heartbeat interval before it resends, so this says if another heartbeat would do that. */
function wordHeartbeat(voice: Voice, { moment: { choice, effects, world }, was, node }: Step): Wording | null {
  const timer = offeredTimers(voice, was, node).find(({ purpose }) => purpose === 'heartbeat')?.timer;
  if (choice?.type !== 'fire' || choice.timer !== timer || !(timer in world.nodes[node]!.timers)) return null;
  const { deliveries } = voice.strings;
  const view = viewOf(voice.plugin, voice.language);
  const receiversOf = (kind: 'heartbeat' | 'request', some: typeof effects): readonly NodeId[] =>
    some.flatMap((one) => (one.type === 'send' && view.message(one.message).kind === kind ? [one.to] : []));
  const followers = receiversOf('heartbeat', effects);
  if (followers.length === 0 || receiversOf('request', effects).length > 0) return null;
  const willResend = receiversOf('request', previewTimer(voice.plugin, world, node, timer)).length > 0;
  return { kind: 'protocol', name: deliveries.heartbeat, text: deliveries.sendsHeartbeat(node, followers, willResend) };
}

function tellSync(voice: Voice, step: Step): readonly string[] {
  const { strings } = voice;
  const title = explainStep(voice, step.moment)?.title ?? strings.deliveries.synced(step.node);
  return [strings.noteTitle(title), ...tellSends(voice, step.moment.effects), ...tellMissing(voice, step)];
}

function tellDelivery(voice: Voice, step: Step): readonly string[] {
  const { moment, was } = step;
  const missing = tellMissing(voice, step);
  const countsSender = (world: World) => countedBy(counterIn(voice, step, world)).includes(moment.packet!.from);
  if (missing.length > 0 && countsSender(moment.world) && !countsSender(was)) return missing;
  const explained = explainStep(voice, moment);
  if (explained === undefined) return tellOutdated(voice, step) ?? [...tellReaction(voice, step), ...missing];
  const { text } = explained;
  const title = voice.strings.noteTitle(explained.title);
  if (text === '') return [title, ...missing];
  return [title, countWords(joinSentences([title, text])) > MOST_WORDS ? firstSentence(text) : text];
}

/** The quorum that the stage draws beside the node. */
function counterIn({ stageView, scenario }: Voice, { node, observed }: Step, world: World): Counter | undefined {
  return stageView![serversIn(world, scenario).includes(node) ? 'server' : 'client']?.(
    world.nodes[node]!,
    node,
    observed,
  ).counter;
}

const countedBy = (tally: Tally | undefined): readonly NodeId[] =>
  tally ? [...tally.nodes, ...countedBy(tally.old)] : [];

/** Empty unless the node is short of a quorum. */
function tellMissing(voice: Voice, step: Step): readonly string[] {
  const { deliveries } = voice.strings;
  const { node } = step;
  const { world } = step.moment;
  const counter = counterIn(voice, step, world);
  const short = [counter, counter?.old].find((tally) => tally !== undefined && tally.nodes.length < tally.need);
  if (counter === undefined || short === undefined) return [];
  const voters = counter.old === undefined ? null : short === counter ? 'new' : 'old';
  const count = deliveries.tally(node, short.nodes.length, short.need, counter.unit, voters);
  const lacksOwnCopy = counter.unit === 'ack' && !countedBy(counter).includes(node);
  const isSyncing = lacksOwnCopy && pendingSyncsIn(voice.plugin, world).some((sync) => sync.node === node);
  return isSyncing ? [count, deliveries.stillSyncing] : [count];
}

/** Null unless the node ignores a message from an earlier term. */
function tellOutdated({ plugin, language, strings }: Voice, { moment, was, node }: Step): readonly string[] | null {
  const { from, message, reset } = moment.packet!;
  if (reset || moment.effects.length > 0 || !keepsState(node, moment, was)) return null;
  const view = viewOf(plugin, language);
  const look = view.message(message);
  const current = laterEpochAt(view, was, node, look);
  if (current === null) return null;
  const words = plugin.strings[language];
  const nameEpoch = (epoch: number): string => `${words.epoch} ${words.epochText(epoch)}`;
  return [
    strings.deliveries.outdated(
      node,
      from,
      messageName(look.type, language),
      nameEpoch(look.epoch!),
      nameEpoch(current),
    ),
  ];
}

/** A step without a note is described by its effects. */
function tellReaction(voice: Voice, { moment, was, node }: Step): readonly string[] {
  const { plugin, language, strings, stageView } = voice;
  const { deliveries } = strings;
  const { effects } = moment;
  const { from, message, reset } = moment.packet!;
  const sends = tellSends(voice, effects);
  if (reset) return [strings.actions.disconnected(node, from), ...sends];
  const view = viewOf(plugin, language);
  const describe = (one: unknown, name = messageName): string =>
    deliveries.withContent(name(view.message(one).type, language), stageView!.message(one)?.text ?? '');
  const timer = effects.find((effect) => effect.type === 'setTimer')?.timer;
  if (timer !== undefined && timer in was.nodes[node]!.timers)
    return [deliveries.restartsTimer(node, from, timerName(plugin, language, timer)), ...sends];
  if (!keepsState(node, moment, was)) {
    const isSignOfLife = ['heartbeat', 'heartbeatReply'].includes(view.message(message).kind) && effects.length === 0;
    return [
      isSignOfLife ? deliveries.heardFrom(node, from) : deliveries.records(node, from, describe(message)),
      ...sends,
    ];
  }
  const [only] = effects;
  if (only === undefined) return [deliveries.changesNothing(node, from, describe(message))];
  if (effects.length === 1 && only.type === 'send' && only.to === from)
    return [deliveries.responds(node, from, describe(only.message, messagePhrase))];
  return [deliveries.keepsState(node, from, describe(message)), ...sends];
}
