/** The address bar matches the screen, even if the user acts before the syncing code has loaded. */
import { expect, test } from 'vitest';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { plugins } from '#protocols/index.ts';
import { eventually } from '#testing/vitest/eventually.ts';
import { syncAddress } from './sync-address.ts';
import { Lab } from '#app/lab.ts';

test('actions taken before syncing starts appear in the address', async () => {
  const plugin = await plugins[0]!.load();
  const { scenario, id } = plugin.scenarios[0]!;
  const lab = new Lab(async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }), plugin, scenario, {
    scenarioId: id,
  });
  await lab.open(plugin, scenario, id);
  const since = lab.store.getState();
  lab.step(1);
  await eventually(() => expect(lab.store.getState().cursor).toBe(1));
  const before = location.href;
  const stop = syncAddress(lab, plugins, [], { address: 'opened', since });
  await eventually(() => expect(new URLSearchParams(location.hash.slice(1)).get('t')).toBe('1'));
  stop();
  history.replaceState(null, '', before);
  lab.dispose();
});
