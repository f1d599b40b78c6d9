/** A handout is a title and one or more runs, each with its author's remarks. This is what its links and files have in common. */
import type { Language } from '#model/language.ts';
import type { PluginSource, ProtocolPlugin } from '#model/plugin.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import { plainText, REMARK_LIMITS, type SavedRemark } from './remark-lines.ts';
import type { Opened, Shared } from './shared.ts';
import type { HandoutProblemStrings } from './strings/en.ts';
import { explain, shareStrings } from './strings/strings.ts';

export interface SavedRun {
  readonly plugin: ProtocolPlugin;
  readonly shared: Shared;
  readonly remarks: readonly SavedRemark[];
}

export interface SavedHandout {
  readonly title: string;
  readonly runs: readonly SavedRun[];
}

/** A handout whose runs have not been opened yet. Listing them loads no protocol and simulates nothing. */
export interface ListedHandout {
  readonly title: string;
  readonly runs: readonly {
    readonly open: (plugins: readonly PluginSource[]) => Promise<Opened>;
    readonly remarks: readonly SavedRemark[];
  }[];
  /** The index of the run that the link or file opens by itself. Null in the address of a reader's own experiment. */
  readonly own: number | null;
}

/** Why the remarks and the further runs cannot be opened. The link's or the file's own run is not affected. */
export interface HandoutProblem {
  readonly problem: Sentence;
}

export function handoutProblem(say: (strings: HandoutProblemStrings, language: Language) => string): HandoutProblem {
  return { problem: sentence((language) => say(shareStrings[language].handout.problems, language)) };
}

/** Returns null if the handout is within all limits. */
export function findExcess(
  title: string,
  runs: readonly { readonly remarks: readonly unknown[] }[],
): HandoutProblem | null {
  const limits = REMARK_LIMITS;
  if (runs.length > limits.runs) return handoutProblem((strings) => strings.runs(runs.length, limits.runs));
  const full = runs.findIndex(({ remarks }) => remarks.length > limits.remarks);
  if (full >= 0)
    return handoutProblem((strings) => strings.remarks(full + 1, runs[full]!.remarks.length, limits.remarks));
  const { length } = Array.from(title);
  return length > limits.title ? handoutProblem((strings) => strings.title(length, limits.title)) : null;
}

/** Turns the note of a file or a saved page into a remark at the event at which its run opens. */
export function noteAsRemark(note: string, position: number): SavedRemark {
  return { where: position === 0 ? 'start' : `event ${position}`, text: plainText(note).trim() };
}

/** `ownRun` saves opening the link's or the file's own run again. A run's `about` becomes one of its remarks. */
export async function openHandout(
  plugins: readonly PluginSource[],
  { title, runs: listed, own }: ListedHandout,
  ownRun?: Pick<SavedRun, 'plugin' | 'shared'>,
): Promise<SavedHandout | HandoutProblem> {
  const runs: SavedRun[] = [];
  // The runs open one at a time, because each may ask for consent to run its code.
  for (const [index, { open, remarks }] of listed.entries()) {
    const opened = index === own && ownRun !== undefined ? { ...ownRun, loadError: null } : await open(plugins);
    const { loadError } = opened;
    if (loadError !== null)
      return handoutProblem((strings, language) => strings.inRun(index + 1, explain(loadError, language)));
    const { about, ...shared } = opened.shared!;
    const note = about === undefined ? [] : [noteAsRemark(about, shared.position)];
    runs.push({ plugin: opened.plugin!, shared, remarks: [...note, ...remarks] });
  }
  return findExcess(title, runs) ?? { title, runs };
}
