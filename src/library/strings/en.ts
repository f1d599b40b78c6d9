import { formatNumber, joinList, plural, quantity } from '#base/english.ts';

const GIVE_ENDS = 'give only their ends, from the last entry that all servers share';

export const en = {
  didYouMean: (name: string) => `did you mean ${name}?`,
  searchInterrupted: 'The search was interrupted, so there is no verdict.',
  searchFailed: (why: string) => `The search failed: ${why}.`,
  limits: {
    events: (at: number, most: number) =>
      `The run stopped at ${at} ms, because a run is limited to ${formatNumber(most)} events, so there is no verdict.`,
    search: (limit: 'states' | 'depth' | 'bytes') =>
      `The search reached its ${{ states: 'state', depth: 'depth', bytes: 'memory' }[limit]} limit, so there is no verdict.`,
    heap: 'The search needs more memory than Node allows, so there is no verdict. Raise the limit with NODE_OPTIONS=--max-old-space-size=8000.',
    measured: 'The run stopped early, so there is no verdict.',
  },
  nothingViolated: 'this run does not violate any property',
  attachedShrink:
    'a run of attached programs cannot be shrunk without running the programs; use consensus-lab attach --test',
  otherProperty: (property: string, broken: string) => `this run does not violate '${property}'; it violates ${broken}`,
  notReached: 'the run ended before this line',
  ignoredCommand: (at: number, what: string, why: string) => `At ${at}ms, ${what}. ${why}`,
  skippedLine: (line: string) => `The plan line '${line}' was not possible at that time, and was skipped.`,
  unreachedLine: (line: string) => `The run ended before the plan line '${line}'.`,
  handout: {
    notOpened: (why: string) => `The remarks and further runs could not be opened: ${why}.`,
    inRunB: (problem: string) => `run B: ${problem}`,
    leftOut: 'The link or file has further runs, which were not used. replay() checks them all.',
    placement: 'The handout has a key placement, which only the page shows.',
    failed: (index: number) => `A further run has not passed; see next[${index}].`,
    ignoredInPlan: 'A result has no place for the plan’s remarks. The command run keeps them in its link.',
  },
  severalLinks: 'the text has links to several runs; replay each of them separately',
  onlyFirstLink: 'The text has links to several runs, and only the first was used.',
  ignored: {
    noEffect: (options: readonly string[], advice: string) =>
      `${joinList(options)} ${plural(options.length, 'has', 'have')} no effect here; ${advice}`,
    fixedNodes: (protocol: string) => `the protocol and its settings determine these nodes (see: settings ${protocol})`,
    noTerms: (timeouts: string) => `the search does not count terms in this protocol, so limit it with ${timeouts}`,
    noClients: (clients: string) => `the search has no clients, so raise ${clients}`,
    overriddenBy: (option: string) => `${option} takes precedence, so give only one of them`,
    planChangesLoad: 'the plan has load commands, which replace the load from the options when they run',
    fewerRequests: (count: number) =>
      `the protocol has only ${quantity(count, 'default request')}, so the search has no more; give a list of requests instead`,
    idleInAllRuns: (line: string, why: string) => `"${line}" had no effect in any run: ${why}`,
    unreachedInAllRuns: (lines: readonly string[]) => `no run reached "${lines.join('; ')}"`,
    noWeights: (scheme: string) => `${scheme} ignores weights`,
    noReplicas: (scheme: string, option: string) =>
      `in ${scheme}, a master never stores another master's keys, so each key has one node; list only the masters, and leave out ${option}`,
    domainsWithoutReplicas: 'racks and zones have no effect here; they keep replicas apart, so add the option replicas',
    unusedPositions: (keys: readonly string[]) =>
      `the positions of ${joinList(keys)} have no effect here; add them to keys`,
  },
  noFaults: 'fuzz: the list of faults is empty; name at least one kind, or leave it out to let each seed choose',
  earlyEnd: {
    pending: (until: number, client: string, option: string) =>
      `The run ends at ${until} ms, long before ${client}’s request does. Raise ${option} to see the result.`,
    measured: (until: number, option: string, longer: number) =>
      `The run ends at ${until} ms, before its plan has had its full effect. Raise ${option} to ${longer} ms to see the result.`,
  },
  notQuestions: `ask: the questions must be a list of strings, such as ['lost 2@3']`,
  longTable: (limit: number) => `a table has at most ${formatNumber(limit)} characters; for longer logs, ${GIVE_ENDS}`,
  longSearch: (question: string, limit: number, total: number) =>
    `"${question}" needs a search, which takes logs of at most ${limit.toLocaleString('en')} entries, and ${total.toLocaleString('en')} in all; ${GIVE_ENDS}`,
  nameAQuestion: (question: string, limit: number) =>
    `"${question}" needs a search, and over ${limit} uncommitted entries make too many questions; ask it by name`,
  noSuchRow: (name: string, names: readonly string[]) =>
    `the table has no server "${name}"; it has ${names.join(', ')}`,
  startOf: (protocol: string) => `${protocol} starts from this state, with omitted values filled in:`,
  stopped: 'stopped',
  noSingleLeader:
    'survive needs a protocol whose writes all go through one leader: raft, zab, or multi-paxos with a variant other than basic',
  noQuestions: (protocol: string) =>
    `there are no questions about ${protocol}; ask supports raft, paxos, zab and two-phase`,
  noOrigin: (protocol: string) => `"possible" is not a question about ${protocol}; it needs raft or paxos`,
  emptyStart: 'This run starts without entries or votes, so the run itself shows how its state came about.',
  aboutStart: 'This answer is about the start of the run.',
  noTrace: 'this is not a run; pass the `trace` field of a result, a link, or the text of a saved run',
  outOfMemory:
    'this input needs more memory than Node allows; use a shorter one, or raise the limit with NODE_OPTIONS=--max-old-space-size=8000',
  historyIsGzipped:
    'judge: the history is compressed with gzip; read it with gunzipSync(readFileSync(path)).toString()',
  historyIsNoText:
    "judge: the history must be a string; read a file with readFileSync(path, 'utf8'), or pass JSON.stringify(events)",
  unknownScenario: (name: string, known: readonly string[]) =>
    `unknown scenario '${name}'; use one of: ${known.join(', ')}`,
  tooFewForPlan: (count: number, kind: 'server' | 'client', own: number) =>
    `the scenario’s plan is written for ${own} ${plural(own, kind, `${kind}s`)}, and some of its lines are impossible with ${count}; use more ${kind}s, or give a plan of your own`,
  settingsAgainstPlan:
    'the scenario’s plan acts on a server that its group does not have with these settings; change them, or give a plan of your own',
  unknownDesign: (name: string, known: readonly string[]) =>
    `unknown design '${name}'; use one of: ${known.join(', ')}`,
  noDesigns: (protocol: string) => `${protocol} has no ready-made designs`,
  noChecklist: (protocol: string) => `${protocol} has no checklist`,
  sweep: {
    noValues: (key: string) => `the sweep has no values for ${key}`,
    seed: 'a sweep does not vary the seed like a setting; give the number of seeds instead',
    tooLarge: (runs: number, limit: number) =>
      `this sweep has ${formatNumber(runs)} runs, and the limit is ${formatNumber(limit)}; use fewer values or seeds`,
    alreadyGiven: (key: string) => `${key} is both set and swept; remove one of the two`,
    atPoint: (point: string, problem: string) => `with ${point}: ${problem}`,
  },
  rateAndThink:
    'a think time belongs to a closed loop, which has no rate; give either a rate, or users and a think time',
  fixedSetting: (key: string, value: string) =>
    `this search only works with ${key}=${value}; use random tests (fuzz) for other values`,
  unknownVariant: (name: string, known: readonly string[]) =>
    `unknown variant '${name}'; use one of: ${known.join(', ')}`,
  unknownTimer: (name: string, known: readonly string[]) => `unknown timer '${name}'; use one of: ${known.join(', ')}`,
  dedup: {
    unknownChunker: (text: string) => `unknown chunker '${text}'; use cdc, cdc:BYTES or fixed:BYTES, as in fixed:65536`,
    badAverage: (text: string, min: number, max: number) =>
      `the size in '${text}' must be a power of two from ${min} to ${max} bytes`,
    badSize: (text: string, max: number) => `the size in '${text}' must be from 1 to ${max} bytes`,
    badFiles: 'dedup: pass a list of files, such as [{ name: path, data: () => createReadStream(path) }]',
    badData: (name: string) => `dedup: the data of '${name}' must be a Uint8Array, a string or a stream of bytes`,
  },
  own: {
    notLoaded: "this is not a loaded protocol; pass the result of await loadProtocol(readFileSync(path, 'utf8'))",
    notSource: "loadProtocol: pass the text of the protocol’s file, as in loadProtocol(readFileSync(path, 'utf8'))",
    notTests: (steps: readonly string[]) =>
      `verify: the tests must be an object with a test per title, or one of: ${steps.join(', ')}`,
  },
  positionsWithoutSize: 'positions need a ringSize',
  positionsNeedRing: (scheme: string) => `${scheme} does not take given positions; use the scheme ring`,
  unknownScheme: (name: string, known: readonly string[]) =>
    `unknown scheme '${name}'; use one of: ${known.join(', ')}`,
};
