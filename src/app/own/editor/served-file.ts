/** The page's side of `consensus-lab serve FILE`: it runs the file again after every save. Naming the file was consent. */
import * as v from 'valibot';
import type { Lab } from '#app/lab.ts';
import { ownCode } from '#model/own-name.ts';
import { editorOf } from './editor.ts';
import { runCode } from './run-code.ts';
import { editorStrings } from './strings/en.ts';
import { trustIn } from './trust.ts';

const Update = v.pipe(
  v.string(),
  v.parseJson(),
  v.union([v.object({ name: v.string(), text: v.string() }), v.object({ name: v.string(), problem: v.string() })]),
);

/** Any other web server has no such address, and the browser then gives up without retrying. */
export function followServedFile(lab: Lab, events: EventTarget = new EventSource('./own-file')): void {
  const editor = editorOf(lab);
  const report = (detail: string): void =>
    lab.showProblem({ kind: 'file', title: editorStrings[lab.store.getState().language].served.title, detail });
  let last: string | null = null;
  let isReported = false;

  const show = async (fileName: string, text: string): Promise<void> => {
    const isFirst = last === null;
    last = text;
    const ran = ownCode(lab.store.getState().plugin.protocol.name);
    editor.show({ id: null, fileName, text, ran, place: 'disk' });
    if (isFirst) editor.reveal('code');
    if (text === ran || (isFirst && (await trustIn(lab, text)) === 'interrupted') || text !== last) return;
    await runCode(editor);
    if (editor.store.getState().failure !== null) editor.reveal('code');
  };

  events.addEventListener('message', (event) => {
    const { success, output } = v.safeParse(Update, (event as MessageEvent<unknown>).data);
    if (!success) return;
    if (isReported) lab.showProblem(null);
    isReported = 'problem' in output;
    if ('problem' in output) report(output.problem);
    // After a reconnection, the server sends the unchanged file again.
    else if (output.text !== last) void show(output.name, output.text);
  });
  events.addEventListener('error', () => {
    if (last === null || isReported) return;
    isReported = true;
    report(editorStrings[lab.store.getState().language].served.lost);
  });
}
