import { formatNumber, groupedQuantity } from '#base/english.ts';
import type { FaultKind } from '#app/tool-pages/explore/explore.ts';
import type { Job, Order, SearchRequest } from '#app/tool-pages/explore/job.ts';
import { defineStrings } from '#model/language.ts';
import { NO_FAULTS, type Bounds } from '#model/search-config.ts';
import { MOST_CASES, permutations, units } from '#ui/pages/explore/figures.ts';

function inCases(cases: number | true): string {
  if (cases === true) return '';
  return cases >= MOST_CASES
    ? `, in ${formatNumber(MOST_CASES)} cases or more`
    : `, in ${groupedQuantity(cases, 'case')}`;
}

const FAULTS = {
  crashes: 'crashes',
  tears: 'torn steps',
  drops: 'lost messages',
  duplicates: 'duplicated messages',
  partitions: 'partitions',
};

const bound: { readonly [bound in keyof Bounds]: (epoch: string) => string } = {
  epochs: (epoch) => `Highest ${epoch}`,
  timeouts: () => 'Timeouts',
  crashes: () => 'Crashes',
  tears: () => 'Torn steps',
  drops: () => 'Lost messages',
  duplicates: () => 'Duplicated messages',
  partitions: () => 'Partitions',
  requests: () => 'Commands',
  inflight: () => 'Messages in flight',
};

