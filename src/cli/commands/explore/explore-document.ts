/** The output of `explore`, as a JSON document and as text. */
import { symmetricNodes } from '#checks/explore/plugin/symmetry.ts';
import { describeSteps, type Proof } from '#checks/explore/plugin/trace.ts';
import { PROMISES } from '#checks/properties.ts';
import type { ExploreResult } from '#hosts/explore/pool.ts';
import type { Subject } from '#hosts/explore/wire.ts';
import { isOwnPlugin, type OwnPlugin } from '#model/own-tests.ts';
import { countedNotes, type ProtocolPlugin } from '#model/plugin.ts';
import type { Property } from '#model/property.ts';
import type { Setup } from '#model/search-config.ts';
import { variantSetup } from '#model/search-setups.ts';
import type { ExploreDocument } from '#cli/documents.ts';
import { namesIn } from '#cli/state-lines.ts';
import { describeLimit, exploredStates, variantNames } from '#library/explore.ts';
import { linkOfFinding } from '#library/run.ts';
import { EMPTY_DETAIL, withInterruption, withLimit, withSearchError } from '#library/states.ts';
import type { PropertyStates } from '#library/types.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

const strings = cli.explore;

/** `plugin` is null if the subject is a reference model. */
export async function exploreDocument(
  name: string,
  plugin: ProtocolPlugin | null,
  subject: Subject,
  result: ExploreResult,
  variant: string | undefined,
): Promise<ExploreDocument> {
  const { distinct, generated, depth, complete, end, violations, sightings, coverage, cases } = result;
  const [first] = violations;
  const proof = (first?.proof ?? null) as unknown as Proof | null;
  const setup = subject.type === 'plugin' ? subject.setup : null;
  const within = setup === null ? null : withinOf(setup);
  const named = (isWanted: (property: Property) => boolean) =>
    plugin?.properties.filter(isWanted).map((property) => property.name);
  const always = named(({ kind, timed }) => kind === 'always' && timed !== true) ?? [];
  const sometimes = named(({ kind }) => kind === 'sometimes') ?? Object.keys(sightings);
  const untried = always.filter((name) => !violations.some(({ property }) => property === name));
  const found = plugin === null || setup === null ? modelStates(result) : exploredStates(plugin, setup, result);
  const states = withInterruption(
    withSearchError(withLimit(found, describeLimit(end)), result.error),
    end === 'stopped',
  );
  const isSymmetric = subject.type === 'plugin' && subject.symmetric;
  return {
    subject: name,
    off: setup?.scenario.off ?? [],
    within,
    otherVariants: plugin === null || variant === undefined ? [] : variantsBeside(plugin, variant),
    distinct,
    generated,
    depth,
    complete,
    end,
    ...states,
    cases: { ...Object.fromEntries(untried.map((property) => [property, 0])), ...cases },
    toldApart: plugin !== null && isSymmetric ? symmetricNodes(plugin, subject.setup).tooMany : 0,
    sometimes: Object.fromEntries(sometimes.map((property) => [property, sightings[property] !== undefined])),
    coverage: {
      fired: Object.keys(coverage).filter((note) => coverage[note]! > 0),
      never: Object.keys(coverage).filter((note) => coverage[note] === 0),
    },
    violation: plugin === null || proof === null ? null : await linkOfFinding(plugin, proof.trace),
    steps:
      plugin === null || proof === null
        ? (first?.stages.slice(1).map(({ action }) => action) ?? [])
        : describeSteps(plugin, proof.trace),
    seconds: result.milliseconds / 1_000,
    statesPerSecond: Math.round(result.statesPerSecond),
    bytesPerState: Math.round(result.bytes / Math.max(1, distinct)),
    answer: answerOf(name, plugin, within, result, states),
  };
}

/** A reference model reports only the properties that it violates. */
function modelStates({ violations }: ExploreResult): PropertyStates {
  const property = violations[0]?.property ?? null;
  return {
    properties: Object.fromEntries(violations.map((one) => [one.property, 'violated'] as const)),
    propertyDetails: Object.fromEntries(
      violations.map((one) => [
        one.property,
        { ...EMPTY_DETAIL, failure: strings.modelOutcome(one.property), params: one.params },
      ]),
    ),
    outcome: { state: property === null ? 'holds' : 'violated', property, text: strings.modelOutcome(property) },
  };
}

function variantsBeside(plugin: ProtocolPlugin, searched: string): ExploreDocument['otherVariants'] {
  return variantNames(plugin)
    .filter((name) => name !== searched)
    .map((name) => ({
      name,
      settings: plugin.search.variants?.find((one) => one.name === name)?.config ?? {},
      within: withinOf(variantSetup(plugin.search, name)),
    }));
}

function withinOf({ scenario, bounds, commands, timers }: Setup): NonNullable<ExploreDocument['within']> {
  return { servers: scenario.servers.length, clients: scenario.clients.length, ...bounds, commands, timers };
}

