/** How a Paxos run turned out. A proposal is lost once another value is chosen. */
import { joinSentences } from '#base/prose.ts';
import { items } from '#base/sequence.ts';
import { CATEGORY } from '#model/choice.ts';
import {
  defineConcluder,
  ranked,
  type Concluder,
  type EndOfRun,
  type Statement,
  type Suggestion,
  type Summary,
  type Voters,
} from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import { runningAmong } from '#model/reach.ts';
import type { Prediction } from '#model/story/story.ts';
import { identify } from '#model/wording.ts';
import { paxosQuestioner } from '#protocols/paxos/ask/questions.ts';
import { isPaxosCommand } from '#protocols/paxos/node/commands.ts';
import {
  PHASE_TIMERS,
  type Durable,
  type Message,
  type ProposerPhase,
  type ServerState,
  type State,
  type Value,
} from '#protocols/paxos/node/state.ts';
import { paxosConclusionStrings } from '#protocols/paxos/strings/en-conclusion.ts';
import { isChosenBy, votersFor, type PaxosMoment, type PaxosObserved } from '#protocols/paxos/verify/observer.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { statementAbout, tellStopped } from '#protocols/shared/kit/story/conclusion.ts';
import { keepsRules } from '#protocols/shared/kit/story/conditions.ts';
import { argueFates } from '#protocols/shared/kit/story/initial-entries.ts';
import { serverConclusionStrings } from '#protocols/shared/kit/strings/en-conclusion.ts';
import { harmStrings } from '#protocols/shared/kit/strings/en-harms.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { causeOfSecondValue } from './causes.ts';
import type { PaxosExpectation } from './outlook.ts';
import { recordOf, usesMajorities } from './scene.ts';

type End = EndOfRun<State, Message, Durable, PaxosObserved>;

const PHASES = [
  { request: 'Accept', response: 'Accepted', endsWith: ['learned'], counts: 'accepts' },
  { request: 'Prepare', response: 'Promise', endsWith: ['value-free', 'value-forced'], counts: 'promises' },
] as const;

const valueIn = (command: Plain): Value | null =>
  isPaxosCommand(command) && command.op === 'propose' ? command.value : null;

export function paxosConcluder(language: Language): Concluder {
  const harms = harmStrings[language];
  return defineConcluder<State, Message, Durable, PaxosObserved>({
    // In a duel, a minority's votes can change forever.
    progressOf: ({ chosen, vVal }) => [chosen?.value, vVal !== null],
    nameOf(command) {
      const value = valueIn(command);
      return value === null ? null : paxosConclusionStrings[language].proposal(value);
    },
    harmsIn: () => ({
      ...harms,
      ReadSafety: harms.wrongChoice,
      VotesSafe: harms.ShowsSafe,
      Validity: harms.Integrity,
      OneVote: harms.OneValuePerBallot,
      MsgInv: harms.AccInv,
    }),
    summarise: (end) => ({ ...summarise(end, language), votersFor: () => votersIn(end) }),
  });
}

function tellObstacle({ id, text, isHalt = false }: Prediction, unable: readonly NodeId[]): Statement {
  return { rank: 'state', text, about: [id!, ...unable], isLasting: isHalt };
}

/** With a rule off, one ballot can choose two values. */
function chosenValues(observed: PaxosObserved): readonly Value[] {
  const winning = items(observed.ballots).flatMap((record) =>
    record.votes.filter((vote) => isChosenBy(observed, votersFor(record, vote.value))),
  );
  return [...new Set(winning.map((vote) => vote.value))];
}

