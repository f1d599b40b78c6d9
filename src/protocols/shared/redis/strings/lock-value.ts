/** A lock's value, such as `c1.1/2`, would look like the id of a request, so it is shown as `v101-2`. Users cannot choose it. */
export const showLockValue = (value: string): string =>
  value
    .replace('/', '-')
    .replace(/c(\d)\.(\d+)/, (_, client: string, request: string) => `v${client}${request.padStart(2, '0')}`);
