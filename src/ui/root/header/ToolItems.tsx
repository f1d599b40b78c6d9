/** The tools as the items of a menu, in the order of the Tools page. */
import { Menu } from '@base-ui/react/menu';
import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import { toolsRouteStrings } from '#ui/pages/tools/strings/route.ts';
import { TOOL_PAGES } from '#ui/pages/tools/tool-pages.ts';
import { useOpenRoute } from '#ui/root/navigation/sections.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState } from '#ui/shared/use-lab.ts';
import styles from './MoreItems.module.css';

const TOOLS = Object.values(TOOL_PAGES).flat();

/** `children` are further items. */
export function ToolItems({ children }: { readonly children?: ReactNode }) {
  const language = useLabState((state) => state.language);
  const current = useOpenRoute()?.path;
  const className = `${controls.item} ${styles.member}`;
  return (
    <Menu.Group className={styles.tools}>
      <Menu.GroupLabel className={styles.heading}>{toolsRouteStrings[language].title}</Menu.GroupLabel>
      {TOOLS.map(({ path, route }) =>
        // A link to the open tool would drop the settings in its address.
        path === current ? (
          <Menu.Item key={path} className={className} aria-current="page">
            {route[language].title}
            <Check size={14} aria-hidden />
          </Menu.Item>
        ) : (
          <Menu.LinkItem key={path} className={className} href={`#/${path}`} closeOnClick>
            {route[language].title}
          </Menu.LinkItem>
        ),
      )}
      {children}
    </Menu.Group>
  );
}
