/** English strings for clients. */
import type { RuleId } from '#model/protocol.ts';
import { noteTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { ClientNoteParams, ClientTimer } from '#protocols/shared/client/node/client.ts';

const OUTCOMES = {
  ok: 'It was executed.',
  fail: 'It had no effect.',
  unknown: 'Its outcome is unknown: it may or may not have been executed.',
} as const;

/** Protocols that deduplicate commands name that rule `session-table`. */
const executesOnce = (off: readonly RuleId[]) => !off.includes('session-table');

/** English defines the keys that every language must have. */
export type ClientStrings = typeof clientEnglish;

export const clientEnglish = {
  role: 'client',
  nothing: 'none',
  labels: { register: 'open session', session: (session: number) => `session ${session}` },
  statuses: { redirect: 'not the leader', expired: 'unknown session', busy: 'busy', refused: 'refused' },
  waiting: (command: string) => `${command} …`,
  every: (millis: number) => `every ${millis} ms`,
  fields: {
    session: 'session',
    current: 'waiting for',
    queue: 'queued commands',
    server: 'target server',
    operations: 'number of operations',
    workload: 'workload',
  },
  timers: { retry: 'retry', deadline: 'give-up timeout', workload: 'next command' } satisfies {
    [T in ClientTimer]: string;
  },
  settings: titledTexts({
    sessions: `Client sessions
    On: clients open a session, so a retried command is executed only once. Off: clients never retry a write, and a write without a reply has an unknown outcome.`,
    retryAfter: `Client retries after
      How long a client waits for a reply before it retries, possibly on another server.`,
    giveUpAfter: `Client gives up after
      How long a client keeps retrying an operation before it gives up.`,
    rotateServers: `Client tries every server
      On: after a timeout, or if a server knows of no leader or stays busy, a client turns to a different server. Off, as in older saved runs: it always turns to the next one in order, which may keep redirecting it to a leader that is cut off.`,
  }),
  notes: noteTexts<ClientNoteParams>({
    'client-not-understood': ({ text, why }, node) => `${node} cannot send this command
      “${text.replaceAll('\n', ' ')}”: ${why.en}.`,
    'client-registers': ({ to }, node) => `${node} asks ${to} for a session
      Servers use the session ID to recognise a retried command.`,
    'client-has-session': ({ session }, node, off) => `${node} has session ${session}
      Its commands now carry this session ID and a sequence number${executesOnce(off) ? ', so a retried command is not executed again' : ''}.`,
    'client-sends': ({ to, seq, attempt, command }, node) => `${node} sends ${command} to ${to}
    This is the client’s operation ${seq}${attempt === 1 ? '' : `, attempt ${attempt}, with the same sequence number`}.`,
    'client-follows': ({ from, to, seq }, node) => `${node} is redirected to ${to}
      ${from} says that ${to} is the leader, so ${node} sends operation ${seq} there.`,
    'client-pauses': ({ from, seq, status }, node) => `${node} waits before retrying
      ${from} ${status === 'busy' ? `cannot execute operation ${seq} now` : 'is not the leader and does not know who is'}.`,
    'client-lost-session': ({ session, seq }, node) => `${node} has lost its session
      The servers no longer know session ${session ?? 'none'}, so they cannot tell whether operation ${seq} was already executed. They reject it.`,
    'client-no-answer': ({ from, seq }, node) => `${node} times out waiting for a reply
    ${from === null ? 'No server has' : `${from} has not`} replied to ${seq === 0 ? 'the session request' : `operation ${seq}`}. Either the request or the reply may have been lost.`,
    'client-gives-up': ({ seq, attempts, outcome }, node) => `${node} gives up on operation ${seq}
      It sent the request ${attempts === 1 ? 'once' : `${attempts} times`}. ${OUTCOMES[outcome]}`,
    'client-ignores': ({ from, seq }, node) => `${node} ignores a late reply from ${from}
    The reply is for ${seq === 0 ? 'a session request' : `operation ${seq}`}, which has already completed.`,
  }),
};
