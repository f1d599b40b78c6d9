/** The guides for load balancing. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { balancerGuideStrings } from '#protocols/balancer/strings/en-guides.ts';

/** A run under load has too many messages to play each one slowly. */
const quickly = (when: string, within = 3) => ({ when, within });

const SUCCESS = 'note load-ends outcome=ok';
const LEAST_CONNECTIONS = 'set algorithm least-connections';
const BOUNDED_QUEUE = 'set queueLimit 5';
const OPEN_LOOP = 'set loop open';

export const balancerGuides = defineGuides(balancerGuideStrings, {
  'three-users': {
    stops: {
      firstSent: 'note load-sends id=c1.1',
      firstPicked: 'note picks-server id=c1.1',
      thirdPicked: 'note work-starts s3',
      queued: 'note work-queued s1',
      firstDone: 'note load-ends id=c1.1 latency=140',
      fourthDone: 'note load-ends id=c1.2 latency=165',
    },
    tasks: {
      crashNext: {
        does: 'crash s2; request c2 get /',
        stops: { picked: 'note picks-server id=c2.2 server=s2', failed: 'note load-ends id=c2.2' },
      },
    },
    next: { slowServer: 'balancer/slow-server', healthChecks: 'balancer/health-checks' },
  },
  weights: {
    stops: {
      first: 'note picks-server id=c1.1 server=s3',
      round: quickly('note picks-server id=c1.6 server=s3', 5),
      twoRounds: quickly('note picks-server id=c1.12 server=s3'),
    },
    tasks: {
      haproxy: { does: 'set product haproxy', stops: { round: quickly('note picks-server id=c1.6 server=s2') } },
    },
    next: { slowServer: 'balancer/slow-server' },
  },
  'slow-server': {
    question: {
      before: 'growing',
      options: { staysShort: 'else', grows: 'note work-queued s2 waiting=10' },
      rightWith: { staysShort: { changes: LEAST_CONNECTIONS, when: 'time 5s' } },
    },
    stops: {
      steady: quickly('time 900ms'),
      slowed: 'note work-slowdown s2',
      growing: quickly('note work-queued s2 waiting=10', 4),
      long: quickly('time 7500ms'),
    },
    tasks: {
      leastConnections: {
        does: LEAST_CONNECTIONS,
        stops: { balanced: quickly('note picks-server id=c1.85 reason=least-connections', 6) },
      },
    },
    next: { failingFast: 'balancer/failing-fast', retryStorm: 'balancer/retry-storm' },
  },
  'health-checks': {
    stops: {
      crashed: quickly('down s2'),
      firstCheck: quickly('note check-fails server=s2'),
      markedDown: quickly('note marks-down server=s2'),
      markedUp: quickly('note marks-up server=s2'),
    },
    tasks: {
      retry: {
        does: 'set tries 2',
        stops: { retried: quickly('note retries-request'), markedDown: quickly('note marks-down server=s2') },
      },
    },
    next: { drain: 'balancer/drain-or-kill', retryStorm: 'balancer/retry-storm' },
  },
  'retry-storm': {
    question: {
      before: 'wasted',
      options: {
        soon: { comes: SUCCESS, between: [3_000, 5_000] },
        later: { comes: SUCCESS, between: [5_001, 9_000] },
        never: 'else',
      },
      rightWith: {
        soon: { changes: BOUNDED_QUEUE, when: 'time 5s' },
        later: { changes: 'set clientRetries 0', when: 'time 7s' },
      },
    },
    stops: {
      steady: quickly('time 900ms'),
      paused: 'does pause s3',
      retrying: quickly('note load-sends attempt=2'),
      resumed: quickly('does resume s3'),
      wasted: quickly('time 4s'),
      stuck: quickly('time 9s', 5),
    },
    tasks: {
      backoff: { does: 'set clientBackoff 200', stops: { stillStuck: quickly('note load-backs-off id=c1.95', 6) } },
      boundedQueue: { does: BOUNDED_QUEUE, stops: { recovered: quickly('note load-ends id=c1.105 outcome=ok', 6) } },
    },
    next: { cures: '#load', failingFast: 'balancer/failing-fast' },
  },
  'failing-fast': {
    stops: { failing: quickly('note sets-fault s2'), attracted: quickly('time 5s', 5) },
    tasks: {
      passiveChecks: {
        does: 'set maxFails 3',
        stops: { ejected: quickly('note ejects-server server=s2'), healthy: quickly('time 4s') },
      },
    },
    next: { staleLoad: 'balancer/stale-load' },
  },
  'stale-load': {
    stops: {
      reported: quickly('time 1550ms'),
      herd: quickly('broken NoHerding'),
      queued: quickly('time 2950ms'),
      movedOn: quickly('time 3800ms'),
    },
    tasks: {
      countOwn: {
        does: 'rule count-own-requests on',
        stops: { even: quickly('note picks-server id=c1.58 server=s3', 5) },
      },
    },
    next: { office: 'balancer/office' },
  },
  'drain-or-kill': {
    stops: {
      busy: quickly('time 2400ms'),
      killed: 'note load-ends outcome=failed',
      markedDown: quickly('note marks-down server=s2'),
    },
    tasks: {
      drain: {
        does: 'at 1200 request lb1 drain s2',
        stops: {
          draining: quickly('note drains-server'),
          drained: quickly('note server-drained'),
          stopped: quickly('time 3s'),
        },
      },
    },
    next: { twoLayers: 'balancer/two-layers' },
  },
  office: {
    stops: { hashed: 'note picks-server', lopsided: quickly('time 2s', 4), overloaded: quickly('time 5500ms') },
    tasks: {
      cookies: {
        does: 'set algorithm round-robin; set sticky cookie',
        stops: { returning: quickly('note picks-server reason=sticky'), even: quickly('time 5s', 5) },
      },
    },
    next: { omission: 'balancer/coordinated-omission' },
  },
  'coordinated-omission': {
    question: {
      before: 'slow',
      options: { one: 'note load-ends id=c1.12 latency=50', twenty: 'note load-ends id=c1.12 latency=1940' },
      rightWith: { twenty: OPEN_LOOP },
    },
    stops: {
      steady: quickly('note load-ends id=c1.9'),
      stalled: 'does pause s1',
      resumed: 'does resume s1',
      slow: 'note load-ends id=c1.11 latency=2030',
      hidden: 'note load-ends id=c1.12 latency=50',
    },
    tasks: {
      openLoop: {
        does: OPEN_LOOP,
        stops: { queued: quickly('time 2950ms', 4), recorded: quickly('note load-ends id=c1.12 latency=1940') },
      },
    },
    next: { loadTest: '#load' },
  },
  'two-layers': {
    stops: {
      spread: 'note work-starts',
      crashed: quickly('down lb1'),
      retried: quickly('note retries-request edge'),
      markedDown: quickly('note marks-down edge'),
    },
    next: { loadTest: '#load' },
  },
});
