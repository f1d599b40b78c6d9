/** The editor's menu: the examples, the user's saved files, and what can be done with a file. */
import { Menu } from '@base-ui/react/menu';
import { Check, ChevronDown, FileCode } from 'lucide-react';
import { useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { Editor } from '#app/own/editor/editor.ts';
import { createFile, openExample, openSavedFile } from '#app/own/editor/open.ts';
import { savedFiles, type SavedFile } from '#app/own/editor/saved-files.ts';
import { editorStrings } from '#app/own/editor/strings/en.ts';
import { isTrackFile } from '#app/own/editor/track-file.ts';
import { EXAMPLE_NAMES } from '#app/own/examples/examples.ts';
import { exampleStrings } from '#app/own/examples/strings/en.ts';
import { openFile } from '#ui/shared/file-chooser.ts';
import { download } from '#ui/shared/files.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuPopup } from '#ui/shared/theme/MenuPopup.tsx';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './editor.module.css';
import { FileNameField } from './FileNameField.tsx';

export function FileMenu({ editor }: { readonly editor: Editor }) {
  const { menu } = useStrings(editorStrings);
  const examples = useStrings(exampleStrings);
  const fileName = useStore(editor.store, ({ document }) => document.fileName);
  const isSaved = useStore(editor.store, ({ document }) => document.id !== null && document.place !== 'deleted');
  const isTrack = useStore(editor.store, ({ document }) => isTrackFile(document));
  const [isRenaming, setRenaming] = useState(false);
  /** Set while the menu replaces the name field, so that the keyboard's focus is not lost. */
  const takesFocus = useRef(false);
  const focusIfWanted = (trigger: HTMLElement | null): void => {
    if (trigger === null || !takesFocus.current) return;
    takesFocus.current = false;
    trigger.focus();
  };
  const endRenaming = (byKey: boolean): void => {
    takesFocus.current = byKey;
    setRenaming(false);
  };
  if (isRenaming) return <FileNameField editor={editor} close={endRenaming} />;
  return (
    <Menu.Root>
      <Menu.Trigger
        ref={focusIfWanted}
        className={`${controls.plain} ${styles.file}`}
        aria-label={menu.label(fileName)}
      >
        <FileCode size={15} aria-hidden />
        <span>{fileName}</span>
        <ChevronDown size={14} aria-hidden />
      </Menu.Trigger>
      <MenuPopup align="start" className={styles.menu}>
        <Menu.Item className={controls.item} onClick={() => void createFile(editor.lab).then(setRenaming)}>
          {menu.create}
        </Menu.Item>
        <Menu.Item className={controls.item} onClick={() => openFile(editor.lab)}>
          {menu.open}
        </Menu.Item>
        <Menu.Item className={controls.item} onClick={() => setRenaming(true)}>
          {menu.rename}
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
        {!isTrack && (
          <Menu.Item className={controls.item} onClick={() => editor.copyToTrack()}>
            {menu.track}
          </Menu.Item>
        )}
        <div className={controls.separator} />
        <SavedFiles editor={editor} />
        <Menu.Group>
          <Menu.GroupLabel className={controls.label}>{menu.examples}</Menu.GroupLabel>
          {EXAMPLE_NAMES.map((name) => (
            <Menu.Item key={name} className={controls.item} onClick={() => void openExample(editor.lab, name)}>
              {examples[name].title}
            </Menu.Item>
          ))}
        </Menu.Group>
      </MenuPopup>
    </Menu.Root>
  );
}

/** It is mounted when the menu opens, so it also lists what other tabs have saved. */
function SavedFiles({ editor }: { readonly editor: Editor }) {
  const { menu } = useStrings(editorStrings);
  const open = (file: SavedFile): void => void openSavedFile(editor.lab, file);
  return (
    <>
      <FileList label={menu.saved} files={savedFiles()} openId={editor.document.id} choose={open} />
      <FileList label={menu.deleted} files={editor.deletedFiles} choose={(file) => open(editor.restore(file))} />
    </>
  );
}

interface ListProps {
  readonly label: string;
  readonly files: readonly SavedFile[];
  readonly openId?: string | null;
  readonly choose: (file: SavedFile) => void;
}

function FileList({ label, files, openId, choose }: ListProps) {
  const language = useLabState((state) => state.language);
  if (files.length === 0) return null;
  const dates = new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' });
  return (
    <Menu.Group>
      <Menu.GroupLabel className={controls.label}>{label}</Menu.GroupLabel>
      {files.map((file) => (
        <Menu.Item key={`${file.id} ${file.savedAt}`} className={controls.item} onClick={() => choose(file)}>
          <span className={styles.name}>{file.fileName}</span>
          {file.id === openId && <Check size={14} aria-hidden />}
          <span className={styles.date}>{dates.format(file.savedAt)}</span>
        </Menu.Item>
      ))}
    </Menu.Group>
  );
}
