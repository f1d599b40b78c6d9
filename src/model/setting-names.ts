/** How a sentence refers to a setting. The command line and files use its key, and the page uses its title. */
import type { Plain } from './protocol.ts';

export interface SettingNames {
  readonly name: (key: string) => string;
  /** The setting together with a value, such as `quorums=majority`. */
  readonly entry: (key: string, value: Plain) => string;
  /** For sentences that quote a bare key. */
  readonly quoted: (key: string) => string;
}

export const SETTING_KEYS: SettingNames = {
  name: (key) => key,
  entry: (key, value) => `${key}=${String(value)}`,
  quoted: (key) => `'${key}'`,
};
