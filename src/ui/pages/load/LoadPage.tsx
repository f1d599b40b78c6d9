/** The load test, which has no stage and can take its settings from a balancer's configuration file. */
import { FileCode, TrendingUp } from 'lucide-react';
import { useState } from 'react';
import { useStore } from 'zustand';
import { configDraftOf } from '#app/site/files/config-draft.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import type { PageProps } from '#ui/shared/page/ViewFrame.tsx';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { ExperimentMenu } from './form/Form.tsx';
import { MeasuredPage, UnmeasuredPage } from './MeasuredPage.tsx';
import { CurveCard } from './results/CurveCard.tsx';
import { loadPageStrings } from './strings/en.ts';
import { useLoadTest } from './use-load-test.ts';

const ConfigPane = lazyPart(async () => (await import('./ConfigPane.tsx')).ConfigPane);

export function LoadPage({ title, query }: PageProps) {
  const strings = useStrings(loadPageStrings);
  const { test, measured } = useLoadTest('load', query);
  const [open, setOpen] = useState<string | null>(null);
  const draft = configDraftOf(useLab());
  const acceptsFile = test?.plugin.loadForm?.en.acceptsConfigFile === true;
  const isPasting = useStore(draft, ({ isOpen }) => isOpen) && acceptsFile;
  const pane = isPasting && (
    <LazyPart>
      <ConfigPane />
    </LazyPart>
  );
  if (measured === null)
    return (
      <UnmeasuredPage title={title} test={test}>
        {pane}
      </UnmeasuredPage>
    );
  const paste = (): void => {
    setOpen(null);
    draft.setState({ isOpen: true });
  };
  return (
    <MeasuredPage
      title={title}
      aside={<ExperimentMenu />}
      panel={{ label: strings.settings, title: strings.settings }}
      actions={acceptsFile ? [{ label: strings.config.open, icon: FileCode, run: paste }] : []}
      drawers={[{ id: 'sweep', label: strings.sweep, icon: TrendingUp, content: <CurveCard /> }]}
      open={open}
      onOpen={setOpen}
    >
      {pane}
    </MeasuredPage>
  );
}
