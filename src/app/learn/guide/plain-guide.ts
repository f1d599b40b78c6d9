/**
 * Generates a guide for a violation that has no written one. The rounds tell the run. If a rule is off, the guide adds
 * where that matters and offers the same run with the rule on.
 */
import { joinSentences } from '#base/prose.ts';
import { PROMISES } from '#checks/properties.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { listedScenarios, type ScenarioPreset } from '#model/scenario-preset.ts';
import type { Guide, Stop, Task } from '#model/story/guide.ts';
import type { Language } from '#model/language.ts';
import type { RuleId } from '#model/protocol.ts';
import { guaranteeOf, type Branch } from '#app/run/branch.ts';
import { propertyTitle, violationText } from '#app/plugins/property-strings.ts';
import { shortName } from '#model/own-name.ts';
import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { beatsOfRounds } from '#app/narration/rounds/narrator.ts';
import { findPoint } from '#app/narration/rounds/point.ts';
import { Reading } from '#app/narration/rounds/reading.ts';
import { loadVoice, type Voice } from '#app/narration/rounds/voice.ts';
import type { Round } from '#model/story/story.ts';
import { inSlices } from '#hosts/event-loop.ts';
import { goalOf, shortened } from './plain-moments.ts';
import { playGuidedRun, playWithRule, guidedRun, type GuidedRun } from './plain-run.ts';
import { firstDifference, type Difference } from './rule-difference.ts';
import { plainStrings } from './strings/en.ts';

/** The guide's opening text, and the suggestions after its end. */
interface Frame {
  readonly title: string;
  readonly text: string;
  readonly next: Guide['end']['next'];
}

export function guideOfScenario(plugin: ProtocolPlugin, preset: ScenarioPreset, language: Language): Promise<Guide> {
  const { title = preset.id, watch = '' } = plugin.strings[language].scenarios[preset.id] ?? {};
  const listed = listedScenarios(plugin);
  const following = listed[listed.indexOf(preset) + 1];
  const next = following === undefined ? [] : [opening(plugin, following, language)];
  return generate(guidedRun(plugin, preset), language, { title, text: watch, next });
}

/** Generates the guide for a run that violates a property because a rule is off. */
export function guideWithoutRule(guided: GuidedRun, language: Language): Promise<Guide> {
  const { plugin } = guided;
  const strings = plainStrings[language];
  const rule = missedRule(guided);
  const { title = '', text = '' } = plugin.strings[language].rules[rule ?? ''] ?? {};
  const { scenarios } = plugin;
  const other =
    scenarios.find(({ violates, scenario: { off } }) => violates !== null && off.includes(rule ?? '')) ??
    scenarios.find(({ violates }) => violates === guided.violates);
  const next = [
    ...(other === undefined ? [] : [opening(plugin, other, language)]),
    { text: strings.allRules, opens: '#rules' },
  ];
  return generate(guided, language, { title: rule === null ? '' : strings.ruleOff(title), text, next });
}

function opening({ protocol, strings }: ProtocolPlugin, { id }: ScenarioPreset, language: Language) {
  return { text: strings[language].scenarios[id]?.title ?? id, opens: `${shortName(protocol.name)}/${id}` };
}

async function generate(guided: GuidedRun, language: Language, frame: Frame): Promise<Guide> {
  const branch = await inSlices(playGuidedRun(guided));
  return inSlices(guiding(guided, branch, await loadVoice(branch.plugin, branch.scenario, language), frame));
}

