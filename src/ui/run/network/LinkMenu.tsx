/** The menu that adds a row for one server or link to the Network drawer's table. */
import { Menu } from '@base-ui/react/menu';
import { ChevronRight, Plus } from 'lucide-react';
import { linksOfServer } from '#app/play/faults/link-settings.ts';
import { clientsIn } from '#model/clients.ts';
import type { LinkId } from '#model/ids.ts';
import type { NodeId } from '#model/protocol.ts';
import { sitesIn } from '#model/sites.ts';
import { linkId } from '#model/world.ts';
import { useNow } from '#ui/run/now.ts';
import { bothDirections } from '#ui/run/stage/links/groups.ts';
import { useServers } from '#ui/run/stage/use-servers.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuPopup } from '#ui/shared/theme/MenuPopup.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './network.module.css';
import { networkStrings } from './strings/en.ts';

interface Props {
  readonly onChoose: (links: readonly LinkId[]) => void;
}

export function LinkMenu(props: Props) {
  return (
    <Menu.Root>
      <Menu.Trigger className={styles.link}>
        <Plus size={14} aria-hidden />
        {useStrings(networkStrings).change}
      </Menu.Trigger>
      <MenuPopup align="start" isLong>
        <ServerItems {...props} />
      </MenuPopup>
    </Menu.Root>
  );
}

function ServerItems(props: Props) {
  const sites = sitesIn(useNow().world.network);
  return Array.from(
    Map.groupBy(useServers(), ({ id }) => sites?.of[id] ?? ''),
    ([site, servers]) => (
      <Menu.Group key={site}>
        {site !== '' && <Menu.GroupLabel className={styles.site}>{site}</Menu.GroupLabel>}
        {servers.map(({ id, note }) => (
          <ServerItem key={id} {...{ id, note, ...props }} />
        ))}
      </Menu.Group>
    ),
  );
}

function ServerItem({ id, note, ...props }: Props & { readonly id: NodeId; readonly note: string }) {
  return (
    <Menu.SubmenuRoot>
      <Menu.SubmenuTrigger className={`${controls.item} ${styles.server}`}>
        {id} <span className={controls.soft}>{note}</span>
        <ChevronRight size={14} aria-hidden />
      </Menu.SubmenuTrigger>
      <MenuPopup className={styles.submenu} isLong>
        <LinkItems node={id} {...props} />
      </MenuPopup>
    </Menu.SubmenuRoot>
  );
}

function LinkItems({ node, onChoose }: Props & { readonly node: NodeId }) {
  const { allItsLinks } = useStrings(networkStrings);
  const { branch, world } = useNow();
  const peers = [...useServers().map(({ id }) => id), ...clientsIn(world, branch.scenario)].filter((id) => id !== node);
  const item = (label: string, links: readonly LinkId[]) => (
    <Menu.Item className={controls.item} onClick={() => onChoose(links)}>
      {label}
    </Menu.Item>
  );
  return (
    <>
      {item(allItsLinks, linksOfServer(branch, world, node))}
      {peers.map((peer) => (
        <div key={peer}>
          <div className={controls.separator} />
          {item(`${node} ↔ ${peer}`, bothDirections(node, peer))}
          {item(`${node} → ${peer}`, [linkId(node, peer)])}
          {item(`${peer} → ${node}`, [linkId(peer, node)])}
        </div>
      ))}
    </>
  );
}
