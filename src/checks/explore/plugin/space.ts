/**
 * A plugin's state space. A state has one id per node record, followed by the observer's data (observations), the
 * in-flight messages (net) and the remaining fault budgets (rest). Each step is computed once by the protocol's own
 * code in the kernel, and then cached.
 */
import { tablesAsObjects } from '#base/key-table.ts';
import { Memo } from '#checks/explore/memo.ts';
import type { Column, Pool } from '#checks/explore/pool.ts';
import type { ViolatedProperty, Space, Successors } from '#checks/explore/space.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { apply } from '#kernel/kernel.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { kindOfTimer, type Plain, type Params } from '#model/protocol.ts';
import type { Setup } from '#model/search-config.ts';
import { print } from '#model/text.ts';
import type { Moment, World } from '#model/world.ts';
import { Cluster } from './cluster.ts';
import { Faults, type BudgetName, type RemainingBudgets } from './faults.ts';
import { NODE_EVENT, DELIVER, DROP, DUPLICATE, Steps } from './steps.ts';
import { StateAbstraction } from './abstraction.ts';
import { symmetricNodes, Symmetry } from './symmetry.ts';
import { Verdicts } from './verdicts.ts';
import { PacketBags } from './packet-bags.ts';
import { choiceIn, compose, decompose, packetsAfter, type Parts } from './worlds.ts';

export class PluginSpace implements Space, Parts {
  /** One word per node, plus three for the observations, net and rest. */
  readonly width: number;
  readonly plugin: ProtocolPlugin;
  readonly cluster: Cluster;
  readonly steps: Steps;
  readonly verdicts: Verdicts;
  readonly wires: PacketBags;
  readonly faults: Faults;
  readonly symmetry: Symmetry | null;
  readonly pools: readonly Pool[];
  readonly columns: readonly Column[];
  /** How many steps each bound has pruned. */
  readonly pruned = { epochs: 0, inflight: 0 };
  /** Caches (net, transition) -> net for transitions whose change depends on the net. */
  private readonly nets = new Memo();
  private readonly deltas: number[] = [];
  private readonly shapes: StateAbstraction;
  /** Inputs by command, client and server. */
  private readonly requests: readonly (readonly (readonly number[])[])[];
  /** The state that is being expanded. */
  private states!: Int32Array;
  private at = 0;
  private observed = 0;
  private net = 0;
  private rest = 0;
  private left!: RemainingBudgets;
  private out!: Successors;

  /**
   * With `symmetric`, states that differ only in node names count as one, unless there are too many interchangeable
   * nodes.
   */
  constructor(plugin: ProtocolPlugin, setup: Setup, symmetric = true) {
    this.plugin = plugin;
    this.cluster = new Cluster(plugin, plugin.search, setup);
    this.steps = new Steps(this.cluster);
    this.verdicts = new Verdicts(plugin, this.cluster, this.steps);
    this.wires = new PacketBags(this.cluster);
    this.faults = new Faults(setup);
    this.shapes = new StateAbstraction(this.cluster, this.wires);
    const { scenario, commands } = setup;
    this.requests = commands.map((command) =>
      scenario.clients.map((node) =>
        scenario.servers.map((to) => this.steps.input({ type: 'request', node, command, to })),
      ),
    );
    const sets = symmetric ? symmetricNodes(plugin, setup).sets : [];
    this.symmetry =
      sets.length === 0 ? null : new Symmetry(this.cluster, this.verdicts.observations, this.wires, this.faults, sets);
    this.pools = [this.cluster.records, this.verdicts.observations, this.cluster.packets, this.wires];
    this.columns = [
      ...this.cluster.nodes.map(() => this.cluster.records),
      this.verdicts.observations,
      this.wires,
      null,
    ];
    this.width = this.columns.length;
  }

  get bytes(): number {
    return (
      this.cluster.values.bytes +
      this.pools.reduce((sum, { bytes }) => sum + bytes, 0) +
      this.steps.bytes +
      this.verdicts.bytes +
      this.nets.bytes +
      (this.symmetry?.bytes ?? 0)
    );
  }

