/**
 * Generates a guide for a run that has no written one. It shows the description, the key events and the violated
 * property. If a rule is off, it also shows where that matters and offers the same run with the rule on.
 */
import { joinSentences } from '#base/prose.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { listedScenarios, type ScenarioPreset } from '#model/scenario-preset.ts';
import type { Guide, Stop, Task } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import type { RuleId } from '#model/protocol.ts';
import type { Branch } from '#app/run/branch.ts';
import { keyEvents } from '#app/run/key-events.ts';
import { propertyTitle, violationText } from '#app/plugins/property-strings.ts';
import { shortName } from '#model/own-name.ts';
import { nameOperations } from '#app/verdicts/operation-names.ts';
import { resultInSlices } from './in-slices.ts';
import { goalOf, pointsBetween, sentenceAt, shortened } from './plain-moments.ts';
import { playGuidedRun, playWithRule, guidedRun, type GuidedRun } from './plain-run.ts';
import { firstDifference, type Difference } from './rule-difference.ts';
import { plainStrings } from './strings/en.ts';

/** Planned actions that only prepare the run. */
const PREPARATIONS: ReadonlySet<Choice['type']> = new Set(['fire', 'slow', 'latency', 'clock']);

/**
 * Where a generated guide begins: after the events that every run of its protocol starts with. The event before the
 * first planned request or fault, if that comes before `point` and nothing but an ordinary election leads up to it.
 * Otherwise the event at which all nodes have started.
 */
function endOfSetUp({ moments, scenario, checkStates }: Branch, point: number): number {
  const started = Math.max(1, moments.findIndex(({ choice }, seq) => seq > 0 && choice?.type !== 'restart') - 1);
  const actions = scenario.plan.findIndex(([, { type }]) => !PREPARATIONS.has(type));
  const end = actions < 0 ? -1 : moments.findIndex(({ world }) => world.planned > actions) - 1;
  if (end <= started || end >= point || Object.keys(scenario.disks).length > 0) return started;
  const timeouts = scenario.plan.slice(0, actions).filter(([, { type }]) => type === 'fire');
  const isContested =
    new Set(timeouts.map(([, choice]) => ('timer' in choice ? choice.timer : ''))).size < timeouts.length;
  return isContested || checkStates[end]!.violated.length > 0 ? started : end;
}

/** The real seconds from one stop to the next. */
const WAY = 3;
/**
 * The maximum number of key events: in a whole run, before the point where a rule matters, and from there to the
 * violation.
 */
const MOST = { whole: 2, before: 1, after: 1 } as const;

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
  return resultInSlices(guiding(guidedRun(plugin, preset), language, { title, text: watch, next }));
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
  return resultInSlices(guiding(guided, language, { title: rule === null ? '' : strings.ruleOff(title), text, next }));
}

function opening({ protocol, strings }: ProtocolPlugin, { id }: ScenarioPreset, language: Language) {
  return { text: strings[language].scenarios[id]?.title ?? id, opens: `${shortName(protocol.name)}/${id}` };
}

function* guiding(guided: GuidedRun, language: Language, { title, text, next }: Frame): Generator<undefined, Guide> {
  const branch = yield* playGuidedRun(guided);
  const last = branch.moments.length - 1;
  const point = guided.violates === null ? (keyEvents.before(branch, last + 1) ?? last) : last;
  const missed = yield* missing(guided, branch, language);
  const begin = Math.max(1, Math.min(endOfSetUp(branch, point), (missed?.difference?.seq ?? last) - 1));
  const stops = new Stops(branch, language);
  if (title !== '') stops.add(begin, { when: `event ${begin}`, say: title, ...more(text) });
  if (missed?.difference != null) {
    const { seq } = missed.difference;
    stops.keyEvents(seq, MOST.before);
    const why = text === missed.demands ? [] : [plainStrings[language].ruleOff(missed.title)];
    stops.add(seq, {
      say: sentenceOf(branch, missed.difference, language),
      ...more(joinSentences([...why, missed.difference.text])),
    });
    stops.keyEvents(point, MOST.after);
  } else stops.keyEvents(point, MOST.whole);
  stops.add(point, guided.violates === null ? {} : violatedAt(branch, guided.violates, language));
  const seen = [...new Set(stops.all.slice(title === '' ? 0 : 1).map(({ say }) => say))];
  return {
    stops: stops.all,
    tasks: missed === null ? [] : [taskOf(missed, guided.violates!, language)],
    end: { saw: missed === null ? seen : sawOf(branch, missed, guided.violates!, language), next },
  };
}

/** A rule that is off, and the same run with it on, in which the property holds. */
interface Missed {
  readonly rule: RuleId;
  readonly title: string;
  readonly demands: string;
  readonly ruled: Branch;
  /** Where the rule first matters, or null if only the violation shows it. */
  readonly difference: Difference | null;
}

