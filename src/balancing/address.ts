/** Converts IP addresses to bytes. */
import ipaddr from 'ipaddr.js';

/** nginx reads a number with a leading zero as decimal, whereas the library would read it as octal. */
function parseIpv4(text: string): number[] | null {
  const bytes = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})$/.exec(text)?.slice(1).map(Number);
  return bytes?.every((byte) => byte < 256) ? bytes : null;
}

/** Zones such as `%eth0` are refused. */
function parseIpv6(text: string): number[] | null {
  if (!/^[\da-f:.]{2,45}$/i.test(text)) return null;
  // The library would turn ::1.2.3.4 into ::ffff:1.2.3.4, which has another hash.
  const address = text.replace(/^::(?=\d+\.)/, '0::');
  return ipaddr.IPv6.isValid(address) ? ipaddr.IPv6.parse(address).toByteArray() : null;
}

/** The 4 or 16 bytes of an IPv4 or IPv6 address, or null if the text is neither. */
export function parseIpAddress(text: string): number[] | null {
  return text.includes(':') ? parseIpv6(text) : parseIpv4(text);
}

/** Like `parseIpAddress`. A client without an IP address counts as 0.0.0.0, as a Unix socket does in nginx. */
export function sourceBytes(source: string): readonly number[] {
  return parseIpAddress(source) ?? [0, 0, 0, 0];
}
