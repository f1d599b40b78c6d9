/**
 * The worksheet for an exercise. It is built from the exercise's link, so the printout matches what the QR code opens.
 */
import { useMemo } from 'react';
import { exerciseIn } from '#app/learn/exercises/link.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { useLabState } from '#ui/shared/use-lab.ts';
import { exerciseSheet } from './sheet.ts';
import { Worksheet } from './Worksheet.tsx';

export function ExerciseWorksheet({ link, onClose }: { readonly link: string; readonly onClose: () => void }) {
  const language = useLabState((state) => state.language);
  const sources = useMemo(
    () => [async () => exerciseSheet((await exerciseIn(plugins(), link, language))!, language)],
    [link, language],
  );
  return <Worksheet sources={sources} onClose={onClose} />;
}