const en = {
  text: 'Run the model checker or random tests on the code that runs in the lab. Any schedule that violates a property opens as a run.',
  form: 'What to search',
  protocol: 'Protocol',
  kind: 'Method',
  kinds: {
    explore: {
      name: 'Every schedule',
      text: 'Model checking tries every order of messages, timers and faults within the bounds. It either proves the properties within those bounds or finds the shortest run that violates one.',
    },
    fuzz: {
      name: 'Random tests',
      text: 'Runs random clusters with random faults until you stop it. This can find bugs but cannot prove that there are none. A run that violates a property is shrunk as far as possible.',
    },
  } satisfies Record<SearchRequest['kind'], { readonly name: string; readonly text: string }>,
  variant: 'Variant',
  usualVariant: 'Default',
  servers: 'Servers',
  clients: 'Clients',
  commands: 'Client commands, in order',
  commandsText: 'Enter one command per line.',
  noCommand: (command: string, why: string) => `“${command}”: ${why}`,
  bounds: 'Limits per schedule',
  boundsText: 'Raising any limit multiplies the number of states.',
  tooLarge: 'This combination of limits is too large. Lower some of them.',
  /** `epoch` is the protocol's word for it, such as 'term'. */
  bound,
  order: 'Order',
  orders: { breadth: 'Shortest first', depth: 'Deepest first', random: 'Random' } satisfies Record<Order, string>,
  symmetry: 'Treat identical servers as one',
  symmetryText: 'States that differ only in the names of identical servers count as one.',
  /** Shown when there are too many interchangeable servers for symmetry reduction. */
  toldApart: (servers: number) =>
    `Not possible here: ${servers} identical servers have ${formatNumber(permutations(servers))} permutations, which is too many to try.`,
  workers: 'Workers',
  seed: 'First seed',
  rules: 'Rules',
  rulesState: (off: number) => (off === 0 ? 'all on' : `${off} off`),
  /** The options for random tests. The seed decides whatever is left empty. */
  shape: {
    title: 'Test options',
    state: (shaped: number) => (shaped === 0 ? 'all random' : `${shaped} chosen`),
    faults: 'Only these faults',
    kinds: {
      crash: 'Crashes',
      pause: 'Pauses',
      partition: 'Partitions',
      cut: 'One-way cuts',
      hold: 'Held links',
      slow: 'Slow links',
      latency: 'Slow network',
      loss: 'Lost messages',
      duplication: 'Duplicated messages',
      clock: 'Clock faults',
      fire: 'Early timeouts',
      reset: 'Connection resets',
    } satisfies Record<FaultKind, string>,
    every: 'Time between faults (ms)',
    bySeed: 'random',
    settings: 'Fixed settings',
    fix: 'Add a fixed setting…',
    release: (setting: string) => `Choose “${setting}” at random`,
    plan: 'Start every run with this plan',
    planHint: '300ms crash n1\n500ms cut n2>n3',
  },
  notSearchable: 'This protocol does not support model checking yet. Use random tests instead.',
  start: 'Search',
  again: 'Search again',
  pause: 'Pause',
  resume: 'Resume',
  stop: 'Stop',
  idle: 'Choose what to check, then press Search. The search runs in the background, so the page stays responsive.',
  status: {
    running: 'Searching',
    paused: 'Paused',
    done: 'Done',
    stopped: 'Stopped',
    failed: 'Failed',
  } satisfies Record<Job['status'], string>,
  figures: {
    distinct: 'Distinct states',
    perSecond: 'States per second',
    depth: 'Depth',
    frontier: 'Frontier',
    memory: 'Memory',
    runs: 'Runs',
    events: 'Events',
    simulated: 'Simulated time',
    eventsPerSecond: 'Events per second',
    time: 'Time',
  },
  generated: (generated: number) => `${formatNumber(generated)} generated`,
  perState: (bytes: number) => `${formatNumber(Math.round(bytes))} bytes per state`,
  count: formatNumber,
  ...units,
  /** What was covered, as a sentence. */
  covered: (bounds: string, states: number) => `Every schedule with ${bounds}: ${formatNumber(states)} states.`,
  sofar: (bounds: string, states: number) =>
    `Checking schedules with ${bounds}: ${formatNumber(states)} states so far.`,
  within: (
    servers: number,
    { epochs, timeouts, crashes, tears, drops, duplicates, partitions, requests, inflight }: Bounds,
    epoch: string,
  ) =>
    [
      groupedQuantity(servers, 'server'),
      `${epoch} up to ${epochs}`,
      groupedQuantity(timeouts, 'timeout'),
      groupedQuantity(requests, 'command'),
      ...(crashes > 0 ? [groupedQuantity(crashes, 'crash', 'crashes')] : []),
      ...(tears > 0 ? [groupedQuantity(tears, 'torn step')] : []),
      ...(drops > 0 ? [groupedQuantity(drops, 'lost message')] : []),
      ...(duplicates > 0 ? [groupedQuantity(duplicates, 'duplicated message')] : []),
      ...(partitions > 0 ? [groupedQuantity(partitions, 'partition')] : []),
      ...(inflight < NO_FAULTS.inflight ? [`at most ${groupedQuantity(inflight, 'message')} in flight`] : []),
    ].join(', '),
  randomTests: (runs: number, events: number) =>
    `${groupedQuantity(runs, 'random test')}, ${groupedQuantity(events, 'event')}.`,
  /** `untried` counts the properties that had nothing to check. */
  allHold: (properties: number, untried: number) =>
    untried === 0
      ? `All ${properties} properties hold.`
      : `${groupedQuantity(properties, 'property holds', 'properties hold')}, and ${untried} had nothing to check.`,
  unguaranteed: (outcome: string) => `No guarantee was violated, but some runs show a failure. ${outcome}`,
  noHistory: 'Linearizability was not checked.',
  otherVariants: (labels: readonly string[]) =>
    `Also try, under Variant: ${labels.map((one) => `“${one}”`).join(' and ')}.`,
  /** What “every schedule” leaves out. */
  uncovered: {
    title: 'What this does not cover',
    time: 'The model checker does not model time: clocks do not advance, and a timer can fire at any point. Properties that depend on leases, clocks or durations are not checked here. Use random tests for those.',
    timers: (kinds: readonly string[]) =>
      kinds.length === 0 ? 'Server timers never fire.' : `Only these server timers fire: ${kinds.join(', ')}.`,
    /** `absent` lists the faults that the bounds rule out. */
    bounds: (absent: readonly ('crashes' | 'tears' | 'drops' | 'duplicates' | 'partitions')[]) =>
      absent.length === 0
        ? 'Schedules that exceed the bounds were not checked.'
        : `Schedules that exceed the bounds were not checked. There were no ${absent.map((fault) => FAULTS[fault]).join(', no ')}.`,
    symmetry: 'States that differ only in the names of identical servers were counted as one.',
  },
  found: (property: string) => `${property} is violated`,
  length: (events: number, choices: number) =>
    `${groupedQuantity(events, 'event')}, ${groupedQuantity(choices, 'choice')}`,
  shrinking: 'shrinking',
  shortest: 'No shorter schedule within these bounds violates a property.',
  watch: 'Watch it',
  openAt: 'Open at the violation',
  copyLink: 'Copy link',
  copied: 'Copied',
  properties: 'Properties',
  /** `cases` is the number of cases that were checked, or true if they were not counted. */
  holds: (cases: number | true) => `holds so far${inCases(cases)}`,
  /** Shown when the search is complete within its bounds. */
  proven: (cases: number | true) => `holds${inCases(cases)}`,
  nothingToJudge: 'nothing to check',
  broken: 'violated',
  seen: 'seen',
  unseen: 'not seen yet',
  /** Shown for a timed property in an exhaustive search. */
  notTried: 'not checked: the search does not model time',
  coverage: 'Rule coverage',
  coverageText:
    'These are the notes that nodes recorded during the search. If a note never appears, the search did not exercise its rule.',
  fired: (fired: number, of: number) => `${fired} of ${of}`,
  never: 'never',
  times: (times: number) => `${formatNumber(times)} ×`,
  graph: {
    title: 'All states',
    size: (states: number, steps: number) => `${groupedQuantity(states, 'state')}, ${groupedQuantity(steps, 'step')}`,
    keys: 'Use the arrow keys to follow steps and to move between states at the same depth. Press + or − to zoom and F to show all states.',
    /** Edge labels. `torn` means that the node crashes in the middle of the step. */
    deliver: (type: string, from: string, to: string) => `${type} from ${from} arrives at ${to}`,
    drop: (type: string, from: string, to: string) => `${type} from ${from} to ${to} is lost`,
    duplicate: (type: string, from: string, to: string) => `${type} from ${from} to ${to} is duplicated`,
    fire: (timer: string, node: string) => `${node}’s ${timer} fires`,
    torn: 'torn step: the node crashes partway through',
    zoomIn: 'Zoom in (+)',
    zoomOut: 'Zoom out (−)',
    fit: 'Show all states (F)',
    choose: 'Select a state to inspect it and see which steps are possible from it.',
    breaks: 'violates a property',
    draw: 'Draw all states',
    drawing: 'Drawing',
    failed: (why: string) => `The graph could not be drawn: ${why}.`,
    final: 'No further steps are possible from this state.',
  },
  /** `goal` holds the titles of properties, any one of which is enough. */
  forever: {
    ask: 'Can it run forever without a result?',
    asking: 'Checking',
    failed: (why: string) => `The liveness check failed: ${why}.`,
    reached: (goal: readonly string[], states: number) =>
      `Every fair run reaches: ${goal.join(' or ')}. All ${formatNumber(states)} states were checked. Timers fire only when nothing else can happen, and faults are limited by the bounds.`,
    unknown: (goal: readonly string[], states: number) =>
      `It is unknown whether every fair run reaches: ${goal.join(' or ')}. No run loops without reaching it in the ${formatNumber(states)} states checked, but more states remain.`,
    lasso: (goal: readonly string[]) => `It can loop forever without reaching: ${goal.join(' or ')}`,
    ends: (goal: readonly string[]) => `It can stop without reaching: ${goal.join(' or ')}`,
    patient:
      'Every message is delivered, and every running timer eventually fires, but only when nothing else can happen.',
    early:
      'Every message is delivered, but timers can fire at any point. No protocol can guarantee termination when delays are unbounded. No such run was found when timers fire only after everything else has happened.',
    length: (stem: number, loop: number) =>
      loop === 0
        ? `${groupedQuantity(stem, 'step')}, after which nothing more has to happen`
        : `${groupedQuantity(stem, 'step')}, then a loop of ${groupedQuantity(loop, 'step')}, which the run shows twice`,
  },
  full: 'The search reached its memory limit. The results so far are listed below. Lower the bounds to let it finish.',
  failed: (why: string) => `The search failed: ${why}. The results so far have been kept.`,
  coming: 'Loading this protocol…',
};

export type ExplorePageStrings = typeof en;

export const exploreStrings = defineStrings('explore', en);
