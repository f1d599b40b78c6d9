/** The editor's menu: the examples, the user's saved files, and opening, downloading and deleting a file. */
import { Menu } from '@base-ui/react/menu';
import { Check, ChevronDown, FileCode } from 'lucide-react';
import { useStore } from 'zustand';
import type { Editor } from '#app/own/editor/editor.ts';
import { openExample, openSavedFile } from '#app/own/editor/open.ts';
import { savedFiles } from '#app/own/editor/saved-files.ts';
import { editorStrings } from '#app/own/editor/strings/en.ts';
import { EXAMPLE_NAMES } from '#app/own/examples/examples.ts';
import { exampleStrings } from '#app/own/examples/strings/en.ts';
import { openFile } from '#ui/shared/file-chooser.ts';
import { download } from '#ui/shared/files.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuPopup } from '#ui/shared/theme/MenuPopup.tsx';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './editor.module.css';

export function FileMenu({ editor }: { readonly editor: Editor }) {
  const { menu } = useStrings(editorStrings);
  const examples = useStrings(exampleStrings);
  const fileName = useStore(editor.store, ({ document }) => document.fileName);
  const isSaved = useStore(editor.store, ({ document }) => document.id !== null);
  return (
    <Menu.Root>
      <Menu.Trigger className={`${controls.plain} ${styles.file}`} aria-label={menu.label(fileName)}>
        <FileCode size={15} aria-hidden />
        <span>{fileName}</span>
        <ChevronDown size={14} aria-hidden />
      </Menu.Trigger>
      <MenuPopup align="start" className={styles.menu}>
        <SavedFiles editor={editor} />
        <Menu.Group>
          <Menu.GroupLabel className={controls.label}>{menu.examples}</Menu.GroupLabel>
          {EXAMPLE_NAMES.map((name) => (
            <Menu.Item key={name} className={controls.item} onClick={() => void openExample(editor.lab, name)}>
              {examples[name].title}
            </Menu.Item>
          ))}
        </Menu.Group>
        <div className={controls.separator} />
        <Menu.Item className={controls.item} onClick={() => openFile(editor.lab)}>
          {menu.open}
        </Menu.Item>
        <Menu.Item
          className={controls.item}
          onClick={() => download(editor.document.text, fileName, 'application/typescript')}
        >
          {menu.download}
        </Menu.Item>
        <Menu.Item className={controls.item} disabled={!isSaved} onClick={() => editor.delete()}>
          {menu.delete}
        </Menu.Item>
      </MenuPopup>
    </Menu.Root>
  );
}

/** It is mounted when the menu opens, so it also lists what other tabs have saved. */
function SavedFiles({ editor }: { readonly editor: Editor }) {
  const { menu } = useStrings(editorStrings);
  const language = useLabState((state) => state.language);
  const files = savedFiles();
  if (files.length === 0) return null;
  const dates = new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' });
  return (
    <Menu.Group>
      <Menu.GroupLabel className={controls.label}>{menu.saved}</Menu.GroupLabel>
      {files.map((file) => (
        <Menu.Item key={file.id} className={controls.item} onClick={() => void openSavedFile(editor.lab, file)}>
          <span className={styles.name}>{file.fileName}</span>
          {file.id === editor.document.id && <Check size={14} aria-hidden />}
          <span className={styles.date}>{dates.format(file.savedAt)}</span>
        </Menu.Item>
      ))}
    </Menu.Group>
  );
}
