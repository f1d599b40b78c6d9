import type { Job } from '#app/tool-pages/explore/job.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';

export interface JobProps {
  readonly job: Job;
  /** The protocol as the job sees it. */
  readonly plugin: ProtocolPlugin;
}
