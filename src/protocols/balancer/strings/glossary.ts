/** Glossary entries for load balancing. */
import { defineStrings } from '#model/language.ts';
import { glossary } from '#protocols/shared/kit/strings/glossary.ts';

const en = glossary({
  'load balancer, balancer, balancers':
    'A server that receives the users’ requests and passes each one to a server in its pool.',
  'attempt, attempts': 'One sending of a request by a client. A client that retries makes several attempts.',
  '[weight], weights': 'A server’s share of the requests, relative to the other servers.',
  'round robin': 'The servers take turns, however busy they are.',
  'least connections': 'Each request goes to the server with the fewest open requests for its weight.',
  'power of two choices, two choices': 'The balancer draws two servers at random and picks the less loaded one.',
  'peak EWMA': 'A moving average of a server’s latency that jumps up after a slow response and then decays.',
  'health check, health checks':
    'A test of whether a server works. An active check sends its own probes, and a passive one watches real requests.',
  'circuit breaker, breaker':
    'It stops requests to something that keeps failing. After a pause it lets one trial request through.',
  'ejected, ejection': 'Taken out of the pool for a while because requests to it failed.',
  'backup server, [backup]': 'A server that gets requests only while no regular server is available.',
  'drain, drains, draining, drained':
    'To stop giving a server new work while it finishes what it has, so that it can be shut down without errors.',
  'slow start': 'A returning server’s weight grows gradually, so that it is not flooded while it looks idle.',
  'sticky session, sticky sessions': 'All requests of one user’s session go to the same server.',
  'retry budget': 'A limit on retries as a share of all requests, so that failures cannot multiply the load.',
  'backoff, jitter':
    'Backoff is a growing pause before each retry. Jitter makes it random, so that retries do not arrive together.',
  'retry storm, metastable failure':
    'Retries overload the servers, which causes more timeouts and retries, even after the original cause is gone.',
  'hedge, hedges, hedging, hedged': 'To send a copy of a slow request to a second server and use the first response.',
  'deadline, deadlines':
    'The time after which the sender no longer waits, so that further work on the request is wasted.',
  'load shedding': 'Rejecting some requests quickly so that the others can be served in time.',
  'herding, herd': 'Many requests go to the same server because an old report said that it was idle.',
  'service time': 'How long a server works on a request, without the time that the request waits in the queue.',
  'tail latency, p99': 'The latency of the slowest requests. 99% of the requests are at least as fast as p99.',
  'open loop, closed loop':
    'In an open loop, requests arrive whatever happens to earlier ones. In a closed loop, each user waits for a response first.',
  'coordinated omission':
    'A benchmark that waits for a stalled server does not send the requests that would have been slow, so its percentiles look too good.',
});

export const balancerGlossary = defineStrings('balancerGlossary', en);
