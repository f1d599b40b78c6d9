/** Code shared by the random tests of the Raft-based lock services. */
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

/**
 * The resource restarts just before a paused client resumes, so it has seen no other client's token since the restart.
 */
export const pauseUntilRestart: Fault = ({ rng, clients, resource }) => {
  const client = rng.pick(clients);
  return [[`pause ${client}`], [`crash ${resource}`, `restart ${resource}`, `resume ${client}`]];
};

/** A torn step may lose the claims of an entry, and after a snapshot no server would make them again. */
export function withoutTornSnapshots(tests: RandomTests): RandomTests {
  const changed: RandomTests = (seed, off) => {
    const test = tests(seed, off);
    const { scenario } = test;
    return test.tears ? { ...test, scenario: { ...scenario, config: { ...scenario.config, snapshotEvery: 0 } } } : test;
  };
  return Object.assign(changed, tests);
}
