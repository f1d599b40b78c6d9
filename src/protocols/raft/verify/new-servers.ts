/** Starts new servers during a random test, makes members of them, and gives them their share of its faults. */
import { Rng } from '#base/rng.ts';
import { CATEGORY, type Choice } from '#model/choice.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { RandomTest } from '#model/random-test.ts';
import type { Planned, Scenario } from '#model/trace.ts';

const NAMES = ['new-1', 'db.new2', 'n9'];

export function withNewServers(test: RandomTest, seed: number): RandomTest {
  const rng = new Rng(seed * 7919 + 41);
  const calm = test.scenario.plan.findLast(([, { type }]) => CATEGORY[type] === 'fault')?.[0] ?? test.until / 2;
  const names = NAMES.slice(0, 1 + rng.below(NAMES.length));
  return { ...test, scenario: names.reduce((scenario, name) => withServer(rng, scenario, name, calm), test.scenario) };
}

/** Nothing happens to the server after `calm`, when the test's own faults end. */
function withServer(rng: Rng, scenario: Scenario, node: NodeId, calm: Millis): Scenario {
  const start = 1 + rng.below(Math.ceil(calm / 2));
  const later = (from: Millis): Millis => from + rng.below(Math.max(1, Math.ceil((calm - from) / 2)));
  const client = rng.pick(scenario.clients);
  const request = (at: Millis, command: string): Planned => [at, { type: 'request', node: client, command }];
  // A request that comes too early is refused, and no copy of it may succeed later.
  const early = rng.once(3) ? [request(rng.below(start), `add ${node}`)] : [];
  const asked = later(start);
  const changes = commandsFor(rng, scenario, node).map((command) => request(asked, command));
  const outages = Array.from({ length: rng.below(3) }, (): readonly Planned[] => {
    const at = later(start);
    const [begins, ends] = outageOf(rng, node);
    return [
      [at, begins],
      [later(at), ends],
    ];
  });
  const plan: readonly Planned[] = [
    ...scenario.plan.map(([at, choice]): Planned => [at, at > start ? onOneSide(rng, choice, node) : choice]),
    [start, { type: 'server', node, to: rng.pick(scenario.servers) }],
    ...early,
    ...changes,
    ...outages.flat(),
    ...(rng.once(2) ? [request(later(asked), `transfer ${node}`)] : []),
  ];
  return { ...scenario, plan: plan.toSorted(([a], [b]) => a - b) };
}

/** Adds the server, or replaces an old one in either order or in a single change. */
function commandsFor(rng: Rng, { servers }: Scenario, node: NodeId): readonly string[] {
  const old = rng.pick(servers);
  return rng.pick([
    [`add ${node}`],
    [`learner ${node}`, `add ${node}`],
    [`remove ${old}`, `add ${node}`],
    [`add ${node}`, `remove ${old}`],
    [`members ${servers.with(servers.indexOf(old), node).join()}`],
  ]);
}

function outageOf(rng: Rng, node: NodeId): readonly [begins: Choice, ends: Choice] {
  if (rng.once(3))
    return [
      { type: 'pause', node },
      { type: 'resume', node },
    ];
  return [
    { type: 'crash', node, lose: rng.below(4) },
    { type: 'restart', node },
  ];
}

/** A server that no group names would connect the sides of a partition. */
function onOneSide(rng: Rng, choice: Choice, node: NodeId): Choice {
  if (choice.type !== 'partition') return choice;
  const side = rng.below(choice.groups.length);
  return { ...choice, groups: choice.groups.with(side, [...choice.groups[side]!, node]) };
}
