/** The drawer with the user's own protocol: its code, its tests, and what the picture has to do with them. */
import { Tabs } from '@base-ui/react/tabs';
import { ChevronsDown, ChevronsUp, CircleAlert, CircleX, LoaderCircle, Play, X } from 'lucide-react';
import { useEffect, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { editorOf, type Editor, type EditorTab } from '#app/own/editor/editor.ts';
import { fillEmptyEditor, openSavedFile } from '#app/own/editor/open.ts';
import { prepareToRun, runCode } from '#app/own/editor/run-code.ts';
import { savedFile, savedFiles, withoutNumber } from '#app/own/editor/saved-files.ts';
import { editorStrings } from '#app/own/editor/strings/en.ts';
import { spaceAfter } from '#base/prose.ts';
import { ownCode } from '#model/own-name.ts';
import { showLine } from '#ui/run/LineLink.tsx';
import panels from '#ui/run/panels/Panels.module.css';
import { useSmallWindow } from '#ui/run/use-layout.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { isSavedPage } from '#ui/shared/saved-page.ts';
import { CodePane } from './CodePane.tsx';
import styles from './editor.module.css';
import { FileMenu } from './FileMenu.tsx';
import { TestCount, TestsPane } from './TestsPane.tsx';
import { useProblem, type CodeProblem } from './use-problem.ts';

interface Props {
  /** A first tab that says what the user is meant to write. `onward` is shown once all tests have passed. */
  readonly task?: { readonly title: string; readonly content: ReactNode; readonly onward: ReactNode } | undefined;
  /** The shortcut of Run, as it is shown. */
  readonly runKeys: string;
}

export function CodeDrawer({ task, runKeys }: Props) {
  const lab = useLab();
  const editor = editorOf(lab);
  const strings = useStrings(editorStrings);
  const tab = useStore(editor.store, (state) => (state.tab === 'task' && task === undefined ? 'code' : state.tab));
  const problem = useProblem(editor);
  const isSmall = useSmallWindow();
  const isLarge = useStore(editor.store, (state) => state.isLarge);
  useEffect(() => {
    prepareToRun();
    if (editor.document.key === 0) fillEmptyEditor(lab).catch((error: unknown) => editor.fail('', error));
  }, [editor, lab]);
  const SizeIcon = isLarge ? ChevronsDown : ChevronsUp;
  return (
    <Tabs.Root
      render={<section aria-label={strings.title} />}
      className={styles.drawer}
      data-full-height={isLarge || undefined}
      value={tab}
      onValueChange={(value: EditorTab) => editor.showTab(value)}
    >
      <div className={panels.head}>
        <Tabs.List className={panels.tabs} activateOnFocus={false} aria-label={strings.title}>
          {task !== undefined && (
            <Tabs.Tab value="task" className={panels.tab}>
              {task.title}
            </Tabs.Tab>
          )}
          <Tabs.Tab value="code" className={panels.tab}>
            {strings.tabs.code}
          </Tabs.Tab>
          <Tabs.Tab value="tests" className={panels.tab}>
            {strings.tabs.tests}
            <TestCount editor={editor} />
          </Tabs.Tab>
        </Tabs.List>
        <div className={styles.window}>
          {isSmall && (
            <IconButton
              label={isLarge ? strings.shrink : strings.enlarge}
              onClick={() => editor.store.setState({ isLarge: !isLarge })}
            >
              <SizeIcon size={16} aria-hidden />
            </IconButton>
          )}
          <IconButton label={strings.close} onClick={() => lab.screen.drawers.setState({ tab: null })}>
            <X size={16} aria-hidden />
          </IconButton>
        </div>
      </div>
      {task !== undefined && (
        <Tabs.Panel value="task" className={styles.scroller} keepMounted>
          {task.content}
        </Tabs.Panel>
      )}
      <Tabs.Panel value="code" className={styles.panel} tabIndex={-1} keepMounted>
        <Tools editor={editor} runKeys={runKeys} />
        <CodePane editor={editor} problem={problem} />
      </Tabs.Panel>
      <Tabs.Panel value="tests" className={styles.panel} tabIndex={-1}>
        <TestsPane editor={editor} onward={task?.onward} />
      </Tabs.Panel>
      {problem !== null && <Problem problem={problem} />}
      {tab === 'code' && <Status editor={editor} />}
    </Tabs.Root>
  );
}

function Tools({ editor, runKeys }: { readonly editor: Editor; readonly runKeys: string }) {
  const strings = useStrings(editorStrings);
  const place = useStore(editor.store, ({ document }) => document.place);
  const isRunning = useStore(editor.store, (state) => state.isRunning);
  return (
    <div className={styles.tools}>
      <FileMenu editor={editor} />
      <span className={styles.place} data-place={place}>
        {strings.places[place]}
      </span>
      {(place === 'example' || place === 'elsewhere') && <EditedVersion editor={editor} />}
      {place === 'deleted' && <UndoDelete editor={editor} />}
      <button
        type="button"
        className={`${controls.primary} ${styles.action}`}
        title={strings.runHint(runKeys)}
        aria-keyshortcuts="Control+Enter"
        onClick={() => void runCode(editor)}
      >
        {isRunning ? <LoaderCircle size={14} className={styles.spinner} aria-hidden /> : <Play size={14} aria-hidden />}
        {strings.run}
        <kbd aria-hidden>{runKeys}</kbd>
      </button>
    </div>
  );
}

/** Someone who opens an example again, or reloads its address, is probably looking for their changes. */
function EditedVersion({ editor }: { readonly editor: Editor }) {
  const { edited } = useStrings(editorStrings);
  const fileName = useStore(editor.store, ({ document }) => document.fileName);
  const file = savedFiles().find((other) => withoutNumber(other.fileName) === fileName);
  if (file === undefined) return null;
  return (
    <button
      type="button"
      className={`${controls.link} ${styles.edited}`}
      onClick={() => void openSavedFile(editor.lab, savedFile(file.id) ?? file)}
    >
      {edited}
    </button>
  );
}

/** A file that another tab has deleted is restored from the text on screen. */
function UndoDelete({ editor }: { readonly editor: Editor }) {
  const { undoDelete } = useStrings(editorStrings);
  const undo = (): void => {
    const file = editor.deletedFiles.find(({ id }) => id === editor.document.id);
    if (file?.text === editor.document.text) editor.restore(file);
    else editor.edit(editor.document.text);
  };
  return (
    <button type="button" className={`${controls.link} ${styles.edited}`} onClick={undo}>
      {undoDelete}
    </button>
  );
}

function Problem({ problem: { title, reason, line, column, isWarning } }: { readonly problem: CodeProblem }) {
  const lab = useLab();
  const { problem: strings } = useStrings(editorStrings);
  return (
    <div className={styles.problem} role="alert" data-warning={isWarning}>
      {isWarning ? <CircleAlert size={16} aria-hidden /> : <CircleX size={16} aria-hidden />}
      <p>
        <strong>{title}</strong>
        {spaceAfter(title)}
        {reason}
      </p>
      {line !== null && (
        <button type="button" className={controls.button} onClick={() => showLine(lab, line)}>
          {column === null ? strings.line(line) : strings.position(line, column)}
        </button>
      )}
    </div>
  );
}

/** Says whether the picture shows the code in the editor. */
function Status({ editor }: { readonly editor: Editor }) {
  const { status, reference } = useStrings(editorStrings);
  const { name, embedded } = useLabState(({ plugin, embedded }) => ({ name: plugin.protocol.name, embedded }));
  const { document, isRunning, leftOut } = useStore(editor.store);
  const shown = ownCode(name);
  const isCurrent = shown === document.text;
  const relation = isCurrent
    ? status.current
    : shown !== null && shown === document.ran
      ? status.edited
      : status.notRun;
  const warning = document.place === 'memory' ? status.notStored : leftOut.length > 0 ? status.leftOut(leftOut) : null;
  return (
    <div className={styles.status}>
      <p role="status" data-warning={warning !== null || undefined}>
        {warning !== null && <CircleAlert size={14} aria-hidden />}
        {isRunning ? status.running : (warning ?? relation)}
      </p>
      {!embedded && !isSavedPage && (
        <a href="#/docs/own-protocol" target="_blank">
          {reference}
        </a>
      )}
    </div>
  );
}
