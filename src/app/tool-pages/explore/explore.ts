/**
 * The state of the search form and the running search job. Only one job runs per page, because a search uses all
 * available cores. It keeps running while another view is shown.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { canonical } from '#base/fingerprint.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { FaultKind, Shape } from '#checks/fuzz/shape.ts';
import type { Millis, Plain, RuleId } from '#model/protocol.ts';
import { DEFAULT_VARIANT, type Bounds, type Setup } from '#model/search-config.ts';
import { startingBounds } from '#model/search-setups.ts';
import { isActive, type Job, type Order, type SearchRequest, type RunningSearch } from './job.ts';
import { isSearchRunning } from './search-status.ts';
import type { readShape } from './shape.ts';

export type { FaultKind };

/**
 * The form's contents. Only bounds and commands that differ from the plugin's defaults are stored. The request bound
 * follows from the commands.
 */
export interface ExploreDraft {
  readonly protocol: string;
  readonly kind: SearchRequest['kind'];
  readonly off: readonly RuleId[];
  /** The name of one of `SearchConfig.variants`, or `DEFAULT_VARIANT`. */
  readonly variant: string;
  /** Null for the plugin's default. */
  readonly servers: number | null;
  readonly clients: number | null;
  readonly bounds: Partial<Omit<Bounds, 'requests'>>;
  readonly commands: readonly string[] | null;
  readonly order: Order;
  readonly symmetry: boolean;
  readonly workers: number;
  readonly seed: number;
  readonly shape: ShapeDraft;
}

/** The form's constraints on random tests. Empty fields are chosen randomly from the seed. */
export interface ShapeDraft {
  readonly faults: readonly FaultKind[];
  readonly every: Millis | null;
  readonly settings: { readonly [key: string]: Plain };
  readonly plan: string;
}

export interface SearchState {
  readonly draft: ExploreDraft;
  readonly job: Job | null;
  /** The form's contents when the job started. */
  readonly searched: ExploreDraft;
}

/** Whether the form has changed since the job started. */
export function isOutdated({ draft, job, searched }: SearchState): boolean {
  return job !== null && JSON.stringify(draft) !== JSON.stringify(searched);
}

/** On most machines, two workers leave a core free for the page and the system. */
export const USUAL_WORKERS = 2;
export const MAX_WORKERS = 16;

const DRAFT: ExploreDraft = {
  protocol: '',
  kind: 'explore',
  off: [],
  variant: DEFAULT_VARIANT,
  servers: null,
  clients: null,
  bounds: {},
  commands: null,
  order: 'breadth',
  symmetry: true,
  workers: USUAL_WORKERS,
  seed: 1,
  shape: { faults: [], every: null, settings: {}, plan: '' },
};

/** Whether this is the form that a protocol starts with. */
export function isUntouched(draft: ExploreDraft, protocol: string): boolean {
  return JSON.stringify(draft) === JSON.stringify({ ...DRAFT, protocol });
}

/** Returns the setup for an exhaustive search, or null if the plugin does not support one. */
export function setupOf({ search }: ProtocolPlugin, draft: ExploreDraft): Setup | null {
  if (search === undefined) return null;
  const { off, variant } = draft;
  const usual = search.usual(off, variant);
  const setup = search.setup(draft.servers ?? usual.servers, draft.clients ?? usual.clients, off, variant);
  const bounds = startingBounds(setup);
  const commands = draft.commands ?? setup.commands.slice(0, bounds.requests);
  return { ...setup, commands, bounds: { ...bounds, ...draft.bounds, requests: commands.length } };
}

/** Returns the shape that a draft describes, along with any errors. */
export async function shapeOf(
  plugin: ProtocolPlugin,
  { faults, every, settings, plan }: ShapeDraft,
  isOld = false,
): Promise<ReturnType<typeof readShape>> {
  const { readShape: read } = await import('./shape.ts');
  return read(
    plugin,
    await plugin.randomTests(),
    {
      faults,
      every: every ?? undefined,
      settings,
      plan: plan.split('\n'),
    },
    isOld,
  );
}

class Exploration {
  readonly store: StoreApi<SearchState> = createStore<SearchState>(() => ({
    draft: DRAFT,
    job: null,
    searched: DRAFT,
  }));
  private work: RunningSearch | null = null;

  /** Updates the form. A running job is not affected. */
  change(change: Partial<ExploreDraft>): void {
    const { draft } = this.store.getState();
    this.store.setState({ draft: { ...draft, ...change } });
  }

  /** Shows the form of a link. The job of another form is stopped and removed, so that its result is not taken for the link's. */
  open(draft: ExploreDraft): void {
    if (canonical(draft) === canonical(this.store.getState().draft)) return;
    this.stop();
    this.store.setState({ draft, job: null });
  }

