/** Queries on a run, for tests that check a text against it. */
import { cutAfter, type Branch } from '#app/run/branch.ts';
import { playOn } from '#app/run/simulate.ts';
import { items } from '#base/sequence.ts';
import type { Millis, NodeId } from '#model/protocol.ts';

export class RunFacts {
  readonly branch: Branch;

  constructor(branch: Branch) {
    this.branch = branch;
  }

  get world() {
    return this.branch.moments.at(-1)!.world;
  }

  get servers(): readonly NodeId[] {
    return this.branch.scenario.servers;
  }

  get down(): readonly NodeId[] {
    return this.servers.filter((id) => this.world.nodes[id]!.status === 'down');
  }

  get partitioned(): boolean {
    return Object.values(this.world.links).some(({ cut }) => cut);
  }

  get violated() {
    return this.branch.checkStates.at(-1)!.violated;
  }

  get linearizable(): boolean {
    return this.branch.monitors.at(-1)!.wrong === null;
  }

  get decided() {
    return this.effects.flatMap((it) => (it.type === 'fact' && it.fact.type === 'decides' ? [it.fact.value] : []));
  }

  private get effects() {
    return this.branch.moments.flatMap(({ effects, node }, seq) => effects.map((it) => ({ ...it, node: node!, seq })));
  }

  /** The run as it was at an event. */
  at(seq: number): RunFacts {
    return new RunFacts(cutAfter(this.branch, seq));
  }

  later(by: Millis): RunFacts {
    return new RunFacts(playOn(cutAfter(this.branch, this.world.seq), this.world.now + by));
  }

  /** A completed operation. `began` and `seq` are event numbers. */
  op(name: string) {
    const { plugin, histories } = this.branch;
    const { command, invoked, returned } = items(histories.at(-1)!.operations).find(({ op }) => op === name)!;
    return {
      ...returned!,
      command: plugin.commands.print(command),
      began: invoked.seq,
      took: returned!.at - invoked.at,
    };
  }

  notes(name: string, node?: NodeId) {
    return this.effects.flatMap((it) =>
      it.type === 'note' && it.note === name && (node ?? it.node) === it.node ? [it] : [],
    );
  }

  sent(type: string, after = 0) {
    const view = this.branch.plugin.views.en;
    return this.effects.flatMap((it) =>
      it.type === 'send' && it.seq > after && view.message(it.message).type === type ? [it] : [],
    );
  }

  report(node: NodeId) {
    return this.branch.plugin.report(this.world.nodes[node]!, node);
  }
}
