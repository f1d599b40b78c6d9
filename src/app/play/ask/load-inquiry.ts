/** Loads a subject's questions when a picture first needs them. */
import type { Branch } from '#app/run/branch.ts';
import type { Inquiry } from './inquiry.ts';

export type Inquire = (branch: Branch, seq: number) => Inquiry;

/** A run that begins in the middle of a load test has no past to argue from. */
export function hasQuestions({ plugin, origin }: Branch): boolean {
  return plugin.questions !== undefined && origin === undefined;
}

/** The plugin must have questions. Rejects if the code cannot be fetched. */
export async function loadInquire({ questions }: Branch['plugin']): Promise<Inquire> {
  const [module, questioner] = await Promise.all([import('./inquiry.ts'), questions!()]);
  return (branch, seq) => new module.Inquiry(questioner, branch, seq);
}
