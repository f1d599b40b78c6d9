import type { StoreApi } from 'zustand/vanilla';
import type { Shared } from '#app/share/shared.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Branch } from './branch.ts';
import type { RunState } from './run-state.ts';

/** Replays a saved run for `Run`, and shows the progress in its store. The code for replays is loaded on first use. */
export async function replayWithProgress(
  store: StoreApi<RunState>,
  plugin: ProtocolPlugin,
  shared: Shared,
  beginning?: Branch,
): Promise<{ readonly branch: Branch; readonly loadError: LoadError | null }> {
  store.setState({ progress: 0 });
  try {
    const { replayInSlices } = await import('./replay-in-slices.ts');
    return await replayInSlices(plugin, shared, (progress) => store.setState({ progress }), Infinity, beginning);
  } finally {
    store.setState({ progress: null });
  }
}
