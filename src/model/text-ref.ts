/**
 * A text of a string table as plain data: its key and its parameters. Unlike a `Sentence`, it can still be translated
 * after a worker has sent it to the page.
 */
export type TextRef<Texts> = {
  [Key in keyof Texts]: Texts[Key] extends (...params: infer Params) => string
    ? readonly [Key, ...Params]
    : readonly [Key];
}[keyof Texts];

export function resolveText<Texts>(texts: Texts, ref: TextRef<NoInfer<Texts>>): string {
  const [key, ...params] = ref as unknown as readonly [keyof Texts, ...unknown[]];
  const text = texts[key] as string | ((...params: unknown[]) => string);
  return typeof text === 'string' ? text : text(...params);
}
