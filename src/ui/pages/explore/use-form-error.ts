/** Validates the search form as it is filled in. */
import { useEffect, useState } from 'react';
import { explain } from '#app/share/strings/strings.ts';
import { setupOf, shapeOf, type ExploreDraft } from '#app/tool-pages/explore/explore.ts';
import { budgetsFit } from '#app/tool-pages/explore/fits.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { sentenceIn, TextError } from '#model/sentence.ts';
import { useLabState } from '#ui/shared/use-lab.ts';
import { exploreStrings } from './strings/en.ts';

export interface FormError {
  readonly text: string;
  /** Whether it is about the commands or the plan. */
  readonly isInText: boolean;
}

export function useFormError(plugin: ProtocolPlugin | null, draft: ExploreDraft): FormError | null {
  const language = useLabState((state) => state.language);
  const strings = exploreStrings[language];
  const shapeError = useShapeError(plugin, draft);
  if (shapeError !== null) return { text: shapeError, isInText: true };
  if (plugin === null || draft.kind === 'fuzz') return null;
  for (const command of draft.commands ?? []) {
    try {
      plugin.commands.parse(command);
    } catch (error) {
      if (!(error instanceof TextError)) throw error;
      return { text: strings.noCommand(command, sentenceIn(error.said, language)), isInText: true };
    }
  }
  const setup = setupOf(plugin, draft);
  if (setup !== null && budgetsFit(setup)) return null;
  return { text: setup === null ? strings.notSearchable : strings.tooLarge, isInText: false };
}

/** Validates the options for random tests as they are typed. Returns the error as a clause, or null. */
function useShapeError(plugin: ProtocolPlugin | null, { kind, shape }: ExploreDraft): string | null {
  const language = useLabState((state) => state.language);
  const [error, setError] = useState<string | null>(null);
  useEffect(() => {
    let stays = true;
    if (plugin !== null && kind === 'fuzz')
      void shapeOf(plugin, shape).then(({ loadErrors: [first] }) => {
        if (stays) setError(first === undefined ? null : explain(first, language, plugin));
      });
    return () => {
      stays = false;
    };
  }, [plugin, kind, shape, language]);
  return kind === 'fuzz' ? error : null;
}
