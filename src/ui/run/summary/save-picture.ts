/** Saves the picture of a run, with its headline, as a PNG. */
import { drawFooter } from '#ui/run/pictures/footer.ts';
import { withPaper } from '#ui/run/pictures/paper.ts';
import { pngOf } from '#ui/run/pictures/raster.ts';
import { element, moved } from '#ui/run/pictures/svg.ts';
import { download } from '#ui/shared/files.ts';
import { FONT_PX, layOutPicture, type PictureContent } from './picture.ts';

const WIDTH_PX = 960;

export async function savePicture(content: PictureContent, caption: string, fileName: string): Promise<void> {
  const { shapes, height } = layOutPicture(content, WIDTH_PX);
  const picture = await withPaper('light', async (paper) => {
    const { palette } = paper;
    const ground = element('rect', { width: WIDTH_PX, height, fill: palette('var(--surface-sunken)') });
    const parts = shapes.map((shape) => {
      const fill = palette(shape.fill);
      if (shape.kind === 'text') {
        const font = { 'font-size': FONT_PX, 'font-weight': shape.isBold ? 600 : 400 };
        return element('text', { x: shape.x, y: shape.y, fill, ...font }, shape.text);
      }
      const { kind: _, stroke, ...box } = shape;
      return element('rect', { ...box, fill, stroke: stroke === undefined ? 'none' : palette(stroke) });
    });
    const footer = drawFooter({ ...paper, width: WIDTH_PX, caption, notes: [], link: null, linkText: '' });
    const size = { width: WIDTH_PX, height: height + footer.height };
    return paper.finish(size, caption, [ground, ...parts, moved(0, height, footer.image)]);
  });
  download(await pngOf(picture), fileName, 'image/png');
}
