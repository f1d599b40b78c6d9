/** The lines of Paxos's story about proposers. */
import { joinSentences } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Entry, Line } from '#model/story/story.ts';
import { compareNodes } from '#model/strings/en-phrases.ts';
import type { PaxosStoryStrings, PrepareCause } from '#protocols/paxos/strings/en-story.ts';
import { highestVote, recordOf, type PaxosObserved } from '#protocols/paxos/verify/observer.ts';
import { isBallotInFlight, lacksQuorum, tallyOf, type PaxosLines, type PaxosScene } from './scene.ts';

function causeOf(scene: PaxosScene): PrepareCause {
  if (scene.also('leads-itself') !== undefined) return { kind: 'no-leader' };
  const higher = scene.also('abandons')?.higher ?? scene.also('gives-up')?.promised;
  if (higher !== undefined) return { kind: 'preempted', higher };
  const client = scene.also('request-taken')?.client;
  const command = scene.state.requests.find((request) => request.client === client)?.command;
  if (client === undefined || command === undefined) return { kind: 'retry' };
  return { kind: 'request', client, value: command.op === 'propose' ? command.value : null };
}

const endsPhase1 = (scene: PaxosScene): boolean =>
  (['value-free', 'value-forced', 'value-ignored', 'value-not-highest'] as const).some(
    (note) => scene.also(note) !== undefined,
  );

/** Says first that the promise which has just arrived is for another ballot, if it is. */
function afterPromise(strings: PaxosStoryStrings, scene: PaxosScene, text: string): string {
  const counted = scene.also('promise-counted');
  if (counted === undefined || counted.ballot === counted.own) return text;
  return joinSentences([strings.countsStalePromise(scene.node, counted.from, counted.ballot, counted.own), text]);
}

/** The highest vote in the promises that phase 1 ended without, if counting it would have changed the value. */
function uncountedVote(scene: PaxosScene, ballot: number, counted: readonly NodeId[]) {
  const sent = recordOf(scene.observed as PaxosObserved, ballot)?.promises ?? [];
  const adopted = highestVote(sent.filter(({ node }) => counted.includes(node)));
  const uncounted = sent.filter(({ node }) => !counted.includes(node));
  const vote = highestVote(uncounted);
  if (vote === null || vote.vVal === adopted?.vVal || vote.vBal <= (adopted?.vBal ?? -1)) return null;
  const voters = uncounted.filter(({ vVal }) => vVal === vote.vVal).map(({ node }) => node);
  return { voters: [...new Set(voters)].toSorted(compareNodes), value: vote.vVal! };
}

/** An earlier round has told what the acceptors reported, so the proposer would otherwise seem to ignore a vote. */
function withUncounted(
  strings: PaxosStoryStrings,
  scene: PaxosScene,
  { ballot, promises }: { readonly ballot: number; readonly promises: readonly NodeId[] },
  say: (omitsVote: boolean) => string,
): string {
  const vote = uncountedVote(scene, ballot, promises);
  if (vote === null) return say(false);
  return joinSentences([say(true), strings.didNotWait(scene.node, vote.voters, vote.value)]);
}

/** In correct Paxos, a ballot has only one value. */
function valuesReportedAt(ballot: number, { state }: PaxosScene): readonly string[] {
  return [...new Set(state.promises.flatMap(({ vBal, vVal }) => (vBal === ballot && vVal !== null ? [vVal] : [])))];
}

/** Proposers without a quorum would go on preempting each other for many rounds. */
function attempt<P>(line: Line<NoInfer<P>, PaxosScene>): Entry<P, PaxosScene> {
  return (_, scene) => ({ ...line, isHopeless: lacksQuorum(scene) });
}

export function prepareLines(strings: PaxosStoryStrings): PaxosLines {
  const { names } = strings;
  return {
    prepares: attempt({
      name: names.prepare,
      weight: 'step',
      retry: true,
      succeedsWith: 'learned',
      // A proposer that is a quorum by itself goes straight on to phase 2.
      skip: (_, scene) => endsPhase1(scene),
      same: ({ ballot }) => ballot,
      say: ({ ballot }, group) => strings.prepares(group.node, ballot, causeOf(group)),
      why: () => strings.whyBallot,
    }),
    'promise-counted': {
      name: names.noQuorum,
      weight: 'detail',
      same: ({ own }) => own,
      skip: ({ own }, scene) => scene.state.phase !== 'prepare' || isBallotInFlight(own, scene),
      say: ({ promises }, { node }) => strings.lacksPromises(node, promises),
      quorum: ({ promises }, group) => tallyOf(promises, 1, group),
    },
    'nothing-to-propose': {
      name: names.nothingAccepted,
      weight: 'result',
      say: (params, group) =>
        withUncounted(strings, group, params, () => strings.findsNothing(group.node, params.promises)),
      quorum: ({ promises }, group) => tallyOf(promises, 1, group),
    },
    'read-unfinished': {
      name: names.read,
      weight: 'result',
      say({ client, value, ballot }, group) {
        const { promises } = group.also('promise-counted')!;
        return withUncounted(strings, group, { ballot, promises }, () =>
          strings.readsUnfinished(group.node, client, value),
        );
      },
    },
  };
}