  begin(out: Successors): void {
    const { world, observed } = this.booted();
    const place = out.add(0);
    decompose(this, world, observed, this.faults.begin, out.words, place);
    this.symmetry?.settle(out.words, place);
  }

  /** The world after all nodes have started in order, and the observer's data at that point. */
  booted(): { readonly world: World; readonly observed: unknown } {
    const { protocol, scenario, nodes } = this.cluster;
    let world = initialWorld(protocol, scenario);
    let observed = this.plugin.observer.initial(scenario);
    for (const node of nodes) {
      const moment: Moment = apply(protocol, scenario, world, { type: 'restart', node }, 0);
      observed = this.verdicts.observe(observed, moment, world);
      world = moment.world;
    }
    return { world, observed };
  }

  expand(states: Int32Array, at: number, out: Successors): void {
    this.out = out;
    this.states = states;
    this.at = at;
    this.observed = states[at + this.width - 3]!;
    this.net = states[at + this.width - 2]!;
    this.rest = states[at + this.width - 1]!;
    this.left = this.faults.open(this.rest);
    this.deliver();
    this.serve();
    if (this.faults.shapes.length > 1) this.partition();
  }

  /** Generates the steps that deliver, drop or duplicate a packet. */
  private deliver(): void {
    const { wires, cluster, steps, states, at, net } = this;
    const { drops, duplicates } = this.left;
    const start = wires.start(net);
    const end = wires.start(net + 1);
    for (let i = start; i < end; i++) {
      if (!wires.mayArrive(start, i)) continue;
      const packet = wires.items[i]!;
      const record = states[at + cluster.goesTo(packet)]!;
      if (steps.openTo(record).isUp && !this.isStopped(packet)) this.act(record, packet * 4 + DELIVER, null);
      if (drops || duplicates) this.loseOrDuplicate(packet, drops, duplicates);
    }
  }

  /** Whether the packet is waiting behind a cut. */
  private isStopped(packet: number): boolean {
    const { cluster, faults, left } = this;
    return left.shape !== 0 && cluster.silentCuts && this.isCut(packet, faults.shapes[left.shape]!.cut);
  }

  private loseOrDuplicate(packet: number, drops: boolean, duplicates: boolean): void {
    const { channel, reset } = this.cluster.packets.value(packet);
    const input = packet * 4;
    if (drops && reset !== true) {
      const net =
        channel === 'connection'
          ? packetsAfter(this, this.states, this.at, input + DROP)
          : this.wires.minus(this.net, packet);
      this.emit(input + DROP, net, this.faults.spent(this.rest, 'drops'));
    }
    if (duplicates && channel === undefined)
      this.emit(input + DUPLICATE, this.wires.plus(this.net, packet), this.faults.spent(this.rest, 'duplicates'));
  }

  /** Generates the steps for timers, crashes, restarts and client requests. */
  private serve(): void {
    const { steps, states, at } = this;
    const { nodes } = this.cluster;
    const { timeouts, crashes, requests } = this.left;
    for (let place = 0; place < nodes.length; place++) {
      const record = states[at + place]!;
      const open = steps.openTo(record);
      if (timeouts) for (const input of open.fires) this.act(record, input, 'timeouts');
      for (const input of open.freely) this.act(record, input, null);
      if (crashes) for (const input of open.crashes) this.take(steps.transition(record, input), input, 'crashes');
      for (const input of open.restarts) this.act(record, input, null);
    }
    if (requests) this.request();
  }

  private request(): void {
    const { steps, states, at } = this;
    const { scenario, asks } = this.cluster.setup;
    const { servers, clients } = scenario;
    const inputs = this.requests[this.faults.asked(this.rest)]!;
    for (let place = servers.length; place < servers.length + clients.length; place++) {
      const record = states[at + place]!;
      for (let server = 0; server < servers.length; server++) {
        if (asks === 'leaders' ? !steps.openTo(states[at + server]!).leads : !asks.includes(servers[server]!)) continue;
        this.act(record, inputs[place - servers.length]![server]!, 'requests');
      }
    }
  }

