/** Recognises the addresses and ports in the names of nodes. */
import ipaddr from 'ipaddr.js';

/** Matches addresses such as 10.0.1.1, host.example, [::1], localhost. */
const ADDRESS = /^(?:[^:[\]]*\.[^:[\]]*|.*\[[^[\]]*\]|localhost)$/s;
const WEB_PORTS = new Set([80, 443]);
/** Apart from the web's ports, a smaller number is not taken for a port. */
export const MIN_PORT = 1024;
const MAX_PORT = 65_535;

export function isIPv6(name: string): boolean {
  return ipaddr.IPv6.isValid(name);
}

export function isAddress(name: string): boolean {
  return ADDRESS.test(name) || isIPv6(name);
}

export function isPort(number: number): boolean {
  return WEB_PORTS.has(number) || (Number.isInteger(number) && number >= MIN_PORT && number <= MAX_PORT);
}

export function hasPort(name: string): boolean {
  return /.:\d+$/s.test(name) && !isIPv6(name);
}
