import { defineStrings } from '#model/language.ts';

/** `a` is the site, or one end of the link between two sites. */
const labels = {
  crash: (a: string) => `Crash all servers in ${a} (loses unsynced writes)`,
  restart: (a: string) => `Restart the servers in ${a}`,
  isolate: (a: string) => `Isolate ${a} from the other sites`,
  rejoin: (a: string) => `Reconnect ${a} to the cluster`,
  slowDisk: (a: string) => `Slow down the disks in ${a}…`,
  restoreDisk: (a: string) => `Restore the disks in ${a}`,
  cutBoth: (a: string, b: string) => `Cut ${a} – ${b} both ways`,
  cutOne: (a: string, b: string) => `Cut ${a} → ${b} only`,
  cutOther: (a: string, b: string) => `Cut ${b} → ${a} only`,
  mend: (a: string, b: string) => `Restore the link ${a} – ${b}`,
  slowDown: (a: string, b: string) => `Slow down ${a} – ${b}`,
  restoreSpeed: (a: string, b: string) => `Restore the speed of ${a} – ${b}`,
  holdLink: (a: string, b: string) => `Hold all messages between ${a} and ${b}`,
  releaseLink: (a: string, b: string) => `Release the messages between ${a} and ${b}`,
};

export type SiteFaultId = keyof typeof labels;

/** The texts of the buttons. Each must begin its full label, which screen readers announce. */
const short: { readonly [id in SiteFaultId]?: string } = {
  crash: 'Crash',
  restart: 'Restart',
  isolate: 'Isolate',
  rejoin: 'Reconnect',
  slowDisk: 'Slow down the disks',
  restoreDisk: 'Restore the disks',
  cutBoth: 'Cut',
  mend: 'Restore',
  slowDown: 'Slow down',
  restoreSpeed: 'Restore the speed',
  holdLink: 'Hold',
  releaseLink: 'Release',
};

export const siteFaultStrings = defineStrings('site-faults', { labels, short });
