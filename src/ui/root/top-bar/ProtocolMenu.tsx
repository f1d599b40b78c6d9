/** What runs and on how many nodes: both can be chosen. Another protocol begins with its first scenario. */
import { Menu } from '@base-ui/react/menu';
import { openScenario } from '#app/scenarios/open-scenario.ts';
import { resized } from '#app/scenarios/resize.ts';
import { LIMITS } from '#model/world.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { commandOf } from '#ui/root/commands/commands.ts';
import { CommandItem } from './CommandItem.tsx';
import { plugins, usePlugins } from '#ui/shared/loading/plugins.ts';
import styles from './ProtocolMenu.module.css';
import { ProtocolButton } from './ProtocolButton.tsx';
import { shellStrings } from '#ui/root/strings/strings.ts';

const SIZES = Array.from({ length: LIMITS.servers }, (_, i) => i + 1);

export function ProtocolMenu() {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const { plugin, scenario } = useLabState(({ plugin, branch }) => ({ plugin, scenario: branch.scenario }));
  const resize = (servers: number): void => {
    void lab.open(plugin, resized(plugin, scenario, servers), null).then(() => lab.play());
  };
  return (
    <Menu.Root>
      <Menu.Trigger render={<ProtocolButton />} />
      <Menu.Portal>
        <Menu.Positioner sideOffset={4} align="start" style={{ zIndex: 30 }}>
          <Menu.Popup className={`${controls.popup} ${styles.popup}`}>
            <Protocols />
            <div className={controls.separator} />
            <Menu.Group>
              <Menu.GroupLabel className={controls.label}>{strings.servers}</Menu.GroupLabel>
              <Menu.RadioGroup className={styles.sizes} value={scenario.servers.length} onValueChange={resize}>
                {SIZES.map((size) => (
                  <Menu.RadioItem
                    key={size}
                    value={size}
                    className={styles.size}
                    closeOnClick
                    aria-label={strings.serversOf(size)}
                  >
                    {size}
                  </Menu.RadioItem>
                ))}
              </Menu.RadioGroup>
            </Menu.Group>
            <div className={controls.separator} />
            <CommandItem command={commandOf('home')} />
            <CommandItem command={commandOf('scenario')} />
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}

/** Their code is fetched when the list is first opened, for their names and what they promise. */
function Protocols() {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const { known } = usePlugins();
  const { current, language } = useLabState(({ plugin, language }) => ({ current: plugin.protocol.name, language }));
  return ([undefined, 'locks'] as const).map((group) => (
    <Menu.Group key={group ?? ''}>
      <Menu.GroupLabel className={controls.label}>
        {group === undefined ? strings.protocol : strings.lockServices}
      </Menu.GroupLabel>
      <Menu.RadioGroup
        className={group === undefined ? styles.long : styles.short}
        value={current}
        onValueChange={(name: string) => void openScenario(lab, plugins(), name)}
      >
        {known
          .filter((one) => one.group === group)
          .map(({ name, plugin }) => (
            <Menu.RadioItem
              key={name}
              value={name}
              className={`${controls.item} ${styles.item}`}
              title={group && plugin?.strings[language].promise}
              closeOnClick
            >
              <span aria-hidden>{name === current ? '●' : '○'}</span>
              <span>
                <strong>{plugin?.strings[language].name ?? name}</strong>
                {group === undefined && <span className={styles.promise}>{plugin?.strings[language].promise}</span>}
              </span>
            </Menu.RadioItem>
          ))}
      </Menu.RadioGroup>
    </Menu.Group>
  ));
}
