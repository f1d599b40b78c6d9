/** The dialog that saves the placement on screen as a PNG, with a preview. */
import { useCallback, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { placementLesson } from '#app/learn/course/placement-status.ts';
import { placementLink } from '#app/tool-pages/placement/placement-address.ts';
import { placement } from '#app/tool-pages/placement/placement-store.ts';
import { joinSentences } from '#base/prose.ts';
import { rosterOf } from '#placement/lab/plan.ts';
import type { Theme } from '#ui/run/pictures/paper.ts';
import styles from '#ui/run/pictures/pictures.module.css';
import { whyNoCode } from '#ui/run/pictures/qr-code.ts';
import { pngOf } from '#ui/run/pictures/raster.ts';
import { pictureStrings } from '#ui/run/pictures/strings/en.ts';
import { dataUrlOf, LONGEST_CAPTION } from '#ui/run/pictures/svg.ts';
import { useResult } from '#ui/run/pictures/use-result.ts';
import { DialogFrame, Field } from '#ui/shared/dialog/DialogFrame.tsx';
import dialogs from '#ui/shared/dialog/dialogs.module.css';
import { download } from '#ui/shared/files.ts';
import { pageAddress } from '#ui/shared/page-address.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { Select } from '#ui/shared/theme/Select.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { conclude } from './conclusion.ts';
import { drawPlacement } from './draw-picture.ts';
import { listResults } from './results.ts';
import { placementViewStrings } from './strings/en.ts';

export function PictureDialog() {
  const lab = useLab();
  const strings = useStrings(pictureStrings);
  const { saved, conclusion } = useStrings(placementViewStrings);
  const language = useLabState((state) => state.language);
  const { answer, selected, lit } = useStore(placement);
  const results = useMemo(() => (answer === null ? [] : listResults(answer, language)), [answer, language]);
  const [theme, setTheme] = useState<Theme>('light');
  const [typed, setTyped] = useState<string | null>(null);
  // The conclusion would give away a lesson's answer.
  const isLesson = useStore(placementLesson) !== null;
  const caption = typed ?? (isLesson ? '' : joinSentences(conclude(results, language)));
  const draw = useCallback(async () => {
    if (results.length === 0) return null;
    const address = pageAddress(lab.store.getState()) + (await placementLink());
    const link = whyNoCode(address) === null ? address : null;
    const place = selected === null ? -1 : rosterOf(answer!.question.plan).indexOf(selected);
    return drawPlacement({ results, selected: place, lit, theme, caption, link, language });
  }, [lab, answer, results, selected, lit, theme, caption, language]);
  const { value: preview, failure } = useResult(draw);
  const save = async (): Promise<void> => {
    download(await pngOf((await draw())!), 'key-placement.png', 'image/png');
    lab.openDialog(null);
  };
  return (
    <DialogFrame
      title={strings.title}
      text={results.length === 0 ? conclusion.noResult : saved.text}
      submit={() => void save().catch((error: unknown) => lab.screen.fail(error))}
      submitLabel={strings.save}
      invalid={results.length === 0}
      wide
    >
      <div className={styles.preview}>{preview !== null && <img src={dataUrlOf(preview)} alt={strings.preview} />}</div>
      <Field label={strings.caption}>
        <input
          className={controls.field}
          maxLength={LONGEST_CAPTION}
          value={caption}
          onChange={({ target }) => setTyped(target.value)}
        />
      </Field>
      <Field label={strings.theme.label}>
        <Select
          value={theme}
          options={Object.entries(strings.theme.options)}
          onChange={(chosen) => setTheme(chosen as Theme)}
        />
      </Field>
      {failure !== null && (
        <p className={dialogs.wrong} role="alert">
          {strings.failed(failure)}
        </p>
      )}
    </DialogFrame>
  );
}
