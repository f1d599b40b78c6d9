/** What the random tests of lock services on Raft have alike. */
import type { Rng } from '#base/rng.ts';
import type { RandomTests } from '#model/random-test.ts';
import type { Fault } from './random-tests.ts';

export function raftCluster(rng: Rng) {
  const electionTimeout = rng.pick([150, 300, 400, 400]);
  const snapshotEvery = rng.pick([0, 8, 64]);
  return {
    servers: rng.pick([1, 3, 3, 3, 3, 5]),
    config: { electionTimeout, heartbeat: electionTimeout / 2, snapshotEvery },
  };
}

/** The resource restarts just before a paused client goes on, so that no other client has shown it a token since. */
export const pauseUntilRestart: Fault = ({ rng, clients, resource }) => {
  const client = rng.pick(clients);
  return [[`pause ${client}`], [`crash ${resource}`, `restart ${resource}`, `resume ${client}`]];
};

/** A torn step may lose the claims of an entry, and after a snapshot no server would make them again. */
export function withoutTornSnapshots(tests: RandomTests): RandomTests {
  return (seed, off) => {
    const test = tests(seed, off);
    const { scenario } = test;
    return test.tears ? { ...test, scenario: { ...scenario, config: { ...scenario.config, snapshotEvery: 0 } } } : test;
  };
}
