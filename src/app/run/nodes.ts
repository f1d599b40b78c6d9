/**
 * The running nodes of a run, in workers or on the main thread. They hold the state of the latest moment, and are
 * restored from the world when the run continues from anywhere else.
 */
import { HostError, type Host, type HostErrorKind } from '#hosts/nodes/host.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import type { BegunStep } from '#kernel/begin.ts';
import type { NodeAnswer } from '#kernel/commit.ts';
import { compute } from '#kernel/kernel.ts';
import type { Effect, NodeId, Protocol } from '#model/protocol.ts';
import type { Branch } from './branch.ts';

export class Nodes {
  private host: Host;
  private readonly lost: (why: HostErrorKind) => void;
  /** The branch and length that the nodes' current state corresponds to. */
  private embodied: { readonly branch: Branch; readonly length: number } | null = null;

  /** Nodes start on the main thread. `lost` is called if workers fail and the main thread takes over. */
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

  /** Runs a node's part of a step. If its host fails, the call is retried on another host. */
  async answer(branch: Branch, { call, world }: BegunStep) {
    const { plugin, moments } = branch;
    const before = moments.at(-1)!.world;
    try {
      if (this.embodied?.branch !== branch || this.embodied.length !== moments.length) await this.host.resume(before);
      return this.host.executeNow === undefined
        ? withOwnSentences(await this.host.execute(call!, world), plugin.protocol, { call, world })
        : this.host.executeNow(call!, world);
    } catch (error) {
      if (this.host.kind === 'in-place' || !(error instanceof HostError)) throw error;
      this.moveTo(new InPlaceHost(plugin.protocol));
      await this.host.resume(before);
      this.lost(error.kind);
      return this.host.execute(call!, world);
    }
  }

  /** Call this after a new moment has been appended. */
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

/** A node gives the reason for rejecting a command as a `Sentence`, in the parameter `why` of a note. */
function hasSentence(effect: Effect<unknown, unknown>): boolean {
  return effect.type === 'note' && Object.hasOwn(Object(effect.with['why']) as object, 'en');
}

/**
 * A sentence from a worker cannot be translated. A step is a pure function, so repeating it here gives equal notes, with
 * sentences that can.
 */
function withOwnSentences(
  answer: NodeAnswer | null,
  protocol: Protocol,
  { call, world }: Pick<BegunStep, 'call' | 'world'>,
): NodeAnswer | null {
  if (answer === null || 'error' in answer || !answer.step[1].some(hasSentence)) return answer;
  const again = compute(protocol, world, call!);
  if (again === null || 'error' in again) return answer;
  const [state, effects] = answer.step;
  return { step: [state, effects.map((effect, index) => (hasSentence(effect) ? again.step[1][index]! : effect))] };
}
