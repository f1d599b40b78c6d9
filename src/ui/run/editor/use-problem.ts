import { useStore } from 'zustand';
import { translateCodeError } from '#app/own/editor/code-error-text.ts';
import { toFailure, type Editor, type Failure } from '#app/own/editor/editor.ts';
import { editorStrings } from '#app/own/editor/strings/en.ts';
import { momentOf } from '#app/state.ts';
import { warningsOf } from '#app/own/editor/tests.ts';
import { ownCode } from '#model/own-name.ts';
import { isOwnPlugin } from '#model/own-tests.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';

export interface CodeProblem extends Failure {
  readonly title: string;
  readonly isWarning?: true;
}

/** Returns why the last Run failed, or else an exception (on screen or in the trial), or else the first warning. */
export function useProblem(editor: Editor): CodeProblem | null {
  const { problem: strings } = useStrings(editorStrings);
  const failure = useStore(editor.store, (state) => state.failure);
  const ran = useStore(editor.store, ({ document }) => document.ran);
  const { name, node, error, language } = useLabState((state) => {
    const failed = Object.entries(momentOf(state).world.nodes).find(([, record]) => record.error !== null);
    const { plugin, language } = state;
    return { name: plugin.protocol.name, node: failed?.[0] ?? '', error: failed?.[1].error ?? null, language };
  });
  const running = useLabState(({ plugin }) => (isOwnPlugin(plugin) ? warningsOf(plugin) : undefined));
  const warnings = useStore(editor.store, ({ document: { text }, tests }) =>
    ownCode(name) === text ? running : tests?.source === text ? tests.warnings : undefined,
  );
  const titled = (problem: Failure, title: string): CodeProblem => ({
    ...problem,
    reason: translateCodeError(problem.reason, language),
    title,
  });
  const crash = failure?.crash;
  if (failure !== null && crash === undefined) return titled(failure, strings.failed);
  if (error !== null && ran !== null && ownCode(name) === ran)
    return titled(toFailure(ran, error), strings.crashed(node));
  if (failure !== null && crash !== undefined) return titled(failure, strings.crashedInTrial(crash.node, crash.at));
  if (warnings?.[0] === undefined) return null;
  return {
    ...titled({ ...warnings[0], source: editor.document.text }, strings.warning(warnings.length)),
    isWarning: true,
  };
}
