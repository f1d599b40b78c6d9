/** Plans in which a copy of a client's request arrives late. */

/** c1 sends the command at 1 s. Its first attempt reaches `server` after 6 s, and its retries are not delayed. */
export function lateAttempt(command: string, server = 'n1'): string {
  return `1s slow c1>${server} 5s; 1s request c1>${server} ${command}; 1001ms slow c1>${server} off`;
}

/** Between 3 s and 5 s, c2 writes enough for a snapshot of four entries, all three servers restart and n2 takes over. */
export const RESTART_UNDER_N2 = [
  ...[1, 2, 3, 4, 5, 6].map((value) => `3s request c2 put x ${value}`),
  '4s crash n1,n2,n3',
  '4100ms restart n1,n2,n3',
  '4245ms fire n2 election',
].join('; ');
