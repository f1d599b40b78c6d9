import { roughDuration } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { Millis, NodeId } from '#model/protocol.ts';

const en = {
  title: 'Summary',
  back: 'Back to the run',
  tabs: { run: 'This run', failures: 'Any single failure' },
  changeCluster: 'Change the cluster…',
  copy: 'Copy as Markdown',
  copyShort: 'Copy',
  copied: 'Copied',
  savePicture: 'Save the picture',
  picture: {
    leader: 'Leader',
    outage: 'Outage',
    waits: (client: NodeId) => `${client} waits`,
    quote: (remark: string) => `“${remark}”`,
  },
  clickRow: 'Click a row to go to its moment.',
  running: 'Running every single failure…',
  leaderIn: 'Leader in',
  clickCell: 'Click a result to watch its run.',
  /** What a cell's run shows. */
  about: {
    failure: (failure: string, site: string | null) =>
      site === null ? `${failure}.` : `${failure}, while the leader is in ${site}.`,
    outage: (ms: Millis) => (ms === 0 ? 'Writes do not stop.' : `Writes stop for ${roughDuration(ms)}.`),
    writeTime: (ms: Millis) => `A write then takes ${roughDuration(ms)}.`,
  },
};

export const summaryViewStrings = defineStrings('summary-view', en);
