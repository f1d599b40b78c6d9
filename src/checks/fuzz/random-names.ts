/** Gives a random test's servers the kinds of names that real ones have. */
import { Rng } from '#base/rng.ts';
import type { RandomTest } from '#model/random-test.ts';
import { renameScenario } from '#model/rename-scenario.ts';

/** Most of them sort in another order than the scenario's. The longest has as many characters as a name may have. */
const STYLES: readonly ((place: number) => string)[] = [
  (place) => `fra-${place + 1}`,
  (place) => `zk${20 - place}.prod`,
  (place) => `10.0.2.${20 - place}`,
  (place) => `db_${(35 - place).toString(36)}`,
  (place) => `etcd-prod-eu-central-1${(35 - place).toString(36)}.internal`,
];

/** Half of the seeds keep the usual names. */
export function withRandomNames(test: RandomTest, seed: number): RandomTest {
  const rng = new Rng(seed * 7919 + 41);
  if (rng.once(2)) return test;
  const style = rng.pick(STYLES);
  const names = new Map(test.scenario.servers.map((id, place) => [id, style(place)]));
  return { ...test, scenario: renameScenario(test.scenario, names) };
}
