/** Carries out a plan on real servers. */
import { initialWorld, newRecord } from '#kernel/initial-world.ts';
import { withLinks } from '#kernel/network.ts';
import { linksBetween, linksWithin } from '#kernel/partitions.ts';
import { refusal } from '#kernel/permits.ts';
import { resolveLine } from '#kernel/plan.ts';
import { parseAlias, type Choice } from '#model/choice.ts';
import { nodesOf } from '#model/choice-nodes.ts';
import type { Millis, NodeId, Protocol } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { NodeRecord, World } from '#model/world.ts';
import { Client } from './client.ts';
import { PlanClock } from './clock.ts';
import { Etcd } from './etcd.ts';
import { addReport, NOT_SERVING, type Job, type RealOutcome } from './job.ts';
import { Network } from './network.ts';
import { fallBackTo, inspectorOf, type Product } from './product.ts';
import { Server } from './server.ts';
import { ZooKeeper } from './zookeeper.ts';

/** Lets the kernel resolve `leader` and the other aliases in a world whose states are the terms that the servers lead. */
const LEADERSHIP = { settings: [], leads: (term: number | null) => term } as unknown as Protocol;

export class Cluster {
  readonly #job: Job;
  readonly #network: Network;
  readonly #servers: readonly Server[];
  readonly #clients: ReadonlyMap<NodeId, Client>;
  readonly #product: Product;
  readonly #clock: PlanClock;
  readonly #outcome: RealOutcome = { facts: {}, errors: {} };
  /** The servers of consecutive `restart` lines with the same time, which start together. */
  readonly #starting: Server[] = [];

  constructor(job: Job) {
    this.#job = job;
    this.#network = new Network(job.scenario);
    this.#servers = job.scenario.servers.map((id) => new Server(id, this.#network));
    this.#product = new (job.system === 'etcd' ? Etcd : ZooKeeper)(job, this.#servers);
    this.#clock = new PlanClock(job.scale);
    const context = { job, servers: this.#servers, product: this.#product, clock: this.#clock, outcome: this.#outcome };
    this.#clients = new Map(
      job.scenario.clients.map((id) => [id, new Client(id, this.#network.addressOf(id), context)]),
    );
  }

  async run(): Promise<RealOutcome> {
    const {
      scenario: { plan },
      checkpoints,
      until,
    } = this.#job;
    // Faults at the start precede the first election, unless etcd needs its links to hand over to the first leader.
    const handsOver = this.#job.system === 'etcd' && this.#job.firstLeader !== null;
    const early: readonly Choice[] = plan.flatMap(([at, line]) =>
      at === 0 && line.type !== 'request' && !handsOver ? [line] : [],
    );
    await this.#clock.stopDuring(() => this.#boot(early));
    for (const at of new Set(plan.map(([time]) => time))) {
      await this.#clock.reach(at);
      await this.#clock.stopDuring(async () => {
        if (checkpoints.includes(at)) await this.#inspect(at);
        for (const [time, line] of plan) if (time === at && !early.includes(line)) await this.#runLine(line);
        await this.#startTogether();
      });
    }
    await this.#clock.reach(until);
    for (const client of this.#clients.values()) await client.idle;
    await this.#inspect('end');
    return { ...this.#outcome, remarks: this.#product.remarks ?? [] };
  }

  async #boot(faults: readonly Choice[]): Promise<void> {
    const { scenario, firstLeader, voters } = this.#job;
    for (const line of faults) if (!('node' in line)) await this.#runLine(line);
    const running = this.#servers.filter(({ id }) => !scenario.stopped?.includes(id));
    this.#starting.push(...running);
    await this.#startTogether();
    const failed = running.find(({ id, hasProcess }) => voters.includes(id) && !hasProcess);
    if (failed !== undefined) throw new Error(`${failed.id} did not start:\n${failed.log.slice(-10).join('\n')}`);
    for (const line of faults) if ('node' in line) await this.#runLine(line);
    await this.#startTogether();
    if (firstLeader !== null) await this.#product.establish(this.#serverNamed(firstLeader));
  }

  async #startTogether(): Promise<void> {
    const servers = this.#starting.splice(0);
    await Promise.all(servers.map((server) => server.load(this.#product)));
    for (const server of servers) server.setStatus('up');
  }

  /** Skips what the lab would skip, such as `crash leader` without a leader, and reports it. */
  async #runLine(line: Choice): Promise<void> {
    if (line.type === 'fire') return;
    if (line.type !== 'restart') await this.#startTogether();
    const { scenario } = this.#job;
    const world = await this.#readWorld(nodesOf(line).some((id) => parseAlias(id) !== null));
    await Promise.all(
      resolveLine(LEADERSHIP, scenario, world, line).map(async (choice) => {
        if (refusal(scenario, world, choice, LEADERSHIP) === null) await this.#apply(choice);
        else this.#outcome.facts[print(choice)] = 'skipped';
      }),
    );
  }

  async #readWorld(withLeaders: boolean): Promise<World> {
    const nodes: { [id: NodeId]: NodeRecord } = {};
    for (const server of this.#servers) {
      const { id, status } = server;
      const state =
        withLeaders && status === 'up' ? await this.#product.leads(inspectorOf(server)).catch(fallBackTo(null)) : null;
      nodes[id] = { ...newRecord(null), status, state };
    }
    for (const id of this.#clients.keys()) nodes[id] = { ...newRecord(null), status: 'up' };
    const links = withLinks({}, [...this.#network.cuts], { cut: true });
    return { ...initialWorld(LEADERSHIP, this.#job.scenario), nodes, links };
  }

  async #apply(choice: Choice): Promise<void> {
    switch (choice.type) {
      case 'request':
        return this.#clients.get(choice.node)!.enqueue(this.#job.commands[choice.command]!, choice.to);
      case 'crash':
        this.#serverNamed(choice.node).status = 'down';
        return this.#serverNamed(choice.node).kill();
      case 'restart': {
        const server = this.#serverNamed(choice.node);
        if (choice.disk === 'empty') server.eraseDisk();
        server.status = 'up';
        this.#starting.push(server);
        return;
      }
      case 'pause':
      case 'resume':
        return this.#serverNamed(choice.node).setStatus(choice.type === 'pause' ? 'paused' : 'up');
      case 'cut':
      case 'mend':
        return this.#network.change(choice.links, choice.type);
      case 'partition':
        this.#network.change(linksBetween(choice.groups), 'cut');
        return this.#network.change(linksWithin(choice.groups), 'mend');
      case 'heal':
        return this.#network.change(this.#network.cuts, 'mend');
      default:
        throw new Error(`The sandbox cannot run '${print(choice)}'.`);
    }
  }

  async #inspect(at: Millis | 'end'): Promise<void> {
    for (const server of this.#servers) {
      const { id, status, hasProcess, log } = server;
      const report =
        status === 'up'
          ? await this.#product.inspect(inspectorOf(server)).catch(fallBackTo(NOT_SERVING))
          : { role: status };
      addReport(this.#outcome.facts, at, id, report);
      if (status === 'up' && !hasProcess)
        addReport(this.#outcome.errors, at, id, { role: log.length > 0 ? 'exited' : 'never added' });
    }
  }

  #serverNamed(name: NodeId): Server {
    return this.#servers.find(({ id }) => id === name)!;
  }
}
