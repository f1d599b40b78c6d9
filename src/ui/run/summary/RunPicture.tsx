/** The leaders, faults, outages, waits and remarks of a run on one time axis. The table says the same in words. */
import { useRef } from 'react';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import { FONT_PX, layOutPicture, type PictureContent, type Shape } from './picture.ts';
import styles from './summary.module.css';

export function RunPicture({ content }: { readonly content: PictureContent }) {
  const ref = useRef<HTMLDivElement>(null);
  const width = useSize(ref)?.width;
  const layout = width === undefined ? null : layOutPicture(content, width);
  return (
    <div ref={ref} className={styles.picture}>
      {layout !== null && (
        <svg width="100%" height={layout.height} fontSize={FONT_PX} aria-hidden>
          {layout.shapes.map((shape, index) => (
            <Part key={index} shape={shape} />
          ))}
        </svg>
      )}
    </div>
  );
}

function Part({ shape }: { readonly shape: Shape }) {
  if (shape.kind === 'text')
    return (
      <text x={shape.x} y={shape.y} fill={shape.fill} fontWeight={shape.isBold ? 600 : 400}>
        {shape.text}
      </text>
    );
  const { kind: _, ...box } = shape;
  return <rect {...box} />;
}
