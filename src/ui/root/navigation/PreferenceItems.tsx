/** The user's preferences as the items of a menu. */
import type { ReactNode } from 'react';
import { isAttached } from '#app/run/branch.ts';
import { availableLanguages } from '#app/screen/languages.ts';
import type { Language } from '#model/language.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useMenuParts } from '#ui/shared/menus/menu-parts.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { downloadStrings } from '#ui/root/strings/downloads.ts';
import { ownNameOf } from '#ui/shared/page/LanguageSwitch.tsx';
import styles from './PreferenceItems.module.css';
import { navigationStrings } from './strings/en.ts';

const TOGGLES = ['guides', 'skipQuiet', 'foldHeartbeats', 'stopAtViolation', 'keys'] as const;

export function PreferenceItems() {
  const Menu = useMenuParts();
  const lab = useLab();
  const strings = useStrings(navigationStrings);
  const { preferences, language } = useLabState(({ preferences, language }) => ({ preferences, language }));
  const { offlineReady } = useStrings(downloadStrings);
  const attached = useLabState(isAttached);
  return (
    <>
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
      <div className={controls.separator} />
      {(attached ? (['keys'] as const) : TOGGLES).map((key) => (
        <Menu.CheckboxItem
          key={key}
          className={`${controls.item} ${styles.toggle}`}
          checked={preferences[key]}
          onCheckedChange={(on) => lab.setPreferences({ [key]: on })}
          closeOnClick={false}
        >
          {strings.toggles[key]}
        </Menu.CheckboxItem>
      ))}
      {document.documentElement.dataset['offline'] === 'reload' && (
        <Menu.Item className={controls.item} disabled>
          {offlineReady}
        </Menu.Item>
      )}
    </>
  );
}

function languageNames(): Record<Language, ReactNode> {
  const names = availableLanguages().map((tag) => [
    tag,
    <span key={tag} lang={tag}>
      {ownNameOf(tag)}
    </span>,
  ]);
  return Object.fromEntries(names) as Record<Language, ReactNode>;
}

interface ChoicesProps<T extends string> {
  readonly title: string;
  readonly options: { readonly [option in T]: ReactNode };
  readonly value: T;
  readonly choose: (option: T) => void;
}

function Choices<T extends string>({ title, options, value, choose }: ChoicesProps<T>) {
  const Menu = useMenuParts();
  return (
    <Menu.Group className={styles.choices}>
      <Menu.GroupLabel>{title}</Menu.GroupLabel>
      <Menu.RadioGroup className={styles.segments} value={value} onValueChange={(option: T) => choose(option)}>
        {(Object.keys(options) as T[]).map((option) => (
          <Menu.RadioItem key={option} value={option} closeOnClick={false}>
            {options[option]}
          </Menu.RadioItem>
        ))}
      </Menu.RadioGroup>
    </Menu.Group>
  );
}
