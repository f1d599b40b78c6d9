/** Creates a lab that follows the run of `consensus-lab attach`. */
import type { ScreenState } from '#app/state.ts';
import type { PluginSource } from '#model/plugin.ts';
import type { Connection } from './connection.ts';
import { Follower } from './follower.ts';

/** Resolves when the page has caught up with the log, or with null if there is no live run at this address. */
export function openLive(
  connection: Connection,
  source: PluginSource,
  screen: Partial<ScreenState>,
): Promise<Follower | null> {
  const plugin = source.load();
  let follower: Follower | null = null;
  return new Promise((resolve, reject) => {
    connection
      .read({
        async take(update) {
          follower ??= new Follower(connection, await plugin, update.scenario!, screen);
          follower.take(update);
          if (update.status !== undefined) resolve(follower);
        },
        lost() {
          if (follower !== null) return follower.run.change({ isConnected: false });
          connection.close();
          resolve(null);
        },
      })
      .catch((error: unknown) => {
        connection.close();
        follower?.run.change({ isConnected: false });
        follower?.lab.screen.fail(error);
        reject(error as Error);
      });
  });
}