  /** Generates the steps that cut links, if none is cut, or restore them. */
  private partition(): void {
    const { faults, rest, steps } = this;
    const now = faults.shape(rest);
    if (now !== 0) return this.link(steps.input({ type: 'links', shape: 0 }), 0, this.net);
    if (faults.left(rest, 'partitions') === 0) return;
    for (let shape = 1; shape < faults.shapes.length; shape++) {
      const input = steps.input({ type: 'links', shape });
      this.link(input, shape, packetsAfter(this, this.states, this.at, input));
    }
  }

  private link(input: number, shape: number, net: number): void {
    this.emit(input, net, this.faults.cut(this.rest, shape));
  }

  /** Generates the step for one input to a node, and its interrupted variants. */
  private act(record: number, input: number, count: BudgetName | null): void {
    const { steps } = this;
    const transition = steps.transition(record, input);
    this.take(transition, input, count);
    if (!this.left.tears) return;
    for (const torn of steps.tears(transition)) this.take(steps.transition(record, torn), torn, count, true);
  }

  private take(number: number, input: number, count: BudgetName | null, torn = false): void {
    const { verdicts, faults, states, at } = this;
    const { place, after, beyond, quiet } = this.steps.transitions[number]!;
    if (beyond) {
      this.pruned.epochs++;
      return;
    }
    const net = this.netAfter(number, input);
    if (this.wires.length(net) > this.cluster.setup.bounds.inflight) {
      this.pruned.inflight++;
      return;
    }
    let rest = count === null ? this.rest : faults.spent(this.rest, count);
    if (torn) rest = faults.spent(rest, 'tears');
    const isAtRest = verdicts.resting.length > 0 && this.wires.length(net) === 0 && faults.hasSparedNetwork(rest);
    if (quiet && !isAtRest) return this.emit(input, net, rest);
    const answer = verdicts.of(this.observed, number, states, at);
    const observed = verdicts.observedAfter(answer);
    const verdict = verdicts.verdict(answer) || (isAtRest ? verdicts.atRest(observed, number, states, at) : 0);
    this.emit(input, net, rest, place, after, observed, verdict);
  }

  private netAfter(number: number, input: number): number {
    const { net, wires } = this;
    if (this.cluster.connections === null && this.left.shape === 0)
      return wires.change(net, (this.deltas[number] ??= this.delta(number)));
    if (this.severs(number)) return packetsAfter(this, this.states, this.at, input);
    const shapes = this.faults.shapes.length;
    const key = number * shapes + this.left.shape;
    const known = this.nets.get(net, key);
    return known >= 0 ? known : this.nets.set(net, key, this.changed(number));
  }

  private delta(number: number): number {
    const { taken, sends } = this.steps.transitions[number]!;
    return this.wires.changeOf(taken < 0 ? null : taken, sends);
  }

  /**
   * True if the step may break a connection, which affects other nodes. That happens when it sends a message over a cut
   * link.
   */
  private severs(number: number): boolean {
    const { severs, sends } = this.steps.transitions[number]!;
    if (severs || this.cluster.connections === null) return severs;
    // Let the kernel work out which packets wait behind a silent cut.
    if (this.cluster.silentCuts) return this.left.shape !== 0;
    const { cut } = this.faults.shapes[this.left.shape]!;
    return (
      cut.size > 0 &&
      sends.some((packet) => this.cluster.packets.value(packet).channel === 'connection' && this.isCut(packet, cut))
    );
  }

  private isCut(packet: number, cut: ReadonlySet<string>): boolean {
    const { from, to, channel } = this.cluster.packets.value(packet);
    const needsBothDirections = channel === 'connection' || channel === 'two-way-queue';
    return cut.has(`${from}>${to}`) || (needsBothDirections && cut.has(`${to}>${from}`));
  }

