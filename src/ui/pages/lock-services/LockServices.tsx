/**
 * The `#locks` page, which compares all lock services under the same faults and summarises the debate about Redlock.
 */
import { lockSuite } from '#app/tool-pages/lock-services/suite.ts';
import { ComparisonPage } from '#ui/pages/experiments/ComparisonPage.tsx';
import { usePlugins } from '#ui/shared/loading/use-plugins.ts';
import type { PageProps } from '#ui/shared/page/ViewFrame.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import { Debate } from './Debate.tsx';
import { lockServicesViewStrings } from './strings/en.ts';

export function LockServices({ title, query }: PageProps) {
  const texts = useStrings(lockServicesViewStrings);
  const plugins = usePlugins();
  return (
    <ComparisonPage
      title={title}
      page={{ name: 'locks', path: 'tools/locks' }}
      query={query}
      suite={lockSuite}
      plugins={plugins}
      texts={texts}
    >
      <Debate services={plugins.known} />
    </ComparisonPage>
  );
}
