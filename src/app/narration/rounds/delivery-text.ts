/** Says what a manual delivery or disk sync has changed, or what is still missing, where the round table has no line for it. */
import { messageName, messagePhrase, timerName } from '#app/plugins/notation.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { pendingSyncsIn } from '#app/run/disk-syncs.ts';
import { countWords, firstSentence, joinSentences } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Counter } from '#model/stage-view.ts';
import type { Scene, Tally } from '#model/story.ts';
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
  if (voice.stageView === null || node === null || was.nodes[node]!.status !== 'up') return null;
  const isSync =
    choice!.type === 'fire' &&
    pendingSyncsIn(voice.plugin, was).some((sync) => sync.node === node && sync.timer === choice!.timer);
  if (!isSync && packet === null) return null;
  const name = isSync ? voice.strings.names.diskSync : tellChoice(voice, moment, was).name;
  const text = joinSentences((isSync ? tellSync : tellDelivery)(voice, { ...event, node }));
  const detail = explainStep(voice, moment)?.text ?? '';
  return { kind: 'protocol', name, text, ...(detail !== '' && { details: [detail] }) };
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
  if (explained === undefined) return [...tellReaction(voice, step), ...missing];
  const { text } = explained;
  const title = voice.strings.noteTitle(explained.title);
  if (text === '') return [title, ...missing];
  return [title, countWords(joinSentences([title, text])) > MOST_WORDS ? firstSentence(text) : text];
}

/** The quorum that the stage draws beside the node. */
function counterIn({ stageView, scenario }: Voice, { node, observed }: Step, { nodes }: World): Counter | undefined {
  return stageView![scenario.servers.includes(node) ? 'server' : 'client']?.(nodes[node]!, node, observed).counter;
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
