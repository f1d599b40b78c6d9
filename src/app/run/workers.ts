/** Gives each run that is opened its own workers, and moves its nodes there. */
import type { StoreApi } from 'zustand/vanilla';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import type { OpenedHost } from '#hosts/nodes/open-host.ts';
import type { Protocol } from '#model/protocol.ts';
import type { Nodes } from './nodes.ts';
import type { RunState } from './run-state.ts';

/**
 * Opens a host for the given number of nodes. If workers are unavailable, it falls back to the main thread and reports
 * why.
 */
export type OpenHost = (protocol: Protocol, nodes: number) => Promise<OpenedHost>;

export class Workers {
  readonly openHost: OpenHost;
  private readonly store: StoreApi<RunState>;
  private readonly nodes: Nodes;
  private isDisposed = false;
  private arePostponed = false;
  /** Identifies the last call of `renew`, so that a host for an earlier run is never used. */
  private runCount = 0;

  constructor(openHost: OpenHost, store: StoreApi<RunState>, nodes: Nodes) {
    this.openHost = openHost;
    this.store = store;
    this.nodes = nodes;
  }

  /** Call this when the store has a new run. */
  async renew(): Promise<void> {
    this.runCount += 1;
    if (this.arePostponed) this.nodes.moveTo(new InPlaceHost(this.store.getState().branch.plugin.protocol));
    else await this.moveNodes();
  }

  /** Until `start` is called, runs open at once and have their nodes on the main thread. */
  postpone(): void {
    this.arePostponed = true;
  }

  /** Calls on the run may overlap with this one. They use the main thread until the workers are ready, with the same results. */
  async start(): Promise<void> {
    // A second set of workers would replace the first in the middle of a step.
    if (!this.arePostponed) return;
    this.arePostponed = false;
    if (this.runCount > 0) await this.moveNodes();
  }

  private async moveNodes(): Promise<void> {
    const { runCount } = this;
    const { plugin, scenario, origin } = this.store.getState().branch;
    // A second of a load test is already computed, so its many workers start only if the user changes or extends it.
    const workers = origin === undefined ? scenario.servers.length + scenario.clients.length : 1;
    const { host, fallback } = await this.openHost(plugin.protocol, workers);
    if (this.isDisposed || runCount !== this.runCount) return host.dispose();
    this.nodes.moveTo(host);
    this.store.setState({ host: { kind: host.kind, reason: fallback?.why ?? null, living: host.living() } });
  }

  dispose(): void {
    this.isDisposed = true;
    this.nodes.dispose();
  }
}