function answerOf(
  name: string,
  plugin: ProtocolPlugin | null,
  within: ExploreDocument['within'],
  result: ExploreResult,
  states: PropertyStates,
): string {
  const [first] = result.violations;
  const property = first?.property ?? null;
  if (result.error !== null && property === null) return states.outcome.text;
  if (plugin === null) return strings.answer(name, '', within, result, null, property, null);
  const protocolStrings = plugin.strings[LANGUAGE];
  const proof = (first?.proof ?? null) as unknown as Proof | null;
  const violation =
    first === undefined
      ? null
      : protocolStrings.properties[first.property]?.violation(proof?.verdict.params ?? first.params);
  return strings.answer(
    protocolStrings.name,
    protocolStrings.searchEpoch ?? protocolStrings.epoch,
    // The lab cannot tell the terms of a user's protocol, so that bound has no effect.
    within !== null && isOwnPlugin(plugin) ? { ...within, epochs: 0 } : within,
    result,
    { holding: namesIn(states, 'holds').length, failed: namesIn(states, 'failed-not-guaranteed').length },
    property,
    violation ?? null,
  );
}

export function exploreSummary(document: ExploreDocument, plugin: ProtocolPlugin | null): string {
  const { answer, steps, violation, generated, depth, seconds, statesPerSecond, bytesPerState } = document;
  const lines = [
    answer,
    strings.figures(generated, depth, seconds, statesPerSecond, bytesPerState),
    ...stateLines(document, 'failed-not-guaranteed'),
    // A search that stops at a violation, an error or Ctrl-C has not tried to cover anything else.
    ...(violation !== null || document.end === 'failed' || document.end === 'stopped'
      ? []
      : plugin !== null && isOwnPlugin(plugin)
        ? ownCoverageLines(document, plugin)
        : coverageLines(document, plugin)),
    ...steps.map((step, i) => `${String(i + 1).padStart(4)}  ${step}`),
    ...(violation === null ? [] : [violation]),
  ];
  return `${lines.join('\n')}\n`;
}

function stateLines(
  { properties, propertyDetails }: ExploreDocument,
  state: 'failed-not-guaranteed' | 'not-applicable',
): readonly string[] {
  return namesIn({ properties }, state).map((name) => strings[state](name, propertyDetails[name]!.reason!));
}

/** Describes what the search did not reach or could not check. */
function coverageLines(document: ExploreDocument, plugin: ProtocolPlugin | null): readonly string[] {
  const { sometimes, toldApart, coverage, otherVariants } = document;
  const lines = [...stateLines(document, 'not-applicable')];
  const unseen = Object.keys(sometimes).filter((property) => sometimes[property] !== true);
  if (unseen.length > 0) lines.push(strings.unseen(unseen));
  if (toldApart > 0) lines.push(strings.toldApart(toldApart));
  const untried = withoutCases(document).filter((name) => document.properties[name] !== 'not-applicable');
  if (untried.length > 0) lines.push(strings.nothingToCheck(untried));
  const timed = timedProperties(plugin);
  if (timed.length > 0) lines.push(strings.notTried(timed));
  const histories = Object.values(PROMISES).filter((name) => document.properties[name] === 'not-checked');
  if (histories.length > 0) lines.push(strings.noHistory(histories));
  if (coverage.never.length > 0)
    lines.push(strings.coverage(coverage.fired.length, coverage.fired.length + coverage.never.length, coverage.never));
  const { epoch = '', searchEpoch = epoch } = plugin?.strings[LANGUAGE] ?? {};
  return [...lines, ...otherVariants.map((other) => strings.otherVariant(other, searchEpoch))];
}

function timedProperties(plugin: ProtocolPlugin | null): readonly string[] {
  return plugin?.properties.flatMap(({ name, timed }) => (timed ? name : [])) ?? [];
}

function withoutCases({ cases }: ExploreDocument): readonly string[] {
  return Object.keys(cases).filter((name) => cases[name] === 0);
}

function ownCoverageLines(document: ExploreDocument, plugin: OwnPlugin): readonly string[] {
  const { coverage } = document;
  const timed = timedProperties(plugin);
  const untried = withoutCases(document);
  const atRest = plugin.properties.flatMap((one) => (one.atRest && !untried.includes(one.name) ? one.name : []));
  const handlers = countedNotes(plugin).filter((note) => coverage.never.includes(note));
  return [
    atRest.length > 0 && strings.onlyAtRest(atRest),
    untried.length > 0 && strings.notExercised(untried),
    timed.length > 0 && strings.notTried(timed),
    'request' in plugin.notes && plugin.description.recoversWithin === undefined && strings.noDeadlocks,
    handlers.length > 0 && strings.handlersNotRun(handlers),
  ].filter((line) => line !== false);
}
