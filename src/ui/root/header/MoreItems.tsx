/** The items of the More menu: all subjects, and beside them all tools. */
import { Menu } from '@base-ui/react/menu';
import { Check, ChevronRight } from 'lucide-react';
import { addressOfSubject } from '#app/tool-pages/load/load-address.ts';
import { isAttached } from '#app/run/branch.ts';
import { openSubject } from '#app/site/address/open-subject.ts';
import { subjectStrings } from '#app/site/subjects/strings/en.ts';
import type { PluginSource } from '#model/plugin.ts';
import { FAMILIES } from '#model/subject.ts';
import { isOwnName } from '#model/own-name.ts';
import { openRunDialog } from '#ui/pages/tools/open-run-dialog.ts';
import { toolsStrings } from '#ui/pages/tools/strings/en.ts';
import { TOOL_DIALOGS } from '#ui/pages/tools/tool-pages.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuPopup } from '#ui/shared/theme/MenuPopup.tsx';
import { useLab, useLabState, useProtocolStrings, useStrings } from '#ui/shared/use-lab.ts';
import { commandOf } from '#ui/root/commands/commands.ts';
import { CommandItem } from './CommandItem.tsx';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { useSubjects } from '#ui/shared/loading/subjects.ts';
import styles from './MoreItems.module.css';
import { ToolItems } from './ToolItems.tsx';
import { shellStrings } from '#ui/root/strings/en.ts';
import { isSavedPage } from '#ui/shared/saved-page.ts';

export function MoreItems() {
  const current = useLabState(({ page, plugin }) => (page === null ? plugin.protocol.name : null));
  const attached = useLabState(isAttached);
  return (
    <>
      <div className={styles.subjects}>
        {current !== null && <RunItems subject={current} attached={attached} />}
        <Protocols current={current} />
      </div>
      {!isSavedPage && <ToolItems>{!attached && <DialogTools />}</ToolItems>}
    </>
  );
}

function RunItems({ subject, attached }: { readonly subject: string; readonly attached: boolean }) {
  const { aboutSubject } = useStrings(shellStrings);
  const { name: title } = useProtocolStrings();
  return (
    <>
      {!attached && !isOwnName(subject) && !isSavedPage && (
        <Menu.LinkItem className={`${controls.item} ${styles.member}`} href={addressOfSubject(subject)} closeOnClick>
          {aboutSubject(title)}
        </Menu.LinkItem>
      )}
      {!attached && <CommandItem command={commandOf('scenario')} />}
      <CommandItem command={commandOf('code')} />
      <div className={controls.separator} />
    </>
  );
}

function DialogTools() {
  const lab = useLab();
  const { dialogs } = useStrings(toolsStrings);
  return TOOL_DIALOGS.map(({ type }) => (
    <Menu.Item key={type} className={controls.item} onClick={() => void openRunDialog(lab, { type })}>
      {dialogs[type].title}
    </Menu.Item>
  ));
}

/** The protocols by family. As on the home page, the lock services share one entry. */
function Protocols({ current }: { readonly current: string | null }) {
  const { families } = useStrings(subjectStrings);
  return FAMILIES.map((family) => {
    const members = plugins().filter((source) => source.family === family);
    if (members.length === 0) return null;
    const List = family === 'locks' ? LockServices : Members;
    return (
      <Menu.Group key={family} className={styles.row}>
        <Menu.GroupLabel className={styles.heading}>{families[family]}</Menu.GroupLabel>
        <List members={members} current={current} />
      </Menu.Group>
    );
  });
}

interface MembersProps {
  readonly members: readonly PluginSource[];
  readonly current: string | null;
}

/** Choosing a protocol opens its first story. */
function Members({ members, current }: MembersProps) {
  const lab = useLab();
  const language = useLabState((state) => state.language);
  const subjects = useSubjects();
  return (
    <Menu.RadioGroup<string | null>
      className={styles.members}
      value={current}
      onValueChange={(name) => void openSubject(lab, plugins(), name!)}
    >
      {members.map(({ name }) => (
        <Menu.RadioItem key={name} value={name} className={`${controls.item} ${styles.member}`} closeOnClick>
          {subjects.find((subject) => subject.name === name)?.strings[language].title ?? name}
          {name === current && <Check size={14} aria-hidden />}
        </Menu.RadioItem>
      ))}
    </Menu.RadioGroup>
  );
}

function LockServices({ members, current }: MembersProps) {
  return (
    <Menu.SubmenuRoot>
      <Menu.SubmenuTrigger
        className={`${controls.item} ${styles.member}`}
        data-checked={members.some(({ name }) => name === current) || undefined}
      >
        {useStrings(subjectStrings).lockServices}
        <ChevronRight size={14} aria-hidden />
      </Menu.SubmenuTrigger>
      <MenuPopup sideOffset={0}>
        <Members members={members} current={current} />
      </MenuPopup>
    </Menu.SubmenuRoot>
  );
}
