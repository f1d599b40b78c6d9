/** The dialog that saves the current run as an SVG, a PNG or an animated GIF, with a preview. */
import { useCallback, useEffect, useMemo } from 'react';
import { DialogFrame } from '#ui/shared/dialog/DialogFrame.tsx';
import dialogs from '#ui/shared/dialog/dialogs.module.css';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { measureStrings } from '#ui/shared/format/strings/en.ts';
import { discardDraft, useDraftField } from '#ui/shared/dialog/drafts.ts';
import { drawPicture } from './draw.ts';
import { PictureFields } from './PictureFields.tsx';
import styles from './pictures.module.css';
import { optionsOf, suggestedSettings, type Options, type Settings } from './settings.ts';
import { takeSnapshot, type Snapshot } from './snapshot.ts';
import { dataUrlOf } from './svg.ts';
import { useResult } from './use-result.ts';
import { useSaving, type Saving } from './use-saving.ts';
import { pictureStrings } from './strings/en.ts';

interface Props {
  /** The initial content. */
  readonly parts: Settings['parts'];
}

export function PictureDialog({ parts }: Props) {
  const lab = useLab();
  const strings = useStrings(pictureStrings);
  const { value, failure } = useResult(useCallback(() => takeSnapshot(lab), [lab]));
  if (failure !== null) return <DialogFrame title={strings.title}>{strings.failed(failure)}</DialogFrame>;
  return value && <PictureForm snapshot={value} parts={parts} />;
}

/** A typed caption is kept when the run moves on. The other edits, such as a range, fit only the moment that they were made for. */
function useSettings(snapshot: Snapshot, parts: Props['parts']): [Settings, (change: Partial<Settings>) => void] {
  const moments = snapshot.runs.map(({ state }) => [state.branchId, state.cursor]);
  const [edits, setEdits] = useDraftField<Partial<Settings>>(`${parts} at ${moments.join()}`, {});
  const [caption, setCaption] = useDraftField<Settings['caption']>('caption', null);
  const suggested = useMemo(() => suggestedSettings(snapshot, parts), [snapshot, parts]);
  const change = (next: Partial<Settings>): void => {
    if (next.caption !== undefined) setCaption(next.caption);
    setEdits({ ...edits, ...next });
  };
  return [useMemo(() => ({ ...suggested, ...edits, caption }), [suggested, edits, caption]), change];
}

function PictureForm({ snapshot, parts }: Props & { readonly snapshot: Snapshot }) {
  const strings = useStrings(pictureStrings);
  const lab = useLab();
  const [settings, change] = useSettings(snapshot, parts);
  const options = useMemo(() => optionsOf(snapshot, settings), [snapshot, settings]);
  const preview = useResult(useMemo(() => options && ((signal: AbortSignal) => previewOf(options, signal)), [options]));
  const { saving, save, cancel } = useSaving(snapshot);
  useEffect(() => {
    if (saving.phase === 'saved') discardDraft(lab);
  }, [lab, saving]);
  const { failure } = preview;
  const working = saving.phase === 'working';
  return (
    <DialogFrame title={strings.title} text={strings.text} wide>
      <div className={styles.preview}>
        {options !== null && preview.value !== null && <img src={preview.value} alt={strings.preview} />}
      </div>
      <PictureFields settings={settings} snapshot={snapshot} change={change} />
      <div className={`${styles.actions} ${dialogs.pinned}`}>
        <Status saving={failure === null ? saving : { phase: 'failed', why: failure }} />
        {/* Save and Cancel are the same button, so that it keeps the focus. */}
        <button
          type="button"
          className={working ? controls.button : controls.primary}
          disabled={!working && options === null}
          onClick={() => (working ? cancel() : void save(options!, settings))}
        >
          {working ? strings.cancel : strings.save}
        </button>
      </div>
    </DialogFrame>
  );
}

/** The delay before the preview is redrawn, in real milliseconds, so that typing a caption does not trigger it. */
const TYPING_PAUSE_MS = 150;

async function previewOf(options: Options, signal: AbortSignal): Promise<string> {
  await new Promise((resolve) => setTimeout(resolve, TYPING_PAUSE_MS));
  signal.throwIfAborted();
  return dataUrlOf(await drawPicture(options));
}

function Status({ saving }: { readonly saving: Saving }) {
  const strings = useStrings(pictureStrings);
  const { bytes } = useStrings(measureStrings);
  return (
    <>
      <p className={saving.phase === 'failed' ? dialogs.wrong : controls.soft} role="status">
        {saving.phase === 'working' && strings.working}
        {saving.phase === 'cancelled' && strings.cancelled}
        {saving.phase === 'saved' && strings.saved(saving.name, bytes(saving.bytes))}
        {saving.phase === 'failed' && strings.failed(saving.why)}
      </p>
      {saving.phase === 'working' && <progress value={saving.share} aria-label={strings.working} />}
    </>
  );
}
