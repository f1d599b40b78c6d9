/** One row per server, with a mark for each of the first requests that it gets. */
import { useMemo } from 'react';
import { joinSentences } from '#base/prose.ts';
import { DEFAULT_SOURCE, DEFAULT_URI, firstPicks, isRandom } from '#balancing/config/first-picks.ts';
import type { Pool } from '#balancing/pool.ts';
import { serverIds } from '#balancing/settings.ts';
import page from '#ui/shared/page/page.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './config.module.css';
import { configStrings } from './strings/en.ts';

const PICKS = 12;

const uriOf = (request: number): string => DEFAULT_URI.replace('{n}', String(request));

export function PicksTable({ pool }: { readonly pool: Pool }) {
  const strings = useStrings(configStrings);
  const picks = useMemo(() => firstPicks(pool, PICKS), [pool]);
  const ids = serverIds(pool);
  const note = strings.picksNote(DEFAULT_SOURCE, uriOf(0), uriOf(1));
  return (
    <div>
      <table className={styles.servers}>
        <thead>
          <tr>
            <th scope="col">{strings.heads.server}</th>
            <th scope="col">{strings.heads.weight}</th>
            <th scope="col">{strings.heads.picks(PICKS)}</th>
          </tr>
        </thead>
        <tbody>
          {pool.servers.map(({ name, weight, backup, down }, server) => (
            <tr key={server}>
              <th scope="row">
                <small>{ids[server]}</small> <code>{name}</code>{' '}
                {backup && <span className={page.chip}>{strings.backup}</span>}{' '}
                {down && <span className={page.chip}>{strings.down}</span>}
              </th>
              <td>{weight}</td>
              <td>
                <div
                  className={styles.picks}
                  role="img"
                  aria-label={strings.requests(picks.flatMap((picked, at) => (picked === server ? [at + 1] : [])))}
                >
                  {picks.map((picked, at) => (picked === server ? <b key={at}>{at + 1}</b> : <i key={at} />))}
                </div>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className={styles.hint}>
        {joinSentences([picks[0] === null ? strings.noServer : note, isRandom(pool) ? strings.random : ''])}
      </p>
    </div>
  );
}
