/** The settings of two-phase commit: variant, roles and timeouts. */
import type { Env, NodeId, Setting } from '#model/protocol.ts';
import type { SettingNames } from '#model/setting-names.ts';
import { settingErrors } from '#protocols/shared/kit/node/setting-error.ts';
import { splitList, settingsOf } from '#protocols/shared/kit/node/settings.ts';
import { TRANSACTION_TIMEOUTS } from '#protocols/shared/transactions/node/service.ts';
import { lacks } from './corrections.ts';
import { ruleOn } from './rules.ts';
import { opposite, type Decision, type Nodes } from './state.ts';

/** Possible errors in the settings. Their messages are defined in `strings/`. */
export interface SettingProblems {
  namedTwice(setting: string, text: string, names: SettingNames): string;
  notAServer(setting: string, word: string, servers: Nodes, names: SettingNames): string;
}

const problem = settingErrors<SettingProblems>();

export const PRESUMPTIONS = ['nothing', 'abort', 'commit'] as const;
export type Presumption = (typeof PRESUMPTIONS)[number];

const INQUIRY = { timer: 'decision', note: 'inquires' };

export const TWO_PHASE_SETTINGS = [
  { key: 'presumption', kind: 'choice', value: 'abort', options: PRESUMPTIONS },
  { key: 'cooperative', kind: 'switch', value: true },
  { key: 'readOnlyVotes', kind: 'switch', value: true },
  { key: 'paxosCommit', kind: 'switch', value: false },
  { key: 'coordinator', kind: 'text', value: '' },
  { key: 'otherCoordinators', kind: 'text', value: '', later: { since: 2, before: '' } },
  { key: 'participants', kind: 'text', value: '' },
  { key: 'acceptors', kind: 'text', value: '' },
  {
    key: 'voteTimeout',
    kind: 'number',
    value: 600,
    min: 10,
    max: 60_000,
    unit: 'ms',
    replyWithin: 1,
    expiry: { timer: 'votes' },
  },
  {
    key: 'prepareTimeout',
    kind: 'number',
    value: 900,
    min: 10,
    max: 60_000,
    unit: 'ms',
    expiry: { timer: 'prepare', note: 'gives-up-waiting-for-prepare' },
  },
  {
    key: 'lockTimeout',
    kind: 'number',
    value: 400,
    min: 10,
    max: 60_000,
    unit: 'ms',
    expiry: { timer: 'locks', note: 'gives-up-locks' },
  },
  {
    key: 'decisionTimeout',
    kind: 'number',
    value: 250,
    min: 10,
    max: 60_000,
    unit: 'ms',
    expiry: [
      { note: 'peer-aborts-itself', after: INQUIRY },
      { note: 'peer-never-saw', after: INQUIRY },
      // In Paxos Commit, the second inquiry goes to an acceptor, which takes over.
      { timer: 'decision', note: 'inquires-acceptor', with: { attempt: 2 } },
    ],
  },
  { key: 'resendAfter', kind: 'number', value: 250, min: 10, max: 60_000, unit: 'ms' },
  ...TRANSACTION_TIMEOUTS,
] as const satisfies readonly Setting[];

export type TwoPhaseSetting = (typeof TWO_PHASE_SETTINGS)[number]['key'];

export const { numberSetting, booleanSetting } = settingsOf(TWO_PHASE_SETTINGS);

export function presumption(env: Env): Presumption {
  return env.config['presumption'] as Presumption;
}

/** The coordinators: n1 by default. */
export function coordinatorsIn(env: Env): Nodes {
  const first = named(env, 'coordinator')[0] ?? env.servers[0] ?? '';
  const others = named(env, 'otherCoordinators');
  return others.length === 0 ? [first] : [first, ...others.filter((id) => id !== first)];
}

export function coordinates(env: Env): boolean {
  return coordinatorsIn(env).includes(env.self);
}

/** The coordinator that this server redirects to: itself, or the next coordinator in cluster order. */
export function coordinatorNear(env: Env): NodeId {
  const { servers, self } = env;
  const coordinators = coordinatorsIn(env);
  if (coordinators.includes(self)) return self;
  const next = [...servers.slice(servers.indexOf(self)), ...servers].find((id) => coordinators.includes(id));
  return next ?? '';
}

