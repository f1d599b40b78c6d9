/** The titles and descriptions of the load tests and their variants. */
import { defineStrings } from '#model/language.ts';
import type { ExperimentId, VariantId } from '#protocols/balancer/scenarios/experiments.ts';
import { scenarioTexts } from '#protocols/shared/kit/strings/texts.ts';

export const experimentStrings = defineStrings(
  'balancer-experiments',
  scenarioTexts<ExperimentId | VariantId | `${Exclude<ExperimentId, 'single-queue'>}/main`>({
    'slow-server': `One slow server
      For 8 s, s2 takes three times as long. Round robin still sends it a third of the requests, so its queue grows.`,
    'retry-storm': `A retry storm and its cures
      All servers pause for one second. Users retry twice after 300 ms, and their retries keep the healthy servers overloaded.`,
    'failing-fast': `A server that fails fast
      For 10 s, s2 returns errors immediately. It always looks idle, so least connections sends it more than its share.`,
    'stale-load': `Herding on stale load
      The balancer learns the servers’ load only twice per second. In between, it sends every request to the same server.`,
    'drain-or-kill': `Drain or kill
      s2 is stopped while it has requests in progress. They fail, and so do new ones until the health checks notice.`,
    office: `An office behind one address
      Over half of the users share one address, so a source hash sends them all to the same server.`,
    'coordinated-omission': `Coordinated omission
      A benchmark tool waits for each response. When the server stalls for 1 s, the tool records only one slow request.`,
    stalls: `Stalls and tail latency
      Each server stalls once for 600 ms, as in a garbage collection. The median hardly changes, but the 99th percentile does.`,
    ramp: `A ramp past the capacity
      The load rises to 200 requests per second, but the servers can handle only 150. Soon every response arrives too late.`,
    'single-queue': `One queue against theory (M/M/1)
      One server takes 10 ms on average and is 80% busy. Theory predicts a mean of 50 ms, which longer runs approach.`,
    'slow-server/main': `Round robin
      The servers take turns, whatever their load.`,
    'retry-storm/main': `No cure
      Users retry at once.`,
    'failing-fast/main': `Least connections
      The balancer has no health checks.`,
    'stale-load/main': `Least connections
      The balancer relies on the last report.`,
    'drain-or-kill/main': `Kill
      s2 is stopped without warning.`,
    'office/main': `Source hash
      The address decides the server.`,
    'coordinated-omission/main': `Waiting tool
      The tool has one request open at a time.`,
    'stalls/main': `Round robin
      The servers take turns, whatever their load.`,
    'ramp/main': `Unbounded queues
      The servers accept every request.`,
    'round-robin': `Round robin
      The servers take turns, whatever their load.`,
    'least-connections': `Least connections
      The balancer picks the server with the fewest open requests.`,
    'two-choices': `Power of two choices
      The balancer compares two random servers and picks the less busy one.`,
    'peak-ewma': `Peak EWMA
      The balancer compares two random servers by their recent latency and open requests.`,
    backoff: `Backoff with jitter
      Users wait a random time before each retry. They still send as many.`,
    'retry-budget': `Retry budget
      Retries may add at most 10% to the load.`,
    'bounded-queue': `Bounded queues
      A server refuses a request at once if 10 are already waiting.`,
    'newest-first': `Newest first, with deadlines
      Servers start with the newest request, and drop those that have expired.`,
    'circuit-breaker': `Circuit breaker
      The client stops sending for a second when half of its recent requests have failed.`,
    'passive-checks': `Passive health checks
      The balancer ejects a server after three failed requests.`,
    'active-checks': `Active health checks
      The balancer sends each server a test request twice per second.`,
    'count-own-requests': `Count own requests
      The balancer adds the requests that it has sent since the last report.`,
    'drain-first': `Drain first
      The balancer stops sending requests to s2 one second before s2 is stopped.`,
    'balancer-retries': `Retry on another server
      The balancer repeats a failed GET request once.`,
    cookie: `Sticky cookies
      Each user is assigned a server in turn, and a cookie keeps the user there.`,
    'open-loop': `Open loop
      The tool sends each request on time, without waiting for earlier ones.`,
    hedging: `Hedged requests
      After 80 ms without a response, the balancer also sends the request to another server.`,
  }),
);
