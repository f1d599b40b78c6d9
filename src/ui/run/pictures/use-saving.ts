/** Creates and downloads the file. Closing the dialog cancels it. */
import { useEffect, useRef, useState } from 'react';
import type { Millis } from '#model/protocol.ts';
import { download } from '#ui/shared/files.ts';
import { drawPicture, withDrawing, type PictureOptions } from './draw.ts';
import { FRAME_MS } from './frames.ts';
import { GifWriter } from './gif.ts';
import { pngOf, rasterize } from './raster.ts';
import { fileNameOf, framesOf, type Options, type Settings } from './settings.ts';
import type { Snapshot } from './snapshot.ts';

/** How long the last frame is shown before the loop restarts, in real milliseconds. */
const LAST_FRAME_MS = 1_500;

/**
 * Renders part of a run as a GIF. It works one frame at a time, so it can be cancelled and does not keep raw frames in
 * memory. `progress` is called with a value from 0 to 1. The promise rejects if `signal` is aborted.
 */
function gifOf(
  options: PictureOptions,
  times: readonly Millis[],
  progress: (share: number) => void,
  signal: AbortSignal,
): Promise<Blob> {
  return withDrawing(options, async (draw) => {
    const gif = new GifWriter();
    for (const [index, time] of times.entries()) {
      await new Promise((resolve) => setTimeout(resolve)); // Decoding an SVG does not yield to the event loop.
      const picture = await draw(time);
      const { width, height } = picture;
      const pixels = new Uint32Array((await rasterize(picture, 1)).getImageData(0, 0, width, height).data.buffer);
      signal.throwIfAborted();
      await gif.add(pixels, picture, index === times.length - 1 ? LAST_FRAME_MS : FRAME_MS);
      progress((index + 1) / times.length);
    }
    signal.throwIfAborted();
    return gif.finish();
  });
}

export type Saving =
  | { readonly phase: 'idle' | 'cancelled' }
  | { readonly phase: 'working'; readonly share: number }
  | { readonly phase: 'saved'; readonly name: string; readonly bytes: number }
  | { readonly phase: 'failed'; readonly why: string };

export function useSaving(snapshot: Snapshot) {
  const [saving, setSaving] = useState<Saving>({ phase: 'idle' });
  const running = useRef<AbortController>(null);
  useEffect(() => () => running.current?.abort(), []);
  const save = async (options: Options, settings: Settings): Promise<void> => {
    const { format } = settings;
    const name = fileNameOf(snapshot, settings);
    running.current = new AbortController();
    const { signal } = running.current;
    const progress = (share: number): void => setSaving({ phase: 'working', share });
    progress(0);
    try {
      const file = await (format === 'gif' && options.parts !== 'diagram'
        ? gifOf(options, framesOf(snapshot, settings), progress, signal)
        : stillOf(options, format));
      signal.throwIfAborted();
      download(file, name, file.type);
      setSaving({ phase: 'saved', name, bytes: file.size });
    } catch (error) {
      setSaving(signal.aborted ? { phase: 'cancelled' } : { phase: 'failed', why: (error as Error).message });
    }
  };
  return { saving, save, cancel: () => running.current?.abort() };
}

async function stillOf(options: Options, format: Settings['format']): Promise<Blob> {
  const picture = await drawPicture(options);
  return format === 'png' ? pngOf(picture) : new Blob([picture.svg], { type: 'image/svg+xml' });
}
