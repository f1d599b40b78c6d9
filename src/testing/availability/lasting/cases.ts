/** Lists sequences of a user's actions, and checks a cluster in which they are left in place. */
import { assemble } from '#app/share/scenario.ts';
import { hashOfText } from '#base/prng.ts';
import { Rng } from '#base/rng.ts';
import { partsOf } from '#library/scenario-parts.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import { print } from '#model/text.ts';
import { ImpossibleAction, Trial, TrialFailure } from '#testing/availability/trial.ts';
import { isInSample, sample } from '#testing/vitest/sample.ts';
import { actionsIn, extremesIn, kindOf } from './actions.ts';
import type { Cluster } from './clusters.ts';
import { expectFewMessages, expectService, measureRate, SETTLE_MS } from './service.ts';

/** The short gap falls within the first request, and the long one outlasts the timeouts. */
export const GAPS = ['wait 25ms', 'wait 2500ms'];
const SEQUENCES = 120;
const ONE_IN = 20;

export class LastingFaults {
  /** How many cases ran, and how many of them required service. */
  cases = 0;
  served = 0;
  readonly failures: string[] = [];
  private readonly cluster: Cluster;
  private readonly start: Trial;
  private readonly healthyRate: number;

  constructor(plugin: ProtocolPlugin, cluster: Cluster, uncorrected: readonly string[] = []) {
    this.cluster = cluster;
    this.start = startOf(plugin, cluster, uncorrected);
    this.healthyRate = measureRate(this.start.fork().wait(SETTLE_MS), SETTLE_MS);
  }

  tryActions(actions: readonly string[]): void {
    this.attempt(() => this.check(after(this.start, actions), actions));
  }

  trySingles(): void {
    const cases = [
      ...GAPS.flatMap((gap) => actionsIn(this.start, this.cluster).map((action) => [gap, action] as const)),
      ...extremesIn(this.start).map((action) => [GAPS[0]!, action] as const),
    ];
    const chosen = sample(this.cluster.subject, cases, {
      oneIn: ONE_IN,
      name: String,
      groups: ([, action]) => [kindOf(action)],
    });
    for (const actions of chosen) this.tryActions(actions);
  }

  /** The pairs are split in two halves, to keep each test short. */
  tryPairs(gap: string, half: number, seed: number): void {
    const { cluster } = this;
    const start = after(this.start, [gap]);
    for (const first of actionsIn(start, cluster).filter((_, index) => index % 2 === half % 2))
      this.attempt(() => {
        const between = after(start, [first, gap]);
        for (const second of actionsIn(between, cluster)) {
          const actions = [gap, first, gap, second];
          const name = actions.join();
          if (hashOfText(name, seed) % cluster.onePairIn === 0 && isInSample(cluster.subject, name, ONE_IN))
            this.attempt(() => this.check(after(between, [second]), actions));
        }
      });
  }

  /** Tries three to five actions in a row. Each kind of action is equally likely. */
  trySequences(seed: number): void {
    const seeds = Array.from({ length: SEQUENCES }, (_, index) => seed + index);
    for (const rng of sample(this.cluster.subject, seeds, { oneIn: ONE_IN }).map((one) => new Rng(one)))
      this.attempt(() => {
        let trial = this.start;
        const actions: string[] = [];
        for (let left = 3 + rng.below(3); left > 0; left -= 1) {
          trial = after(trial, [rng.pick(GAPS)]);
          const possible = actionsIn(trial, this.cluster);
          const kind = rng.pick([...new Set(possible.map(kindOf))]);
          actions.push(rng.pick(possible.filter((action) => kindOf(action) === kind)));
          trial = after(trial, actions.slice(-1));
        }
        this.check(trial, actions);
      });
  }

  private check(trial: Trial, actions: readonly string[]): void {
    this.cases += 1;
    if (expectService(trial.wait(SETTLE_MS), this.cluster, actions)) this.served += 1;
    expectFewMessages(trial, this.healthyRate);
  }

  private attempt(steps: () => void): void {
    try {
      steps();
    } catch (error) {
      if (!(error instanceof TrialFailure)) throw error;
      if (!(error instanceof ImpossibleAction)) this.failures.push(error.message);
    }
  }
}

function after(trial: Trial, actions: readonly string[]): Trial {
  return trial.fork().act(...actions.flatMap((action) => action.split('; ')));
}

/** The cluster at the moment in which the first scenario's first request is sent. */
function startOf(plugin: ProtocolPlugin, { parts }: Cluster, uncorrected: readonly string[]): Trial {
  const first = plugin.scenarios[0]!.scenario;
  const { scenario, loadErrors } = assemble(plugin, {
    ...(parts ?? partsOf(first)),
    clients: 2,
    plan: [],
    uncorrected,
  });
  if (loadErrors.length > 0) throw new Error(JSON.stringify(loadErrors));
  const trial = new Trial(pluginFor(plugin, scenario), scenario);
  const story = first.plan.slice(0, first.plan.findIndex(([, { type }]) => type === 'request') + 1);
  if (parts !== undefined) return trial.wait(1_000).act(print(story.at(-1)![1]).replace(/>\w+/, ''));
  for (const [at, choice] of story) trial.wait(at - trial.now).act(print(choice));
  return trial;
}
