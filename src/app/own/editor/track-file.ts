/** Which of the editor's files belong to "Build Raft yourself", and so get its instructions and tests. */

/** The ids of these files begin with this. */
export const TRACK_DOCUMENT = 'raft-track';

/** A file from disk or from a link has no id, and is recognised by the title in the starter code. */
const TRACK_TITLE = /\bname: *(['"])My Raft\1/;

interface File {
  readonly id: string | null;
  readonly text: string;
}

export function isTrackFile({ id, text }: File): boolean {
  return id?.startsWith(TRACK_DOCUMENT) === true || TRACK_TITLE.test(text);
}
