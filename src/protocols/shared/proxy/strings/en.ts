/** English texts of a balancer's notes, rules, properties and timers, for every protocol that has one. */
import { capitalise, quantity } from '#base/english.ts';
import { allOn, noteTexts, propertyTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import type {
  ErrorStatus,
  NoRetryReason,
  PickReason,
  ProxyNoteParams,
  RejectReason,
} from '#protocols/shared/proxy/node/notes.ts';
import { RETRY_RESERVE } from '#protocols/shared/proxy/node/settings.ts';
import type { ProxyRule } from '#protocols/shared/proxy/node/state.ts';
import { HERD_SIZE, type ProxyPropertyParams } from '#protocols/shared/proxy/verify/properties.ts';

export const PICKS: { readonly [reason in PickReason]: string } = {
  'round-robin': 'It is next in the rotation.',
  'static-round-robin': 'It is next in the fixed rotation.',
  'least-connections': 'It appears to have the fewest open requests for its weight.',
  'source-hash': 'The hash of the user’s address leads to it.',
  hash: 'The hash of the request’s key leads to it.',
  'consistent-hash': 'It is the nearest available server to the key on the hash ring.',
  first: 'It is the first server that has a free connection.',
  random: 'It was chosen at random.',
  'two-choices': 'It appears to be the least loaded of the servers that were drawn at random.',
  'peak-ewma': 'Its recent latency and its open requests make it the better of two random servers.',
  sticky: 'The user’s session is tied to it.',
  queue: 'It has a free connection, and this request has waited longest.',
  hedge: 'It has not seen this request yet.',
};

export const REJECTIONS: { readonly [reason in RejectReason]: string } = {
  'no-server': 'No server is available for it.',
  'queue-full': 'It would have to wait for a connection, and the queue is full.',
  'queue-timeout': 'No connection became free within the queue timeout.',
  'too-many-requests': 'The balancer has reached its limit of open requests.',
};

const NO_RETRIES: { readonly [reason in NoRetryReason]: string } = {
  'not-listed': 'The balancer is not configured to retry after this kind of failure.',
  'not-idempotent': 'The server may already have executed this POST, so it is not safe to send it again.',
  'no-tries-left': 'The request has used all of its tries.',
  'retry-timeout': 'The time allowed for retries has passed.',
  budget: 'The retry budget is used up.',
};

const FAILURES: { readonly [failure: string]: (server: string) => string } = {
  'connect-error': (server) => `${server} refused the connection.`,
  'connect-timeout': (server) => `${server} did not accept the connection in time.`,
  reset: (server) => `The connection to ${server} closed before a response arrived.`,
  timeout: (server) => `${server} did not respond in time.`,
};

export const failureText = (server: string, failure: string | number): string =>
  FAILURES[failure]?.(server) ?? `${server} responded with status ${failure}.`;

const errorSent = (status: ErrorStatus, off: readonly ProxyRule[]) =>
  allOn(off, 'report-failures')
    ? status === null
      ? 'The client’s connection is closed.'
      : `The client gets status ${status}.`
    : '';

const notes = noteTexts<ProxyNoteParams, ProxyRule>({
  'picks-server': ({ id, server, open, reason }, node) => `${node} picks ${server} for ${id}
    ${PICKS[reason]} ${node} already had ${quantity(open, 'open request')} there.`,
  'queues-request': ({ id, length, server }, node) => `${node} queues ${id}
    ${server ?? 'Every available server'} is at its connection limit. The queue now holds ${quantity(length, 'request')}.`,
  'rejects-request': ({ id, status, reason, server }, node, off) => `${node} rejects ${id}
    ${server === null ? REJECTIONS[reason] : `It would have to wait for ${server}, whose queue is full.`}
    ${errorSent(status, off)}`,
  'forwards-response': ({ id, server, status }, node) => `${node} forwards the response to ${id}
    ${server} responded with status ${status}.`,
  'ignores-response': ({ id, server }, node) => `${node} ignores a response from ${server}
    It is no longer waiting for ${server} to respond to ${id}.`,
  'try-fails': ({ id, server, failure }) => `${id} fails at ${server}
    ${failureText(server, failure)}`,
  'retries-request': ({ id, retry, delay, server }, node) => `${node} retries ${id}
    Retry ${retry} ${server === null ? 'picks a server again' : `goes to ${server} again`}${delay === 0 ? '' : ` after ${delay} ms`}.`,
  'gives-up': ({ id, status, reason }, node, off) => `${node} does not retry ${id}
    ${NO_RETRIES[reason]}
    ${errorSent(status, off)}`,
  'hedges-request': ({ id, after }, node) => `${node} hedges ${id}
    There has been no response for ${after} ms, so a second server gets a copy of the request.`,
  'client-gone': ({ id }, node) => `${node} drops ${id}
    The client has stopped waiting for this attempt.`,
  'connection-closed': ({ server, open }, node) => `${node} loses its connections to ${server}
    It had ${quantity(open, 'open request')} there.`,
  'ejects-server': ({ server, fails, pause, isBreaker }, node) =>
    `${isBreaker ? `${node} opens the circuit breaker for ${server}` : `${node} marks ${server} as unavailable`}
    After ${quantity(fails, 'failed request')}, ${server} is not picked for ${pause} ms.`,
  'sends-trial': ({ server }, node) => `${node} tests ${server} with one request
    The pause is over. Other requests avoid ${server} until this one succeeds or another pause has passed.`,
  'restores-server': ({ server }, node) => `${node} uses ${server} again
    A request to ${server} ended without a failure, so its failure count is cleared.`,
  'check-fails': ({ server, left }) => `${server} fails a health check
    It is marked down after ${quantity(left, 'more failed check')} in a row.`,
  'marks-down': ({ server }, node) => `${node} marks ${server} down
    It has failed its health checks, so it is no longer picked.`,
  'marks-up': ({ server, rise }, node) => `${node} marks ${server} up
    It has passed ${quantity(rise, 'health check')} in a row.`,
  'load-reported': ({ server, load }, node) => `${server} reports ${quantity(load, 'request')}
    ${node} relies on this number until the next report.`,
  'drains-server': ({ server, open }, node) => `${node} drains ${server}
    The algorithm no longer picks it. It still has ${quantity(open, 'open request')}.`,
  'server-drained': ({ server }, node) => `${server} is drained
    ${node} has no open requests there.`,
  'disables-server': ({ server }, node) => `${node} disables ${server}
    It gets no new requests, not even those of its sticky sessions.`,
  'enables-server': ({ server }, node) => `${node} enables ${server}
    It can be picked again while it is healthy.`,
  'sets-weight': ({ server, weight }, node) => `${node} sets the weight of ${server} to ${weight}
    A server’s share of the requests is proportional to its weight.`,
  'command-rejected': ({ text, why }, node) => `${node} cannot run “${text}”
    ${capitalise(why.en)}.`,
});

const rules = titledTexts<ProxyRule>({
  'report-failures': `Report failures
    A balancer that gives up on a request sends an error. Without this rule, the request disappears and the user waits for a timeout.`,
  'first-response-wins': `The first response wins
    When one copy of a hedged request succeeds, the balancer cancels the other. Without this rule, it forwards both responses.`,
  'retry-budget': `Keep the balancer’s retry budget
    Each retry or hedge uses up budget, which new requests refill. Without this rule, failures multiply the load.`,
  'single-trial': `Test a failed server with one request
    After its pause, an ejected server gets a single trial request. Without this rule, it gets its full share even if it is still broken.`,
  'drain-keeps-sessions': `Keep sessions while draining
    A draining server still gets the requests of its sticky sessions. Without this rule, those users move and lose their session data.`,
  'count-own-requests': `Add own requests to load reports
    A balancer adds what it has sent since a server’s last load report. Without this rule, all requests go to the server that was idlest then.`,
  'propagate-deadline': `Propagate deadlines
    A balancer tells the server when the user will stop waiting. Without this rule, servers cannot drop requests that have expired.`,
});

const properties = propertyTexts<ProxyPropertyParams>(
  {
    BalancerRespondsOnce: `A balancer responds once
      A running balancer sends exactly one response to each request, unless the request is still open or its client has left.`,
    BalancerRetryBudgetKept: `The balancer’s retry budget is kept
      In any period, a balancer’s retries and hedges stay within the budget’s share of its requests, plus a reserve of ${RETRY_RESERVE}.`,
    EjectedServersAvoided: `Ejected servers are avoided
      Until an ejected server responds again, it gets at most one trial request per fail timeout.`,
    StickySessionsKept: `Sticky sessions are kept
      A session’s requests go to its own server as long as the balancer considers that server healthy.`,
    NoHerding: `No herding
      Least connections never picks a server that has ${HERD_SIZE} more requests than an equal one, counting its last report and the requests sent since.`,
  },
  {
    BalancerRespondsOnce: ({ node, missing }) =>
      missing > 0
        ? `${node} dropped ${quantity(missing, 'request')} without a response.`
        : `${node} sent a second response to a request.`,
    BalancerRetryBudgetKept: ({ node, id, budget }) => `${node} sent ${id} again, beyond its budget of ${budget}%.`,
    EjectedServersAvoided: ({ node, id, server }) =>
      `${node} sent ${id} to ${server}, which has not responded since it was ejected and already has a trial request.`,
    StickySessionsKept: ({ node, id, own }) =>
      `${node} did not send ${id} to ${own}, which is healthy and has its session.`,
    NoHerding: ({ node, server, load, other, least }) =>
      `${node} picked ${server}, which should have ${load} requests by now, although ${other} should have ${least}.`,
  },
);

export const proxyEnglish = {
  notes,
  rules,
  properties,
  conditions: {
    'no-balancer-budget': () => 'without a retry budget in the balancer',
    'no-passive-checks': () => 'without passive health checks',
    'no-sticky-sessions': () => 'without sticky sessions',
    'no-load-reports': () => 'unless least connections uses load reports',
  },
  timers: { timeout: 'next request timeout', 'health-check': 'health check of', 'load-report': 'load reports' },
};
