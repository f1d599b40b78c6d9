/**
 * English explanations for shard moves, transactions and clients. Raft's explanations are prefixed with the group's
 * name.
 */
import { capitalise, plural, quantity } from '#base/english.ts';
import { raftGroupStrings } from '#protocols/raft/strings/group.ts';
import type { AdminRefusal } from '#protocols/sharded/node/controller.ts';
import type { ShardedRule } from '#protocols/sharded/node/rules.ts';
import { RAFT_NOTES } from '#protocols/sharded/verify/rules.ts';
import type { NoteParams } from '#protocols/sharded/node/notes.ts';
import { shortTid } from '#protocols/sharded/node/log-text.ts';
import { allOn, noteTexts } from '#protocols/shared/kit/strings/texts.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { shardsText } from './en-view.ts';

const BUSY = {
  pulling: 'the shard has not arrived yet',
  locked: 'another transaction has locked the key',
  aborted: 'the transaction was aborted',
  nobody: 'one of the keys belongs to no group yet',
} as const;

const OBJECTIONS = {
  moved: 'a shard is not here',
  locked: 'another transaction has locked a key',
  refused: 'an operation is not allowed',
  over: 'this transaction, or a later one from the same client, has already been committed',
  silence: 'some groups did not vote in time',
} as const;

export const ADMIN: { readonly [why: string]: string } = {
  'no-such-group': 'there is no such group',
  'already-there': 'the configuration already says so',
  'not-there': 'the group has not joined',
  'last-group': 'no group is left to take over its shards',
  'no-such-shard': 'there is no such shard',
  'no-ranges': 'only ranges can be split and merged',
  'not-in-range': 'the key is not inside the range',
  'not-one-group': 'the two ranges belong to different groups, so move one of them first',
  'too-many-shards': 'there are too many shards',
} satisfies Record<AdminRefusal, string>;

type Off = readonly ShardedRule[];

