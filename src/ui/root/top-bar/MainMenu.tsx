/** The main menu: the commands that name a menu section, followed by the preferences. */
import { Menu } from '@base-ui/react/menu';
import { Ellipsis } from 'lucide-react';
import { isAttached } from '#app/run/branch.ts';
import type { Preferences } from '#app/state.ts';
import { availableLanguages } from '#app/screen/languages.ts';
import type { Language } from '#model/language.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { isOffered, menuSections } from '#ui/root/commands/commands.ts';
import { shellStrings } from '#ui/root/strings/strings.ts';
import { CommandItem } from './CommandItem.tsx';

const TOGGLES = ['guides', 'skipQuiet', 'foldHeartbeats', 'stopAtViolation', 'keys'] as const;

export function MainMenu() {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const { preferences, host, language } = useLabState(({ preferences, host, language }) => ({
    preferences,
    host,
    language,
  }));
  const attached = useLabState(isAttached);
  return (
    <Menu.Root>
      <Menu.Trigger className={controls.icon} aria-label={strings.more} title={strings.more}>
        <Ellipsis size={18} aria-hidden />
      </Menu.Trigger>
      <Menu.Portal>
        <Menu.Positioner sideOffset={4} align="end" style={{ zIndex: 30 }}>
          <Menu.Popup className={controls.popup}>
            <Sections />
            {(attached ? (['keys'] as const) : TOGGLES).map((key) => (
              <Menu.CheckboxItem
                key={key}
                className={controls.item}
                checked={preferences[key]}
                onCheckedChange={(on) => lab.setPreferences({ [key]: on })}
                closeOnClick={false}
              >
                <span aria-hidden>{preferences[key] ? '☑' : '☐'}</span>
                {strings.toggles[key]}
              </Menu.CheckboxItem>
            ))}
            <div className={controls.separator} />
            {availableLanguages().length > 1 && (
              <Choices
                title={strings.language}
                options={languageNames()}
                value={language}
                choose={(chosen) => lab.setPreferences({ language: chosen })}
              />
            )}
            <Choices
              title={strings.theme}
              options={strings.themes}
              value={preferences.theme}
              choose={(theme) => lab.setPreferences({ theme })}
            />
            <Choices
              title={strings.motion}
              options={strings.motions}
              value={preferences.motion}
              choose={(motion) => lab.setPreferences({ motion })}
            />
            {!attached && (
              <>
                <div className={controls.separator} />
                <div className={controls.label}>
                  {host.kind === 'workers' ? strings.workers(host.living.length) : strings.inPlace}
                </div>
              </>
            )}
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}

function Sections() {
  const offered = useLabState((state) => menuSections.flat().filter((command) => isOffered(command, state)));
  const sections = menuSections
    .map((section) => section.filter((command) => offered.includes(command)))
    .filter((section) => section.length > 0);
  return sections.map((section) => (
    <div key={section[0]!.menu}>
      {section.map((command) => (
        <CommandItem key={command.id} command={command} />
      ))}
      <div className={controls.separator} />
    </div>
  ));
}

/** The name of each language in that language. */
function languageNames(): Record<Language, string> {
  const names = availableLanguages().map((tag) => [tag, new Intl.DisplayNames([tag], { type: 'language' }).of(tag)]);
  return Object.fromEntries(names) as Record<Language, string>;
}

function Choices<T extends Preferences['theme'] | Preferences['motion'] | Language>({
  title,
  options,
  value,
  choose,
}: {
  readonly title: string;
  readonly options: { readonly [option in T]: string };
  readonly value: T;
  readonly choose: (option: T) => void;
}) {
  return (
    <Menu.Group>
      <Menu.GroupLabel className={controls.label}>{title}</Menu.GroupLabel>
      <Menu.RadioGroup value={value} onValueChange={(option: T) => choose(option)}>
        {(Object.keys(options) as T[]).map((option) => (
          <Menu.RadioItem key={option} value={option} className={controls.item} closeOnClick={false}>
            <span aria-hidden>{option === value ? '●' : '○'}</span>
            {options[option]}
          </Menu.RadioItem>
        ))}
      </Menu.RadioGroup>
    </Menu.Group>
  );
}
