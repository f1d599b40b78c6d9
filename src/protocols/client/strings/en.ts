/** English for clients: what they did and why, in a sentence or two. */
import type { RuleId } from '#model/protocol.ts';
import { noteTexts, titledTexts } from '#protocols/kit/strings/texts.ts';
import type { ClientNoteParams, ClientTimer } from '#protocols/client/node/client.ts';

const OUTCOMES = {
  ok: 'It was executed.',
  fail: 'It has changed nothing.',
  unknown: 'It may have been executed or not: its outcome is unknown.',
} as const;

/** The protocols that can execute a repeated command again call the rule against it so. */
const executesOnce = (off: readonly RuleId[]) => !off.includes('session-table');

/** Every language has what English has. */
export type ClientStrings = typeof clientEnglish;

export const clientEnglish = {
  role: 'client',
  nothing: 'none',
  labels: { register: 'open session', session: (session: number) => `session ${session}` },
  statuses: { redirect: 'not the leader', expired: 'unknown session', busy: 'not now', refused: 'refused' },
  waiting: (command: string) => `${command} …`,
  every: (millis: number) => `every ${millis} ms`,
  fields: {
    session: 'session',
    current: 'waits for',
    queue: 'waiting commands',
    server: 'server to ask',
    operations: 'number of operations',
    workload: 'workload',
  },
  timers: { retry: 'retry', deadline: 'give-up timeout', workload: 'next command' } satisfies {
    [T in ClientTimer]: string;
  },
  settings: titledTexts({
    sessions: `Client sessions
      On: clients open a session, so that a repeated command is executed only once. Off: clients never repeat a write, and if no answer comes its outcome is unknown.`,
    retryAfter: `Client retries after
      How long a client waits for an answer before it asks again, possibly another server.`,
    giveUpAfter: `Client gives up after
      How long a client tries an operation before it gives up.`,
  }),
  notes: noteTexts<ClientNoteParams>({
    'client-not-understood': ({ text, why }, node) => `${node} cannot send this command
      “${text.replaceAll('\n', ' ')}”: ${why.en}.`,
    'client-registers': ({ to }, node) => `${node} asks ${to} for a session
      With the number of a session, servers recognise a repeated command.`,
    'client-has-session': ({ session }, node, off) => `${node} has session ${session}
      From now on its commands have this number and a sequence number${executesOnce(off) ? ', so that a repeated command is not executed again' : ''}.`,
    'client-sends': ({ to, seq, attempt, command }, node) => `${node} sends ${command} to ${to}
      It is operation ${seq} of this client${attempt === 1 ? '' : `, attempt ${attempt}, with the same number as before`}.`,
    'client-follows': ({ from, to, seq }, node) => `${node} is redirected to ${to}
      ${from} does not lead, but names ${to} as the leader. ${node} sends operation ${seq} there.`,
    'client-pauses': ({ from, seq, status }, node) => `${node} waits before it asks again
      ${from} ${status === 'busy' ? `cannot execute operation ${seq} now` : 'does not lead, and knows no other leader'}.`,
    'client-lost-session': ({ session, seq }, node) => `${node} has lost its session
      The servers no longer know session ${session ?? 'none'}, so they cannot tell whether operation ${seq} was executed before, and refuse it.`,
    'client-no-answer': ({ from, seq }, node) => `${node} has received no answer in time
      ${from === null ? 'No server has' : `${from} has not`} answered ${seq === 0 ? 'the request for a session' : `operation ${seq}`}. The request may be lost, or only the answer.`,
    'client-gives-up': ({ seq, attempts, outcome }, node) => `${node} gives up on operation ${seq}
      It has sent it ${attempts === 1 ? 'once' : `${attempts} times`}. ${OUTCOMES[outcome]}`,
    'client-ignores': ({ from, seq }, node) => `${node} ignores an answer of ${from}
      It is about ${seq === 0 ? 'a request for a session' : `operation ${seq}`}, which is already complete.`,
  }),
};