function summarise(end: End, language: Language): Summary {
  const strings = paxosConclusionStrings[language];
  const { world, scenario, observed } = end;
  const running = runningAmong(world, scenario.servers);
  const stateOf = (node: NodeId): ServerState => memoryOf(world.nodes[node])!;
  const ballots = items(observed.ballots);
  const values = chosenValues(observed);
  const [value] = values;
  const outlook = end.outlook as readonly Prediction<PaxosExpectation>[];
  const obstacle = outlook.find(({ expects }) => expects?.kind === 'no-ballot');
  const unable =
    obstacle?.expects?.kind === 'no-ballot'
      ? obstacle.expects.nodes.filter((node) => observed.roles?.proposers.includes(node))
      : [];
  const trying = running.filter((node) => stateOf(node).phase in PHASE_TIMERS && !unable.includes(node));
  const isDuel =
    trying.length > 1 &&
    trying.every((node) => ballots.some(({ owner, refusals }) => owner === node && refusals.length > 0));
  const aware = running.filter((node) => stateOf(node).chosen?.value === value);
  const decisive = ballots.find(({ chosen }) => chosen !== null);
  const voters = decisive?.votes.filter((vote) => vote.value === value).map(({ node }) => node) ?? [];
  const troubles: readonly Statement[] = [
    ...statementAbout(trying, isDuel ? strings.duel : strings.trying),
    ...(obstacle === undefined ? [] : [tellObstacle(obstacle, unable)]),
    ...tellStopped(end, language),
  ];
  // If nothing is chosen, the first trouble is part of the headline.
  const reasons = value === undefined ? troubles.slice(0, 1) : [];
  const nothing = isDuel
    ? strings.endlessDuel(trying)
    : { text: joinSentences([strings.nothingChosen, ...reasons.map(({ text }) => text)]) };
  const questions = identify(strings.questions);
  const isLate = end.failures.some(({ name, isViolated }) => isViolated && name === 'DecidedInTime');
  const rankOfNothing = isLate && isDuel ? 'harm' : ballots.length > 0 ? 'blocked' : 'state';
  const main: Statement =
    value === undefined
      ? { ...reasons[0], ...nothing, rank: rankOfNothing, isBare: false }
      : values.length > 1
        ? tellConflict(end, values, language)
        : tellChoice(end, value, aware, language);
  const stuck = running.filter((node) => trying.includes(node) || unable.includes(node));
  const otherTroubles = troubles.slice(reasons.length);
  const learned = values.length === 1 ? tellLearners(end, value!, aware, language) : [];
  return {
    statements: [
      main,
      ...(isLate && !isDuel ? [{ rank: 'detail', text: strings.wasLate, about: ['DecidedInTime'] } as const] : []),
      // Only two facts are on screen, and a proposer that is stuck matters more.
      ...(stuck.length > 0 ? [...otherTroubles, ...learned] : [...learned, ...otherTroubles]),
      ...(values.length === 1 ? tellLosingVotes(end, value!, language) : []),
      ...(decisive && values.length === 1 ? tellQuorum(end, decisive.ballot, language) : []),
    ],
    answer({ kind, questionId, asksAbout }) {
      if (asksAbout === 'recovery' && learned[0] && stuck.length === 0) return { ...learned[0], reply: 'yes' };
      if (kind !== 'crash') return questionId === questions.rival.id ? main : null;
      const isYes = questionId === questions.endDuel.id ? !isDuel : value !== undefined;
      return { ...main, reply: isYes ? 'yes' : 'no' };
    },
    details: [
      decisive === undefined ? strings.whyNot : strings.whyChosen(voters, value!, ballotLabel(decisive.ballot)),
    ],
    leader: null,
    stuck,
    suggestions: [
      ...(isDuel ? [{ kind: 'crash', node: trying[0]!, question: questions.endDuel } as const] : []),
      ...suggestionsFor(end, language),
    ],
    statusOf: writeStatuses(end, values, language),
  };
}

function votersIn({ scenario, observed }: End): readonly Voters[] {
  const { roles } = observed;
  // A server that knows the chosen value responds on its own.
  if (chosenValues(observed).length > 0) return [];
  if (roles == null || !usesMajorities(roles) || !keepsRules(scenario, 'back-off')) return [];
  return [{ nodes: roles.acceptors, proposers: roles.proposers }];
}

/** Who first heard of an earlier choice after the latest repair. Unless a proposal has lost, `tellChoice` says who knows. */
function tellLearners(
  { moments, operations }: End,
  value: Value,
  aware: readonly NodeId[],
  language: Language,
): readonly Statement[] {
  const categories = moments.map(({ choice }) => choice && CATEGORY[choice.type]);
  const repair = categories.lastIndexOf('repair');
  const hasLoser = operations.some(({ command }) => (valueIn(command) ?? value) !== value);
  if (!hasLoser || repair <= categories.lastIndexOf('fault')) return [];
  const earlier = moments.slice(0, repair);
  const knew = new Set(earlier.flatMap(({ node, world }) => (memoryOf(world.nodes[node ?? ''])?.chosen ? node : [])));
  const learners = knew.size === 0 ? [] : aware.filter((node) => !knew.has(node));
  return learners.length === 0 ? [] : ranked('state', [paxosConclusionStrings[language].learned(learners, value)]);
}

/** Names the acceptors whose messages were lost during a phase of the winning ballot that succeeded without them. */
function tellQuorum({ moments, observed }: End, ballot: number, language: Language): readonly Statement[] {
  // A later ballot has a quorum of its own, which may need the acceptors that this one did not.
  if (items(observed.ballots).some((other) => other.ballot > ballot)) return [];
  const notes = moments.flatMap(({ effects }, seq) =>
    effects.flatMap((effect) => (effect.type === 'note' ? [{ ...effect, seq }] : [])),
  );
  for (const { request, response, endsWith, counts } of PHASES) {
    const last = notes.find((one) => endsWith.some((note) => note === one.note) && one.with['ballot'] === ballot);
    if (last === undefined) continue;
    const quorum = (last.with[counts] ?? []) as readonly NodeId[];
    const missing = moments
      .slice(0, last.seq + 1)
      .flatMap(({ losses }) => losses.map(({ packet }) => packet))
      .filter(({ message }) => 'ballot' in message && message.ballot === ballot)
      .flatMap(({ from, to, message: { type } }) => (type === request ? [to] : type === response ? [from] : []))
      .filter((node) => !quorum.includes(node));
    if (quorum.length > 0 && missing.length > 0)
      return ranked('state', [paxosConclusionStrings[language].wasEnough(counts, quorum, missing)]);
  }
  return [];
}

