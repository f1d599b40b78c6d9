import { formatNumber, groupedQuantity, joinList } from '#base/english.ts';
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

const EVENTS = {
  timeouts: 'timeouts',
  requests: 'client commands',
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

function listLimits(bounds: Bounds): readonly string[] {
  const some = (count: number, one: string, other?: string) => (count > 0 ? [groupedQuantity(count, one, other)] : []);
  return [
    ...some(bounds.timeouts, 'timeout'),
    ...some(bounds.requests, 'command'),
    ...some(bounds.crashes, 'crash', 'crashes'),
    ...some(bounds.tears, 'torn step'),
    ...some(bounds.drops, 'lost message'),
    ...some(bounds.duplicates, 'duplicated message'),
    ...some(bounds.partitions, 'partition'),
    ...(bounds.inflight < NO_FAULTS.inflight ? some(bounds.inflight, 'message in flight', 'messages in flight') : []),
  ];
}

const anyOf = (goal: readonly string[]): string => goal.map((title) => `“${title}”`).join(' or ');

const en = {
  settings: 'Settings',
  howToSearch: 'How to search',
  form: 'What to search',
  protocol: 'Protocol',
  kind: 'Method',
  kinds: {
    explore: {
      name: 'Every schedule',
      text: 'Model checking tries every order of messages, timers and faults within the limits that you set.',
    },
    fuzz: {
      name: 'Random tests',
      text: 'Random tests run random clusters with random faults, until they find a violation or you stop them.',
    },
  } satisfies Record<SearchRequest['kind'], { readonly name: string; readonly text: string }>,
  variant: 'Variant',
  usualVariant: 'Default',
  servers: 'Servers',
  clients: 'Clients',
  commands: 'Commands',
  commandsText: 'The clients send these commands in order. Enter one per line.',
  noCommands: 'none',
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
    anyFault: 'If you choose none, each test picks its own.',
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
      'slow-disk': 'Slow disks',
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
  badLink: (problem: string) => `This link could not be opened: ${problem}.`,
  ownCodeGone:
    'This address is for a search of your own protocol, which is not running in this tab. Run your code in the editor, and then come back.',
  pause: 'Pause',
  resume: 'Resume',
  stop: 'Stop',
  question: (protocol: string) => `${protocol}: can any schedule violate a property?`,
  invitation: 'Press Search to find out. Any violation opens as a run that you can step through.',
  changed: (protocol: string) => `This result is for ${protocol} with the earlier settings.`,
  switchOnHint: 'Search again with this rule on',
  back: 'Back to the result',
  status: {
    ready: 'Ready to search',
    running: 'Searching',
    paused: 'Paused',
    complete: 'Search complete',
    done: 'Search incomplete',
    stopped: 'Stopped',
    failed: 'Search failed',
    found: 'Violation found',
  } satisfies Record<Job['status'] | 'ready' | 'complete' | 'found', string>,
  figures: {
    title: 'Figures',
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
  within: (servers: number, bounds: Bounds, epoch: string | null) => {
    const epochs = epoch === null ? [] : [`${epoch}s up to ${bounds.epochs}`];
    const limits = listLimits(bounds);
    const most = limits.length === 0 ? [] : [`at most ${joinList(limits)}`];
    return joinList([groupedQuantity(servers, 'server'), ...epochs, ...most]);
  },
  /** The result of a search that has found no violation. `limits` comes from `within`. */
  summary: {
    clean: (limits: string, properties: number) =>
      properties === 0
        ? `With ${limits}, no property had anything to check.`
        : `With ${limits}, no schedule violates the ${groupedQuantity(properties, 'property that was', 'properties that were')} checked.`,
    allowedFailure: (limits: string) => `With ${limits}, no guarantee is violated, but some schedules show a failure.`,
    covered: (states: number) =>
      `The search covered ${states === 1 ? 'the only state' : `all ${formatNumber(states)} states`} within these limits.`,
    beyond: (properties: number) =>
      `It says nothing about higher limits${properties === 0 ? '' : `, or about ${groupedQuantity(properties, 'other property', 'other properties')}`}.`,
    noneYet: 'No violation has been found so far.',
    stopped: 'The search stopped before it had tried every schedule.',
    full: 'The search ran out of memory before it had tried every schedule.',
    unproven: 'It found no violation, but the remaining schedules may have one. Lower the limits to let it finish.',
    cannotCheck: (properties: readonly string[]) =>
      `This search cannot check ${anyOf(properties)}. Use random tests to see what happens with these rules.`,
    failed: (why: string) => `The search failed: ${why}.`,
    states: (limits: string, states: number, seconds: number) =>
      `With ${limits}, the search checked ${groupedQuantity(states, 'state')} in ${units.seconds(seconds)}.`,
    tests: (runs: number, simulatedMs: number) =>
      `${groupedQuantity(runs, 'test')} covered ${units.hours(simulatedMs)} of simulated time.`,
    passed: (runs: number) =>
      runs === 0
        ? 'The search stopped before any test had finished.'
        : `In ${groupedQuantity(runs, 'random test')}, no guarantee was violated.`,
    noProof: 'Random tests can find bugs, but cannot prove that there are none.',
  },
  scope: {
    checks: 'What the search checks',
    soFar: 'What has held so far',
    proven: 'What holds within these limits',
    uncovered: 'What this does not cover',
    beyond: 'Schedules beyond the limits',
    untried: 'Schedules that the search has not tried',
    absent: (events: readonly (keyof typeof EVENTS)[]) =>
      `The limits allow no ${joinList(
        events.map((event) => EVENTS[event]),
        'or',
      )}.`,
    variants: 'Other searches, under Variant in All settings',
    groups: {
      'failed-not-guaranteed': (count: number) =>
        `${groupedQuantity(count, 'property', 'properties')} failed without being guaranteed`,
      'no-case': (count: number) => `${groupedQuantity(count, 'property', 'properties')} had nothing to check`,
      timed: (count: number) =>
        `${groupedQuantity(count, 'property depends on time, so it needs', 'properties depend on time, so they need')} random tests`,
      'no-history': (): string => 'Only random tests check the clients’ history',
      'not-applicable': (count: number) =>
        `${groupedQuantity(count, 'property does', 'properties do')} not apply with these settings`,
    },
    time: 'The model checker does not model time: clocks do not advance, and a timer can fire at any point.',
    timers: (kinds: readonly string[]) =>
      kinds.length === 0 ? 'Server timers never fire.' : `Only these server timers fire: ${kinds.join(', ')}.`,
    symmetry: 'States that differ only in the names of identical servers were counted as one.',
  },
  result: 'Result',
  foundOne: 'The search has found a schedule that fails.',
  ruleOff: (title: string, text: string) => `The rule “${title}” is off. It says: ${text}`,
  violates: (property: string) => `This violates “${property}”.`,
  foundBy: (seed: number) => `The test with seed ${seed} found it.`,
  length: (events: number, choices: number) =>
    `${groupedQuantity(events, 'event')}, ${groupedQuantity(choices, 'choice')}`,
  schedule: {
    title: 'The schedule',
    shortest: 'The shortest schedule',
    noShorter: 'No shorter one within these limits violates a property.',
    maybeShorter: 'A shorter one may exist.',
    notShrunk: 'Shrinking did not finish, so this is the whole test.',
    shrinking: 'Shrinking the schedule…',
    replaying: 'Replaying the schedule…',
    failed: 'The rounds could not be loaded.',
    unfold: (first: number, last: number) => `Show rounds ${formatNumber(first)} to ${formatNumber(last)}`,
  },
  watch: 'Watch it',
  openAt: 'Open at the violation',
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
  coverageText: (recorded: number, all: number) =>
    `The nodes recorded ${recorded} of their ${all} notes. If a note never appears, the search did not exercise its rule.`,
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
    drawing: 'Drawing…',
    failed: (why: string) => `The graph could not be drawn: ${why}.`,
    final: 'No further steps are possible from this state.',
  },
  /** `goal` holds the titles of properties, any one of which is enough. */
  forever: {
    ask: 'Can it run forever without a result?',
    asking: 'Checking…',
    failed: (why: string) => `The liveness check failed: ${why}.`,
    reached: (goal: readonly string[]) => `Within these limits, every fair run reaches ${anyOf(goal)}.`,
    allChecked: (states: number) =>
      `All ${formatNumber(states)} states were checked. Timers fire only when nothing else can happen.`,
    unknown: (goal: readonly string[]) => `It is unknown whether every fair run reaches ${anyOf(goal)}.`,
    someChecked: (states: number) =>
      `No run loops without reaching it in the ${formatNumber(states)} states checked, but more states remain.`,
    lasso: (goal: readonly string[]) => `It can loop forever without reaching ${anyOf(goal)}.`,
    ends: (goal: readonly string[]) => `It can stop without reaching ${anyOf(goal)}.`,
    patient:
      'Every message is delivered, and every running timer eventually fires, but only when nothing else can happen.',
    early:
      'Every message is delivered, but timers can fire at any point. No protocol can guarantee termination when delays are unbounded. No such run was found when timers fire only after everything else has happened.',
    length: (stem: number, loop: number) =>
      loop === 0
        ? `${groupedQuantity(stem, 'step')}, after which nothing more has to happen`
        : `${groupedQuantity(stem, 'step')}, then a loop of ${groupedQuantity(loop, 'step')}, which the run shows twice`,
  },
  coming: 'Loading this protocol…',
};

export type ExplorePageStrings = typeof en;

export const exploreStrings = defineStrings('explore', en);
