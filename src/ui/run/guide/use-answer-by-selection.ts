import { useEffect } from 'react';
import type { GuidePlayer } from '#app/learn/guide/guide-player.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { useLab } from '#ui/shared/use-lab.ts';

/** Selecting a server, with the pointer or by its number, chooses the option with the same name. */
export function useAnswerBySelection(player: GuidePlayer): void {
  const lab = useLab();
  useEffect(
    () =>
      lab.store.subscribe(({ selection }, before) => {
        if (!player.isAsking() || selection?.type !== 'node' || selection === before.selection) return;
        const option =
          player.guide.question?.options.findIndex((one) => 'on' in one && one.on === selection.node) ?? -1;
        if (option < 0) return;
        lab.select(null);
        void controllerOf(lab).answer(option);
      }),
    [lab, player],
  );
}
