/** Thrown by a server that cannot work with a setting. It names what is wrong; `protocolOf` has the words for that. */
export class SettingError extends Error {
  override readonly name = 'SettingError';
  readonly problem: string;
  readonly params: readonly unknown[];

  constructor(problem: string, params: readonly unknown[]) {
    super(`${problem}: ${params.join(', ')}`);
    this.problem = problem;
    this.params = params;
  }
}

/** Makes such errors. `P`: the problems by name, as functions from their terms to a sentence; the protocol's words have them all. */
export function settingErrors<P>() {
  return <K extends keyof P & string>(
    problem: K,
    ...params: P[K] extends (...params: infer T) => string ? T : never
  ): SettingError => new SettingError(problem, params);
}
