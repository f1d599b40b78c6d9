import { useEffect } from 'react';
import { encodePipelineQuery } from '#app/pipeline/pipeline-address.ts';
import { openPipelineQuery, pipeline } from '#app/pipeline/pipeline-store.ts';
import { useLab } from '#ui/shared/use-lab.ts';

/** Applies the settings in the address, and rewrites the address when they change. A bad address stays until then. */
export function useAddress(query: string): void {
  const lab = useLab();
  useEffect(() => {
    const write = (): void => {
      const state = pipeline.getState();
      const wanted = encodePipelineQuery(state);
      const { page, dialog } = lab.store.getState();
      if (page?.type !== 'pipeline' || wanted === (page.query ?? '') || state.refusal?.kind === 'address') return;
      // The entry is replaced first, so that the lab finds its page in the address and adds none.
      if (/^#\/?(tools\/)?pipeline\b/.test(location.hash))
        history.replaceState(null, '', `#/tools/pipeline${wanted === '' ? '' : `?${wanted}`}`);
      const next = { ...page, query: wanted };
      lab.screen.store.setState({ page: next, dialog: dialog === page ? next : dialog });
    };
    openPipelineQuery(query);
    write();
    return pipeline.subscribe(write);
  }, [lab, query]);
}