function* guiding(
  guided: GuidedRun,
  branch: Branch,
  voice: Voice,
  { title, text, next }: Frame,
): Generator<undefined, Guide> {
  const { language } = voice;
  const frame = { isGenerated: true, opening: title, openingMore: text } as const;
  const { violates } = guided;
  const last = branch.moments.length - 1;
  // Only old links lead into the guide of a run without a violation.
  if (violates === null)
    return { ...frame, stops: [{ when: `event ${last}`, say: '' }], tasks: [], end: { saw: [text], next } };
  const strings = plainStrings[language];
  const rounds = new Reading(voice, branch.moments[0]!).whole(branch);
  const { seq, stop, sentence } = violationIn(branch, rounds, violates, voice);
  const missed = yield* missing(guided, branch, language);
  if (missed === null) return { ...frame, stops: [stop], tasks: [], end: { saw: [sentence], next } };
  const { difference } = missed;
  const why = more(difference?.text ?? '');
  const stops: readonly Stop[] =
    difference === null || difference.seq > seq
      ? [stop]
      : difference.seq === seq
        ? [{ ...stop, ...why }]
        : [
            {
              when: goalOf(branch, difference.seq, difference.did),
              say: sentenceOf(branch, rounds, difference, language),
              ...why,
            },
            stop,
          ];
  const task = taskOf(missed, violates, language);
  const sequel = yield* findSequel(guided, seq, missed, voice);
  const property = propertyTitle(branch.plugin, language, violates);
  return {
    ...frame,
    stops: [...stops, ...sequel.without],
    tasks: [{ ...task, stops: [...task.stops, ...sequel.withRule] }],
    end: { saw: [strings.failedWithout(sequel.point ?? sentence), strings.heldWithRule(missed.title, property)], next },
  };
}

interface Sequel {
  /** The further stops of the run without the rule, and of the run with it. */
  readonly without: readonly Stop[];
  readonly withRule: readonly Stop[];
  readonly point?: string | undefined;
}

/** A scenario with a main event goes on after its violation at event `seq`, so that both runs show their consequences. */
function* findSequel(
  guided: GuidedRun,
  seq: number,
  { rule, ruled }: Missed,
  voice: Voice,
): Generator<undefined, Sequel> {
  const { mainEvents = {} } = voice.roundTable ?? {};
  const hasMainEvents = guided.plugin.scenarios.some(
    ({ id, violates }) => violates !== null && Object.hasOwn(mainEvents, id),
  );
  if (!hasMainEvents || guided.trace.length > 0) return { without: [], withRule: [] };
  const whole = yield* playGuidedRun({ ...guided, violates: null });
  const rounds = new Reading(voice, whole.moments[0]!).whole(whole);
  const main = Math.max(seq, rounds.find(({ key }) => key === 'event')?.to ?? 0);
  const repaired = yield* playWithRule(guided, rule);
  const repairedRounds = new Reading({ ...voice, scenario: repaired.scenario }, repaired.moments[0]!).whole(repaired);
  return {
    without: [...(main > seq ? [{ when: `event ${main}`, say: '' }] : []), ...stopAtEnd(rounds, main)],
    withRule: stopAtEnd(repairedRounds, ruled.moments.length - 1),
    point: findPoint(voice, whole, rounds, whole.moments.length - 1)?.text,
  };
}

/** A stop at the last round, if that follows event `seq`. It is optional, because the run of an older link may be shorter. */
function stopAtEnd(rounds: readonly Round[], seq: number): readonly Stop[] {
  const last = rounds.at(-1)?.to ?? 0;
  return last > seq ? [{ when: `event ${last}`, say: '', maybe: true }] : [];
}

/** A rule that is off, and the same run with it on, in which the property holds. */
interface Missed {
  readonly rule: RuleId;
  readonly title: string;
  readonly ruled: Branch;
  /** Where the rule first matters, or null if only the violation shows it. */
  readonly difference: Difference | null;
}

function* missing(guided: GuidedRun, branch: Branch, language: Language): Generator<undefined, Missed | null> {
  const { plugin, trace, violates } = guided;
  const rule = missedRule(guided);
  if (rule === null) return null;
  const ruled = yield* playWithRule({ plugin, trace, until: branch.moments.at(-1)!.world.now }, rule);
  const has = ({ checkStates }: Branch, list: 'violated' | 'excused'): boolean =>
    checkStates.at(-1)![list].some(({ property }) => property === violates);
  // A failure that was not guaranteed in either run is not the one that the rule prevents.
  const stillFails = has(ruled, 'violated') || (has(ruled, 'excused') && !has(branch, 'excused'));
  if (ruled.promises.at(-1) !== null || stillFails) return null;
  const { title = rule } = plugin.strings[language].rules[rule] ?? {};
  return { rule, title, ruled, difference: firstDifference(branch, ruled, language) };
}

