/**
 * The sharded store's notes, each with its parameters, its source and the rule that it depends on. Raft's notes are
 * tagged with their group (see `verify/rules.ts`).
 */
import type { NodeId, RuleId } from '#model/protocol.ts';
import { noteSources, type ParamsOf } from '#protocols/shared/kit/node/notes.ts';
import type { ClientReply, Events, GroupId, Move } from './state.ts';

type Of = { group: GroupId };
type Client = Of & { client: NodeId };
type Tx = Of & { tid: string };

const note = noteSources<RuleId>();

const LAB = 'MIT 6.5840, lab 5B';
const CONTROLLER = 'MIT 6.5840, lab 5A';
const SPANNER = 'Spanner §4.2.1';
/** The source of the rule that a move waits for prepared transactions. */
export const SHARD_MOVES = 'MongoDB 8.3, as measured; Spanner §2.2 describes moves';

/** Notes that a leader records when it applies an entry. Their parameters are the event's. */
export const EVENT_NOTES = {
  'answered-again': note('Raft §6.3', 'session-table'),
  'later-answer-kept': note('Raft §6.3', 'latest-answer-kept'),
  'config-made': note(CONTROLLER, 'balance-minimal'),
  'config-told': note(CONTROLLER),
  'config-waits': note(SHARD_MOVES, 'moves-wait-for-prepared'),
  'config-applied': note(LAB, 'configs-in-order'),
  installed: note(LAB, 'install-before-serve'),
  deleted: note(LAB, 'delete-after-ack'),
  settled: note(LAB, 'configs-in-order'),
  began: note(SPANNER, 'locks-until-decision'),
  voted: note(SPANNER, 'prepare-logged-before-vote'),
  decided: note(SPANNER, 'decision-logged-before-told'),
  obeyed: note(SPANNER, 'late-prepare-refused'),
  presumed: note('R* §3', 'presume-through-log'),
  ended: note('R* §2', 'end-after-acks'),
};

/** The remaining notes of servers and clients. */
const OTHER_NOTES = {
  'redirected-client': note<Client & { leader: NodeId | null }>('Raft §6.2'),
  'wrong-group': note<Client & { seq: number; config: number; asked: number }>(LAB, 'check-owner-at-apply'),
  'not-now': note<Client & { seq: number; why: Extract<ClientReply, { status: 'busy' }>['why'] }>(LAB),
  'asks-for-map': note<{ to: NodeId; have: number }>(CONTROLLER),
  'map-newer': note<{ config: number; was: number }>(CONTROLLER, 'newer-map-only'),
  'map-not-newer': note<{ config: number; have: number }>(CONTROLLER, 'newer-map-only'),
  'admin-refused': note<Client & { why: string }>(CONTROLLER),
  pulls: note<Of & Move & { of: GroupId }>(LAB, 'install-before-serve'),
  'pull-too-early': note<Of & Move & { to: GroupId; own: number }>(LAB, 'configs-in-order'),
  gives: note<Of & Move & { to: GroupId; keys: number }>(LAB, 'sessions-move-with-shard'),
  counted: note<Tx & { of: GroupId; yes: boolean; missing: readonly GroupId[] }>(SPANNER),
  'asks-outcome': note<Tx & { coordinator: GroupId }>('BHG §7.4'),
  'passed-on': note<Of & { to: NodeId; what: string }>('Raft §6.2'),
};

export const OWN_NOTES = { ...EVENT_NOTES, ...OTHER_NOTES };

export type NoteParams = ParamsOf<typeof OTHER_NOTES> & { readonly [E in keyof typeof EVENT_NOTES]: Of & Events[E] };