/**
 * The servers that own keys. By default these are all servers except the coordinators, or all servers if none would be
 * left.
 */
export function participantsIn(env: Env): Nodes {
  const said = named(env, 'participants');
  if (said.length > 0) return said;
  const coordinators = coordinatorsIn(env);
  const others = env.servers.filter((id) => !coordinators.includes(id));
  return others.length > 0 ? others : env.servers;
}

/**
 * The 2F + 1 acceptors (Paxos Commit §4). By default these are the first three participants, or only the first if there
 * are fewer.
 */
export function acceptorsIn(env: Env): Nodes {
  const said = named(env, 'acceptors');
  if (said.length > 0) return said;
  const owners = participantsIn(env);
  return owners.slice(0, owners.length >= 3 ? 3 : 1);
}

/** More than half of the acceptors. */
export function acceptorQuorum(env: Env): number {
  return Math.floor(acceptorsIn(env).length / 2) + 1;
}

/** Whether participants count their restarts. Without read-only votes, no lock is released before the decision. */
export function namesIncarnations(env: Env): boolean {
  if (lacks(env, 'prepare-names-incarnation')) return false;
  return booleanSetting(env, 'readOnlyVotes');
}

const NOBODY: Nodes = [];
const read = new Map<string, Nodes>();

/** The servers listed in a setting. The result is cached, because every step needs it. */
function named(
  { config, servers }: Env,
  key: 'coordinator' | 'otherCoordinators' | 'participants' | 'acceptors',
): Nodes {
  const text = String(config[key] ?? '');
  if (text === '') return NOBODY;
  const ids = read.get(text) ?? splitList(text);
  // An acceptor that is named twice would count twice.
  if (!read.has(text) && new Set(ids).size < ids.length) throw problem('namedTwice', key, text);
  read.set(text, ids);
  const odd = ids.find((id) => !servers.includes(id));
  if (odd !== undefined) throw problem('notAServer', key, odd, servers);
  return ids;
}

// The three presumptions (Mohan, Lindsay, Obermarck 1986): which records are forced, which decisions are acknowledged, and
// what a missing record means.

/**
 * A decision needs acknowledgements unless it is the presumed one (R* §3, §4). In Paxos Commit, none does, because the
 * acceptors remember it.
 */
export function mustConfirm(env: Env, decision: Decision): boolean {
  // @why forgets
  return !booleanSetting(env, 'paxosCommit') && presumption(env) !== decision;
}

/** Whether a participant forces this decision, which it must do before acknowledging it. */
export function participantForces(env: Env, decision: Decision): boolean {
  return mustConfirm(env, decision) && ruleOn(env, 'ack-after-durable');
}

/**
 * Whether the coordinator logs the participants before it asks for votes. Presumed commit needs this because a missing
 * record means commit. Paxos Commit needs it so that a retried request is not executed twice.
 */
export function logsParticipants(env: Env): boolean {
  return presumption(env) === 'commit' || booleanSetting(env, 'paxosCommit');
}

/**
 * Whether a participant that has not voted yes forces its outcome. Otherwise a power failure could erase it, and late
 * duplicates of WORK and PREPARE could make it vote yes after its no vote or acknowledgement. In Paxos Commit, every
 * vote is forced anyway.
 */
export function unpreparedForces(env: Env, decision: Decision, why: 'told' | 'alone'): boolean {
  const answers = why === 'told' ? participantForces(env, decision) : !booleanSetting(env, 'paxosCommit');
  return answers && ruleOn(env, 'answer-after-durable');
}

/**
 * Whether the coordinator logs this decision. Presumed abort does not log aborts. With presumed commit, a list of
 * participants without a commit record already means abort. In Paxos Commit, the record only saves asking the acceptors
 * again.
 */
export function coordinatorLogs(env: Env, decision: Decision): boolean {
  return decision === 'commit' || presumption(env) === 'nothing' || booleanSetting(env, 'paxosCommit');
}

/**
 * A missing record means commit under presumed commit, and otherwise abort. The coordinator never forgets the opposite
 * decision while a participant may need it (R* §3, §4).
 */
export function presumedDecision(env: Env): Decision {
  // @why presumes
  const decision = presumption(env) === 'commit' ? 'commit' : 'abort';
  return ruleOn(env, 'presume-rightly') ? decision : opposite(decision);
}
