/**
 * The private network. Each server has a namespace, and the clients share this process's. All packets pass through a
 * router, which silently drops those of a cut link, or with `cuts=reset` answers them with a TCP reset.
 */
import { execFileSync } from 'node:child_process';
import type { LinkId } from '#model/ids.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { endsOf } from '#model/world.ts';

/** The servers are inspected from this address, which no cut affects. */
export const INSPECTOR_ADDRESS = '10.77.0.100';

/** Without a cap on TCP's back-off (Linux 6.15), a connection may stay silent after a cut for as long as the cut lasted. */
const CAP_BACKOFF =
  'cd /proc/sys/net/ipv4; if [ -e tcp_rto_max_ms ]; then echo 1000 > tcp_rto_max_ms; echo 255 > tcp_retries2; fi';

const FIREWALL = `
  add table lab
  add set lab cuts { type ipv4_addr . ipv4_addr; }
  add chain lab forward { type filter hook forward priority 0; }
  add rule lab forward ip saddr . ip daddr @cuts reject with tcp reset
`;

function changeFirewall(commands: string): void {
  execFileSync('ip', ['netns', 'exec', 'router', 'nft', commands]);
}

function runShell(script: string): void {
  execFileSync('sh', ['-ec', script], { stdio: 'pipe' });
}

export function resetsCutLinks({ config }: Scenario): boolean {
  return config['cuts'] === 'reset';
}

export class Network {
  readonly cuts = new Set<LinkId>();
  readonly #servers: readonly NodeId[];
  readonly #clients: readonly NodeId[];
  readonly #resets: boolean;

  constructor(scenario: Scenario) {
    const { servers, clients } = scenario;
    this.#resets = resetsCutLinks(scenario);
    this.#servers = servers;
    this.#clients = clients;
    runShell(`ip netns add router; ip netns exec router sh -c 'echo 1 > /proc/sys/net/ipv4/ip_forward'`);
    if (this.#resets) changeFirewall(FIREWALL);
    this.#attach(0, '', [INSPECTOR_ADDRESS, ...clients.map((id) => this.addressOf(id))]);
    for (const [index, id] of servers.entries()) {
      runShell(`ip netns add ${this.namespaceOf(id)}`);
      this.#attach(index + 1, `ip netns exec ${this.namespaceOf(id)}`, [this.addressOf(id)]);
    }
  }

  #attach(subnet: number, enter: string, addresses: readonly string[]): void {
    runShell(`
      ${enter} sh -ec '
        ip link add eth0 type veth peer name port${subnet} netns router
        ${addresses.map((address) => `ip address add ${address}/24 dev eth0`).join('\n')}
        ip link set lo up
        ip link set eth0 up
        ip route add default via 10.77.${subnet}.254
        ${CAP_BACKOFF}'
      ip -n router address add 10.77.${subnet}.254/24 dev port${subnet}
      ip -n router link set port${subnet} up`);
  }

  namespaceOf(server: NodeId): string {
    return `server${this.#servers.indexOf(server) + 1}`;
  }

  addressOf(id: NodeId): string {
    const server = this.#servers.indexOf(id);
    return server < 0 ? `10.77.0.${this.#clients.indexOf(id) + 1}` : `10.77.${server + 1}.1`;
  }

  change(links: Iterable<LinkId>, action: 'cut' | 'mend'): void {
    const isCut = action === 'cut';
    let input = '';
    for (const link of [...links]) {
      if (this.cuts.has(link) === isCut) continue;
      if (isCut) this.cuts.add(link);
      else this.cuts.delete(link);
      const [from, to] = endsOf(link).map((id) => this.addressOf(id));
      input += this.#resets
        ? `${isCut ? 'add' : 'delete'} element lab cuts { ${from} . ${to} }\n`
        : `rule ${isCut ? 'add' : 'del'} priority 1 from ${from} to ${to} blackhole\n`;
    }
    if (input === '') return;
    if (this.#resets) changeFirewall(input);
    else execFileSync('ip', ['-n', 'router', '-batch', '-'], { input });
  }
}