/** Accepting a value does not choose it. This tells the last ballot that had votes for a client's losing proposal. */
function tellLosingVotes({ observed, operations }: End, chosen: Value, language: Language): readonly Statement[] {
  const losers = operations.flatMap(({ command }) => valueIn(command) ?? []).filter((value) => value !== chosen);
  const last = items(observed.ballots)
    .flatMap((record) => losers.map((value) => ({ value, voters: votersFor(record, value) })))
    .findLast(({ voters }) => voters.length > 0);
  return last ? ranked('state', [paxosConclusionStrings[language].tooFewVotes(last.voters, last.value)]) : [];
}

function tellConflict({ observed, moments, operations }: End, values: readonly Value[], language: Language): Statement {
  const cause = causeOfSecondValue(items(observed.ballots), moments, language);
  const sentence = paxosConclusionStrings[language].severalChosen(values, cause);
  return { rank: 'harm', ...sentence, about: operations.map(({ op }) => op) };
}

/** If another value was proposed, it says why that one lost. */
function tellChoice(
  { operations, moments }: End,
  value: Value,
  aware: readonly NodeId[],
  language: Language,
): Statement {
  const strings = paxosConclusionStrings[language];
  const won = operations.filter(({ command, returned }) => valueIn(command) === value && returned?.outcome === 'ok');
  const about = won.map(({ op }) => op);
  const loser = operations.findLast(({ command }) => (valueIn(command) ?? value) !== value);
  if (loser === undefined) return { rank: 'state', text: strings.chosen(value, aware), about };
  const other = valueIn(loser.command)!;
  const adoption = moments.findLast(({ effects }) =>
    effects.some(
      (one) =>
        one.type === 'note' && one.note === 'value-forced' && one.with['own'] === other && one.with['value'] === value,
    ),
  );
  const text =
    adoption === undefined ? strings.chosenFirst(value, other) : strings.adopted(value, other, adoption.node!);
  return { rank: 'state', text, about: [...about, loser.op] };
}

function writeStatuses(end: End, chosen: readonly Value[], language: Language): Summary['statusOf'] {
  const strings = paxosConclusionStrings[language];
  const { world, scenario, isPredictable } = end;
  const fateOf = argueFates(end, paxosQuestioner);
  const favourite = scenario.servers
    .flatMap((node) => recordOf(world, node).vVal ?? [])
    .find((vote) => fateOf(vote) === 'safe');
  const isSound = isPredictable && keepsRules(scenario, 'back-off') && chosen.length === 1;
  return ({ command, told, hasReachedServer }) => {
    const value = valueIn(command)!;
    const servers = scenario.servers.filter((node) => recordOf(world, node).vVal === value);
    if (chosen.includes(value))
      return { fate: 'committed', servers, say: strings.won, isKnown: told === 'ok' && chosen.length === 1 };
    if (isSound)
      return {
        fate: 'lost',
        servers,
        say: (writes) => strings.lost(writes, chosen[0]!),
        isFinal: true,
        isKnown: told === 'ok',
      };
    if (!hasReachedServer) return null;
    if (chosen.length > 0 || told === 'ok')
      return { fate: 'unknown', servers, say: serverConclusionStrings[language].unknown };
    if (favourite !== undefined)
      return { fate: 'open', servers, say: value === favourite ? strings.safe : strings.hopeless };
    return { fate: 'open', servers, say: (writes) => strings.open(writes, servers) };
  };
}

/** A rival and a crash matter only before a value is chosen, so they branch from the first ballot. */
function suggestionsFor({ moments, observed, operations }: End, language: Language): readonly Suggestion[] {
  const questions = identify(paxosConclusionStrings[language].questions);
  const proposers = observed.roles?.proposers ?? [];
  const firstIn = (phase: ProposerPhase): PaxosMoment | undefined =>
    moments.find(({ node, world }) => memoryOf(world.nodes[node ?? ''])?.phase === phase);
  const [prepare, accept] = [firstIn('prepare'), firstIn('accept')];
  const rival = prepare && runningAmong(prepare.world, proposers).findLast((node) => node !== prepare.node);
  const suggestions: Suggestion[] = [];
  if (rival !== undefined && operations.filter(({ command }) => valueIn(command) !== null).length < 2)
    suggestions.push({ kind: 'propose', node: rival, at: prepare!.world.seq, question: questions.rival });
  if (accept !== undefined)
    suggestions.push({ kind: 'crash', node: accept.node!, at: accept.world.seq, question: questions.crash });
  return [
    ...suggestions,
    ...proposers.map((node): Suggestion => ({ kind: 'propose', node, question: questions.propose })),
  ];
}
