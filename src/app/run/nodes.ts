/**
 * The running nodes of a run, in workers or in place. Their state is that of the newest moment; elsewhere they resume
 * from its world.
 */
import { HostError, type Host, type HostErrorKind } from '#hosts/nodes/host.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import type { BegunStep } from '#kernel/begin.ts';
import type { NodeId, Protocol } from '#model/protocol.ts';
import type { Branch } from './branch.ts';

export class Nodes {
  private host: Host;
  private readonly lost: (why: HostErrorKind) => void;
  /** The branch and length that they embody. */
  private embodied: { readonly branch: Branch; readonly length: number } | null = null;

  /** In place at first. `lost`: called when workers failed and nodes in place took over. */
  constructor(protocol: Protocol, lost: (why: HostErrorKind) => void) {
    this.host = new InPlaceHost(protocol);
    this.lost = lost;
  }

  get answerAtOnce(): boolean {
    return this.host.executeNow !== undefined;
  }

  living(): readonly NodeId[] {
    return this.host.living();
  }

  /** What a node does in the step that has begun. If its host fails, another one is asked the same. */
  async answer(branch: Branch, { call, world }: BegunStep) {
    const { plugin, moments } = branch;
    const before = moments.at(-1)!.world;
    try {
      if (this.embodied?.branch !== branch || this.embodied.length !== moments.length) await this.host.resume(before);
      return this.host.executeNow === undefined
        ? await this.host.execute(call!, world)
        : this.host.executeNow(call!, world);
    } catch (error) {
      if (this.host.kind === 'in-place' || !(error instanceof HostError)) throw error;
      this.moveTo(new InPlaceHost(plugin.protocol));
      await this.host.resume(before);
      this.lost(error.kind);
      return this.host.execute(call!, world);
    }
  }

  /** The newest moment has come to be. */
  settle(branch: Branch): void {
    this.host.settle(branch.moments.at(-1)!.world);
    this.embodied = { branch, length: branch.moments.length };
  }

  moveTo(host: Host): void {
    this.host.dispose();
    this.host = host;
    this.embodied = null;
  }

  dispose(): void {
    this.host.dispose();
  }
}
