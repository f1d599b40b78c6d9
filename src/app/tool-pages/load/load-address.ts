/** The store's load tests have a page of their own, at the address that would otherwise describe the subject. */

export type LoadPageName = 'load' | 'store';

export const STORE = 'store';

export function loadPageOf(protocol: string): LoadPageName {
  return protocol === STORE ? STORE : 'load';
}

export function addressOfLoadTest(protocol: string, query: string): string {
  return `#/${loadPageOf(protocol)}?${query}`;
}

export function addressOfSubject(name: string): string {
  return name === STORE ? `#/subjects/${name}` : `#/${name}`;
}