  /** Switches to another plugin, resetting the rules, bounds and commands. */
  turnTo(protocol: string, off: readonly RuleId[] = []): void {
    const {
      draft: { kind, order, symmetry, workers, seed, shape },
    } = this.store.getState();
    this.store.setState({
      draft: {
        ...DRAFT,
        kind,
        order,
        symmetry,
        workers,
        seed,
        protocol,
        off,
        shape: { ...shape, settings: {} },
      },
    });
  }

  /** Starts the job that the form describes, replacing the previous one. A form with a mistake starts none. */
  async start(plugin: ProtocolPlugin): Promise<void> {
    const { draft } = this.store.getState();
    const read = draft.kind === 'fuzz' ? await shapeOf(plugin, draft.shape) : null;
    this.stop();
    if (read?.loadErrors.length) return this.store.setState({ job: null });
    const request = requestOf(plugin, draft, read?.shape ?? null);
    if (request === null) return;
    this.store.setState({ job: begun(request), searched: draft });
    const { startSearch } = await import('./work.ts');
    const { job } = this.store.getState();
    // The job may have been replaced, stopped or paused while its code was loading.
    if (job?.request !== request || !isActive(job)) return;
    this.work = startSearch(request, (change) => this.updateFor(request, change));
    if (job.status === 'paused') this.work.pause();
  }

  pause(): void {
    this.work?.pause();
    this.updateWhile({ status: 'paused' }, 'running');
  }

  resume(): void {
    this.work?.resume();
    this.updateWhile({ status: 'running' }, 'paused');
  }

  /** Stops the job but keeps its results. */
  stop(): void {
    this.work?.stop();
    this.work = null;
    this.updateWhile({ status: 'stopped' }, 'running', 'paused');
  }

  /** Builds the state graph for the last job. */
  async draw(): Promise<void> {
    const { job } = this.store.getState();
    if (job?.request.kind !== 'explore' || job.graph === 'drawing') return;
    const { request } = job;
    this.updateFor(request, { graph: 'drawing' });
    try {
      const { stateGraphOf } = await import('./exploring.ts');
      this.updateFor(request, { graph: await stateGraphOf(request) });
    } catch (error) {
      this.updateFor(request, { graph: { why: error instanceof Error ? error.message : String(error) } });
    }
  }

  /** Checks whether the job's model can run forever without making progress. */
  async checkLiveness(): Promise<void> {
    const { job } = this.store.getState();
    if (job?.request.kind !== 'explore' || job.forever === 'asking') return;
    const { request } = job;
    this.updateFor(request, { forever: 'asking' });
    try {
      const { livenessOf } = await import('./liveness.ts');
      this.updateFor(request, { forever: await livenessOf(request) });
    } catch (error) {
      this.updateFor(request, { forever: { why: error instanceof Error ? error.message : String(error) } });
    }
  }

  private updateFor(request: SearchRequest, change: Partial<Job>): void {
    const { job } = this.store.getState();
    if (job?.request === request) this.store.setState({ job: { ...job, ...change } });
  }

  private updateWhile(change: Partial<Job>, ...during: readonly Job['status'][]): void {
    const { job } = this.store.getState();
    if (job !== null && during.includes(job.status)) this.store.setState({ job: { ...job, ...change } });
  }
}

export const exploration = new Exploration();
exploration.store.subscribe(({ job }) => isSearchRunning.setState(job?.status === 'running', true));

function requestOf(plugin: ProtocolPlugin, draft: ExploreDraft, shape: Shape | null): SearchRequest | null {
  const { kind, off, seed, order, symmetry, workers } = draft;
  const protocol = plugin.protocol.name;
  if (kind === 'fuzz') return { kind, protocol, off, seed, workers, shape };
  const setup = setupOf(plugin, draft);
  return setup === null ? null : { kind, protocol, setup, variant: draft.variant, order, symmetry, workers };
}

/** The job that the form describes, before it has examined anything. */
export function plannedJob(plugin: ProtocolPlugin, draft: ExploreDraft): Job | null {
  const request = requestOf(plugin, draft, null);
  return request && begun(request);
}

function begun(request: SearchRequest): Job {
  const figures =
    request.kind === 'fuzz'
      ? { kind: request.kind, runs: 0, events: 0, simulated: 0 }
      : { kind: request.kind, distinct: 0, generated: 0, depth: 0, frontier: 0, bytes: 0, complete: false };
  return {
    request,
    status: 'running',
    why: null,
    full: false,
    seconds: 0,
    figures,
    perSecond: 0,
    coverage: {},
    sighted: [],
    unguaranteed: [],
    cases: {},
    finding: null,
    graph: null,
    forever: null,
  };
}
