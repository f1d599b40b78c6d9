/**
 * Describes a moment: the choice, the rules that applied, and the messages that were sent or lost. It is pure, so the
 * card, the live region and the tests all get the same text.
 */
import { isAttached } from '#app/run/branch.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { timerText, type ProtocolStrings } from '#model/protocol-strings.ts';
import type { NodeId, RuleId } from '#model/protocol.ts';
import { resultText } from '#model/result.ts';
import type { View, Why } from '#model/view.ts';
import { wasPlanned, type Packet } from '#model/world.ts';
import { operationOf } from '#ui/run/panels/clients/operations.ts';
import { changedFields } from '#ui/run/panels/selected/changed.ts';
import type { Now } from '#ui/run/now.ts';
import type { WhyStrings } from '#ui/run/panels/strings/en-why.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { choiceText } from '#app/play/choices/choice-text.ts';
import type { ChoiceDescription } from '#app/play/choices/strings/en.ts';
import type { Language } from '#model/language.ts';
import { paramsOnPage } from '#model/setting-titles.ts';
import { commandLabel } from '#model/strings/en-phrases.ts';
import { inPageNotation } from '#app/plugins/page-notation.ts';

/** A rule that applied or rejected something, with its reference in the paper. */
export interface ExplainedNote extends Why {
  readonly note: string;
  readonly source: string | null;
  /** The id of the rule's switch, if it has one. */
  readonly rule: RuleId | null;
}

export interface MomentText {
  readonly node: NodeId | null;
  readonly said: ChoiceDescription;
  readonly notes: readonly ExplainedNote[];
  readonly sent: readonly string[];
  readonly lost: readonly string[];
  readonly torn: string | null;
  readonly error: string | null;
  readonly refused: ChoiceDescription | null;
  /**
   * For a message or timer that left no note, sentences that describe its effect or explain why it had none. Otherwise
   * null.
   */
  readonly changes: readonly string[] | null;
  /** The source of the choice, or null if the scheduler made it. */
  readonly by: 'hand' | 'plan' | null;
}

/** The plugin's and the panels' strings in one language. */
interface Speech {
  readonly plugin: ProtocolPlugin;
  readonly language: Language;
  readonly view: View;
  readonly protocolStrings: ProtocolStrings;
  readonly strings: WhyStrings;
}

export function describeMoment(now: Now, language: Language): MomentText {
  const { moment, was, world, branch } = now;
  const { plugin } = branch;
  const speech: Speech = {
    plugin,
    language,
    view: viewOf(plugin, language),
    protocolStrings: plugin.strings[language],
    strings: drawerStrings[language].why,
  };
  const { choice, node } = moment;
  const record = node === null ? undefined : world.nodes[node];
  const error = record?.error ?? null;
  const fresh = error !== null && was?.world.nodes[node!]?.error !== error;
  return {
    node,
    said:
      moment.choice === null || was === null
        ? speech.strings[branch.origin === undefined ? 'beginning' : 'checkpoint']
        : choiceText(plugin, language, moment, was.world),
    notes: notesOf(now, speech),
    sent: choice?.type === 'say' || (isAttached(branch) && choice?.type === 'request') ? [] : sentOf(now, speech),
    lost: lostOf(now, speech),
    torn: node !== null && choice !== null && 'cut' in choice ? speech.strings.torn(node, moment.effects.length) : null,
    error: fresh ? error : null,
    refused: moment.refused === null ? null : speech.strings.refusedPlan(moment.refused),
    changes: isAttached(branch) ? null : changesOf(now, speech),
    by: byOf(now),
  };
}

/** Returns a one-line summary of the moment. */
export function headline({ notes, said, refused }: MomentText): string {
  return refused?.title ?? notes[0]?.title ?? said.title;
}

function notesOf({ moment, branch }: Now, { plugin, language, protocolStrings }: Speech): readonly ExplainedNote[] {
  return moment.effects.flatMap((effect): ExplainedNote[] => {
    if (effect.type !== 'note') return [];
    const known = plugin.notes[effect.note];
    if (known?.minor === true) return [];
    const say = protocolStrings.notes[effect.note];
    const params = paramsOnPage(effect.with, language, plugin);
    const why = say?.(params, moment.node ?? '', branch.scenario.off) ?? { title: effect.note, text: '' };
    const [title, text] = [inPageNotation(why.title), inPageNotation(why.text)];
    return [{ ...why, title, text, note: effect.note, source: known?.source ?? null, rule: known?.rule ?? null }];
  });
}

function sentOf({ moment }: Now, { view, strings }: Speech): readonly string[] {
  const receivers = new Map<string, NodeId[]>();
  for (const effect of moment.effects) {
    if (effect.type !== 'send') continue;
    const { type } = view.message(effect.message);
    receivers.set(type, [...(receivers.get(type) ?? []), effect.to]);
  }
  return [...receivers].map(([type, to]) => strings.sent(type, [...new Set(to)]));
}

function lostOf({ moment }: Now, { view, strings }: Speech): readonly string[] {
  return moment.losses.map(({ packet, why }) => strings.lost(named(packet, view), strings.losses[why]));
}

function changesOf(now: Now, speech: Speech): readonly string[] | null {
  const { choice, effects, losses } = now.moment;
  if ((choice?.type !== 'deliver' && choice?.type !== 'fire') || effects.some(({ type }) => type === 'note'))
    return null;
  const results = resultsOf(now, speech);
  if (results.length + losses.length > 0 || effects.some(({ type }) => type === 'send')) return results;
  const [changed] = changedFields(speech.view, now.was!.world, now.world);
  if (changed === undefined) return withoutEffect(now, speech);
  return [speech.strings.updated(changed.node, now.moment.packet?.from ?? null)];
}

/** Describes a message or timer that had no effect, other than possibly setting a timer. */
function withoutEffect(
  { moment: { node, packet, effects }, world, was }: Now,
  { view, protocolStrings, strings }: Speech,
): readonly string[] {
  if (node === null) return [];
  const noted = world.nodes[node]!.state !== was!.world.nodes[node]!.state;
  const timers = effects.flatMap((effect) =>
    effect.type === 'setTimer' ? [timerText(protocolStrings, effect.timer)] : [],
  );
  return [
    packet === null
      ? strings.idle(node)
      : strings.taken(view.message(packet.message).kind, packet.from, packet.to, noted),
    ...timers.map((timer) => strings.startsAgain(node, timer)),
  ];
}

/** The operations that returned to their clients in this event. */
function resultsOf({ moment, history }: Now, { plugin, strings }: Speech): readonly string[] {
  return moment.effects.flatMap((effect) => {
    const operation = effect.type === 'reply' ? operationOf(history, effect.op) : null;
    if (effect.type !== 'reply' || operation === null) return [];
    const command = commandLabel(plugin.commands.print(operation.command));
    return strings.returned(operation.client, command, effect.outcome, resultText(effect.result));
  });
}

function named(packet: Packet, view: View): string {
  return `${view.message(packet.message).type} ${packet.from} → ${packet.to}`;
}

function byOf({ branch, moment, was }: Now): MomentText['by'] {
  // For attached programs, the script also contains the actions of the programs and the workload.
  if (was === null || isAttached(branch)) return null;
  if (branch.script.some(([seq]) => seq === was.world.seq)) return 'hand';
  return wasPlanned(moment.world, was.world) ? 'plan' : null;
}
