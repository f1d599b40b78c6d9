/** English strings for the load generator and for `withWork`. A protocol spreads each part into its own table. */
import { capitalise, formatNumber, groupedQuantity, quantity } from '#base/english.ts';
import type { RequestOutcome } from '#model/load/load.ts';
import { noteTexts, propertyTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { BREAKER_WINDOW } from '#protocols/shared/load/node/breaker.ts';
import type { GeneratorNoteParams, GeneratorRule } from '#protocols/shared/load/node/generator-state.ts';
import { RETRY_RESERVE } from '#protocols/shared/load/node/requests.ts';
import type { GeneratorConfig, WorkConfig } from '#protocols/shared/load/node/settings.ts';
import { OFFICE_ADDRESS } from '#protocols/shared/load/node/users.ts';
import { CODEL_MS, CONGESTED_LENGTH } from '#protocols/shared/load/node/work-queue.ts';
import type { WorkNoteParams } from '#protocols/shared/load/node/work-state.ts';
import type { LoadCondition, LoadPropertyParams } from '#protocols/shared/load/verify/properties.ts';

const ms = (time: number) => `${formatNumber(time)} ms`;

export const ENDINGS: { readonly [outcome in RequestOutcome]: string } = {
  ok: 'succeeds',
  refused: 'is refused',
  failed: 'fails',
  unknown: 'times out',
};

const notUnderstood = ({ text, why }: WorkNoteParams['work-not-understood'], node: string) =>
  `${node} cannot run this command
  “${text.replaceAll('\n', ' ')}”: ${why.en}.`;

export function describeLoad({ loop, rate, users, think, over }: GeneratorNoteParams['load-changes']): string {
  const requests = `${groupedQuantity(rate, 'request')} per second`;
  if (loop === 'closed')
    return `It now has ${groupedQuantity(users, 'user')}. Each waits for a response and then thinks for ${ms(think)}.`;
  if (loop === 'paced') return `It plans ${requests}, but keeps at most ${formatNumber(users)} open at a time.`;
  if (over > 0) return `Its rate changes to ${requests} over the next ${ms(over)}.`;
  return rate === 0 ? 'It starts no more requests.' : `It starts ${requests}, whether or not earlier ones have ended.`;
}

const notes = noteTexts<GeneratorNoteParams & WorkNoteParams>({
  'load-not-understood': notUnderstood,
  'load-changes': (params, node) => `${node} changes its load
    ${describeLoad(params)}`,
  'load-bursts': ({ rate, length }, node) => `${node} starts a burst
    It starts ${groupedQuantity(rate, 'request')} per second for ${ms(length)}.`,
  'load-sends': ({ id, user, to, attempt, method, uri }, node) => `${node} sends ${method} ${uri} to ${to}
    This is ${attempt === 1 ? '' : `attempt ${attempt} of `}request ${id}, from user ${user}.`,
  'load-ends': ({ id, outcome, latency, attempts, server }) => `Request ${id} ${ENDINGS[outcome]}
    ${attempts === 0 ? 'It was never sent' : `It took ${ms(latency)} and ${quantity(attempts, 'attempt')}`}.${server === null ? '' : ` The response came from ${server}.`}`,
  'load-times-out': ({ id, attempt, to }, node) => `${node} stops waiting for request ${id}
    ${to} has not responded to attempt ${attempt} in time. A server may still be working on it.`,
  'load-backs-off': ({ id, delay }, node) => `${node} waits before retrying
    It backs off for ${ms(delay)} before it sends request ${id} again.`,
  'load-budget-spent': ({ id }, node) => `${node} does not retry request ${id}
    Its retry budget is used up.`,
  'load-ignores': ({ id, from }, node) => `${node} ignores a response from ${from}
    It is no longer waiting for this attempt of request ${id}.`,
  'load-breaker-opens': ({ openFor }, node) => `${node} opens its circuit breaker
    Too many attempts have failed, so it sends nothing for ${ms(openFor)}.`,
  'load-breaker-rejects': ({ id }, node) => `${node} does not send request ${id}
    Its circuit breaker is open.`,
  'load-breaker-tries': ({ id }, node) => `${node} lets request ${id} through as a trial
    Its circuit breaker is half-open, and closes if this request succeeds.`,
  'load-breaker-closes': ({ id }, node) => `${node} closes its circuit breaker
    The trial request ${id} succeeded.`,
  'work-starts': ({ id, waited, takes }, node) => `${node} starts work on request ${id}
    ${waited > 0 ? `The request waited for ${ms(waited)}, and the` : 'The'} work takes ${ms(takes)}.`,
  'work-queued': ({ id, waiting }, node) => `${node} queues request ${id}
    No worker is free. The queue now holds ${groupedQuantity(waiting, 'request')}.`,
  'work-wasted': ({ id, cancelled }, node) => `${node} finishes request ${id} too late
    ${cancelled ? 'The request was cancelled' : 'Its deadline has passed'}, so the work was wasted.`,
  'work-queue-full': ({ id, limit }, node) => `${node} refuses request ${id}
    Its queue has reached the limit of ${groupedQuantity(limit, 'request')}.`,
  'work-expired': ({ id, waited }, node) => `${node} drops request ${id}
    Its deadline has passed${waited > 0 ? ` after ${ms(waited)} in the queue` : ''}, so the sender is no longer waiting.`,
  'work-waited-too-long': ({ id, waited }, node) => `${node} drops request ${id}
    It has waited for ${ms(waited)}, which is longer than CoDel allows.`,
  'work-cancelled': ({ id }, node) => `${node} removes request ${id} from its queue
    The sender has cancelled it.`,
  'work-slowdown': ({ factor }, node) => `${node} changes its speed
    ${capitalise(factor === 1 ? 'new work takes the usual time' : `new work takes ${factor} times as long as usual`)}.`,
  'work-not-understood': notUnderstood,
});

const settings = titledTexts<keyof (GeneratorConfig & WorkConfig)>({
  loop: `Load model
    Open: requests arrive at the rate, whatever happens to earlier ones. Closed: each user waits for the response and then thinks. Paced: requests are planned at the rate, but wait until a user is free.`,
  rate: `Request rate
    Requests per second from all clients together, in an open or paced loop.`,
  users: `Users
    The number of users. In an open loop, each request comes from a random one of them.`,
  think: `Think time
    The mean time between a response and the same user’s next request, in a closed loop.`,
  arrivals: `Arrivals
    Poisson: the gaps between requests and the think times are random and exponentially distributed. Even: they are all equal.`,
  startAfter: `Load starts after
    The time at which the load begins.`,
  rampUp: `Ramp-up time
    The rate or the number of users grows from zero over this time.`,
  burstRate: `Burst rate
    The request rate during a burst, in an open or paced loop. With 0 there are no bursts.`,
  burstEvery: `Burst interval
    The time from the start of one burst to the start of the next.`,
  burstFor: `Burst length
    How long each burst lasts.`,
  office: `Users behind one address
    The share of users who are behind one NAT gateway, and all have the address ${OFFICE_ADDRESS}.`,
  sessionLength: `Requests per session
    A user starts a new session, without a cookie, after this many requests. With 0 a session never ends.`,
  keys: `Keys
    The number of different keys. A request for key k7 has the URI /k7.`,
  keyDistribution: `Key popularity
    Uniform: all keys are equally popular. Zipf: a few keys get most requests, with the exponent 0.99 that YCSB uses.`,
  writes: `Writes
    The share of requests that use POST instead of GET.`,
  clientTimeout: `Client timeout
    How long a client waits for the response to one attempt.`,
  clientDeadline: `Client deadline
    The time limit for a request with all its retries. With 0 there is none.`,
  clientCancels: `Cancel on timeout
    When an attempt times out, the client cancels it, so that a server can remove it from its queue.`,
  clientRetries: `Client retries
    How often a client repeats a request after a timeout, a refusal or an error. It repeats writes too.`,
  clientBackoff: `Client backoff
    The pause before the first retry. It doubles for each further one.`,
  clientMaxBackoff: `Longest client backoff
    The pause before a retry stops doubling at this length.`,
  clientJitter: `Backoff jitter
    A client waits for a random part of each pause, so that retries do not arrive in waves.`,
  clientRetryBudget: `Client retry budget
    Limits retries to this share of the requests, plus a reserve of ${RETRY_RESERVE}. With 0 there is no budget.`,
  clientBreaker: `Circuit breaker threshold
    A client stops sending when this share of its last ${BREAKER_WINDOW} attempts has failed. With 0 there is no circuit breaker.`,
  clientBreakerOpenFor: `Circuit breaker pause
    How long an open circuit breaker refuses requests before it lets one through as a trial.`,
  serviceTime: `Service time
    The mean time that one worker needs for a request. It is a setting, not a measurement of a real product.`,
  serviceDistribution: `Service time distribution
    Constant, uniform from half to one and a half times the mean, exponential, or log-normal with a long tail.`,
  workers: `Workers per server
    The number of requests that a server can work on at the same time.`,
  queueLimit: `Server queue limit
    A server refuses new requests while this many are waiting. With 0 the queue is unbounded.`,
  queueOrder: `Server queue order
    Which request a free worker takes. Adaptive LIFO takes the newest while at least ${CONGESTED_LENGTH} are waiting. CoDel takes the oldest, but drops it after ${ms(CODEL_MS.long)}, or after ${ms(CODEL_MS.short)} under sustained load.`,
  dropExpired: `Drop expired requests
    A server does not start work on a request whose sender has already stopped waiting.`,
});

/** English defines the keys that every language must have. */
export type LoadStrings = typeof loadEnglish;

export const loadEnglish = {
  notes,
  settings,
  values: {
    open: 'open loop',
    closed: 'closed loop',
    paced: 'paced',
    poisson: 'Poisson',
    even: 'even',
    uniform: 'uniform',
    zipf: 'Zipf',
    constant: 'constant',
    exponential: 'exponential',
    lognormal: 'log-normal',
    fifo: 'oldest first (FIFO)',
    lifo: 'newest first (LIFO)',
    'adaptive-lifo': 'adaptive LIFO',
    codel: 'CoDel',
    deadline: 'earliest deadline first',
  },
  timers: { load: 'next request or timeout', work: 'end of work' },
  rules: titledTexts<GeneratorRule>({
    'request-timeout': `Time out every request
      A client stops waiting for a response after its timeout. Without this rule, a lost request stays open forever.`,
    'discard-late-responses': `Discard late responses
      A client ignores the response to an attempt that it has given up. Without this rule, a user can get several responses to one request.`,
    'client-retry-budget': `Keep to the client’s retry budget
      A client retries only while its budget lasts. Without this rule, retries can multiply the load on overloaded servers.`,
  }),
  properties: propertyTexts<LoadPropertyParams>(
    {
      RequestsAccountedFor: `Every request is accounted for
        Every request succeeds, is refused, fails or times out within the time that the client’s settings allow.`,
      AtMostOneResponse: `At most one response
        A user gets at most one result for a request, however often it was sent.`,
      ClientRetryBudgetKept: `Clients keep their retry budget
        In any period, a client’s retries do not exceed the budget’s share of its requests plus the reserve.`,
      LittlesLaw: `Little’s law
        The mean number of open requests equals the request rate times the mean time that a request is open.`,
    },
    {
      RequestsAccountedFor: ({ node, id, limit, expected, actual }) =>
        id === null
          ? `${node} has ${groupedQuantity(actual, 'open request')}, but ${formatNumber(expected)} began and did not end.`
          : `Request ${id} is still open after more than ${ms(limit)}.`,
      AtMostOneResponse: ({ node, id }) => `${node} gives its user a second result for request ${id}.`,
      ClientRetryBudgetKept: ({ node, id, budget }) =>
        `${node} retries request ${id} although its budget of ${budget}% is used up.`,
      LittlesLaw: ({ node, area, latencies }) =>
        `The requests of ${node} were open for ${ms(area)} in total, but their latencies add up to ${ms(latencies)}.`,
    },
  ),
  conditions: {
    'client-clock': (node) => `after the clock of ${node ?? 'a client'} was changed`,
    'no-client-retry-budget': () => 'without a retry budget',
  } satisfies { readonly [kind in LoadCondition]: (node: string | null) => string },
};
