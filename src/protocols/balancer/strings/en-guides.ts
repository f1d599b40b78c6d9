/** The English texts of the guides. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  'three-users': {
    stops: {
      firstSent: 'c1 sends its first request. Users know only the balancer, lb1, and not the servers behind it.',
      firstPicked: 'lb1 uses round robin: the servers take turns. The first request goes to s1.',
      thirdPicked: 'The next two go to s2 and s3. Each server needs 100 ms per request.',
      queued: 'The fourth request goes to s1 again. s1 is still busy, so the request waits in its queue.',
      firstDone: 'c1 gets its first response after 140 ms: 100 ms of work and 40 ms on the network.',
      fourthDone: 'The fourth request took 165 ms. The extra 25 ms were spent in the queue.',
    },
    tasks: {
      crashNext: {
        ask: 'It is s2’s turn next. Crash s2, and send another request.',
        button: 'Crash s2 and send',
        stops: {
          picked: 'lb1 still picks s2. It has no health checks, so it does not avoid the crashed server.',
          failed: 'c2 gets an error, although two servers are idle.',
        },
      },
    },
    saw: [
      'Latency is the time for the work, the network and the queue.',
      'Plain round robin ignores the state of the servers.',
    ],
    next: { slowServer: 'One slow server', healthChecks: 'Health checks' },
  },
  weights: {
    stops: {
      first: 'The weights are 1, 2 and 3. nginx starts with the heaviest server, s3.',
      round: 'Of six requests, s1 got one, s2 two and s3 three. The order was 3, 2, 1, 3, 2, 3.',
      twoRounds:
        'The pattern repeats. nginx spreads each server’s turns over the round instead of sending them together.',
    },
    tasks: {
      haproxy: {
        ask: 'Run the same requests through HAProxy.',
        button: 'Use HAProxy',
        stops: { round: 'HAProxy keeps the same shares, but its order is 3, 2, 3, 1, 3, 2.' },
      },
    },
    saw: ['Weights determine each server’s share. The exact order depends on the product.'],
    next: { slowServer: 'One slow server' },
  },
  'slow-server': {
    question: {
      ask: 'Together, the servers still have enough capacity. What happens to the queue at s2?',
      options: { staysShort: 'It stays short', grows: 'It keeps growing' },
      rightWith: { staysShort: 'With least connections, s2 gets fewer requests, and its queue stays short.' },
    },
    stops: {
      steady: 'About 18 requests arrive per second, and each server can handle 10. Round robin spreads them evenly.',
      slowed: 's2 becomes four times slower. It can now handle only 2.5 requests per second.',
      growing: 's2 still gets every third request, about 6 per second. Ten are already waiting.',
      long: 'Requests at s2 now take over 3 s, while s1 and s3 are often idle.',
    },
    tasks: {
      leastConnections: {
        ask: 'Run again, and let the balancer pick the server with the fewest open requests.',
        button: 'Use least connections',
        stops: { balanced: 'Requests stay open longer at s2, so it gets fewer of them. No long queue forms.' },
      },
    },
    saw: [
      'Round robin gives each server the same number of requests, however long they take.',
      'Counting open requests adapts to slow servers.',
    ],
    next: { failingFast: 'When least connections backfires', retryStorm: 'A retry storm' },
  },
  'health-checks': {
    stops: {
      crashed: 'lb1 checks each server every 500 ms. Now s2 crashes.',
      firstCheck: 's2 fails a check. One failure could be a glitch, so lb1 keeps sending it requests.',
      markedDown: 'After three failed checks, lb1 marks s2 as down. Until now, every request sent there has failed.',
      markedUp: 's2 has restarted and passed two checks, so it gets requests again.',
    },
    tasks: {
      retry: {
        ask: 'Run again, and let the balancer try a second server when a request fails.',
        button: 'Allow two tries',
        stops: {
          retried: 'The request failed at s2, so lb1 tries another server.',
          markedDown: 's2 is marked down at the same time as before, but no user has seen an error.',
        },
      },
    },
    saw: ['Health checks take time to notice a failure. Retries hide the errors in between.'],
    next: { drain: 'Drain or kill', retryStorm: 'When retries make things worse' },
  },
  'retry-storm': {
    question: {
      ask: 'The servers are healthy again. When will requests succeed again?',
      options: { soon: 'Within 2 s', later: 'After 2 to 6 s', never: 'Not within 6 s' },
      rightWith: {
        soon: 'If each queue holds at most five requests, the servers recover at once.',
        later: 'Without retries, the servers need over two seconds to clear the backlog, and then recover.',
      },
    },
    stops: {
      steady: 'Users send 22 requests per second, and the servers can handle 30. Everything succeeds.',
      paused: 'All three servers pause for two seconds.',
      retrying: 'A user waits 800 ms and then tries again, up to twice. The earlier attempt stays in the queue.',
      resumed: 'The servers resume. The cause of the trouble is gone.',
      wasted: 'Each request waits so long that its user has given up. The servers’ work is wasted.',
      stuck:
        'Every request is now sent three times, which exceeds the capacity. The queues grow, and nothing succeeds.',
    },
    tasks: {
      backoff: {
        ask: 'Run again, and let users wait a random time before each retry.',
        button: 'Add backoff with jitter',
        stops: { stillStuck: 'Still nothing succeeds. The retries come later, but there are just as many.' },
      },
      boundedQueue: {
        ask: 'Now let each server refuse requests when five are already waiting.',
        button: 'Limit the queues',
        stops: { recovered: 'The servers refused the backlog. Accepted requests finish in time, so the retries stop.' },
      },
    },
    saw: [
      'Retries can sustain an overload after its cause is gone. This is called a metastable failure.',
      'Refusing work early ends it. Backoff alone does not.',
    ],
    next: { cures: 'Compare the cures under load', failingFast: 'A server that fails fast' },
  },
  'failing-fast': {
    stops: {
      failing: 's2 breaks. From now on, it responds to every request with an immediate error.',
      attracted: 's2 finishes each request at once, so it looks idle. It now gets about half of the requests.',
    },
    tasks: {
      passiveChecks: {
        ask: 'Run again, and let the balancer eject a server after three errors.',
        button: 'Eject after three errors',
        stops: {
          ejected: 'After its third error, s2 is ejected.',
          healthy: 's1 and s3 now get all requests, and no more have failed.',
        },
      },
    },
    saw: ['A server that fails quickly looks fast. A balancer that watches the load must also watch for errors.'],
    next: { staleLoad: 'Herding on stale load' },
  },
  'stale-load': {
    stops: {
      reported: 'lb1 asks the servers for their load every 1.5 s. This time, s1 reports the lowest.',
      herd: 'Until the next report, s1 still looks least busy, so it gets every request.',
      queued: 's1 has a long queue, while s2 and s3 have nothing to do.',
      movedOn: 'The next report shows that s1 is overloaded, and all requests go to the others.',
    },
    tasks: {
      countOwn: {
        ask: 'Run again, and let the balancer add the requests that it has sent since each report.',
        button: 'Count own requests',
        stops: { even: 'Each pick now makes its server look busier, so the requests are spread evenly.' },
      },
    },
    saw: ['Always picking the least loaded server is harmful if the information is old.'],
    next: { office: 'An office behind one address' },
  },
  'drain-or-kill': {
    stops: {
      busy: 'Requests take about 800 ms here, so each server has several in progress.',
      killed: 's2 is stopped for an upgrade. The requests that it was working on fail.',
      markedDown: 'New requests to s2 also failed, until the health checks marked it as down.',
    },
    tasks: {
      drain: {
        ask: 'Run again, and tell the balancer to drain s2 before it is stopped.',
        button: 'Drain s2 first',
        stops: {
          draining: 'lb1 sends no new requests to s2, but lets the current ones finish.',
          drained: 's2 has finished its last request. Now it is safe to stop.',
          stopped: 's2 is stopped, and no request has failed.',
        },
      },
    },
    saw: ['Health checks react after requests have failed. For a planned stop, drain the server first.'],
    next: { twoLayers: 'When a balancer crashes' },
  },
  office: {
    stops: {
      hashed: 'lb1 hashes each user’s address, so that a user always reaches the same server.',
      lopsided: 'Most users are in one office and share its address. They all reach s1.',
      overloaded: 's1 is overloaded, although the three servers together have plenty of capacity.',
    },
    tasks: {
      cookies: {
        ask: 'Run again, and keep each user on one server with a cookie instead.',
        button: 'Use sticky cookies',
        stops: {
          returning: 'New users are assigned in turn. This one has been here before, so its cookie names the server.',
          even: 'Each user still keeps to one server, but the office is now spread over all three.',
        },
      },
    },
    saw: ['A source hash spreads addresses, not users. Many users can share one address.'],
    next: { omission: 'How a benchmark hides a stall' },
  },
  'coordinated-omission': {
    question: {
      ask: 'Twenty requests were due during the stall. How many slow requests will the tool record?',
      options: { one: 'Just one', twenty: 'About twenty' },
      rightWith: { twenty: 'An open loop sends every request on time, so it records all the waits.' },
    },
    stops: {
      steady: 'c1 is a benchmark tool. It sends ten requests per second, but waits for each response first.',
      stalled: 's1 stalls for two seconds.',
      resumed: 's1 resumes. The tool has sent only one request during the stall, and is now far behind its schedule.',
      slow: 'The tool records 2,030 ms for that request.',
      hidden: 'It records 50 ms for the next one. Counted from when it was due, it took 1,980 ms.',
    },
    tasks: {
      openLoop: {
        ask: 'Run again with a tool that sends each request on time, as independent users would.',
        button: 'Use an open loop',
        stops: {
          queued: 'This time, twenty requests pile up during the stall.',
          recorded: 'The second one is recorded with 1,940 ms. The results now show what users would have seen.',
        },
      },
    },
    saw: [
      'A tool that waits for responses takes fewer samples exactly when the system is slow.',
      'Use an open loop, or measure each latency from when the request was due.',
    ],
    next: { loadTest: 'Run a load test' },
  },
  'two-layers': {
    stops: {
      spread: 'The edge balancer hashes each user’s address to choose lb1 or lb2. They then choose a server.',
      crashed: 'lb1 crashes.',
      retried: 'The edge cannot connect to lb1, so it sends the request to lb2 instead.',
      markedDown: 'The health checks have marked lb1 as down. All requests now go directly to lb2.',
    },
    saw: [
      'A simple first layer lets the second layer fail or be upgraded. Each balancer counts only its own requests.',
    ],
    next: { loadTest: 'Run a load test' },
  },
} satisfies GuideTextTable;

export const balancerGuideStrings = defineStrings('balancerGuide', en);
