/** English for the why card: the three phases and how they end; silence, elections and recovery. The numbers are those of the moment. */
import { plural, quantity } from '#base/english.ts';
import { hasOrHave, isOrAre, list } from '#protocols/kit/strings/en-phrases.ts';
import { allOn, noteTexts } from '#protocols/kit/strings/texts.ts';
import type { ThreePhaseRule } from '#protocols/three-phase/verify/rules.ts';
import type { NoteParams } from '#protocols/three-phase/node/notes.ts';
import type { Reason } from '#protocols/three-phase/node/state.ts';
import { valueFound, queued } from '#protocols/transactions/strings/en-phrases.ts';
import { DONE, rank, STATES } from './en-phrases.ts';

const WAITED = {
  locks: 'locks',
  votes: 'votes',
  preCommit: 'the pre-commit',
  acks: 'acknowledgements',
  decision: 'the decision',
  elected: 'a message',
  states: 'states',
  order: 'its conclusion',
  blocked: 'another attempt',
  retry: 'another attempt',
  answers: 'answers',
} as const;

/** Why a site voted no, where its data did not forbid the transaction. */
const NO_BECAUSE: { readonly [why in Reason]?: string } = {
  'lock-timeout': ' because it had waited too long for locks',
  'never-voted': ' because it had already aborted',
};

/** What the latest attempt of E3PC leads to. */
function attemptText(
  { attempt, latest, committable }: NoteParams['weighs-attempts'],
  off: readonly ThreePhaseRule[],
): string {
  if (attempt === 0) return 'No attempt is known yet';
  if (!allOn(off, 'last-attempt-decides'))
    return `${committable ? 'A site is' : 'No site is'} committable (the rule that only the latest attempt counts is off)`;
  return `The latest attempt is ${rank(attempt)}, and ${list(latest)} ${isOrAre(latest)} ${committable ? '' : 'not '}committable`;
}