  /** Applies a transition to the net, taking cut links and broken connections into account. */
  private changed(number: number): number {
    const { wires, net, faults } = this;
    const { taken, sends } = this.steps.transitions[number]!;
    const { cut } = faults.shapes[this.left.shape]!;
    const whole = sends.filter((packet) => !this.isCut(packet, cut));
    return wires.change(net, wires.changeOf(taken < 0 ? null : taken, wires.deliverable(net, whole)));
  }

  /** Adds a successor. `acting` is the node whose record changes, or -1. */
  private emit(
    input: number,
    net: number,
    rest: number,
    acting = -1,
    record = 0,
    observed = this.observed,
    verdict = 0,
  ): void {
    const { out, width, states, at } = this;
    const place = out.add(input, verdict);
    const { words } = out;
    for (let i = 0; i < width - 3; i++) words[place + i] = states[at + i]!;
    if (acting >= 0) words[place + acting] = record;
    words[place + width - 3] = observed;
    words[place + width - 2] = net;
    words[place + width - 1] = rest;
    if (this.symmetry !== null) this.symmetry.settle(words, place);
  }

  /** The remaining budgets after an input. */
  spent(rest: number, input: number): number {
    const { faults, steps } = this;
    if ((input & 3) !== NODE_EVENT)
      return (input & 3) === DELIVER ? rest : faults.spent(rest, (input & 3) === DROP ? 'drops' : 'duplicates');
    const nodeEvent = steps.nodeEvent(input);
    switch (nodeEvent.type) {
      case 'fire':
        return this.cluster.setup.freeTimers.includes(kindOfTimer(nodeEvent.timer))
          ? rest
          : faults.spent(rest, 'timeouts');
      case 'crash':
        return faults.spent(rest, 'crashes');
      case 'request':
        return faults.spent(rest, 'requests');
      case 'torn':
        return faults.spent(this.spent(rest, nodeEvent.input), 'tears');
      case 'links':
        return faults.cut(rest, nodeEvent.shape);
      case 'restart':
        return rest;
    }
  }

  describe(states: Int32Array, at: number, action: number): string {
    const world = compose(this, states, at);
    const choice = choiceIn(this, world, action);
    const isOfPacket = (action & 3) !== NODE_EVENT;
    if (!isOfPacket && choice.type !== 'deliver') return print(choice);
    const packet = isOfPacket ? action >> 2 : this.steps.takenBy(action);
    return `${print(choice)} ${JSON.stringify(this.cluster.packets.value(packet).message, tablesAsObjects)}`;
  }

  breach(verdict: number): ViolatedProperty {
    return this.verdicts.breaches[verdict - 1]!;
  }
  sightings(): ReadonlyMap<string, Params> {
    return this.verdicts.sightings;
  }

  cases(): ReadonlyMap<string, number> {
    return this.verdicts.cases;
  }

  coverage(): ReadonlyMap<string, number> {
    return new Map(Object.keys(this.plugin.notes).map((note) => [note, this.steps.notes.get(note) ?? 0]));
  }

  show(states: Int32Array, at: number): Plain {
    const { nodes } = compose(this, states, at);
    const packets = this.wires
      .toArray(states[at + this.width - 2]!)
      .map((packet) => this.cluster.packets.value(packet) as unknown as Plain);
    return {
      nodes: Object.fromEntries(
        this.cluster.setup.scenario.servers.map((id) => [id, this.plugin.report(nodes[id]!, id)]),
      ),
      packets,
      rest: this.faults.text(states[at + this.width - 1]!),
    };
  }

  /** States are partitioned by their observations, which few steps change and which take many values. */
  owner(states: Int32Array, at: number): number {
    return this.verdicts.observations.hash(states[at + this.width - 3]!);
  }

  fixOrder(): Plain {
    return this.wires.fixOrder();
  }

  adoptOrder(met: Plain): void {
    this.wires.adoptOrder(met);
  }

  fair(action: number): boolean {
    return (action & 3) === DELIVER || ((action & 3) === NODE_EVENT && this.steps.nodeEvent(action).type === 'fire');
  }

  shape(states: Int32Array, at: number): number {
    return this.shapes.of(states, at);
  }
}