function* missing(guided: GuidedRun, branch: Branch, language: Language): Generator<undefined, Missed | null> {
  const { plugin, trace, violates } = guided;
  const rule = missedRule(guided);
  if (rule === null) return null;
  const ruled = yield* playWithRule(plugin, trace, rule, branch.moments.at(-1)!.world.now);
  const has = ({ checkStates }: Branch, list: 'violated' | 'excused'): boolean =>
    checkStates.at(-1)![list].some(({ property }) => property === violates);
  // A failure that was not guaranteed in either run is not the one that the rule prevents.
  const stillFails = has(ruled, 'violated') || (has(ruled, 'excused') && !has(branch, 'excused'));
  if (ruled.promises.at(-1) !== null || stillFails) return null;
  const { title = rule, text = '' } = plugin.strings[language].rules[rule] ?? {};
  return { rule, title, demands: text, ruled, difference: firstDifference(branch, ruled, language) };
}

/** Returns the disabled rule that causes the violation, or null if all rules that guard the property are on. */
function missedRule({ plugin, trace, violates }: GuidedRun): RuleId | null {
  if (violates === null) return null;
  const { off } = trace.scenario;
  const guards = plugin.rules.filter(({ id, guards: properties }) => off.includes(id) && properties.includes(violates));
  return guards[0]?.id ?? off[0] ?? null;
}

/** The stops of a guide, in the order of the run. */
class Stops {
  readonly all: Stop[] = [];
  private readonly branch: Branch;
  private readonly language: Language;
  private last = 0;

  constructor(branch: Branch, language: Language) {
    this.branch = branch;
    this.language = language;
  }

  /** Adds stops for the most important key events up to a moment. */
  keyEvents(to: number, most: number): void {
    for (const seq of pointsBetween(this.branch, this.last, to, most)) this.add(seq, { more: '' });
  }

  /** Adds a stop that describes a moment. `stop` can override the text. */
  add(seq: number, stop: Partial<Stop> = {}): void {
    const { say, more: text, noted } = sentenceAt(this.branch, seq, this.language);
    const here = this.all.length > 0 && seq <= this.last;
    this.all.push({
      when: here ? `event ${seq}` : goalOf(this.branch, this.last, seq, noted),
      say,
      ...(stop.say === undefined ? more(text) : {}),
      ...(here ? { here } : { within: WAY }),
      ...stop,
    });
    this.last = seq;
  }
}

function more(text: string): Pick<Stop, 'more'> {
  return text === '' ? {} : { more: shortened(text) };
}

function sentenceOf(branch: Branch, { did, seq }: Difference, language: Language): string {
  const strings = plainStrings[language];
  const { effects, node } = branch.moments[seq]!;
  if (did !== null) return strings.sentence(did.title);
  const idle = node !== null && effects.every(({ type }) => type === 'setTimer' || type === 'cancelTimer');
  return idle ? strings.idle(node) : sentenceAt(branch, seq, language).say;
}

function violatedAt(branch: Branch, property: string, language: Language): Partial<Stop> {
  const { plugin, checkStates } = branch;
  const verdict = checkStates.at(-1)!.violated.find((one) => one.property === property);
  const text = violationText(plugin, language, property, verdict?.params ?? {});
  return {
    say: nameOperations(text, branch, checkStates.length - 1, language),
    ...more(plainStrings[language].broken(propertyTitle(plugin, language, property))),
    ...(verdict === undefined ? {} : { when: `broken ${property}` }),
  };
}

/** Builds the task that reruns with the rule on, and shows what changes and that the property holds. */
function taskOf({ rule, ruled, difference }: Missed, property: string, language: Language): Task {
  const strings = plainStrings[language];
  const does = `rule ${rule} on`;
  const stops = new Stops(ruled, language);
  const last = ruled.moments.length - 1;
  if (difference !== null) {
    const { seq, did, would, text } = difference;
    stops.add(seq, {
      ...(would === null ? {} : { say: strings.sentence(would.title) }),
      ...more(would?.text ?? (did === null ? text : strings.without(did.title))),
    });
  }
  stops.add(last, { when: `event ${last}`, say: strings.holds(propertyTitle(ruled.plugin, language, property)) });
  return {
    ask: strings.tryRule,
    now: strings.now,
    actions: [{ on: null, text: strings.ruleOn, does }],
    solution: does,
    stops: stops.all,
  };
}

function sawOf(branch: Branch, missed: Missed, property: string, language: Language): readonly string[] {
  const strings = plainStrings[language];
  const { difference, title } = missed;
  return [
    strings.ruleOff(title),
    ...(difference === null ? [] : [sentenceOf(branch, difference, language), difference.text]),
    strings.heldWithRule(propertyTitle(branch.plugin, language, property)),
  ];
}
