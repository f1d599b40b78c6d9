/** The page that compares the presets of primary-backup replication, multi-primary and Raft under the same faults. */
import { replicationSuite } from '#app/tool-pages/replication/suite.ts';
import { ComparisonPage } from '#ui/pages/experiments/ComparisonPage.tsx';
import { usePlugins } from '#ui/shared/loading/use-plugins.ts';
import type { PageProps } from '#ui/shared/page/ViewFrame.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import { replicationViewStrings } from './strings/en.ts';

export function Replication({ title, query }: PageProps) {
  const texts = useStrings(replicationViewStrings);
  return (
    <ComparisonPage
      title={title}
      page={{ name: 'replication', path: 'tools/replication' }}
      query={query}
      suite={replicationSuite}
      plugins={usePlugins()}
      texts={texts}
    />
  );
}
