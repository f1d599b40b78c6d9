/** The Find violations page. This part holds the form, so that a running search does not render that again. */
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { exploration, isOutdated } from '#app/tool-pages/explore/explore.ts';
import { isOwnName } from '#model/own-name.ts';
import { usePluginsWithOwn } from '#ui/shared/loading/use-plugins.ts';
import type { PageProps } from '#ui/shared/page/ViewFrame.tsx';
import { usePhone } from '#ui/shared/tool/Panel.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { ExploreForm } from './ExploreForm.tsx';
import { Results } from './Results.tsx';
import { SearchButtons } from './SearchButtons.tsx';
import { exploreStrings } from './strings/en.ts';
import { useFormError } from './use-form-error.ts';
import { describeUnopened, useSearchAddress } from './use-search-address.ts';

export function Explore({ title, query }: PageProps) {
  const lab = useLab();
  const strings = useStrings(exploreStrings);
  const draft = useStore(exploration.store, (state) => state.draft);
  const current = useLabState(({ plugin }) => plugin.protocol.name);
  useEffect(() => {
    const { protocol } = exploration.store.getState().draft;
    // Of the user's own code, only the version on screen can be checked.
    if (protocol !== '' && (protocol === current || ![protocol, current].some(isOwnName))) return;
    const searched = exploration.store.getState().job?.request.protocol ?? '';
    if (isOwnName(searched) && searched !== current) exploration.stop();
    exploration.turnTo(current, lab.store.getState().branch.scenario.off);
  }, [lab, current]);
  const linked = useSearchAddress(query);
  const search = linked !== null && 'draft' in linked ? linked : null;
  const { known } = usePluginsWithOwn(search?.own);
  const language = useLabState((state) => state.language);
  const plugin = known.find(({ name }) => name === draft.protocol)?.plugin ?? null;
  const error = useFormError(plugin, draft);
  const [open, setOpen] = useState<string | null>(null);
  const form = useRef<HTMLFormElement>(null);
  const isPhone = usePhone();
  const showsForm = open === 'main' || open === 'all' || (open === null && !isPhone);
  const start = (): void => {
    if (error !== null && !showsForm) setOpen('all');
    if (plugin === null || error !== null || form.current?.reportValidity() === false) return;
    if (isPhone) setOpen(null);
    void exploration.start(plugin);
  };
  // Back leads to a link's address again, and its search has then been done.
  const startLinked = useEffectEvent(() => {
    const state = exploration.store.getState();
    if (state.job === null || isOutdated(state)) start();
  });
  const toStart = search?.starts && plugin !== null && search.draft.protocol === draft.protocol ? search : null;
  const started = useRef(toStart);
  useEffect(() => {
    if (toStart === null || toStart === started.current) return;
    started.current = toStart;
    startLinked();
  }, [toStart]);
  const buttons = <SearchButtons start={start} disabled={plugin === null || (error !== null && showsForm)} />;
  const hasButtonsInForm = showsForm && !isPhone;
  const fields = showsForm && (
    <ExploreForm
      key={search && JSON.stringify(search.draft)}
      ref={form}
      draft={draft}
      plugin={plugin}
      known={known}
      showsAll={open === 'all'}
      error={error}
      start={start}
    >
      {hasButtonsInForm && buttons}
    </ExploreForm>
  );
  return (
    <Results
      title={title}
      problem={describeUnopened(linked, language)}
      known={known}
      settings={{ label: strings.settings, title: strings.form, main: fields, all: fields }}
      primary={!hasButtonsInForm && buttons}
      open={open}
      onOpen={setOpen}
    />
  );
}
