/**
 * The one definition of an outage: a time in which no server could commit a new write. A server can if it runs, leads,
 * has finished taking over, and has two-way contact with a quorum that still accepts it. This reads only the world, so
 * it needs no traffic.
 */
import { completeSettings } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';
import { isBlockedByDisk } from '#model/slow-disk.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';
import { writeRuleOf, type WriteRule } from '#model/write-rule.ts';

/** For a subject without a rule of its own, a leader needs a plain majority. */
function majorityRule({ protocol }: ProtocolPlugin, { servers }: Scenario): WriteRule {
  return {
    takesWrites: (server) => protocol.leads(server) !== null && protocol.serves?.(server) !== false,
    accepts: () => true,
    isQuorum: (_, nodes) => 2 * nodes.length > servers.length,
    timeoutMs: () => Infinity,
  };
}

/** Tells which server could commit a write in the worlds of one run. */
export class WriterFinder {
  private readonly scenario: Scenario;
  private readonly rule: WriteRule;
  private readonly timeoutMs: number;
  private readonly syncsInBackground: boolean;
  /** By server, the contacts whose disks work. It is valid only while `follow` sees no fault. */
  private readonly helpers = new Map<NodeId, readonly NodeId[]>();

  constructor(plugin: ProtocolPlugin, scenario: Scenario) {
    const config = completeSettings(plugin.protocol, scenario.config);
    this.scenario = scenario;
    this.rule = writeRuleOf(plugin, scenario) ?? majorityRule(plugin, scenario);
    this.timeoutMs = this.rule.timeoutMs(config);
    this.syncsInBackground = this.rule.syncsInBackground?.(config) === true;
  }

  /** The server that could commit a new write, or null during an outage. */
  writerIn(world: World): NodeId | null {
    this.helpers.clear();
    return this.findWriter(world);
  }

  /** Like `writerIn`, but much faster. The previous call of any method must have been for the moment before. */
  follow({ choice, node, world }: Moment): NodeId | null {
    const isOrdinary = (choice?.type === 'deliver' || choice?.type === 'fire') && choice.cut === undefined;
    if (!isOrdinary || (node !== null && world.nodes[node]!.status !== 'up')) this.helpers.clear();
    return this.findWriter(world);
  }

  /** False if no election could help. The previous call must have been `writerIn` or `follow` for the same world. */
  hasQuorum(world: World): boolean {
    return runningAmong(world, serversIn(world, this.scenario)).some((node) =>
      this.rule.isQuorum(world.nodes[node]!.state, this.helpersOf(world, node)),
    );
  }

  /** Whether the server runs and is in contact with a quorum, whatever its role. */
  reachesQuorum(world: World, node: NodeId): boolean {
    this.helpers.clear();
    const { status, state } = world.nodes[node]!;
    return status === 'up' && this.rule.isQuorum(state, this.helpersOf(world, node));
  }

  private findWriter(world: World): NodeId | null {
    const { rule } = this;
    for (const node of serversIn(world, this.scenario)) {
      const record = world.nodes[node]!;
      if (record.status !== 'up' || !rule.takesWrites(record.state)) continue;
      const canWriteAround = this.syncsInBackground && !isBlockedByDisk(record);
      if (!this.hasWorkingDisk(world, node) && !canWriteAround) continue;
      const backers = this.helpersOf(world, node).filter(
        (peer) => peer === node || rule.accepts(world.nodes[peer]!.state, record.state),
      );
      if (rule.isQuorum(record.state, backers)) return node;
    }
    return null;
  }

  private helpersOf(world: World, node: NodeId): readonly NodeId[] {
    const known = this.helpers.get(node);
    if (known !== undefined) return known;
    const contacts = contactsOf(world, node, serversIn(world, this.scenario));
    const helpers = contacts.filter((peer) => this.hasWorkingDisk(world, peer));
    this.helpers.set(node, helpers);
    return helpers;
  }

  /** A slow disk only delays a write, unless each sync silences its server for longer than the others wait. */
  private hasWorkingDisk({ nodes }: World, node: NodeId): boolean {
    const latency = nodes[node]!.disk?.latency;
    return latency === undefined || (latency !== 'stuck' && (this.syncsInBackground || latency < this.timeoutMs));
  }
}
