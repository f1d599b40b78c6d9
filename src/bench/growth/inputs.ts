/** Plans, logs and other texts of any length. */
export function times<T>(count: number, item: (index: number) => T): T[] {
  return Array.from({ length: count }, (_, index) => item(index));
}

export function lines(count: number, line: (index: number) => string): string {
  return `${times(count, line).join('\n')}\n`;
}

/** Returns a plan with the given number of lines. */
export type Plan = (count: number) => string;

/** Does one action after another, once the cluster has had a second to start. */
export function every(intervalMs: number, action: (index: number, count: number) => string): Plan {
  return (count) => lines(count, (index) => `${1_000 + index * intervalMs}ms ${action(index, count)}`);
}

export function inTurn(intervalMs: number, ...actions: readonly string[]): Plan {
  return every(intervalMs, (index) => actions[index % actions.length]!.replaceAll('$', String(index)));
}

export const PLANS = {
  keys: inTurn(150, 'write k$ = $'),
  overwrites: every(150, (index, count) => `write k${index % Math.ceil(count / 3)} = ${index}`),
  'hot-key': inTurn(150, 'write x = $'),
  reads: every(150, (index) => (index % 10 === 0 ? `write k${index} = 1` : `read k${index - (index % 10)}`)),
  crashes: inTurn(400, 'write x = $', 'crash n1', 'restart n1', 'write x = $', 'crash n2', 'restart n2'),
  partitions: inTurn(300, 'write x = $', 'isolate n2', 'write x = $', 'reconnect n2', 'cut n1>n3', 'heal'),
  /** One server misses every write until the end. */
  outage: every(150, (index, count) =>
    index === 0 ? 'crash n3' : index === count - 1 ? 'restart n3' : `write k${index % 5} = ${index}`,
  ),
  /** Requests arrive faster than the client can send them. */
  backlog: inTurn(1, 'write x = $'),
} satisfies { readonly [shape: string]: Plan };

/** Ends in a stale read from a leader that was cut off. It needs `--set reads=local`. */
export function staleRead(count: number): string {
  const endMs = 2_000 + count * 150;
  const end = ['fire n1 election', 'partition n1,c2 | n2,n3,c1', 'fire n2 election', 'request c1>n2 put x last'];
  const ending = [...end, 'request c2>n1 get x'].map((action, index) => `${endMs + index * 70}ms ${action}`);
  return `${PLANS['hot-key'](count)}${ending.join('\n')}\n`;
}

export const keyList = (count: number): string => lines(count, (index) => `user:${index}`);

/** Three servers, with a new term every three lines. */
export function etcdLog(count: number): string {
  return lines(count, (index) => {
    const server = index % 3;
    const term = 2 + Math.floor(index / 3);
    const msg = `a00000000000${server} became ${term % 3 === server ? 'leader' : 'follower'} at term ${term}`;
    const ts = new Date(1.7e12 + index * 10).toISOString();
    return `etcd${server}  | ${JSON.stringify({ level: 'info', ts, logger: 'raft', msg })}`;
  });
}

export function nginxPool(servers: number, method: string): string {
  const server = (index: number): string => `server 10.0.${index >> 8}.${index & 255}:80 weight=${1 + (index % 5)};`;
  return `upstream app {\n${method}\n${lines(servers, server)}}\n`;
}