export const englishNotes = noteTexts<NoteParams, ThreePhaseRule>({
  restarted: ({ undecided, decided }, node) => `${node} starts from its disk
    Its log has ${undecided > 0 ? quantity(undecided, 'undecided transaction') : decided > 0 ? 'only decided transactions' : 'no transaction'}.`,
  begins: ({ tid, sites }, node, off) => `${node} begins ${tid}
    ${
      sites.length === 1
        ? 'No other site takes part.'
        : `It coordinates, and asks ${list(sites.slice(1))} for their votes. Its own vote is yes, and is on its disk.`
    }
    ${sites.length === 1 ? '' : allOn(off, 'unanimous') ? 'It aborts if one of them votes no or does not vote in time.' : 'More than half of the votes are enough: the rule that all must vote yes is off.'}`,
  'waits-for-locks': ({ tid, keys, blockers }, node) => `${node} waits for locks for ${tid}
    It needs ${queued(keys, blockers)}. It has not voted yet, so it may still abort.`,
  'asked-again': ({ from, tid }, node) => `${node} does not vote again on ${tid}
    ${from} asks for its vote, but ${tid} is in progress here or decided.`,
  'votes-yes': ({ tid, to, keys }, node, off) => `${node} votes yes on ${tid}
    ${allOn(off, 'yes-durable') ? 'Its vote, with all that it will write, is on its disk.' : 'Its vote is only in memory, and a power failure can lose it: the rule that forces it to disk is off.'}${keys.length === 0 ? '' : ` It keeps ${list(keys)} locked.`}
    It is now uncertain: it does not know the other votes, and waits for ${to}.`,
  'votes-no': ({ tid, operation, found: value }, node) => `${node} votes no on ${tid}
    “${operation}” is not possible: ${valueFound(value)}. It has not voted yes, so it may abort by itself.`,
  'gives-up-locks': ({ tid, keys, blockers }, node) => `${node} gives up ${tid}
    It has waited too long for ${queued(keys, blockers)}. This may be a deadlock, so it votes no and aborts.`,
  'vote-counted': ({ from, tid, said, of }, node) => `${node} counts the yes vote of ${from}
    ${said.length} of ${of.length} sites have voted yes on ${tid}: ${list(said)}.`,
  'vote-not-counted': ({ from, tid, vote }, node, off) => `${node} does not count the ${vote} vote of ${from}
    ${
      vote === 'no' && !allOn(off, 'unanimous')
        ? `More than half of the votes on ${tid} are enough: the rule that all must vote yes is off.`
        : `It is not collecting votes on ${tid}, or has this one already.`
    }`,
  'all-yes': ({ tid, said, of }, node) => `${node} has ${said.length === of.length ? 'all' : 'enough'} votes on ${tid}
    ${
      said.length === of.length
        ? 'All sites have voted yes.'
        : `Only ${said.length} of ${of.length} sites have voted yes. That is enough, because the rule that all must is off.`
    }
    The second phase begins.`,
  'no-aborts': ({ from, tid, why }, node) => `${node} aborts ${tid}
    ${from} voted no${NO_BECAUSE[why] ?? ''}. One no is enough.`,
  'votes-missing': ({ tid, missing }, node, off) => `${node} aborts ${tid}: votes are missing
    ${list(missing)} did not vote ${allOn(off, 'unanimous') ? '' : 'yes '}in time. Nothing is pre-committed yet, so it may abort.`,
  'pre-commits': ({ tid, rank: of, ask }, node, off) => `${node} pre-commits ${tid}
    ${
      ask.length === 0
        ? 'It has no other site to ask.'
        : `It sends PreCommit with rank ${rank(of)} to ${list(ask)}${allOn(off, 'unanimous') ? ': all sites have voted yes' : ''}.`
    }
    ${ask.length === 0 || !allOn(off, 'wait-for-acks') ? '' : 'It waits for acknowledgements before it commits.'}`,
  'pre-aborts': ({ tid, rank: of, ask }, node) => `${node} pre-aborts ${tid}
    ${ask.length === 0 ? 'It has no other site to ask.' : `It sends PreAbort with rank ${rank(of)} to ${list(ask)}, and waits for acknowledgements before it aborts.`}`,
  committable: ({ from, tid, rank: of }, node, off) => `${node} is committable in ${tid}
    ${from} has sent PreCommit with rank ${rank(of)}${allOn(off, 'unanimous') ? ', so all sites have voted yes' : ''}. ${allOn(off, 'precommit-durable') ? `${node} forces this to disk before it acknowledges.` : `${node} keeps this only in memory: the rule that forces it to disk is off.`}`,
  abortable: ({ from, tid, rank: of }, node, off) => `${node} is abortable in ${tid}
    ${from} has sent PreAbort with rank ${rank(of)}. ${allOn(off, 'precommit-durable') ? `${node} forces this to disk before it acknowledges.` : `${node} keeps this only in memory: the rule that forces it to disk is off.`}`,
  'never-voted': ({ from, tid }, node) => `${node} has no vote on ${tid}
    ${from} assumes that it has voted yes, but ${node} has no record of that.`,
  'stays-out': ({ from, tid, state }, node) => `${node} takes no part in deciding ${tid}
    It crashed or was replaced as coordinator while it was ${STATES[state]}, and the others may have decided since. It does not do what ${from} asks, and waits for the decision.`,
  'cannot-move': ({ from, tid, state, goal }, node) => `${node} stays ${STATES[state]} in ${tid}
    ${from} asks it to become ${STATES[goal]}. In quorum commit a site that is ${STATES[state]} stays so until the decision.`,
  'ignores-older': ({ from, tid, rank: of, elected }, node) => `${node} ignores ${from}, an older coordinator
    The rank of ${from} in ${tid} is ${rank(of)}, and ${node} knows a coordinator with rank ${rank(elected)}.
    It tells ${from}.`,
  'ack-counted': ({ from, tid, said }, node) => `${node} counts the acknowledgement of ${from}
    ${list(said)} ${isOrAre(said)} now in the state that it asked for in ${tid}.`,
  'ack-not-counted': ({ from, tid, rank: of }, node) => `${node} ignores an acknowledgement of ${from}
    It is not waiting for one with rank ${rank(of)} in ${tid}, or has this one already.`,
  'asks-again': ({ tid, missing }, node) => `${node} asks ${list(missing)} again
    ${list(missing)} did not answer in time in ${tid}. It waits, because the rule that silent sites count as crashed is off.`,
  'takes-for-crashed': (
    { tid, missing, why },
    node,
  ) => `${node} assumes that ${list(missing)} ${hasOrHave(missing)} crashed
    ${list(missing)} did not ${why === 'acks' ? 'acknowledge' : 'answer'} in time in ${tid}, so ${node} decides without ${plural(missing.length, 'it', 'them')}.
    This is wrong if ${plural(missing.length, 'it is', 'they are')} only slow or cannot be reached.`,
  blocked: ({ tid, here, commit, abort, of }, node) => `${node} cannot decide ${tid}
    ${here} of ${of} sites can be counted. A commit needs ${commit} committable sites, an abort ${abort} abortable ones.
    It tries again later.`,
  'waits-blocked': ({ from, tid, state }, node) => `${node} stays ${STATES[state]} in ${tid}
    ${from} does not have enough votes to decide, and will try again.`,
  'blocked-ignored': ({ from, tid, rank: of }, node) => `${node} ignores a message of ${from}
    ${from} cannot decide ${tid} with rank ${rank(of)}, but ${node} follows another coordinator or knows the decision.`,
  'all-acknowledged': ({ tid, said, of }, node) => `${node} commits ${tid}
    ${list(said)} ${isOrAre(said)} committable.${said.length < of.length ? ` It does not wait for ${list(of.filter((site) => !said.includes(site)))}.` : ''}`,
  'quorum-acknowledged': ({ tid, said, of }, node) => `${node} commits ${tid}
    ${list(said)} ${isOrAre(said)} committable: ${said.length} of ${of.length} votes, which is enough.`,
  'commits-unacknowledged': ({ tid, said, of }, node) => `${node} commits ${tid} without waiting
    It does not know whether ${list(
      of.filter((site) => !said.includes(site)),
      'another site',
    )} received PreCommit: the rule that it must wait is off.`,
  'quorum-pre-aborted': ({ tid, said, of }, node, off) => `${node} aborts ${tid}
    ${list(said)} ${isOrAre(said)} abortable: ${said.length} of ${of.length} votes${allOn(off, 'quorum-needed') ? ', which is enough' : ''}.`,
  commits: ({ from, tid, state }, node) => `${node} commits ${tid}
    ${from} sent the decision, and ${node} was ${STATES[state]}. Its writes take effect, and it releases its locks.`,
  aborts: ({ from, tid, state }, node) => `${node} aborts ${tid}
    ${from} sent the decision, and ${node} was ${STATES[state]}. It drops its writes and releases its locks.`,
  'commits-unprepared': ({ from, tid }, node) => `${node} commits ${tid} without its writes
    ${from} sent the decision, but ${node} has no record of a yes vote and does not know what to write.`,
  'knows-already': ({ from, tid, outcome }, node) => `${node} has this decision already
    ${from} sends the decision on ${tid}, which is ${DONE[outcome]} here.`,
  'decisions-differ': ({ from, tid, own, told }, node) => `${node} and ${from} have decided differently
    ${from} sends: ${told} ${tid}. But it is ${DONE[own]} at ${node}, and decisions are irreversible.`,
  'tells-decision': ({ to, tid, outcome }, node) => `${node} sends ${to} the decision on ${tid}
    It is ${DONE[outcome]} here.`,
  'aborts-unvoted': ({ from, tid }, node, off) => `${node} aborts ${tid} by itself
    ${from} asks about it, and ${node} has no record of a yes vote. ${!allOn(off, 'yes-durable') ? 'It may have lost one: the rule that forces votes to disk is off.' : allOn(off, 'unanimous') ? 'So no site can have committed.' : ''}`,
  'answers-again': ({ client, tid, outcome }, node) => `${node} repeats its answer to ${client}
    ${tid} is ${DONE[outcome]}. It is not executed again.`,
  'under-way': ({ client, tid }, node) => `${node} has this request already
    ${client} asks again for ${tid}, which is not decided yet.`,
  redirected: ({ client, coordinator }, node) => `${node} redirects ${client}
    ${coordinator} coordinates all new transactions.`,
  'decides-by-timeout': ({ tid, state, outcome }, node) => `${node} decides by itself: ${outcome} ${tid}
    It has waited too long, and it is ${STATES[state]}. It does not ask the others, and they may decide differently.`,
  'decides-by-log': ({ tid, state, outcome }, node) => `${node} decides from its log: ${outcome} ${tid}
    It was ${STATES[state]} when it crashed. It does not ask the others, and they may have decided differently: the rule that it must ask is off.`,
  'takes-coordinator-for-crashed': ({ tid, silent, waited, heir, up, proof }, node) =>
    `${node} ${proof ? `assumes that ${silent} has crashed` : `no longer waits for ${silent}`}
    It was waiting for ${WAITED[waited]} from ${silent} in ${tid}. Of the sites that it believes up (${list(up)}), the first takes over: ${heir}.
    ${heir === node ? '' : `It tells ${heir}.`}`,
  'is-elected': ({ from, tid }, node) => `${node} is elected coordinator of ${tid}
    ${from} no longer waits for the coordinator, and ${node} is the first site that it believes up.`,
  'coordinates-already': ({ from, tid, rank: of }, node) => `${node} already coordinates ${tid}
    ${from} elects it, but it has begun with rank ${rank(of)}.`,
  'takes-over': ({ tid, rank: of, ask }, node) => `${node} takes over ${tid} with rank ${rank(of)}
    ${ask.length === 0 ? 'It believes that no other site is up, and decides by its own state.' : `It asks ${list(ask)} for their states.`}`,
  reports: ({ from, tid, rank: of, state, attempt }, node, off) => `${node} reports to ${from}: ${STATES[state]}
    ${from} coordinates ${tid} with rank ${rank(of)}. ${allOn(off, 'elected-durable') ? `${node} forces that rank to disk before it answers.` : `${node} keeps that rank only in memory: the rule that forces it to disk is off.`}${attempt === 0 ? '' : ` It became ${STATES[state]} with rank ${rank(attempt)}.`}`,
  'state-counted': ({ from, tid, state }, node) => `${node} receives the state of ${from}: ${STATES[state]}
    It is collecting the states of the sites in ${tid}.`,
  'state-not-counted': ({ from, tid, rank: of }, node) => `${node} ignores the state of ${from}
    It is not collecting states with rank ${rank(of)} in ${tid}.`,
  'answers-missing': ({ tid, missing }, node) => `${node} continues without ${list(missing)}
    ${list(missing)} did not answer in time in ${tid}. That does not prove a crash.`,
  'has-crashed': ({ tid, site, up }, node) => `${node} no longer counts on ${site}
    ${site} is recovering, so it takes no part in deciding ${tid}. ${node} believes up: ${list(up, 'no site')}.`,
  'stands-down': ({ from, tid, rank: of, own }, node) => `${node} stops coordinating ${tid}
    ${from} coordinates it with rank ${rank(of)}. The rank of ${node} was ${rank(own)}.`,
  'newer-ignored': ({ from, tid, rank: of }, node) => `${node} ignores a message of ${from}
    ${from} knows a coordinator of ${tid} with rank ${rank(of)}. ${node} does not coordinate it, or has no lower rank.`,
  'tr1-abort': ({ tid, site }, node) => `TR1: ${node} aborts ${tid}
    ${site} has aborted it.`,
  'tr2-commit': ({ tid, site }, node) => `TR2: ${node} commits ${tid}
    ${site} has committed it.`,
  'tr3-abort': ({ tid, uncertain }, node, off) => `TR3: ${node} aborts ${tid}
    All sites that answered are uncertain: ${list(uncertain)}.${off.length === 0 ? ' So no site has committed, unless one was wrongly assumed to have crashed.' : ''}`,
  'tr4-pre-commit': ({ tid, committable, uncertain }, node, off) => `TR4: ${node} continues to commit ${tid}
    ${list(committable)} ${isOrAre(committable)} committable${allOn(off, 'unanimous') ? ', so all sites have voted yes' : ''}.${uncertain.length === 0 ? '' : ` First ${list(uncertain)} must become committable, too.`}`,
  'tr4-shortcut': ({ tid, committable, uncertain }, node) => `${node} commits ${tid} without pre-committing first
    ${list(committable)} ${isOrAre(committable)} committable.${uncertain.length === 0 ? '' : ` ${list(uncertain)} ${isOrAre(uncertain)} still uncertain, but the rule that they must become committable first is off.`}`,
  counts: ({ tid, w, p, pa, commit, abort, of }, node, off) => `${node} counts the states in ${tid}
    Committable: ${list(p, 'none')}. Abortable: ${list(pa, 'none')}. Uncertain: ${list(w, 'none')}. ${
      allOn(off, 'quorum-needed')
        ? `A commit needs ${commit} of ${of} committable, an abort ${abort} abortable; uncertain sites can become either.`
        : 'It decides without a quorum: the rule that it needs one is off.'
    }`,
  'weighs-attempts': (params, node, off) => `${node} compares the attempts to decide ${params.tid}
    ${attemptText(params, off)}, so it tries to ${params.committable ? 'commit' : 'abort'}.${
      allOn(off, 'quorum-needed')
        ? ` That needs ${params.committable ? params.commit : params.abort} of ${params.of} sites, and ${params.here} can be counted.`
        : ''
    }`,
  recovers: ({ tid, state, up }, node, off) => `${node} recovers ${tid}: ${STATES[state]}
    Its log has a yes vote and no decision.${allOn(off, 'retake-locks') ? ' It locks its keys again.' : ' It does not lock its keys again: that rule is off.'} When it crashed it believed these sites up: ${list(up)}.
    It asks the others for the decision.`,
  'does-not-know': ({ from, tid, state, recovering }, node) => `${node} cannot tell ${from} the outcome
    It is ${STATES[state]} in ${tid}${recovering ? ' and recovering itself' : ''}.`,
  'hears-undecided': ({ from, tid, recovering }, node) => `${node} gets no decision from ${from}
    ${recovering ? `${from} is recovering ${tid}, too.` : `${tid} is not decided there yet.`}`,
  'total-failure': ({ tid, group }, node, off) =>
    allOn(off, 'last-to-fail-decides')
      ? `${node} begins to decide ${tid} after a total failure
    ${list(group)} ${hasOrHave(group)} recovered, and believed no other site up when ${plural(group.length, 'it', 'they')} crashed. So the last to fail is among them, and they can decide.`
      : `${node} begins to decide ${tid} after a restart
    ${list(group)} ${hasOrHave(group)} recovered. Others may have failed later and decided: the rule that it must wait for the last to fail is off.`,
});
