/** One file as a row of chunks. A chunk's colour comes from its digest, and new chunks are taller. */
import { memo, type PointerEvent } from 'react';
import type { IndexedChunk } from '#chunking/pipeline.ts';
import { chunkFill } from '#ui/shared/theme/chunk-colours.ts';
import styles from './pipeline.module.css';

/** Below this many chunks there is room for gaps between them. */
const MAX_CHUNKS_WITH_GAPS = 120;

interface Props {
  readonly label: string;
  readonly chunks: readonly IndexedChunk[];
  /** The number of bytes that the whole width represents. */
  readonly scale: number;
  readonly highlighted: string | undefined;
  readonly onPoint: (chunk: IndexedChunk | undefined) => void;
}

function boxOf({ offset, bytes, isNew }: IndexedChunk, scale: number) {
  const [y, height] = isNew ? ['0', '100%'] : ['34%', '32%'];
  return { x: `${(100 * offset) / scale}%`, width: `${(100 * bytes) / scale}%`, y, height };
}

const Boxes = memo(({ chunks, scale }: Pick<Props, 'chunks' | 'scale'>) => {
  const hasGaps = chunks.length < MAX_CHUNKS_WITH_GAPS;
  return chunks.map((chunk, at) => {
    const colour = chunkFill(chunk.digest);
    // A chunk that is narrower than a pixel is outlined in its own colour, so that a single new one is still visible.
    return hasGaps && chunk.bytes / scale > 0.004 ? (
      <rect key={at} {...boxOf(chunk, scale)} className={styles.wide} rx={3} fill={colour} />
    ) : (
      <rect key={at} {...boxOf(chunk, scale)} fill={colour} stroke={colour} />
    );
  });
});

export function Strip({ label, chunks, scale, highlighted, onPoint }: Props) {
  const point = ({ clientX, currentTarget }: PointerEvent): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    const at = ((clientX - left) / width) * scale;
    onPoint(chunks.find(({ offset, bytes }) => at >= offset && at < offset + bytes));
  };
  if (chunks.length === 0) return null;
  return (
    <svg
      className={styles.strip}
      role="img"
      aria-label={label}
      onPointerDown={point}
      onPointerMove={point}
      onPointerLeave={({ pointerType }) => pointerType === 'mouse' && onPoint(undefined)}
    >
      <Boxes chunks={chunks} scale={scale} />
      {chunks.map(
        (chunk, at) =>
          chunk.digest === highlighted && <rect key={at} {...boxOf(chunk, scale)} className={styles.pointed} rx={3} />,
      )}
    </svg>
  );
}
