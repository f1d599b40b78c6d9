/** A server's turn, which also carries the application that the servers replicate. */
import type { KeyTable } from '#base/key-table.ts';
import type { Application } from '#model/application.ts';
import type { Draft, Env, Millis, Plain } from '#model/protocol.ts';
import type { Applied } from '#protocols/shared/kit/node/group.ts';
import { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import type { Message } from './messages.ts';
import type { ServerNotes } from './notes.ts';
import { ruleOn, type PrimaryBackupRule } from './rules.ts';
import type { Claims, Policy, ServerDurable, ServerState, ServerTimer } from './state.ts';

/** What differs between the standalone protocol and a group inside another protocol. */
export interface Host {
  readonly application: Required<Application<KeyTable<string>, unknown>>;
  /** False if the two commands are independent, so that the later one need not wait for the earlier one. */
  conflict(a: Plain, b: Plain): boolean;
  policy(cluster: Pick<Env, 'servers' | 'config'>): Policy;
  /** A group collects here what the turn has done to the application's state. It has no clients of its own. */
  readonly changes: { readonly applied: Applied<unknown>[]; rolledBackTo?: number } | null;
}

export class ServerTurn extends NamedTurn<ServerState, Message, ServerDurable, ServerNotes, ServerTimer, Claims> {
  declare readonly host: Host;
  /** Makes a replica send its positions at the end of the turn, even if they have not changed. */
  declare owesAck: boolean;

  constructor(state: ServerState, clock: Millis, host: Host) {
    super(state, clock, draftOf(state));
    this.host = host;
    this.owesAck = false;
  }

  obeys(rule: PrimaryBackupRule): boolean {
    return ruleOn(this.state.env, rule);
  }
}

/** The fields are listed explicitly because spreading an object that was itself built by a spread is slow. */
function draftOf(state: ServerState): Draft<ServerState> {
  return {
    kind: state.kind,
    env: state.env,
    policy: state.policy,
    overrides: state.overrides,
    unsaved: state.unsaved,
    leaving: state.leaving,
    role: state.role,
    epoch: state.epoch,
    primary: state.primary,
    left: state.left,
    branch: state.branch,
    branches: state.branches,
    log: state.log,
    synced: state.synced,
    applied: state.applied,
    store: state.store,
    errant: state.errant,
    majority: state.majority,
    saved: state.saved,
    rolledBack: state.rolledBack,
    syncing: state.syncing,
    fsync: state.fsync,
    paused: state.paused,
    reads: state.reads,
    clients: state.clients,
    campaign: state.campaign,
    pinned: state.pinned,
    peers: state.peers,
    sent: state.sent,
    waiting: state.waiting,
    alarm: state.alarm,
    degraded: state.degraded,
    leaseEnds: state.leaseEnds,
    link: state.link,
    attempt: state.attempt,
    heard: state.heard,
    blocked: state.blocked,
    repair: state.repair,
    delayed: state.delayed,
    ripe: state.ripe,
    catchUp: state.catchUp,
  };
}
