/** The store's page: a measured run with a live picture, an operator's actions, and the checks of its design. */
import { Plus, Undo2, Wrench } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { STORE } from '#app/tool-pages/load/load-address.ts';
import { openTest } from '#app/tool-pages/load/load-store.ts';
import type { LoadTest } from '#app/tool-pages/load/load-test.ts';
import { lastAction, undoAction } from '#app/tool-pages/load/playhead.ts';
import { MeasuredPage, UnmeasuredPage } from '#ui/pages/load/MeasuredPage.tsx';
import { useLoadTest } from '#ui/pages/load/use-load-test.ts';
import { useShownRun } from '#ui/pages/load/use-shown-run.ts';
import type { PageProps } from '#ui/shared/page/ViewFrame.tsx';
import { usePhone } from '#ui/shared/tool/Panel.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import type { ToolAction } from '#ui/shared/tool/Toolbar.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import { useChecks } from './checks/use-checks.tsx';
import { CompareWith, DesignMenu, useDesignNotes } from './designs.tsx';
import { activeDetour, detours } from './detour.ts';
import { Live, PlayButton, useLivePicture } from './run/Live.tsx';
import { WrongAnswerList } from './run/WrongAnswerList.tsx';
import { storePageStrings } from './strings/en.ts';

export function StorePage({ title, query }: PageProps) {
  const { test, measured } = useLoadTest(STORE, query);
  return measured === null ? <UnmeasuredPage title={title} test={test} /> : <Store title={title} test={test!} />;
}

function Store({ title, test }: { readonly title: string; readonly test: LoadTest }) {
  const strings = useStrings(storePageStrings);
  const { test: measured, plugin, measurement } = useShownRun();
  const { spec, result } = measurement;
  const [open, setOpen] = useState<string | null>(null);
  const detour = activeDetour(useStore(detours), test);
  const isPhone = usePhone();
  useEffect(() => (isPhone ? detours.subscribe(() => setOpen(null)) : undefined), [isPhone]);
  const { drawers, startSweep } = useChecks(detour?.keepsChecks && detour.to === test ? detour.from : measured);
  const bottleneck = useMemo(
    () => result && plugin.measurable!.bottleneck?.(spec.scenario, result),
    [plugin, spec, result],
  );
  const live = useLivePicture();
  const canUndo = useStore(lastAction, (action) => action?.after === test);
  const actions = live.picture.actions.map((action, index): ToolAction => ({
    label: action.label,
    run: () => live.perform(action),
    ...(index === 0
      ? { icon: Plus }
      : { icon: Wrench, place: 'menu', disabled: action.obstacle !== undefined, hint: action.obstacle }),
  }));
  const sweep = (): void => {
    setOpen('sweep');
    startSweep();
  };
  const link = (label: string, run: () => void) => (
    <button type="button" className={tool.link} onClick={run}>
      {label}
    </button>
  );
  return (
    <MeasuredPage
      title={title}
      stage={<Live {...live} name={title} title={detour?.title} />}
      aside={detour && link(strings.back, () => openTest(detour.from))}
      why={bottleneck?.suggestsSweep && link(strings.sweep.capacity, sweep)}
      panel={{ label: strings.design.label, title: <DesignMenu /> }}
      notes={useDesignNotes()}
      figures={<WrongAnswerList />}
      compare={<CompareWith />}
      primary={<PlayButton />}
      actions={[...actions, { label: strings.live.undo, icon: Undo2, run: undoAction, disabled: !canUndo }]}
      drawers={drawers}
      open={open}
      onOpen={setOpen}
    />
  );
}