const own = noteTexts<NoteParams, ShardedRule>({
  'redirected-client': ({ group, client, leader }, node) =>
    leader === null
      ? `${node} does not know the leader of ${group}
        It is not the leader itself, so ${client} has to ask another server.`
      : `${node} redirects ${client} to ${leader}
        As far as ${node} knows, ${leader} is the leader of ${group}.`,
  'wrong-group': ({ group, client, config, asked }, node) => `${node} refuses ${client}: wrong group
    In configuration ${config}, the key does not belong to ${group}. ${client} has ${asked < 0 ? 'no configuration' : `configuration ${asked}`}.
    ${asked <= config ? `${client} asks for a newer one.` : `${group} does not have it yet, so ${client} will retry later.`}`,
  'not-now': ({ group, client, why }, node) => `${node} cannot serve ${client} now
    In ${group}, ${BUSY[why]}. ${client} will retry.`,
  'answered-again': ({ client, seq, shard }, node) => `${node} has already executed ${client}’s operation ${seq}
The session table of shard ${shard} records it, so it is not executed again.`,
  'later-answer-kept': (
    { client, seq, shard, latest },
    node,
  ) => `${node} keeps the response to ${client}’s operation ${latest}
Operation ${seq} was decided only after ${client} had moved on. Shard ${shard} keeps the later response, so that operation ${latest} is not executed again.`,
  'asks-for-map': ({ to, have }, node) => `${node} asks ${to} for the configuration
    ${have < 0 ? 'It does not know yet which group has which shard.' : `It has configuration ${have}, which may be out of date.`}`,
  'map-newer': ({ config, was }, node, off) => `${node} accepts configuration ${config}
    ${was < 0 ? 'It had none before.' : `It had configuration ${was}.${config < was && !allOn(off, 'newer-map-only') ? ' The rule against accepting older ones is off.' : ''}`}`,
  'map-not-newer': ({ config, have }, node) => `${node} keeps configuration ${have}
    It has received configuration ${config}, which is not newer. It waits before retrying.`,
  'config-made': ({ config, by, moved }, node) => `${node} creates configuration ${config}: ${by}
    ${moved.length === 0 ? 'No shard moves.' : `${capitalise(shardsText(moved))} ${plural(moved.length, 'gets', 'get')} a new owner, and the others stay where they are.`}
    The groups will fetch the new configuration.`,
  'config-told': ({ client, config, owners }, node) => `${node} sends ${client} configuration ${config}
    ${owners === '' ? 'No group has joined.' : `Shards by group: ${owners}.`} This is the newest one, because the query went through the controller’s log.`,
  'admin-refused': ({ client, why }, node) => `${node} refuses ${client}’s command
    ${capitalise(ADMIN[why] ?? why.replaceAll('-', ' '))}.`,
  'config-waits': ({ group, config, tids }) => `${group} does not apply configuration ${config} yet
    It moves or changes a shard on which ${names(tids)} ${plural(tids.length, 'is', 'are')} prepared. ${group} applies it after the decision, and begins no new transaction on that shard.`,
  'config-applied': ({ group, config, pulls, leaves }, _node, off) => `${group} applies configuration ${config}
    ${changesText(pulls, leaves, off)}`,
  pulls: ({ group, shard, config, of }, node) => `${node} asks ${of} for shard ${shard}
    Configuration ${config} assigns it to ${group}, but ${of} has the data.`,
  'pull-too-early': ({ group, shard, config, to, own: has }, node) => `${node} does not send shard ${shard} yet
    ${to} asks for it because of configuration ${config}, but ${group} still has configuration ${has} and may change the shard. ${to} will retry.`,
  gives: ({ shard, config, to, keys }, node, off) => `${node} sends shard ${shard} to ${to}
    It has ${quantity(keys, 'key')}, and has not changed since configuration ${config} was applied. ${allOn(off, 'delete-after-ack') ? `The copy is kept until ${to} has the shard.` : 'The copy is deleted immediately, because the rule that keeps it is off.'}`,
  installed: ({ group, shard, of, keys }, node, off) => `${group} has shard ${shard}
    Its ${quantity(keys, 'key')} from ${of} ${plural(keys, 'is', 'are')} now in ${group}’s log, on a majority of its disks.${allOn(off, 'sessions-move-with-shard') ? '' : ' The client sessions are not, because the rule is off.'} ${node} asks ${of} to delete its copy.`,
  deleted: ({ group, shard, to }, node, off) => `${group} deletes its copy of shard ${shard}
    ${allOn(off, 'delete-after-ack') ? `${to} has the shard in its log.` : `It does not know whether ${to} has received the shard.`} ${node} confirms the deletion.`,
  settled: ({ group, shard, config }, _node, off) => `The move of shard ${shard} is complete
    ${group} serves it, and the old copy is deleted.${allOn(off, 'configs-in-order') ? ` When all its moves for configuration ${config} are complete, ${group} asks for the next configuration.` : ''}`,
  began: ({ group, tid, client, participants }, node, off) => `${group} coordinates transaction ${shortTid(tid)}
    ${client}’s transaction is in ${group}’s log${allOn(off, 'locks-until-decision') ? `, and its keys there are locked` : ''}. ${node} asks ${list(participants, 'none')} to prepare.`,
  voted: ({ group, tid, coordinator, yes, why }, node, off) =>
    yes
      ? `${group} votes yes on ${shortTid(tid)}
        The prepare record is in its log${allOn(off, 'locks-until-decision') ? ' and its keys are locked' : ''}, so a new leader of ${group} will also know about it. ${node} sends the vote to ${coordinator}.`
      : `${group} votes no on ${shortTid(tid)}
        ${why === null ? 'It cannot prepare the transaction' : capitalise(OBJECTIONS[why])}. ${node} sends the vote to ${coordinator}.`,
  counted: ({ group, tid, of, yes, missing }) =>
    yes
      ? `${group} receives a yes from ${of} on ${shortTid(tid)}
        ${missing.length === 0 ? 'All groups have voted yes, so it can commit.' : `Votes still missing: ${list(missing)}.`}`
      : `${group} receives a no from ${of} on ${shortTid(tid)}
        A single no vote aborts the transaction.`,
  decided: ({ group, tid, outcome, why, participants }) => `${group} decides: ${outcome} ${shortTid(tid)}
    ${why === null ? '' : `${capitalise(OBJECTIONS[why])}. `}The decision is in ${group}’s log, so a new leader will also know it. It is sent to ${list(participants, 'none')}.`,
  obeyed: ({ group, tid, outcome, coordinator, found }) =>
    found
      ? `${group} ${outcome === 'commit' ? 'commits' : 'aborts'} ${shortTid(tid)}
        This is ${coordinator}’s decision. The transaction’s keys are unlocked.`
      : `${group} has no prepared transaction ${shortTid(tid)}
        It has already completed it, or never prepared it, so nothing changes.${outcome === 'commit' ? ` It acknowledges the decision to ${coordinator}.` : ''}`,
  'asks-outcome': ({ group, tid, coordinator }, node) => `${node} asks ${coordinator} about ${shortTid(tid)}
    ${group} has voted yes but does not know the decision. It resends its vote, and the current leader of ${coordinator} will reply.`,
  presumed: ({ group, tid, to }, _node, off) => `${group} tells ${to} to abort ${shortTid(tid)}
    ${
      allOn(off, 'presume-through-log', 'end-after-acks')
        ? 'Its log has no open record of this transaction. A committed one would stay open until every group had acknowledged it.'
        : 'It does not know this transaction, and presumes that it was aborted. A rule that makes this safe is off.'
    }`,
  ended: ({ group, tid }, _node, off) => `${group} deletes its record of ${shortTid(tid)}
    ${allOn(off, 'end-after-acks') ? 'All participants have acknowledged the commit, so none will ask again.' : 'The rule that waits for every participant’s acknowledgement is off.'}`,
  'passed-on': ({ group, to, what }, node) => `${node} forwards ${what} to ${to}
    As far as ${node} knows, ${to} is the leader of ${group}.`,
});

const names = (tids: readonly string[]) => list(tids.map(shortTid), 'none');

function changesText(pulls: readonly number[], leaves: readonly number[], off: Off): string {
  const stops = leaves.length === 0 ? [] : [`From this log entry onwards, it no longer serves ${shardsText(leaves)}.`];
  const them = plural(pulls.length, 'it', 'them');
  const fetches =
    pulls.length === 0
      ? []
      : allOn(off, 'install-before-serve')
        ? [`It must fetch ${shardsText(pulls)} before it serves ${them}.`]
        : [
            `It serves ${shardsText(pulls)} immediately, without the data, because the rule that fetches ${them} first is off.`,
          ];
  const rest =
    stops.length + fetches.length === 0 ? 'Its shards do not change.' : 'All its other shards are served as before.';
  return [...stops, ...fetches, rest].join(' ');
}

/** Raft's explanations, prefixed with the group's name. */
const ofGroups = Object.keys(RAFT_NOTES).map((name) => {
  const say = raftGroupStrings.en.notes[name]!;
  return [
    name,
    (params: { readonly group: string }, node: string) => {
      const why = say(params, node);
      return { ...why, title: `${params.group}: ${why.title}` };
    },
  ];
});

export const englishNotes: typeof own = { ...Object.fromEntries(ofGroups), ...own };