/** Returns the disabled rule that causes the violation, or null if all rules that guard the property are on. */
function missedRule({ plugin, trace, violates }: GuidedRun): RuleId | null {
  if (violates === null) return null;
  const { off } = trace.scenario;
  const guards = plugin.rules.filter(({ id, guards: properties }) => off.includes(id) && properties.includes(violates));
  return guards[0]?.id ?? off[0] ?? null;
}

function more(text: string): Pick<Stop, 'more'> {
  return text === '' ? {} : { more: shortened(text) };
}

/** Empty if the round's own sentence says it best. */
function sentenceOf(branch: Branch, rounds: readonly Round[], { did, seq }: Difference, language: Language): string {
  const strings = plainStrings[language];
  const { effects, node } = branch.moments[seq]!;
  const beat = rounds.flatMap((round) => beatsOfRounds.get(round) ?? []).find((one) => one.seq === seq);
  if (beat?.line.say !== undefined && (beat.isDecisive || (beat.note === did?.note && beat.line.weight !== 'detail')))
    return '';
  if (did !== null) return strings.sentence(nameOperations(did.title, branch, seq, language));
  const idle = node !== null && effects.every(({ type }) => type === 'setTimer' || type === 'cancelTimer');
  return idle ? strings.idle(node) : '';
}

/** The stop needs a caption only if no round reports this property's violation. */
function violationIn(
  branch: Branch,
  rounds: readonly Round[],
  property: string,
  { language, roundTable }: Voice,
): { seq: number; stop: Stop; sentence: string } {
  const { plugin, checkStates, promises } = branch;
  const { violated } = checkStates.at(-1)!;
  const verdict = violated.find((one) => one.property === property);
  const wrong = guaranteeOf(branch) === 'linearizable' && property === PROMISES.linearizable ? promises.at(-1) : null;
  const seq = verdict?.seq ?? wrong ?? checkStates.length - 1;
  const sentence = nameOperations(
    violationText(plugin, language, property, verdict?.params ?? {}),
    branch,
    seq,
    language,
  );
  const when = verdict === undefined ? goalOf(branch, seq, null) : `broken ${property}`;
  const isTold = (verdict ?? wrong) != null && violated.find((one) => one.seq === seq) === verdict;
  // The caption replaces the round's verdict, but must still tell its event, unless that is only a list of messages.
  const round = rounds.find(({ to }) => to === seq && roundTable !== null);
  const event = round?.text.replace(round.verdict ?? '', '').trim() ?? '';
  const caption = {
    say: joinSentences([event, sentence]).trim(),
    ...more(plainStrings[language].broken(propertyTitle(plugin, language, property))),
  };
  return { seq, sentence, stop: { when, ...(isTold ? { say: '' } : caption) } };
}

/** Builds the task that reruns with the rule on, and shows what changes and that the property holds. */
function taskOf({ rule, title, ruled, difference }: Missed, property: string, language: Language): Task {
  const strings = plainStrings[language];
  const does = `rule ${rule} on`;
  const last = ruled.moments.length - 1;
  const holds = strings.holds(propertyTitle(ruled.plugin, language, property));
  let stops: readonly Stop[] = [{ when: `event ${last}`, say: holds }];
  if (difference !== null) {
    const { seq, did, would, text } = difference;
    const say = would === null ? '' : strings.sentence(nameOperations(would.title, ruled, seq, language));
    const reason = would?.text ?? (did === null ? text : strings.without(did.title));
    const when = goalOf(ruled, seq, would);
    stops = seq < last ? [{ when, say, ...more(reason) }, ...stops] : [{ when, say: holds, ...more(say || reason) }];
  }
  return {
    ask: strings.tryRule(title),
    now: strings.now,
    actions: [{ on: null, text: strings.ruleOn, does }],
    solution: does,
    stops,
  };
}
