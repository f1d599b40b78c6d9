/** What the lines of three-phase commit's story read from an event. */
import type { Line, Scene, RoundTable } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/three-phase/node/notes.ts';
import type { Durable, Message, SiteState } from '#protocols/three-phase/node/state.ts';

export type SiteScene = Scene<NoteParams, SiteState, Message, Durable>;
export type SiteLines = RoundTable<NoteParams, SiteState, Message, Durable>['lines'];
export type SiteLine<K extends keyof NoteParams> = Line<NoteParams[K], SiteScene>;
