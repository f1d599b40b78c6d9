/** The search form: the protocol and its rules, and the options of the chosen method. */
import { Menu } from '@base-ui/react/menu';
import { Check, ChevronDown } from 'lucide-react';
import { useId, type ReactNode, type Ref } from 'react';
import { exploration, type ExploreDraft } from '#app/tool-pages/explore/explore.ts';
import { withLabel } from '#base/prose.ts';
import { shortName } from '#model/own-name.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RuleId } from '#model/protocol.ts';
import type { LoadedPlugin } from '#ui/shared/loading/use-plugins.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuPopup } from '#ui/shared/theme/MenuPopup.tsx';
import { Select } from '#ui/shared/theme/Select.tsx';
import { Field } from '#ui/shared/tool/Panel.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './explore.module.css';
import { ExploreFields } from './ExploreFields.tsx';
import { ShapeFields } from './ShapeFields.tsx';
import { exploreStrings } from './strings/en.ts';
import type { FormError } from './use-form-error.ts';

const KINDS = ['explore', 'fuzz'] as const;

interface Props {
  readonly ref: Ref<HTMLFormElement>;
  readonly draft: ExploreDraft;
  /** Null until the plugin has loaded. */
  readonly plugin: ProtocolPlugin | null;
  readonly known: readonly LoadedPlugin[];
  readonly showsAll: boolean;
  readonly error: FormError | null;
  readonly start: () => void;
  /** The buttons. */
  readonly children: ReactNode;
}

export function ExploreForm({ ref, draft, plugin, known, showsAll, error, start, children }: Props) {
  const strings = useStrings(exploreStrings);
  const language = useLabState((state) => state.language);
  const messageId = useId();
  const errorId = error?.isInText ? messageId : undefined;
  const Options = draft.kind === 'explore' ? ExploreFields : ShapeFields;
  return (
    <form
      ref={ref}
      className={styles.form}
      aria-label={strings.form}
      onSubmit={(event) => {
        event.preventDefault();
        start();
      }}
    >
      <div className={tool.fields}>
        <Field label={strings.protocol}>
          <Select
            value={shortName(draft.protocol)}
            options={known.map((one) => [shortName(one.name), one.plugin?.strings[language].name ?? one.name])}
            onChange={(chosen) => exploration.turnTo(known.find(({ name }) => shortName(name) === chosen)!.name)}
          />
        </Field>
        <Field label={strings.kind} hint={strings.kinds[draft.kind].text}>
          <Select
            value={draft.kind}
            options={KINDS.map((kind) => [kind, strings.kinds[kind].name])}
            onChange={(kind) => exploration.change({ kind })}
          />
        </Field>
        {plugin && plugin.rules.length > 0 && <RulesField plugin={plugin} off={draft.off} />}
        {plugin && <Options key={draft.protocol} draft={draft} plugin={plugin} showsAll={showsAll} errorId={errorId} />}
      </div>
      {/* Enter submits a form only if it has such a button. */}
      <input type="submit" hidden />
      <div className={styles.go}>
        {error !== null && (
          <p id={messageId} className={tool.bad} role="alert">
            {error.text}
          </p>
        )}
        {children}
      </div>
    </form>
  );
}

function RulesField({ plugin, off }: { readonly plugin: ProtocolPlugin; readonly off: readonly RuleId[] }) {
  const strings = useStrings(exploreStrings);
  const { rules } = useStrings(plugin.strings);
  const state = strings.rulesState(off.length);
  return (
    <Menu.Root>
      <Field label={strings.rules}>
        <Menu.Trigger className={`${controls.field} ${styles.rules}`} aria-label={withLabel(strings.rules, state)}>
          {state}
          <ChevronDown size={14} strokeWidth={3} aria-hidden />
        </Menu.Trigger>
      </Field>
      <MenuPopup align="end">
        {plugin.rules.map(({ id }) => (
          <Menu.CheckboxItem
            key={id}
            className={controls.item}
            title={rules[id]?.text}
            checked={!off.includes(id)}
            closeOnClick
            onCheckedChange={(on) => exploration.change({ off: on ? off.filter((one) => one !== id) : [...off, id] })}
          >
            <Menu.CheckboxItemIndicator className={styles.tick} keepMounted render={<Check size={14} />} />
            {rules[id]?.title ?? id}
          </Menu.CheckboxItem>
        ))}
      </MenuPopup>
    </Menu.Root>
  );
}
