import type { SettingNames } from '#model/setting-names.ts';

/** Thrown by a server when a setting is invalid. It names the problem, and `protocolOf` turns that into a message. */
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

/**
 * Returns a factory for these errors. `P` maps each problem name to the function that formats its message, and the
 * protocol's error strings must implement it. A message that refers to settings takes `SettingNames` as its last parameter.
 */
export function settingErrors<P>() {
  return <K extends keyof P & string>(
    problem: K,
    ...params: P[K] extends (...params: infer T) => string ? (T extends [...infer Own, SettingNames] ? Own : T) : never
  ): SettingError => new SettingError(problem, params);
}