export function acceptLines(strings: PaxosStoryStrings): PaxosLines {
  const accept = {
    name: strings.names.accept,
    weight: 'step',
    retry: true,
    succeedsWith: 'learned',
    same: ({ ballot, value }: { readonly ballot: number; readonly value: string }) => [ballot, value],
  } as const;
  const quorum = ({ promises }: { readonly promises: readonly NodeId[] }, scene: PaxosScene) =>
    tallyOf(promises, 1, scene);
  return {
    'value-free': {
      ...accept,
      quorum,
      say: ({ ballot, promises, value }, group) =>
        withUncounted(strings, group, { ballot, promises }, (omitsVote) =>
          afterPromise(strings, group, strings.proposesFreely(group.node, promises, value, omitsVote)),
        ),
      why: () => strings.whyFree,
    },
    'value-forced': {
      ...accept,
      quorum,
      say({ ballot, promises, vBal, value, own }, group) {
        const vote = { ballot: vBal, value };
        const values = valuesReportedAt(vBal, group);
        const text =
          values.length > 1
            ? strings.breaksTie(group.node, promises, vote, values)
            : strings.adopts(group.node, promises, vote, own);
        return withUncounted(strings, group, { ballot, promises }, () => afterPromise(strings, group, text));
      },
      why: ({ from, value, vBal }, group) =>
        valuesReportedAt(vBal, group).length > 1 ? undefined : strings.whyAdopts(from, { ballot: vBal, value }),
    },
    'value-ignored': {
      ...accept,
      say: ({ from, reported, value }, { node }) => strings.ignoresReport(node, from, reported, value),
    },
    'value-not-highest': {
      ...accept,
      say: ({ value, vBal, higher, higherBal }, { node }) =>
        strings.adoptsOlder(node, { ballot: vBal, value }, { ballot: higherBal, value: higher }),
    },
    'second-value': { ...accept, say: (proposal, { node }) => strings.proposesAgain(node, proposal) },
  };
}

export function retryLines(strings: PaxosStoryStrings): PaxosLines {
  const { names } = strings;
  const givesUp = {
    name: names.preempted,
    weight: 'step',
    retry: true,
    // Without back-off, the same event begins the next ballot, whose sentence gives the reason.
    skip: (_: unknown, scene: PaxosScene) => scene.also('prepares') !== undefined,
    same: ({ ballot }: { readonly ballot: number }) => ballot,
    why: (_: unknown, scene: PaxosScene) => (scene.state.phase === 'backoff' ? strings.whyBacksOff : undefined),
  } as const;
  const waits = ({ state }: PaxosScene): boolean => state.phase === 'backoff';
  return {
    abandons: attempt({
      ...givesUp,
      say: ({ ballot, higher }, group) => strings.abandons(group.node, ballot, higher, waits(group)),
    }),
    'gives-up': attempt({
      ...givesUp,
      say: ({ ballot, promised }, group) => strings.abandons(group.node, ballot, promised, waits(group)),
    }),
    'no-quorum-in-time': attempt({
      ...givesUp,
      name: names.timeout,
      say: ({ ballot }, group) => strings.timesOut(group.node, ballot, waits(group)),
    }),
    'backs-off': null,
    'sends-again': attempt({
      name: names.timeout,
      weight: 'step',
      retry: true,
      isTentative: true,
      same: ({ ballot, phase }) => [ballot, phase],
      say: ({ phase, to }, { node }) => strings.resends(node, phase === 'prepare' ? 1 : 2, to),
    }),
  };
}

export function leaderLines(strings: PaxosStoryStrings): PaxosLines {
  const { names } = strings;
  const redirect = { name: names.redirect, weight: 'detail' } as const;
  return {
    'leads-itself': {
      name: names.takeover,
      weight: 'step',
      skip: (_, scene) => scene.also('prepares') !== undefined,
      same: ({ ballot }) => ballot,
      say: (_, { node }) => strings.takesOver(node),
    },
    'steps-down': { name: names.stepDown, weight: 'step', say: ({ leader }, { node }) => strings.yields(node, leader) },
    redirected: { ...redirect, say: ({ client, to }, { nodes }) => strings.redirects(nodes, client, to) },
    'handed-on': { ...redirect, say: ({ client, to }, { nodes }) => strings.forwards(nodes, client, to) },
  };
}
